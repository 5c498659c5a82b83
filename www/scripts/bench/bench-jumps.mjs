// node www/scripts/bench/bench-jumps.mjs [--folder=ANOTHER_BUILD] [--run=hours|crowd] [--view=panels]
// Measures jumps in a long run of the built page: the longest task of the page's thread, and the time until it is there.
// It also prints the memory of the core and of the scripts after each third of the run, and after the jumps.
// A task is measured in CPU time, from Chromium's trace, so other programs on the machine count little.
import { parseArgs } from 'node:util';

import { coreMebibytes, launch, NOTE_MEMORIES, serve, threadTime } from './browser-and-site.mjs';
import { say } from '../run.mjs';

const MINUTE = 60_000;
const RUNS = {
  hours: { query: 'servers=5&clients=2', minutes: 600 },
  crowd: { query: 'servers=9&clients=50', minutes: 9 },
};
/** The parts of the time line that are clicked, and the number of moves in a drag across it. */
const CLICKS = [0.9, 0.7, 0.5, 0.3, 0.1];
const MOVES = 60;

const { folder, run, view } = parseArgs({
  options: {
    folder: { type: 'string' },
    run: { type: 'string', default: 'crowd' },
    view: { type: 'string', default: '' }, // the stored choice; empty for a first visit's screen
  },
}).values;
if (run !== 'hours' && run !== 'crowd') throw new Error('--run is hours or crowd.');

const { server, site } = await serve(folder);
const browser = await launch('chromium');
try {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    serviceWorkers: 'block',
    reducedMotion: 'reduce',
  });
  await page.addInitScript(`localStorage['kvraft-lab.view'] = ${JSON.stringify(view)}`);
  await page.addInitScript(NOTE_MEMORIES);
  await page.goto(`${site}?lang=en&seed=42&${RUNS[run].query}`);
  /** @param {string} code statements on the page's element `app` */
  const ask = (code) => page.evaluate(`(async (app) => { ${code} })(document.querySelector('kvraft-app'))`);
  const protocol = await page.context().newCDPSession(page);
  /** @param {string} moment */
  const sayMemory = async (moment) => {
    await protocol.send('HeapProfiler.collectGarbage');
    const { usedSize } = await protocol.send('Runtime.getHeapUsage');
    const core = await coreMebibytes(page);
    say(`Memory ${moment}: core ${core.toFixed(0)} MiB, scripts ${(usedSize / 2 ** 20).toFixed(0)} MiB`);
  };
  await ask(`await app.ready; app.seek(600); app.run('all work 20 50')`);
  for (let minute = 1; minute <= RUNS[run].minutes; minute++) {
    await ask(`app.seek(${minute * MINUTE})`);
    if (minute === Math.floor(RUNS[run].minutes / 3)) await ask(`app.run('crash leader')`);
    if (minute % (RUNS[run].minutes / 3) === 0) await sayMemory(`after ${minute} minutes`);
  }
  const line = await page.locator('kvraft-scrubber').boundingBox();
  if (line === null) throw new Error('The page has no time line.');
  /** @param {number} part */
  const placeOf = (part) => /** @type {const} */ ([line.x + part * line.width, line.y + line.height / 2]);
  const settled = () =>
    ask(`for (let last; last !== app.time; ) {
      last = app.time;
      for (let i = 0; i < 12; i++) await new Promise(requestAnimationFrame);
    }`);
  const drag = async () => {
    await page.mouse.move(...placeOf(0.8));
    await page.mouse.down();
    await page.mouse.move(...placeOf(0.2), { steps: MOVES });
    await page.mouse.up();
  };
  /** @type {[string, (() => Promise<unknown>)[]][]} */
  const jumps = [
    ['a click on the time line', CLICKS.map((part) => () => page.mouse.click(...placeOf(part)))],
    [`a drag in ${MOVES} moves`, [drag]],
    ['the next mark, and the one before', [() => page.keyboard.press(']'), () => page.keyboard.press('[')]],
    ['Undo from the end', [() => ask(`app.run('goto ' + app.end)`), () => ask('app.undo()')]],
  ];
  await settled();
  say('| jump | longest task, ms | longest wait, ms |');
  for (const [name, moves] of jumps) {
    let wait = 0;
    await browser.startTracing(page, { categories: ['toplevel'] });
    for (const move of moves) {
      const start = performance.now();
      await move();
      await settled();
      wait = Math.max(wait, performance.now() - start);
    }
    say(`| ${name} | ${threadTime(await browser.stopTracing()).longest.toFixed(0)} | ${wait.toFixed(0)} |`);
  }
  await sayMemory('after the jumps');
} finally {
  await browser.close();
  server.kill();
}
