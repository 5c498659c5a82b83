// node www/scripts/bench/bench-trace.mjs [--file=raft.jsonl] [--visits=3]
// Measures how long the built page (www/dist) takes from the choice of a trace to its drawn result, and the longest time
// without a frame. Without a file it uses two traces of 50 MB: many tests of the small lab, and one long run.
import { mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

import { chromium } from '@playwright/test';

import { remove } from '../files.mjs';
import { serve } from './browser-and-site.mjs';
import { CHROMIUM_ARGS, findChromium } from '../browser.mjs';
import { options, root, say } from '../run.mjs';

const BYTES = 50e6;
const { file, visits } = options({ file: { type: 'string' }, visits: { type: 'string', default: '3' } });

const folder = mkdtempSync(join(tmpdir(), 'kvraft-bench-'));
const { server, site } = await serve();
let browser;
try {
  browser = await chromium.launch({ executablePath: findChromium(), args: CHROMIUM_ARGS });
  for (const path of file === undefined ? [saved('many-tests', manyTests()), saved('one-run', oneRun())] : [file]) {
    const results = [];
    for (let i = 0; i < Number(visits); i++) results.push(await visit(path));
    const median = (name) => results.map((result) => result[name]).sort((a, b) => a - b)[results.length >> 1].toFixed(0);
    const size = (statSync(path).size / 1e6).toFixed(0);
    say(`| ${basename(path)}, ${size} MB | opens in ${median('time')} ms; longest pause ${median('pause')} ms | ${results[0].headline} |`);
  }
} finally {
  await browser?.close();
  server.kill();
  remove(folder);
}

/** A first visit: the time includes fetching and compiling the reader. */
async function visit(path) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.goto(`${site}?lang=en#own-raft`, { waitUntil: 'networkidle' });
  const input = page.getByTestId('own-file');
  await input.evaluate((element) => {
    globalThis.measured = (async () => {
      await new Promise((resolve) => element.addEventListener('change', resolve));
      const start = performance.now();
      let [last, pause] = [start, 0];
      // The views are drawn in the frames after the result appears.
      for (let after = 0; after < 4; after += element.getRootNode().querySelector('kvraft-own-result, [role=alert], .card') ? 1 : 0) {
        await new Promise(requestAnimationFrame);
        pause = Math.max(pause, performance.now() - last);
        last = performance.now();
      }
      return { time: last - start, pause };
    })();
  });
  await input.setInputFiles(path);
  const result = await page.evaluate(() => globalThis.measured);
  const headline = await page.locator('[data-testid=own-headline], [data-testid=own-problem], .found').innerText();
  await page.close();
  return { ...result, headline };
}

function saved(name, text) {
  const path = join(folder, `${name}.jsonl`);
  writeFileSync(path, text);
  return path;
}

function manyTests() {
  const read = (name) => readFileSync(join(root, 'tests', 'traces', `${name}.jsonl`), 'utf8');
  const clean = read('clean');
  return clean.repeat(Math.ceil(BYTES / clean.length)) + read('double-vote');
}

/** S0 replicates one command after the other to four followers. */
function oneRun() {
  let text = '{"e":"run","version":1,"test":"TestLong","servers":5,"first":0}\n';
  for (let index = 1, m = 0; text.length < BYTES; index++) {
    const add = (e, s, members) => (text += `${JSON.stringify({ t: index, e, s, ...members })}\n`);
    const entries = [`1:${index}`];
    const state = { term: 1, vote: 0, commit: index - 1, applied: index - 1, from: 1, keep: index - 1, log: entries };
    const args = { Term: 1, LeaderId: 0, PrevLogIndex: index - 1, PrevLogTerm: Math.min(1, index - 1), Entries: entries, LeaderCommit: index - 1 };
    add('state', 0, { ...state, role: 'leader' });
    for (const to of [1, 2, 3, 4]) {
      add('send', 0, { m: ++m, to, rpc: 'Raft.AppendEntries', args });
      add('receive', to, { m });
      add('state', to, { ...state, role: 'follower' });
      add('answer', to, { m, reply: { Term: 1, Success: true } });
      add('back', 0, { m });
    }
  }
  return text;
}
