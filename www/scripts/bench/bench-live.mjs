// node www/scripts/bench/bench-live.mjs FILE [--browser=chromium|firefox] [--seconds=600]
// Measures a live run of a module or a node in the built page (www/dist): the time from the drop to the first leader, the
// time between frames at real-time speed, the time until an action is answered, and the memory of the whole browser.
import { execFileSync } from 'node:child_process';
import { basename } from 'node:path';
import { parseArgs } from 'node:util';

import { say } from '../run.mjs';
import { launch, serve } from './browser-and-site.mjs';

/** @typedef {import('../../src/own-raft/live/screen.ts').KvraftLive} KvraftLive */

/** The seconds between two actions. */
const EVERY = 2;
/** With them the run has elections, restarts and a growing log all the time. */
const ACTIONS = ['put x 1', 'append x 2', 'get x', 'crash leader', 'repair', 'isolate leader', 'heal'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { browser: { type: 'string', default: 'chromium' }, seconds: { type: 'string', default: '600' } },
});
const [file] = positionals;
if (file === undefined) throw new Error('Name a module or a node: bench-live.mjs raft.test.wasm');
const seconds = Number(values.seconds);
if (!(0 < seconds)) throw new Error('--seconds needs a number above 0.');

const { server, site } = await serve();
let browser;
try {
  browser = await launch(values.browser);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${site}?lang=en#own-raft`);
  // A first visit saves the site for use offline. That is over before a person has found the file.
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  const input = page.getByTestId('own-file');
  await input.evaluate(awaitLeader);
  await input.setInputFiles(file);
  say(`| ${basename(file)} in ${values.browser} | |`);
  say(`| first leader after the drop | ${Number(await page.evaluate('globalThis.leader')).toFixed(0)} ms |`);

  const [gaps, answers, memory] = /** @type {[number[], number[], number[]]} */ ([[], [], []]);
  let ran = { virtual: 0, real: 0, stop: '' };
  const part = seconds / 10;
  for (let i = 0; i < 10 && ran.stop === ''; i++) {
    const result = await page
      .locator('kvraft-live')
      .evaluate(play, { length: part, every: EVERY, actions: ACTIONS, turn: answers.length });
    gaps.push(...result.gaps);
    answers.push(...result.answers);
    ran = { virtual: ran.virtual + result.virtual, real: ran.real + result.real, stop: result.stop };
    memory.push(residentMiB());
  }
  say(`| between frames: median, 95th, 99th percentile, longest | ${percentiles(gaps)} ms (${gaps.length} frames) |`);
  say(
    `| action answered: median, 95th, 99th percentile, longest | ${percentiles(answers)} ms (${answers.length} actions) |`,
  );
  say(`| virtual time in ${(ran.real / 1000).toFixed(0)} s | ${(ran.virtual / 1000).toFixed(0)} s ${ran.stop} |`);
  say(`| memory of the browser after each ${part} s | ${memory.join(', ')} MiB |`);
} finally {
  await browser?.close();
  server.kill();
}

/**
 * In the page: the ms from the choice of the file to the frame with a leader.
 * @param {Element} input
 */
function awaitLeader(input) {
  Object.assign(globalThis, {
    leader: (async () => {
      await new Promise((resolve) => input.addEventListener('change', resolve));
      const start = performance.now();
      const room = /** @type {ShadowRoot} */ (input.getRootNode());
      const screen = () => /** @type {KvraftLive | null} */ (room.querySelector('kvraft-live'));
      while (!screen()?.run.view.servers.some(({ role }) => role === 'leader')) {
        if (screen()?.feed.trouble !== undefined || 60_000 < performance.now() - start)
          throw new Error(`No server has become leader. ${screen()?.controls.said.more ?? ''}`);
        await new Promise(requestAnimationFrame);
      }
      return performance.now() - start;
    })(),
  });
}

/**
 * In the page: plays at real-time speed. An action is answered in the first frame after the cluster has done it.
 * @param {KvraftLive} screen
 * @param {{ length: number, every: number, actions: string[], turn: number }} plan `turn` counts the actions so far.
 */
async function play(screen, { length, every, actions, turn }) {
  const { run, controls } = screen;
  const [gaps, answers] = /** @type {[number[], number[]]} */ ([[], []]);
  /** @type {() => Promise<number>} */
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  run.playback.speed = 1;
  run.playback.play();
  const [start, from] = [await frame(), run.now];
  /** @param {string} line */
  const act = async (line) => {
    const begun = performance.now();
    const down = run.view.servers.filter(({ status }) => status !== 'up');
    const lines = line === 'repair' ? down.map(({ id }) => `restart ${id + (run.view.first ?? 1) - 1}`) : [line];
    try {
      for (const each of lines) await run.act(each, false);
    } catch (error) {
      // An action that is refused for lack of a leader has done no work to measure.
      if (/** @type {{ code?: string }} */ (error).code === 'live-no-leader') return;
      throw error;
    }
    await frame();
    answers.push(performance.now() - begun);
  };
  let last = start;
  /** @type {Promise<void>[]} */
  const acts = [];
  while (last - start < 1000 * length && run.playback.playing) {
    const now = await frame();
    gaps.push(now - last);
    last = now;
    if (1000 * every * (acts.length + 1) < now - start)
      acts.push(act(actions[(turn + acts.length) % actions.length] ?? ''));
  }
  const virtual = run.now - from;
  await Promise.all(acts);
  const stop = run.playback.playing ? '' : `(stopped: ${controls.said.title} ${controls.said.more})`;
  return { gaps, answers, virtual, real: last - start, stop };
}

/** @param {number[]} numbers */
function percentiles(numbers) {
  const sorted = [...numbers].sort((a, b) => a - b);
  return [0.5, 0.95, 0.99, 1]
    .map((share) => sorted[Math.ceil(share * sorted.length) - 1]?.toFixed(1) ?? '–')
    .join(', ');
}

/** The resident memory of the browser's processes. Shared pages count once for each. */
function residentMiB() {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,rss='], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((row) => row.trim().split(/\s+/).map(Number));
  /** @type {(parent: number) => number} */
  const below = (parent) =>
    rows.reduce(
      (sum, [pid = 0, ppid, kib = 0]) => (ppid === parent && pid !== server.pid ? sum + kib + below(pid) : sum),
      0,
    );
  return Math.round(below(process.pid) / 1024);
}
