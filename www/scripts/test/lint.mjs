// npm --prefix www run lint     checks the format, the lints and the types of all scripts that are not exempt, and all styles
// npm --prefix www run format   formats those scripts
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

import { buildBothQuickly, buildQuickly, pkg } from '../build/wasm.mjs';
import { options, runNode, say, www } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { checkedFiles, checkExempt, filesOf, OURS } from './exempt.mjs';

/** @typedef {import('./exempt.mjs').Repository} Repository */
/** @typedef {Promise<{ ok: boolean, output: string }>} Result */

const TEST = /^(tests|wasm\/tests|www\/test)\/|\.(test|spec)\.\w+$/;
/** The page is a project of its own, which tsc checks as a whole. */
const OF_PAGE = /^www\/src\/.*\.[cm]?tsx?$/;
/** The linter refuses these comments only in TypeScript. */
const SILENCER = /(\/\/|\/\*+)\s*@ts-(nocheck|ignore)/;

/**
 * @param {Repository} repository
 * @returns {Result}
 */
export async function checkFormat(repository = OURS) {
  const { ok, output } = await onCheckedFiles(repository, 'oxfmt', ['--list-different']);
  return { ok, output: ok ? '' : `${output.trimEnd()}\nTo format these files, run \`npm --prefix www run format\`.\n` };
}

/**
 * @param {Repository} repository
 * @returns {Result}
 */
export async function format(repository = OURS) {
  // With an outdated list, an exempt file that has moved would be formatted.
  const list = checkExempt(repository);
  return list.ok ? onCheckedFiles(repository, 'oxfmt', ['--write']) : list;
}

/**
 * Needs wasm/pkg: without its types, a promise of the core is not known to be one.
 * @param {Repository} repository
 * @returns {Result}
 */
export function checkLints(repository = OURS) {
  // The linter looks for its helper only in the folders above the one where it runs.
  const env = { OXLINT_TSGOLINT_PATH: join(www, 'node_modules', '.bin') };
  return onCheckedFiles(repository, 'oxlint', ['--format=unix'], env);
}

/**
 * Checks the types of the scripts that are neither tests nor part of the page. The program tsc cannot do that, because
 * it would also check the exempt files that they import.
 * @param {Repository} repository
 * @returns {Result}
 */
export async function checkTypes(repository = OURS) {
  // TypeScript 6: release 7 does not have this API, which TypeDoc needs too.
  const { default: ts } = await import('typescript');
  const { folder } = repository;
  const files = checkedFiles(repository)
    .filter((path) => !TEST.test(path) && !OF_PAGE.test(path))
    .map((path) => join(folder, path));
  const { config } = ts.readConfigFile(join(folder, 'tsconfig.json'), (path) => ts.sys.readFile(path));
  const settings = ts.parseJsonConfigFileContent(config, ts.sys, folder);
  const program = ts.createProgram(files, settings.options);
  const found = files.flatMap((file) => {
    const source = program.getSourceFile(file);
    return [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)];
  });
  const errors = ts.formatDiagnostics([...settings.errors, ...program.getOptionsDiagnostics(), ...found], {
    getCurrentDirectory: () => folder,
    getCanonicalFileName: (path) => path,
    getNewLine: () => '\n',
  });
  const silenced = files
    .filter((file) => SILENCER.test(readFileSync(file, 'utf8')))
    .map((file) => `${relative(folder, file)}: a comment switches the type checker off. Mend the types instead.\n`);
  const output = errors + silenced.join('');
  return { ok: output === '', output };
}

/**
 * Checks all styles, also those of exempt files, against the browsers that the README promises.
 * @param {Repository} repository
 * @returns {Result}
 */
export async function checkStyles({ folder } = OURS) {
  const { styleFaults } = await import('./styles.mjs');
  const files = filesOf(folder, ['www/*.css', 'www/*.html', 'www/src/*.ts']);
  const faults = files.flatMap((path) => styleFaults(path, readFileSync(join(folder, path), 'utf8'))).join('');
  const advice = 'Add a fallback. If a browser may ignore the feature, list it in www/scripts/test/styles.mjs.\n';
  return { ok: faults === '', output: faults && faults + advice };
}

/**
 * @param {Repository} repository
 * @param {'oxfmt' | 'oxlint'} tool
 * @param {string[]} args
 * @param {Record<string, string>} env
 * @returns {Result}
 */
async function onCheckedFiles(repository, tool, args, env = {}) {
  const files = checkedFiles(repository);
  // Without a file, either tool would take the whole folder.
  if (files.length === 0) return { ok: true, output: '' };
  return runNode(`${tool}/bin/${tool}`, [...args, ...files], { cwd: repository.folder, env, quiet: true });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { write } = /** @type {{ write?: boolean }} */ (options({ write: { type: 'boolean' } }));
  await setUpOrExit(write ? ['npmPackages'] : FOR_PAGE);
  const hasTypes = ['tools', 'server'].every((name) => existsSync(join(pkg, name, `kvraft_${name}.d.ts`)));
  if (!write && !hasTypes && !((await buildBothQuickly()) && (await buildQuickly('server')))) process.exit(1);
  const checks = write
    ? { format }
    : { exempt: checkExempt, format: checkFormat, lints: checkLints, types: checkTypes, styles: checkStyles };
  for (const [name, check] of Object.entries(checks)) {
    const { ok, output } = await check();
    say(ok ? `ok     ${name}` : `FAILED ${name}\n${output}`);
    if (!ok) process.exitCode = 1;
  }
}
