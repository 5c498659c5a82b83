// The jobs of bench-growth.mjs for the page and the element in Chromium. A cost is the CPU time of the page's thread.
import { join } from 'node:path';

import { coreMebibytes, launch, NOTE_MEMORIES, serve, threadTime } from '../browser-and-site.mjs';
import * as inputs from './inputs.mjs';
import { PATIENCE } from './job.mjs';

/** @import { Page } from '@playwright/test' */
/** @import { Random } from './inputs.mjs' */
/** @import { Cost, Job, Trial } from './job.mjs' */
/** @typedef {(page: Page, random: Random, size: number) => Promise<() => Promise<unknown>>} Work returns the part that is timed */

/**
 * Runs statements on the page's element `app`, and waits until time has stood still for some frames.
 * @param {Page} page
 * @param {string} code
 */
function ask(page, code) {
  return page.evaluate(`(async (app) => {
    await app.ready;
    ${code};
    for (let last; last !== app.time; ) {
      last = app.time;
      for (let i = 0; i < 20; i++) await new Promise(requestAnimationFrame);
    }
  })(document.querySelector('kvraft-app'))`);
}

/** @type {(page: Page, text: string) => Promise<unknown>} Sends a text as the console does. */
function type(page, text) {
  const signal = JSON.stringify({ detail: { text }, bubbles: true, composed: true });
  return ask(page, `app.shadowRoot.querySelector('kvraft-ring').dispatchEvent(new CustomEvent('lab-type', ${signal}))`);
}

/** @type {(page: Page, text: string) => Promise<unknown>} */
const open = (page, text) =>
  ask(page, `const error = await app.openScenario(${JSON.stringify(text)}); if (error) throw error; app.pause()`);

/** @type {(page: Page, random: Random, query?: string) => Promise<void>} */
async function start(page, random, query = '') {
  await page.goto(`./?lang=en&seed=${random(1e6)}&revision=2&at=600&${query}`);
  await ask(page, 'app.pause()');
}

/** @type {(page: Page, random: Random, count: number) => Promise<void>} A run after so many Puts of the reader. */
async function afterPuts(page, random, count) {
  await start(page, random);
  for (let done = 0; done < count; done += 500) {
    await type(page, inputs.puts(random, 500).join('\n'));
    await type(page, `goto ${600 + 120 * (done + 500)}`);
  }
}

/** @type {(page: Page, random: Random, keys: number) => Promise<void>} The past of nine servers and 50 clients. */
async function inCrowd(page, random, keys) {
  await start(page, random, 'servers=9&clients=50');
  for (const line of [`all work 20 50 keys ${keys}`, 'goto 120000', 'goto 70000']) await type(page, line);
}

/** @type {(page: Page) => Promise<void>} Waits until each row of the lab's tests has a result. */
const untilTested = (page) =>
  page.locator(".tests:not(:has([data-state='running'], [data-state='waiting']))").waitFor({ timeout: PATIENCE });

/** @type {(prepare: (...given: Parameters<Work>) => Promise<unknown>, timed: (...given: Parameters<Work>) => Promise<unknown>) => Work} */
const after =
  (prepare, timed) =>
  async (...given) => {
    await prepare(...given);
    return () => timed(...given);
  };

/** @type {(timed: (...given: Parameters<Work>) => Promise<unknown>, query?: string) => Work} */
const inNewRun = (timed, query) => after((page, random) => start(page, random, query), timed);

/** @type {readonly Job<Work>[]} */
export const PAGE_JOBS = [
  ['a paste: Puts', 100, 10, inNewRun((page, random, size) => type(page, inputs.puts(random, size).join('\n')))],
  [
    'a paste of 1,000 Puts: earlier actions',
    500,
    1,
    after(afterPuts, (page, random) => type(page, inputs.puts(random, 1000).join('\n'))),
  ],
  ['a reload: actions', 500, 10, after(afterPuts, (page) => page.reload().then(() => ask(page, '')))],
  [
    'Share: actions',
    500,
    10,
    after(afterPuts, async (page) => {
      await page.locator('header [popovertarget=share]').first().click();
      await page.getByTestId('download').waitFor();
    }),
  ],
  ['a step back in a crowd: keys', 100, 1, after(inCrowd, (page) => ask(page, 'app.stepBack()'))],
  [
    'the list of branches for 2 s: keys',
    100,
    1,
    after(
      (...given) => inCrowd(...given).then(() => type(given[0], 'crash leader')),
      (page) =>
        page
          .getByTestId('futures-button')
          .click()
          .then(() => page.waitForTimeout(2000)),
    ),
  ],
  [
    'seconds of Gets and Appends, 50 clients',
    20,
    100,
    inNewRun((page, _, size) => type(page, `all work ${inputs.GETS_AND_APPENDS}\ngoto ${1000 * size}`), 'clients=50'),
  ],
  [
    'open and play a file: Puts with expectations',
    300,
    10,
    inNewRun(async (page, random, size) => {
      await open(page, inputs.scenario(random, size, true));
      await type(page, `goto ${inputs.PUT_EVERY * size}`);
    }),
  ],
  [
    'an open server plays for 2 s: keys',
    1000,
    1,
    after(
      async (page, random, size) => {
        await start(page, random);
        await open(page, inputs.scenario(random, size));
        await type(page, `goto ${4000 + inputs.PUT_EVERY * size}\nall work 20 50\nspeed 1`);
        await page.getByTestId('open-S1').click();
      },
      (page) => ask(page, 'app.play(); await new Promise((end) => setTimeout(end, 2000)); app.pause()'),
    ),
  ],
  [
    "the table of the lab's tests: seeds",
    1,
    10,
    after(
      (page) => page.goto('./?lang=en#lab-tests&tests=kv').then(() => untilTested(page)),
      async (page, _, size) => {
        for (let seed = 0; seed < size; seed++) {
          await page.getByRole('button', { name: 'Another seed' }).click();
          await untilTested(page);
        }
      },
    ),
  ],
  ['open a story: lines', 30, 10, inNewRun((page, random, size) => open(page, inputs.story(random, size)))],
  [
    'a dropped history: calls with a stale read',
    3000,
    10,
    inNewRun((page, random, size) => {
      const file = `new Blob([${JSON.stringify(inputs.history(random, size))}])`;
      return ask(page, `await app.openHistory(${file}, 'history.jsonl')`);
    }),
  ],
];

/**
 * Opens notes with these blocks, and waits for their figures.
 * @param {Page} page
 * @param {readonly string[]} blocks
 */
async function notes(page, blocks) {
  const codes = blocks.map((block) => `<pre><code class="language-kvraft">loading: eager\n${block}</code></pre>`);
  const body = `<!doctype html><meta charset="utf-8"><script defer src="embed/kvraft-lab.auto.js"></script>${codes.join('')}`;
  await page.route('**/notes.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('notes.html');
  await page.waitForFunction(`document.querySelectorAll('kvraft-lab:defined').length === ${blocks.length}`);
  await page.evaluate(`Promise.all([...document.querySelectorAll('kvraft-lab')].map((figure) => figure.ready))`);
  await page.waitForTimeout(500);
}

/** @type {(blocks: (random: Random, size: number) => string[]) => Work} */
const inNotes = (blocks) => async (page, random, size) => () => notes(page, blocks(random, size));

/** @type {readonly Job<Work>[]} */
export const ELEMENT_JOBS = [
  [
    'notes: stories of ten lines',
    3,
    10,
    inNotes((random, size) => Array.from({ length: size }, () => inputs.story(random, 10))),
  ],
  ['notes: lessons', 1, 10, inNotes((_, size) => Array.from({ length: size }, () => 'lesson: clients'))],
  ['a story: lines', 30, 10, inNotes((random, size) => [inputs.story(random, size)])],
  [
    'a question: entries of logs',
    20,
    10,
    inNotes((random, size) => [`ask: arise fates\n${inputs.logs(random, size)}`]),
  ],
  [
    'a question: bars of a history',
    10,
    10,
    inNotes((random, size) => [`ask: linearizable\n${inputs.bars(random, size)}`]),
  ],
  [
    '`submit`: Puts',
    100,
    10,
    after(
      (page) => notes(page, ['view: ring stores']),
      (page, random, size) =>
        page.evaluate(`(async (figure) => {
          for (const line of ${JSON.stringify(inputs.puts(random, size))}) await figure.submit(line);
        })(document.querySelector('kvraft-lab'))`),
    ),
  ],
];

/**
 * @param {Job<Work>} job
 * @param {Trial} trial
 * @returns {Promise<Cost>}
 */
export async function measure([, , , work], { clone, size, seed }) {
  const [{ server, site }, browser] = await Promise.all([serve(join(clone, 'www', 'dist')), launch('chromium')]);
  const patience = setTimeout(() => void browser.close(), PATIENCE);
  try {
    const viewport = { width: 1366, height: 768 };
    const page = await browser.newPage({ baseURL: site, viewport, serviceWorkers: 'block' });
    await page.addInitScript(NOTE_MEMORIES);
    const timed = await work(page, inputs.randomOf(seed), size);
    await browser.startTracing(page, { categories: ['toplevel'] });
    await timed();
    const trace = await browser.stopTracing();
    return { ...threadTime(trace), mebibytes: await coreMebibytes(page) };
  } finally {
    clearTimeout(patience);
    await browser.close();
    server.kill();
  }
}
