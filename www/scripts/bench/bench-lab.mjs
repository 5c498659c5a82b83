// node www/scripts/bench/bench-lab.mjs [--folder=ANOTHER_BUILD]
// Measures the table of the lab's tests in the built page, once its code is there: from the press to the first result
// and to the last, and from the press of Watch to the run of each row. The times are medians of five seeds.
import { parseArgs } from 'node:util';

import { say } from '../run.mjs';
import { percentile } from './bench-page.mjs';
import { launch, serve } from './browser-and-site.mjs';

/** @import { Locator, Page } from '@playwright/test' */

const SEEDS = 5;

/**
 * Presses a button, and returns the ms until each selector has matched, and a frame was drawn.
 * @param {Locator} button
 * @param {readonly string[]} selectors
 * @returns {Promise<number[]>}
 */
function timed(button, selectors) {
  return button.evaluate(async (/** @type {HTMLElement} */ element, wanted) => {
    const page = document.querySelector('kvraft-app')?.shadowRoot;
    const roots = [page, page?.querySelector('kvraft-lab-tests')?.shadowRoot];
    const began = performance.now();
    element.click();
    const times = [];
    for (const selector of wanted) {
      do await new Promise(requestAnimationFrame);
      while (!roots.some((root) => root?.querySelector(selector)));
      times.push(performance.now() - began);
    }
    return times;
  }, selectors);
}

/**
 * The ms until each row of the present table has opened.
 * @param {Page} page
 */
async function openings(page) {
  const times = [];
  for (const row of await page.locator('button.test').all()) {
    await row.click();
    const began = performance.now();
    await page.getByTestId('watch-test').click();
    // The strip gets the focus when the run is at its moment.
    await page.locator('[data-testid=all-tests]:focus').waitFor();
    times.push(performance.now() - began);
    await page.getByTestId('all-tests').click();
  }
  return times;
}

const { folder } = parseArgs({ options: { folder: { type: 'string' } } }).values;
const { server, site } = await serve(folder);
const browser = await launch('chromium');
try {
  say('| tests | first row, ms | all rows, ms | a row opens: median, ms | slowest, ms |');
  for (const choice of ['tests=kv', 'tests=kv&bugs=commit-unverified', 'tests=snapshots', 'tests=raft']) {
    const page = await browser.newPage({ locale: 'en' });
    await page.goto(`${site}#lab-tests&${choice}`);
    const again = page.getByRole('button', { name: 'Another seed' });
    const open = "[data-state='running'], [data-state='waiting']";
    /** @type {number[][]} */
    const runs = [];
    for (let seed = 0; seed < SEEDS; seed++)
      runs.push(await timed(again, [`li:not(${open})`, `.tests:not(:has(${open}))`]));
    const opened = await openings(page);
    const medians = [0, 1].map((at) =>
      percentile(
        runs.map((times) => times[at] ?? 0),
        50,
      ),
    );
    say(`| ${choice} | ${[...medians, percentile(opened, 50), Math.max(...opened)].map(Math.round).join(' | ')} |`);
    await page.close();
  }
} finally {
  await browser.close();
  server.kill();
}
