// npm --prefix www run bindings
// Builds wasm/pkg, the npm package `kvraft-wasm`: the core for JavaScript programs.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { CHROMIUM_ARGS, findHeadless } from '../browser.mjs';
import { plain, run, say } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { buildBindings, pkg } from './wasm.mjs';

const NAME = 'kvraft-wasm';

/**
 * Runs the programs in the package's README, unchanged, in Node and in a page.
 * @returns {Promise<import('../test/outcome.mjs').Outcome>}
 */
export async function tryBindings() {
  const programs = readFileSync(join(pkg, 'README.md'), 'utf8').split('```js\n').slice(1).map((rest) => rest.split('```')[0]);
  const failures = [];
  for (const [at, program] of programs.entries()) {
    const inNode = await runInNode(program);
    const inPage = await runInPage(program);
    say(inNode);
    if (inNode === '' || inNode !== inPage) failures.push(`program ${at + 1} of its README\n    in Node: ${inNode}\n    in a page: ${inPage}`);
  }
  return { passed: programs.length - failures.length, failed: failures.length, failures };
}

/** Returns the output of a program in a project that has the package installed. */
async function runInNode(program) {
  const project = mkdtempSync(join(tmpdir(), 'kvraft-bindings-'));
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(pkg, join(project, 'node_modules', NAME), 'junction');
  writeFileSync(join(project, 'program.mjs'), program);
  const { ok, output } = await run(process.execPath, ['program.mjs'], { cwd: project, quiet: true });
  rmSync(project, { recursive: true });
  return ok ? plain(output).trim() : `failed: ${output}`;
}

async function runInPage(program) {
  const map = JSON.stringify({ imports: { [NAME]: './kvraft_wasm.js' } });
  const page = `<!doctype html><script type="importmap">${map}</script><script type="module">${program}</script>`;
  const types = { js: 'text/javascript', wasm: 'application/wasm', html: 'text/html' };
  const server = createServer(({ url }, response) => {
    const file = url === '/' ? undefined : /^\/(kvraft_wasm[\w.]*)$/.exec(url ?? '')?.[1];
    const body = url === '/' ? page : file === undefined ? undefined : readFileSync(join(pkg, file));
    response.writeHead(body === undefined ? 404 : 200, { 'content-type': types[file?.split('.').at(-1) ?? 'html'] }).end(body);
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)));
  const { chromium } = await import('@playwright/test');
  const browser = await chromium.launch({ executablePath: findHeadless(), args: CHROMIUM_ARGS });
  try {
    const tab = await browser.newPage();
    const printed = new Promise((resolve) => {
      tab.on('console', (message) => message.type() === 'log' && resolve(message.text()));
      tab.on('pageerror', (error) => resolve(`failed: ${error.message}`));
    });
    await tab.goto(`http://127.0.0.1:${server.address().port}/`);
    return await printed;
  } finally {
    await browser.close();
    server.close();
  }
}

if (process.argv[1] === import.meta.filename) {
  await setUpOrExit(FOR_PAGE);
  if (!(await buildBindings())) process.exit(1);
  say(`${pkg}: the package ${NAME}; its README.md has a program to begin with`);
}
