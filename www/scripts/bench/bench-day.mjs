// node www/scripts/bench/bench-day.mjs [--minutes=30] [--servers=5] [--clients=2] [--view=panels]
// Measures a long day of the built page (www/dist): 100×, all clients at work, and the history and the
// space-time diagram each open for a third of each minute. In each third the leader crashes
// and restarts. Memory is the proportional set size of all the browser's processes, so this needs Linux. It includes
// garbage, so it is also measured after a forced collection: after the first minute, and after the last.
import { readFileSync } from 'node:fs';

import { chromium } from '@playwright/test';

import { percentile } from './bench-page.mjs';
import { serve } from './browser-and-site.mjs';
import { CHROMIUM_ARGS, findChromium } from '../browser.mjs';
import { grouped, options, say } from '../run.mjs';

const STAGES = ['logs', 'history', 'space-time'];
const MINUTE = 60_000;
/** Real ms between two samples of memory; a minute's figure is their median. */
const SAMPLE = 4000;
/** Real ms that the browser gets to free memory after a new run has begun. */
const SETTLE = 15_000;

const { minutes, servers, clients, view } = options({
  minutes: { type: 'string', default: '30' },
  servers: { type: 'string', default: '5' },
  clients: { type: 'string', default: '2' },
  view: { type: 'string', default: 'panels' }, // the stored choice; empty for a first visit's screen
});
if (!(1 <= Number(minutes)) || process.platform !== 'linux') {
  say('This measurement needs Linux, and at least 1 for --minutes.');
  process.exit(2);
}

const { server, site } = await serve();
let browser;
try {
  browser = await chromium.launch({ executablePath: findChromium(), args: CHROMIUM_ARGS });
  await measure(await browser.newBrowserCDPSession());
} finally {
  await browser?.close();
  server.kill();
}

async function measure(system) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  page.on('pageerror', (error) => {
    say(`The page failed: ${error.message}`);
    process.exitCode = 1;
  });
  await page.addInitScript((chosen) => (localStorage['kvraft-lab.view'] = chosen), view);
  await page.goto(`${site}?lang=en&seed=42&speed=100&servers=${servers}&clients=${clients}`);
  await page.locator('[data-role="leader"]').first().waitFor();
  const app = page.locator('kvraft-app');
  const metrics = await page.context().newCDPSession(page);
  await metrics.send('Performance.enable', { timeDomain: 'threadTicks' });
  say(`Before the clients work: ${await megabytes(system)} MB\n`);
  await app.evaluate(act, 'all work 20 50');
  await page.evaluate(watchFrames);

  say("| minute | memory, MB | JavaScript heap, MB | DOM nodes | between frames, p95 · most, ms | page's thread in a frame, ms | slowest action, ms | speed | virtual hours | events |");
  say('| --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |');
  let before = await progress(app, metrics);
  const collected = [];
  for (let minute = 1; minute <= Number(minutes); minute++) {
    const { sizes, actions } = await oneMinute(page, app, system);
    const now = await progress(app, metrics);
    const cells = [
      minute,
      percentile(sizes, 50),
      Math.round(now.heap / 2 ** 20),
      now.nodes,
      `${percentile(now.gaps, 95).toFixed(1)} · ${Math.max(...now.gaps).toFixed(0)}`,
      ((now.busy - before.busy) / now.gaps.length).toFixed(1),
      Math.max(...actions).toFixed(0),
      `${((now.tick - before.tick) / (now.real - before.real)).toFixed(0)}×`,
      (now.tick / 60 / MINUTE).toFixed(1),
      grouped(now.events),
    ];
    say(`| ${cells.join(' | ')} |`);
    if (minute === 1 || minute === Number(minutes)) collected.push(await withoutGarbage(page, system));
    before = await progress(app, metrics); // not `now`: the pause of a forced collection must not count
  }
  say(`\nWithout garbage, after the first and the last minute: ${collected.join(' and ')} MB`);

  await app.evaluate((element) => element.pause());
  const [jumps, steps] = [[], []];
  for (const part of [0.9, 0.7, 0.5, 0.3, 0.1]) {
    jumps.push(await app.evaluate(act, Math.round(part * before.tick)));
    steps.push(await app.evaluate(act, 'back'));
  }
  say(`Slowest of five jumps into the past: ${Math.max(...jumps).toFixed(0)} ms; of the steps back there: ${Math.max(...steps).toFixed(0)} ms`);
  const full = await withoutGarbage(page, system);
  await app.evaluate(act, 'reset');
  await page.waitForTimeout(SETTLE);
  say(`Without garbage, before "Begin again": ${full} MB; ${SETTLE / 1000} s after it: ${await withoutGarbage(page, system)} MB`);
}

async function oneMinute(page, app, system) {
  const [sizes, actions] = [[], []];
  for (const stage of STAGES) {
    const end = performance.now() + MINUTE / STAGES.length;
    for (const diagram of STAGES.slice(1)) {
      const wrong = page.locator(`[data-panel=${diagram}][aria-pressed=${diagram !== stage}]`);
      await wrong.evaluateAll((switches) => switches.forEach((each) => each.click()));
    }
    await page.waitForTimeout(SAMPLE);
    const leader = await app.evaluate((element) => element.view.servers.find(({ role }) => role === 'leader')?.id ?? 1);
    const lines = [`crash ${leader}`, `restart ${leader}`];
    while (0 < lines.length || performance.now() < end) {
      if (0 < lines.length) actions.push(await app.evaluate(act, lines.shift()));
      sizes.push(await megabytes(system));
      await page.waitForTimeout(Math.max(0, Math.min(SAMPLE, end - performance.now())));
    }
  }
  return { sizes, actions };
}

/** In the page: real ms from a command, or a jump to a tick, until the next frame has been drawn. */
async function act(app, what) {
  const start = performance.now();
  await (typeof what === 'number' ? app.seek(what) : app.run(what));
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return performance.now() - start;
}

/** In the page: collects the times between frames. */
function watchFrames() {
  globalThis.gaps = [];
  let last;
  requestAnimationFrame(function frame(now) {
    if (last !== undefined) globalThis.gaps.push(now - last);
    last = now;
    requestAnimationFrame(frame);
  });
}

async function progress(app, session) {
  const { metrics } = await session.send('Performance.getMetrics');
  const metric = (wanted) => metrics.find(({ name }) => name === wanted).value;
  const run = await app.evaluate(({ time, view: shown }) => ({ tick: time, events: shown.eventCount, real: performance.now(), gaps: globalThis.gaps.splice(0) }));
  return { ...run, heap: metric('JSHeapTotalSize'), nodes: metric('Nodes'), busy: 1000 * metric('TaskDuration') };
}

async function withoutGarbage(page, system) {
  await page.requestGC();
  await page.waitForTimeout(500); // other threads give the memory back
  return megabytes(system);
}

async function megabytes(system) {
  const { processInfo } = await system.send('SystemInfo.getProcessInfo');
  return Math.round(processInfo.reduce((sum, { id }) => sum + kilobytesOf(id), 0) / 1024);
}

function kilobytesOf(id) {
  try {
    return Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, 'utf8'))?.[1] ?? 0);
  } catch (error) {
    if (error.code === 'ENOENT' || error.code === 'ESRCH') return 0; // the process has just ended
    throw error;
  }
}
