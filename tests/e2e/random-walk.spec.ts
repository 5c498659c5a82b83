/**
 * Simulates a user with random ordinary actions. The choices are seeded, but the page's clock is real, so two walks of a seed
 * may part. A failure lists the actions before it. `KVRAFT_WALKS=0..40` chooses other seeds.
 */
import type { BrowserContext } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { ORDINARY, WINDOWS } from '../../www/test/ordinary-data.ts';
import { SEED_FACTOR } from '../../www/test/seeds.ts';
import { DRAWN, frames } from './frames.ts';
import { expect, test, type Page } from './lab.ts';
import { survey, type Control, type Survey } from './screen-survey.ts';

const [FIRST = 0, END = 0] = (process.env['KVRAFT_WALKS'] ?? `0..${Math.max(3, SEED_FACTOR)}`).split('..').map(Number);
const ACTIONS = 50;

const STARTS = [
  '',
  '?seed=7&follow=write',
  '?seed=12&at=600',
  '?scenario=minority-partition',
  '?lesson=replication',
  '?challenge=two-leaders',
  '?seed=3&servers=3&follow=write',
  '?scenario=install-snapshot&view=page',
];
const SIZES = Object.values(WINDOWS);
const WORDS = ['', 'put a 1', 'crash leader', ...ORDINARY.slice(0, 7).flatMap(({ key, value = '' }) => [key, value])];
const KEYS = ['Escape', 'Escape', 'Space', 'ArrowRight', 'ArrowLeft', 'Control+k', 'Control+z', 'Tab'];
/** The reader's own code, long work, printing, and deleting what the browser keeps. */
const AVOIDED =
  /Build a Raft|Debug your|own Raft|实现|调试|offline|离线|video|视频|Print|打印|PDF|random runs|Forget|清除/i;

/** Numbers from 0 to 1. */
function randomOf(seed: number) {
  let state = BigInt(seed);
  return () => {
    state = BigInt.asUintN(64, state * 6364136223846793005n + 1442695040888963407n);
    return Number(state >> 40n) / 2 ** 24;
  };
}

const look = (page: Page) => page.locator('kvraft-app').evaluate(survey);
const runIn = ({ mode, time, hash }: Survey) => ({ mode, time, hash });

async function started(page: Page) {
  await page.locator('kvraft-app:defined').evaluate((app: KvraftApp) => app.ready);
  await frames(page, DRAWN);
}

/** Pauses, and waits until the run and the address have stayed the same for longer than the address bar waits. */
async function rested(page: Page) {
  const state = async () => JSON.stringify([page.url(), runIn(await look(page))]);
  for (let before = ''; before !== (await state());) {
    await page.locator('kvraft-app').evaluate((app: KvraftApp) => app.pause());
    before = await state();
    await page.waitForTimeout(600);
    await frames(page, DRAWN);
  }
  return look(page);
}

class Walk {
  readonly trail: string[] = [];
  readonly #page: Page;
  readonly #random: () => number;
  readonly #newReader: () => Promise<BrowserContext>;

  constructor(page: Page, seed: number, newReader: () => Promise<BrowserContext>) {
    this.#page = page;
    this.#random = randomOf(seed);
    this.#newReader = newReader;
  }

  async step({ controls, mode }: Survey) {
    const page = this.#page;
    const actions: [share: number, name: string, act: () => Promise<unknown>][] = [
      [4, 'Back', () => this.#move('back')],
      [2, 'Forward', () => this.#move('forward')],
      [4, 'reload', () => this.#reload()],
      [2, 'copy the address', () => this.#copyAddress()],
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

  async #reload() {
    const page = this.#page;
    const before = await rested(page);
    const isIntroduction = page.url().endsWith('/');
    await page.reload();
    await started(page);
    // A lesson plays its own step, the comparison has its own runs, and the introduction starts again.
    if (before.mode === 'lesson' || before.mode === 'beside' || isIntroduction) return;
    await expect.poll(async () => runIn(await look(page)), 'the run after a reload').toEqual(runIn(before));
  }

  async #copyAddress() {
    await rested(this.#page);
    // A link names a station or a whole millisecond, and no event within one.
    if (!/follow=\d+\.\d+\.[1-9]/.test(this.#page.url()))
      await this.#page.locator('kvraft-app').evaluate((app: KvraftApp) => app.seek(app.time));
    const mine = await rested(this.#page);
    if (!['run', 'following'].includes(mine.mode) || !/[?&]at=|#r=.*&at=/.test(this.#page.url())) return;
    const reader = await this.#newReader();
    const theirs = await reader.newPage();
    await theirs.goto(this.#noted(this.#page.url()));
    await started(theirs);
    await expect.poll(async () => runIn(await look(theirs)), 'the run at the copied address').toEqual(runIn(mine));
    await reader.close();
  }
}

for (let seed = FIRST; seed < END; seed++) {
  test.describe(() => {
    const locale = seed % 4 === 3 ? 'zh-CN' : 'en-US';
    test.use({ viewport: SIZES[seed % SIZES.length]!, locale, contextOptions: { reducedMotion: 'reduce' } });

    test(`random walk ${seed} has no error, draws the run, and keeps it`, async ({ page, browser, uncaught }) => {
      test.setTimeout(180_000);
      page.on('dialog', (dialog) => void dialog.accept());
      page.on('popup', (other) => void other.close());
      const newReader = async () => uncaught.watch(await browser.newContext({ serviceWorkers: 'block' }));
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
      } catch (error) {
        console.log([`Walk ${seed} has failed at ${page.url()} after:`, ...walk.trail].join('\n  '));
        throw error;
      }
    });
  });
}
