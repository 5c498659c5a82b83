// Tries the package `kvraft-wasm` as a user would: installs its archive into a new project, and runs the programs of its
// README, unchanged, in Node and in Vite's development server. Each must print what the README shows.
import { mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { remove } from '../files.mjs';
import { CHROMIUM_ARGS, findHeadless } from '../browser.mjs';
import { packBindings } from '../build/bindings.mjs';
import { plain, root, run, runNode, runNpm, www } from '../run.mjs';

const NOT_A_STRING = `import init, { quote } from 'kvraft-wasm';
await init();
try { quote(5); } catch (error) { console.log(error.message); }`;

const INSTANCES = `import { LabError as OfAll } from 'kvraft-wasm';
import init, { LabError, Server } from 'kvraft-wasm/server';
console.log(new Error() instanceof LabError, null instanceof LabError);
await init();
try { new Server({}); } catch (error) { console.log(error instanceof LabError, error instanceof OfAll); }`;

/** @typedef {[what: string, found: string, expected: string]} Check */

export async function tryBindings() {
  return compare(await inProject(checksIn));
}

/**
 * @param {Check[]} checks
 * @returns {import('./outcome.mjs').Outcome}
 */
export function compare(checks) {
  const failures = checks.flatMap(([what, found, expected]) =>
    found === expected ? [] : [`${what}\n    expected: ${expected}\n    found: ${found}`],
  );
  return { passed: checks.length - failures.length, failed: failures.length, failures };
}

/**
 * Makes checks in a new project that has installed the archive.
 * @param {(project: string) => Promise<Check[]>} check
 */
export async function inProject(check) {
  const project = realpathSync(mkdtempSync(join(tmpdir(), 'kvraft-bindings-')));
  try {
    await packBindings(join(project, 'kvraft-wasm.tgz'));
    writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
    const settings = { cwd: project, quiet: true };
    const { ok, output } = await runNpm(['install', '--offline', '--no-audit', './kvraft-wasm.tgz'], settings);
    if (!ok) throw new Error(output);
    return await check(project);
  } finally {
    remove(project);
  }
}

/**
 * @param {string} project
 * @returns {Promise<Check[]>}
 */
async function checksIn(project) {
  const read = (/** @type {string} */ name) => readFileSync(join(project, 'node_modules', 'kvraft-wasm', name), 'utf8');
  const version = (/** @type {string} */ manifest) => JSON.parse(manifest).version;
  /** @type {Check[]} */
  const checks = [
    ['the version', version(read('package.json')), version(readFileSync(join(www, 'package.json'), 'utf8'))],
    ['the licences', String(['MIT', 'APACHE'].every((name) => read(`LICENSE-${name}`).includes('icense'))), 'true'],
    ['the types, for ES2023', await typeErrors(project), ''],
    ['instanceof LabError', await printedInNode(project, INSTANCES), 'false false\ntrue true\n'],
    [
      'a number in place of a string',
      await printedInNode(project, NOT_A_STRING),
      'An argument must be a string, not number.\n',
    ],
  ];
  const readmes = [read('README.md'), readFileSync(join(www, '..', 'README.md'), 'utf8')];
  for (const [at, { program, printed }] of readmes.flatMap((text) => programsIn(text)).entries()) {
    const inNode = await printedInNode(project, `${program}console.log('THE END');\n`);
    checks.push([`program ${at + 1} in Node`, inNode, `${printed}THE END\n`]);
    checks.push([`program ${at + 1} in Vite`, await printedInVite(project), `${printed}THE END\n`]);
  }
  return checks;
}

/**
 * A block with an import begins a program, and the blocks after it continue that program or show its output.
 * @param {string} readme
 */
export function programsIn(readme) {
  /** @type {{ program: string, printed: string }[]} */
  const programs = [];
  for (const [, language, text = ''] of readme.matchAll(/^```(js|text)\n(.*?)^```$/gms)) {
    if (text.startsWith('import ')) programs.push({ program: '', printed: '' });
    const last = programs.at(-1);
    if (last !== undefined) last[language === 'js' ? 'program' : 'printed'] += text;
  }
  if (programs.length === 0) throw new Error('The README of the bindings has no program.');
  return programs;
}

/** @param {string} project */
async function typeErrors(project) {
  const program = readFileSync(join(root, 'wasm', 'tests', 'types.ts'), 'utf8');
  writeFileSync(join(project, 'server.ts'), program);
  writeFileSync(join(project, 'all.ts'), program.replaceAll('kvraft-wasm/server', 'kvraft-wasm'));
  const flags = ['--noEmit', '--strict', '--lib', 'es2023,dom', '--module', 'nodenext', 'server.ts', 'all.ts'];
  return (await runNode('typescript/bin/tsc', flags, { cwd: project, quiet: true })).output;
}

/**
 * Writes a program as main.js, and runs it.
 * @param {string} project
 * @param {string} program
 */
export async function printedInNode(project, program) {
  writeFileSync(join(project, 'main.js'), program);
  return plain((await run(process.execPath, ['main.js'], { cwd: project, quiet: true })).output);
}

/**
 * What main.js prints in a page, up to its last line or its first error.
 * @param {string} project
 * @returns {Promise<string>}
 */
async function printedInVite(project) {
  writeFileSync(join(project, 'index.html'), '<!doctype html><script type="module" src="./main.js"></script>');
  const [{ createServer }, { chromium }] = await Promise.all([import('vite'), import('@playwright/test')]);
  const server = await createServer({ root: project, logLevel: 'warn', server: { host: '127.0.0.1', port: 0 } });
  const browser = await chromium.launch({ executablePath: findHeadless() ?? '', args: CHROMIUM_ARGS });
  try {
    const [tab, { resolvedUrls }] = await Promise.all([browser.newPage(), server.listen()]);
    let printed = '';
    const ended = new Promise((resolve) => {
      tab.on('console', (message) => {
        if (message.type() === 'log') printed += `${message.text()}\n`;
        if (printed.endsWith('THE END\n')) resolve(printed);
      });
      tab.on('pageerror', (error) => resolve(printed + error.message));
      setTimeout(() => resolve(`${printed}(no end after a minute)`), 60_000).unref();
    });
    await tab.goto(resolvedUrls?.local[0] ?? '');
    return await ended;
  } finally {
    await Promise.all([browser.close(), server.close()]);
  }
}
