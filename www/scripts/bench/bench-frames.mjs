// node www/scripts/bench/bench-frames.mjs [--against=FOLDER] [--browser=chromium|firefox] [--live=FILE] [--rounds=3]
// Measures the page's thread in the built page, in turns with another build. A frame lasts from its first script to the
// first task after its painting, so it includes style and layout. An input lasts from its event to the end of the next
// frame. Both are real time: run nothing else. The live run is that of a module or a node, by default our own node.
// A browser's clock has steps of 0.1 ms, which is a tenth of a usual frame. To compare builds, use the last figure:
// the CPU time of the page's thread for each frame or input, as the median and the quartiles of the rounds. Only Chromium
// reports it. With --against=www/dist both builds are the same, which shows the noise of the machine.
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { root, say } from '../run.mjs';
import { percentile } from './bench-page.mjs';
import { launch, serve } from './browser-and-site.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('../../src/page/app.ts').KvraftApp} KvraftApp */
/** @typedef {{ frames: number[], inputs: number[] }} Times */
/** @typedef {{ times: number[], cpu: number }} Round */

/** The real ms for which frames are measured. */
const WATCHED = 6000;

const { values } = parseArgs({
  options: {
    against: { type: 'string' },
    browser: { type: 'string', default: 'chromium' },
    live: { type: 'string', default: join(root, 'tests', 'programs', 'raft.mjs') },
    rounds: { type: 'string', default: '3' },
  },
});

/** @type {[name: string, address: string, measure: (page: Page) => Promise<Round | undefined>][]} */
const CASES = [
  ['a frame at 1× under load', '&speed=1', (page) => load(page).then(() => frames(page))],
  ['a frame at 10× under load', '&speed=10', (page) => load(page).then(() => frames(page))],
  ['a frame of a live run at 1×', '#own-raft', (page) => runLive(page).then(() => frames(page))],
  ['an input at 1× under load', '&speed=1', (page) => load(page).then(() => inputs(page))],
  ['a frame of an open server at 1× under load', '&speed=1', (page) => inServer(page, 'frames')],
  ['a frame of an open server at 10× under load', '&speed=10', (page) => inServer(page, 'frames')],
  ['a move to the next station', '&speed=1', (page) => inServer(page, 'inputs')],
];

const browser = await launch(values.browser);
const builds = await Promise.all([serve(), ...(values.against === undefined ? [] : [serve(values.against)])]);
try {
  say(`| ${values.browser}, ms: p50 · p95 · p99 · CPU | this build |${builds.length > 1 ? ' the other |' : ''}`);
  for (const [name, address, measure] of CASES) {
    const turns = builds.map(({ site }) => ({ site, rounds: /** @type {Round[]} */ ([]) }));
    for (let round = 0; round < Number(values.rounds); round++) {
      // The first turn warms the browser up, so the builds take it in turns.
      for (const { site, rounds } of round % 2 === 0 ? turns : [...turns].reverse()) {
        const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
        await page.goto(`${site}?lang=en&seed=42${address}`);
        const measured = await measure(page);
        if (measured !== undefined) rounds.push(measured);
        await page.close();
      }
    }
    const cells = turns.map(({ rounds }) => (rounds.length === 0 ? '' : cell(rounds)));
    say(`| ${name} | ${cells.join(' | ')} |`);
  }
} finally {
  await browser.close();
  for (const { server } of builds) server.kill();
}

/** @param {Round[]} rounds */
function cell(rounds) {
  const [times, cpu] = [rounds.flatMap((round) => round.times), rounds.map((round) => round.cpu)];
  const figures = [50, 95, 99].map((p) => Number(percentile(times, p)).toFixed(1));
  const [low, median, high] = [25, 50, 75].map((p) => Number(percentile(cpu, p)).toFixed(2));
  if (values.browser === 'chromium') figures.push(`${median} [${low} to ${high}]`);
  return `${figures.join(' · ')} (of ${times.length})`;
}

/**
 * Records the frames or the inputs while `work` runs.
 * @param {Page} page
 * @param {keyof Times} measured
 * @param {() => Promise<void>} work
 * @returns {Promise<Round>}
 */
async function during(page, measured, work) {
  const recorded = await page.evaluateHandle(record);
  const session = values.browser === 'chromium' ? await page.context().newCDPSession(page) : undefined;
  await session?.send('Performance.enable', { timeDomain: 'threadTicks' });
  await work();
  const tasks = (await session?.send('Performance.getMetrics'))?.metrics.find(({ name }) => name === 'TaskDuration');
  const times = (await recorded.jsonValue())[measured];
  return { times, cpu: (1000 * (tasks?.value ?? NaN)) / times.length };
}

/** @param {Page} page */
async function load(page) {
  await page.locator('[data-role=leader]').first().waitFor();
  await page.locator('kvraft-app').evaluate((/** @type {KvraftApp} */ app) => app.run('all work 5 20'));
  await page.waitForTimeout(2500); // the closed panels are fetched meanwhile
}

/**
 * Starts a live run with a write in each second.
 * @param {Page} page
 */
async function runLive(page) {
  await page.getByTestId('own-file').setInputFiles(values.live);
  await page.locator('kvraft-live [data-role=leader]').first().waitFor();
  // By the views' own signals, which earlier builds have, too.
  await page.locator('kvraft-live kvraft-ring').evaluate((ring) => {
    /** @param {string} text */
    const type = (text) =>
      ring.dispatchEvent(new CustomEvent('lab-type', { detail: { text }, bubbles: true, composed: true }));
    type('speed 1');
    setInterval(() => type('put x 1'), 1000);
  });
  await page.waitForTimeout(1500);
}

/**
 * Plays with a server open, or follows a Put. A build without that view has no times.
 * @param {Page} page
 * @param {keyof Times} measured
 */
async function inServer(page, measured) {
  await load(page);
  if ((await page.getByTestId('store-follow').count()) === 0) return undefined;
  if (measured === 'frames' && 0 < (await page.getByTestId('open-S1').count())) {
    await page.locator('[data-row]:has(.is-leader) .opener button').click();
    return frames(page);
  }
  await page.getByTestId('store-follow').click();
  // Up to 0.1.5, a server opened by following a request. Up to 0.1.6, its Next button had another test id.
  await page.getByTestId(measured === 'frames' ? 'play-on' : /^(next-caption|station-next)$/).click();
  if (measured === 'frames') return frames(page);
  return during(page, 'inputs', async () => {
    for (let i = 0; i < 18; i++) await page.keyboard.press(i % 12 < 6 ? 'ArrowRight' : 'ArrowLeft', { delay: 100 });
  });
}

/** @param {Page} page */
function frames(page) {
  return during(page, 'frames', () => page.waitForTimeout(WATCHED));
}

/**
 * Opens and closes the menus of servers, the space-time diagram and the inspector.
 * @param {Page} page
 */
function inputs(page) {
  return during(page, 'inputs', async () => {
    for (let i = 0; i < 6; i++) {
      await page.locator(`[data-server="${1 + (i % 5)}"]`).click({ force: true, delay: 100 });
      await page.keyboard.press('Escape', { delay: 100 });
      // The switch is in a closed menu.
      await page.locator('[data-panel=space-time]').dispatchEvent('click');
      await page.waitForTimeout(200);
      await page.keyboard.press('m', { delay: 100 });
    }
  });
}

/**
 * In the page: starts to record.
 * @returns {Times} lists that grow
 */
function record() {
  /** @type {Times} */
  const times = { frames: [], inputs: [] };
  /** @type {number[]} */
  const unpainted = [];
  const request = requestAnimationFrame.bind(window);
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = (/** @type {MessageEvent<number[]>} */ { data: [start = 0, ...events] }) => {
    times.frames.push(performance.now() - start);
    times.inputs.push(...events.map((time) => performance.now() - time));
  };
  let current = 0;
  window.requestAnimationFrame = (draw) =>
    request((time) => {
      if (time !== current) port2.postMessage([performance.now(), ...unpainted.splice(0)]);
      current = time;
      draw(time);
    });
  for (const name of ['click', 'keydown']) {
    const note = (/** @type {Event} */ { timeStamp }) => {
      unpainted.push(timeStamp);
      requestAnimationFrame(() => {});
    };
    addEventListener(name, note, { capture: true });
  }
  return times;
}
