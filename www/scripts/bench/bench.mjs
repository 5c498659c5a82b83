// npm --prefix www run bench
// Measures the page's numbers of www/docs/en/performance.md on this machine: its size, and its frames in Chromium.
// Then runs bench-frames.mjs, bench-load.mjs and bench-wasm.mjs.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { pageRows } from './bench-page.mjs';
import { plotRows } from './bench-plot.mjs';
import { CHROMIUM_ARGS, findChromium } from '../browser.mjs';
import { grouped, run, runNode, say, www } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { buildWasm } from '../build/wasm.mjs';

await setUpOrExit(FOR_PAGE);
if (!(await buildWasm())) process.exit(1);
if (!(await runNode('vite/bin/vite.js', ['build'], { quiet: true })).ok) process.exit(1);

const rows = [...sizes()];
// Playwright may have been installed only now.
const { serve } = await import('./browser-and-site.mjs');
const { server, site } = await serve();
const { chromium } = await import('@playwright/test');
const browser = await chromium.launch({ executablePath: findChromium(), args: CHROMIUM_ARGS });
try {
  rows.push(...(await pageRows(browser, site)));
  rows.push(...(await plotRows(browser, site)));
} finally {
  await browser.close();
  server.kill();
}
say('');
for (const [name, value] of rows) say(`| ${name} | ${value} |`);
for (const script of ['bench-frames.mjs', 'bench-load.mjs', 'bench-wasm.mjs']) {
  if (!(await run(process.execPath, [join(www, 'scripts', 'bench', script)])).ok) process.exit(1);
}

/** Raw and gzipped bytes of the built page, by kind. */
function sizes() {
  const kinds = new Map();
  for (const name of readdirSync(join(www, 'dist'), { recursive: true })) {
    const file = join(www, 'dist', name);
    if (!statSync(file).isFile() || !['.wasm', '.js', '.css', '.html'].includes(extname(file))) continue;
    const bytes = readFileSync(file);
    const sum = kinds.get(extname(file)) ?? { raw: 0, gzip: 0 };
    kinds.set(extname(file), { raw: sum.raw + bytes.length, gzip: sum.gzip + gzipSync(bytes, { level: 9 }).length });
  }
  return [...kinds].map(([kind, sum]) => [
    `bytes of all ${kind.slice(1)}, raw / gzip`,
    `${grouped(sum.raw)} / ${grouped(sum.gzip)}`,
  ]);
}
