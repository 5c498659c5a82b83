/** The steps of the random walk that take a run to another screen, link, file or reader, and check that it is the same. */
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import type { KvraftLab } from '../../www/src/embed/element.ts';
import type { KvraftApp } from '../../www/src/page/app.ts';
import { drop } from './drop.ts';
import { DRAWN, frames } from './frames.ts';
import { expect, test, type Page } from './lab.ts';
import { downloaded, formOf, inShare, openFile, openSheet, paste, reload, runOf, started, workOf } from './run-ways.ts';
import { survey, type Survey } from './screen-survey.ts';

export const look = (page: Page) => page.locator('kvraft-app').evaluate(survey);

/** Pauses, and waits until the run and the address have stayed the same for longer than the address bar waits. */
export async function rested(page: Page): Promise<Survey> {
  const state = async () => {
    const { mode, time, hash } = await look(page);
    return JSON.stringify([page.url(), mode, time, hash]);
  };
  for (let before = ''; before !== (await state());) {
    await page.locator('kvraft-app').evaluate((app: KvraftApp) => app.pause());
    before = await state();
    await page.waitForTimeout(600);
    await frames(page, DRAWN);
  }
  return look(page);
}

type Way = 'link' | 'file' | 'browser';

/** What a way keeps. A link and a file name a slide by its number, and a link has one branch. */
async function keptBy(way: Way, page: Page) {
  const { mode, slide } = await look(page);
  const run = mode === 'slide' && way !== 'browser' ? {} : await runOf(page);
  const branches = way === 'link' ? undefined : (await workOf(page)).branches.length;
  return { mode, slide, ...run, branches };
}

export class Crossings {
  readonly #page: Page;
  readonly #newReader: () => Promise<Page>;
  /** Adds a text to the latest line of the walk's trail. */
  readonly #note: (text: string) => unknown;

  constructor(page: Page, newReader: () => Promise<Page>, note: (text: string) => unknown) {
    this.#page = page;
    this.#newReader = newReader;
    this.#note = note;
  }

  async reload() {
    const page = this.#page;
    const { mode } = await rested(page);
    const before = await keptBy('browser', page);
    const isIntroduction = page.url().endsWith('/');
    await reload(page);
    // A lesson plays its own step, the comparison has its own runs, and the introduction starts again.
    if (mode === 'lesson' || mode === 'beside' || isIntroduction) return;
    await expect.poll(() => keptBy('browser', page), 'the run after a reload').toEqual(before);
  }

  async copyAddress() {
    const { mode } = await rested(this.#page);
    const url = this.#page.url();
    if (!['run', 'following'].includes(mode) || !/[?&]at=/.test(url)) return this.#skip();
    this.#note(url);
    await this.#expectReceived('link', 'the run at the copied address', (reader) => reader.goto(url));
  }

  async passLink() {
    const link = await this.#link();
    if (link !== undefined) await this.#expectReceived('link', 'the run of the link', (reader) => reader.goto(link));
  }

  async passFile() {
    const file = await this.#file('download');
    if (file === undefined) return;
    await this.#expectReceived('file', 'the run of the file', async (reader) => {
      await reader.goto('./?seed=1');
      await started(reader);
      await openFile(reader, file);
    });
  }

  async pasteLink() {
    const link = await this.#link();
    if (link !== undefined) await this.#expectBack('link', 'the run of the pasted link', () => paste(this.#page, link));
  }

  async dropFile() {
    const file = await this.#file('download');
    if (file === undefined) return;
    await this.#expectBack('file', 'the run of the dropped file', () =>
      drop(this.#page, file.name, String(file.buffer)),
    );
  }

  async openFromDisk() {
    const file = await this.#file('download-html');
    if (file === undefined) return;
    const [{ mode }, { time, hash, stores, form }] = [await look(this.#page), await runOf(this.#page)];
    const words = mode === 'slide' ? await this.#page.getByTestId('headline').innerText() : undefined;
    const path = test.info().outputPath(file.name);
    writeFileSync(path, file.buffer);
    const reader = await this.#newReader();
    await reader.goto(pathToFileURL(path).href);
    if (words === undefined) {
      const shown = () =>
        reader.locator('kvraft-lab').evaluate((it: KvraftLab) => ({ time: it.time, hash: it.state?.hash }));
      await expect.poll(shown, 'the run of the HTML file').toEqual({ time, hash });
      if (form !== undefined) await expect.poll(() => formOf(reader), 'the form of the HTML file').toEqual(form);
      // A station may show a store in the middle of a step.
      for (const [id, pair] of mode === 'following' ? [] : await drawnPairs(reader))
        expect(stores[id - 1], `the store of S${id} in the HTML file`).toContain(pair);
    } else await expect(reader.getByTestId('headline'), 'the slide of the HTML file').toHaveText(words);
    await reader.context().close();
  }

  async follow(way: 'Back' | 'home') {
    const page = this.#page;
    const seen = await this.#atRest();
    if (seen === undefined || !seen.hasCall || !(await page.getByTestId('store-follow').isVisible()))
      return this.#skip();
    await this.#expectBack('browser', 'the run after Follow', async () => {
      await page.getByTestId('store-follow').click();
      await expect(page.getByTestId('following')).toBeVisible();
      await this.#leave(way);
    });
  }

  async visitLesson(way: 'Back' | 'home') {
    const page = this.#page;
    const seen = await this.#atRest();
    // The introduction starts again.
    if (seen === undefined || page.url().endsWith('/')) return this.#skip();
    await this.#expectBack('browser', 'the run after a lesson', async () => {
      await openSheet(page, 'learn');
      await page.getByTestId('begin').click();
      await expect(page.getByTestId('lesson-words')).toBeVisible();
      // The product's name leads to the reader's own run.
      await this.#leave(seen.isPlain && seen.mode === 'run' ? way : 'Back');
    });
  }

  async #leave(way: 'Back' | 'home') {
    this.#note(`by ${way}`);
    await (way === 'Back' ? this.#page.goBack() : this.#page.getByTestId('home').click());
  }

  #skip(): undefined {
    this.#note('(not here)');
  }

  /** Closes what covers the page, and pauses. Undefined on a screen that does not show the page's run. */
  async #atRest() {
    const covers = this.#page.locator(':popover-open, dialog[open]');
    for (let left = 3; 0 < left && 0 < (await covers.count()); left--) await this.#page.keyboard.press('Escape');
    const seen = await rested(this.#page);
    return ['own', 'lesson', 'beside'].includes(seen.mode) ? undefined : seen;
  }

  /** Takes something from Share, for the present moment. The start is no moment: there a scenario opens as slides. */
  async #shared<T>(take: () => Promise<T>) {
    const seen = await this.#atRest();
    if (seen === undefined || (seen.time === 0 && seen.mode !== 'slide')) return this.#skip();
    return inShare(this.#page, async () => {
      const atMoment = this.#page.getByTestId('link-at-moment');
      await expect(this.#page.getByTestId('download')).toBeVisible();
      if (await atMoment.isVisible()) await atMoment.check();
      return take();
    });
  }

  async #link() {
    const link = await this.#shared(() => this.#page.getByTestId('link').inputValue());
    if (link !== undefined) this.#note(link);
    return link;
  }

  #file(button: 'download' | 'download-html') {
    return this.#shared(() => downloaded(this.#page.getByTestId(button)));
  }

  async #expectReceived(way: Way, what: string, open: (reader: Page) => Promise<unknown>) {
    const mine = await keptBy(way, this.#page);
    const reader = await this.#newReader();
    await open(reader);
    await started(reader);
    await expect.poll(() => keptBy(way, reader), what).toEqual(mine);
    await reader.context().close();
  }

  /** The page has the same run before and after `cross`, so this waits for the page to rest before it compares. */
  async #expectBack(way: Way, what: string, cross: () => Promise<unknown>) {
    const mine = await keptBy(way, this.#page);
    await cross();
    await rested(this.#page);
    await expect.poll(() => keptBy(way, this.#page), what).toEqual(mine);
  }
}

/** The values that a figure draws, as `key=value` with the id of their server. */
function drawnPairs(page: Page) {
  return page.locator('[data-store] .key').evaluateAll((cells: HTMLElement[]) =>
    cells.flatMap((cell): [number, string][] => {
      const row = cell.parentElement!;
      const heads = (cell.getRootNode() as ShadowRoot).querySelectorAll<HTMLElement>(
        '[data-testid=store-keys] .key button',
      );
      const key = heads[[...row.querySelectorAll('.key')].indexOf(cell)]!.title;
      const isWhole = cell.querySelector('.value')!.textContent === cell.title;
      return isWhole ? [[Number(row.dataset['store']), `${key}=${cell.title}`]] : [];
    }),
  );
}
