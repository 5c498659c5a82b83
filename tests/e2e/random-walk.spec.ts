/**
 * Simulates a user with random ordinary actions, who also crosses between screens, links and files. The choices are seeded,
 * but the page's clock is real, so two walks of a seed may part. A failure lists the actions before it.
 * `KVRAFT_WALKS=0..40` chooses other seeds.
 */
import { readFileSync } from 'node:fs';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { ORDINARY, WINDOWS } from '../../www/test/ordinary-data.ts';
import { randomOf, SEED_FACTOR } from '../../www/test/seeds.ts';
import { Crossings, look, rested } from './crossings.ts';
import { expect, test, type Page } from './lab.ts';
import { started } from './run-ways.ts';
import type { Control, Survey } from './screen-survey.ts';

const [FIRST = 0, END = 0] = (process.env['KVRAFT_WALKS'] ?? `0..${Math.max(3, SEED_FACTOR)}`).split('..').map(Number);
const ACTIONS = 50;

/** Links with actions: one opens at its end, and one before its last moment, with bookmarks. */
const { link, entries } = JSON.parse(readFileSync(new URL('./stored-0.1.7.json', import.meta.url), 'utf8'));
const STARTS: readonly string[] = [
  '',
  link.link,
  '?seed=7&follow=write',
  '?seed=12&at=600',
  '?scenario=minority-partition',
  '?lesson=replication',
  '?challenge=two-leaders',
  '?seed=3&servers=3&follow=write',
  '?scenario=install-snapshot&view=page',
  entries[0].url,
];
const SIZES = Object.values(WINDOWS);
const WORDS = ['', 'put a 1', 'crash leader', ...ORDINARY.slice(0, 7).flatMap(({ key, value = '' }) => [key, value])];
const KEYS = ['Escape', 'Escape', 'Space', 'ArrowRight', 'ArrowLeft', 'Control+k', 'Control+z', 'Tab'];
/** The reader's own code, long work, printing, and deleting what the browser keeps. */
const AVOIDED =
  /Build a Raft|Debug your|own Raft|实现|调试|offline|离线|video|视频|Print|打印|PDF|random runs|Forget|清除/i;

class Walk {
  readonly trail: string[] = [];
  readonly #page: Page;
  readonly #random: () => number;
  readonly #crossings: Crossings;

  constructor(page: Page, seed: number, newReader: () => Promise<Page>) {
    this.#page = page;
    this.#random = randomOf(seed);
    this.#crossings = new Crossings(page, newReader, (text) => this.#noted(text));
  }

  async step({ controls, mode }: Survey) {
    const [page, cross] = [this.#page, this.#crossings];
    const actions: [share: number, name: string, act: () => Promise<unknown>][] = [
      [4, 'Back', () => this.#move('back')],
      [2, 'Forward', () => this.#move('forward')],
      [4, 'reload', () => cross.reload()],
      [2, 'copy the address', () => cross.copyAddress()],
      [2, 'pass on the link', () => cross.passLink()],
      [2, 'pass on the file', () => cross.passFile()],
      [2, 'open the HTML file from disk', () => cross.openFromDisk()],
      [2, 'go on from the pasted link', () => cross.pasteLink()],
      [2, 'go on from the dropped file', () => cross.dropFile()],
      [2, 'follow and come back', () => cross.follow(this.#pick(['Back', 'home']))],
      [2, 'open a lesson and come back', () => cross.visitLesson(this.#pick(['Back', 'home']))],
      [2, 'resize', () => page.setViewportSize(this.#pick(SIZES))],
      [3, 'scroll', () => page.mouse.wheel(0, this.#pick([400, -400]))],
      [6, 'let time pass', () => page.locator('kvraft-app').evaluate((app: KvraftApp) => app.seek(app.time + 150))],
      [10, 'key', () => page.keyboard.press(this.#noted(this.#pick(KEYS)))],
      [67, 'press', () => this.#press(controls)],
    ];
    const [, name, act] = this.#pick(actions.flatMap((action) => Array<typeof action>(action[0]).fill(action)));
    this.trail.push(`${mode}: ${name}`);
    await act();
    await started(page);
  }

  #pick<T>(all: readonly T[]) {
    return all[Math.floor(this.#random() * all.length)]!;
  }

  #noted(text: string) {
    this.trail.push(`${this.trail.pop()} ${text}`);
    return text;
  }

  /** Only between the page's own entries. */
  async #move(way: 'back' | 'forward') {
    if (!(await this.#page.evaluate(`navigation.${way === 'back' ? 'canGoBack' : 'canGoForward'}`))) return;
    await (way === 'back' ? this.#page.goBack() : this.#page.goForward());
    await started(this.#page);
    await rested(this.#page);
  }

  async #press(controls: readonly Control[]) {
    const { mouse, keyboard } = this.#page;
    let some = controls.filter(({ name, id }) => !AVOIDED.test(name) && id !== 'build');
    if (some.some(({ isAbove }) => isAbove) && this.#random() < 0.75) some = some.filter(({ isAbove }) => isAbove);
    if (some.some(({ isMain }) => isMain) && this.#random() < 0.4) some = some.filter(({ isMain }) => isMain);
    const { x, y, id, name, kind } = this.#pick(some);
    this.#noted(`${id} "${name}"`);
    await mouse.click(x, y);
    if (kind === 'list') await keyboard.press('ArrowDown');
    if (kind === 'text') {
      await keyboard.press('Control+a');
      await keyboard.insertText(this.#noted(this.#pick(WORDS)));
    }
    if (kind !== 'button') await keyboard.press('Enter');
  }
}

for (let seed = FIRST; seed < END; seed++) {
  test.describe(() => {
    const locale = seed % 4 === 3 ? 'zh-CN' : 'en-US';
    test.use({ viewport: SIZES[seed % SIZES.length]!, locale, contextOptions: { reducedMotion: 'reduce' } });
    const tag = seed === FIRST ? '' : ' @details';

    test(`random walk ${seed} has no error, draws the run, and keeps it${tag}`, async ({ page, browser, uncaught }) => {
      test.setTimeout(300_000);
      page.on('dialog', (dialog) => void dialog.accept());
      page.on('popup', (other) => void other.close());
      const newReader = async () => {
        const options = { viewport: page.viewportSize(), reducedMotion: 'reduce', serviceWorkers: 'block' } as const;
        return uncaught.watch(await browser.newContext(options)).newPage();
      };
      const walk = new Walk(page, seed, newReader);
      await page.goto(`./${STARTS[seed % STARTS.length]}`);
      await started(page);
      try {
        while (walk.trail.length < ACTIONS) {
          let seen = await look(page);
          // Views take turns, so a difference counts only if it stays.
          if (0 < seen.differences.length)
            await expect.poll(async () => (seen = await look(page)).differences).toEqual([]);
          expect(seen.controls.length, 'controls in view').toBeGreaterThan(0);
          if (seen.mode === 'own') await page.goBack();
          else await walk.step(seen);
        }
        uncaught.check();
        await test.info().attach('actions', { body: walk.trail.join('\n') });
      } catch (error) {
        console.log([`Walk ${seed} has failed at ${page.url()} after:`, ...walk.trail].join('\n  '));
        throw error;
      }
    });
  });
}
