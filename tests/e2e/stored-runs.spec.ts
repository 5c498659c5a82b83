/** The records of runs that release 0.2.0 kept and shared open whole. Never change `stored-0.2.0.json`. */
import { readFileSync } from 'node:fs';

import type { KvraftLab } from '../../www/src/embed/element.ts';
import { expect, test, type Page } from './lab.ts';
import { goTo, momentOf, openFile, paste, reload, runOf, started, wholeRunOf } from './run-ways.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const stored = JSON.parse(readFileSync(new URL('./stored-0.2.0.json', import.meta.url), 'utf8'));

/** Gives the tab all of the storage, and the first entries of its history. */
async function restore(page: Page, entries: number) {
  await page.goto('./icon.svg');
  await page.evaluate(
    (given) => {
      Object.assign(localStorage, given.local);
      Object.assign(sessionStorage, given.session);
      for (const { state, url } of given.entries) history.pushState(state, '', `./${url}`);
    },
    { local: stored.local, session: stored.session, entries: stored.entries.slice(0, entries) },
  );
}

for (const [at, { about, run }] of stored.entries.entries()) {
  test(`${about} opens as 0.2.0 kept it, also after a second reload`, async ({ page }) => {
    await restore(page, at + 1);
    for (const time of ['first', 'second']) {
      await reload(page);
      await expect.poll(() => wholeRunOf(page), time).toEqual(run);
    }
  });
}

test('the session of a figure opens as 0.2.0 kept it', async ({ page }) => {
  const { url, ...moment } = stored.figure;
  await restore(page, 0);
  await page.goto(`./${url}`);
  const shown = await page.locator('kvraft-lab:defined').evaluate(async (figure: KvraftLab) => {
    await figure.ready;
    return { time: figure.time, hash: figure.state?.hash };
  });
  expect(shown).toEqual(moment);
});

test('a link, a file, a tag and a block of 0.2.0 give their run', async ({ page }) => {
  const { link, file, tag, block, run } = stored.shared;
  const { time, hash, stores, form } = run;
  await page.goto(`./?lang=en${link}`);
  await started(page);
  expect(await runOf(page)).toEqual({ time, hash, stores, form });
  await openFile(page, { name: 'run.json', buffer: Buffer.from(file) });
  await expect.poll(() => wholeRunOf(page)).toEqual(run);
  await goTo(page, 0);
  await openFile(page, { name: 'figure.html', buffer: Buffer.from(tag) });
  await expect.poll(() => momentOf(page)).toEqual({ time, hash, stores });
  await goTo(page, 0);
  await paste(page, block);
  await goTo(page, time);
  expect(await momentOf(page)).toEqual({ time, hash, stores });
});
