// node www/scripts/bench/bench-lab.mjs [--module=lab.wasm] [--against=other.wasm] [--rounds=5]
// Measures the sixteen tests of Lab 3A as WebAssembly on one thread of Chromium: the first run in a new page, and the
// second, for which the code is optimised and the memory has grown. Without --module it builds core/cli/examples/lab.rs.
// With --against, another build runs in turn with it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { chromium } from '@playwright/test';

import { CHROMIUM_ARGS, findChromium } from '../browser.mjs';
import { options, root, run, say } from '../run.mjs';

const TARGET = 'wasm32-unknown-unknown';
const BUILD = ['build', '--profile=fast', '--package', 'kvraft-lab', '--example', 'lab', '--target', TARGET];
const { module, against, rounds } = options({
  module: { type: 'string' },
  against: { type: 'string' },
  rounds: { type: 'string', default: '5' },
});

if (module === undefined && !(await run('cargo', BUILD)).ok) process.exit(1);
const files = [module ?? join(root, 'target', TARGET, 'fast', 'examples', 'lab.wasm'), ...(against === undefined ? [] : [against])];

const browser = await chromium.launch({ executablePath: findChromium(), args: CHROMIUM_ARGS });
try {
  const builds = files.map((file) => ({ file, visits: [] }));
  for (let round = 0; round < Number(rounds); round++) {
    for (const { file, visits } of builds) visits.push(await visit(readFileSync(file, 'base64')));
  }
  for (const { file, visits } of builds) {
    say(file);
    for (const [at, name] of ['first', 'second'].entries()) {
      const median = (key) => visits.map((runs) => runs[at][key]).sort((a, b) => a - b)[visits.length >> 1].toFixed(2);
      say(`  ${name} run: ${median('thread')} s of the thread's processor time, ${median('real')} s of real time`);
    }
  }
} finally {
  await browser.close();
}

async function visit(encoded) {
  const page = await browser.newPage();
  const tools = await page.context().newCDPSession(page);
  await tools.send('Performance.enable');
  const clocks = async () => Object.fromEntries((await tools.send('Performance.getMetrics')).metrics.map((one) => [one.name, one.value]));
  const main = await page.evaluateHandle(async (encoded) => {
    const { instance } = await WebAssembly.instantiateStreaming(fetch(`data:application/wasm;base64,${encoded}`));
    return instance.exports.main;
  }, encoded);
  const timed = async () => {
    const before = await clocks();
    if ((await main.evaluate((main) => main(0, 0))) !== 0) throw new Error('A test failed; `kvraft-lab lab 3A` says which.');
    const after = await clocks();
    return { thread: after.ThreadTime - before.ThreadTime, real: after.Timestamp - before.Timestamp };
  };
  const runs = [await timed(), await timed()];
  await page.close();
  return runs;
}
