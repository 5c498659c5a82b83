// Holds the promise that programs keep working for the two npm packages, by comparing what they declare today with what
// they declared at the released commit.
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { buildBindings, hostProgram, pkg } from '../build/wasm.mjs';
import { must, root, SetupError } from '../run.mjs';
import { RELEASED, releasedTree } from './released.mjs';

/** @typedef {Promise<{ ok: boolean, output: string }>} Result */

/** The values of attributes. The declarations of the element say that names are added to them. */
const OPEN = ['KvraftControls', 'KvraftLoading', 'KvraftTheme'];
/** The lists of custom-elements.json. */
const LISTS = ['attributes', 'members', 'events', 'slots', 'cssParts', 'cssProperties'];
/** The raw functions of the WebAssembly module are for its own JavaScript, and differ with the profile. */
const RAW = /\bInitOutput\.(?!memory\b)/;
const BINDINGS = 'kvraft_wasm';
const TARGET = 'wasm32-unknown-unknown';

/**
 * The element `<kvraft-lab>`.
 * @returns {Result}
 */
export async function checkElement() {
  return verdict(await elementBreaks(await releasedTree(), root));
}

/**
 * @param {string} old the top of a tree of the project
 * @param {string} now
 */
export async function elementBreaks(old, now) {
  // Imported late, because it needs npm packages, which are installed after this file is first read.
  const { breaks } = await import('./declarations.mjs');
  const files = ['www/src/embed/api.ts', 'www/package/anywidget.d.ts'];
  return [
    ...files.flatMap((file) => breaks(join(old, file), join(now, file), OPEN)),
    ...gone(manifestNames(old), manifestNames(now)),
    ...gone(entries(old, 'www'), entries(now, 'www')),
  ];
}

/**
 * The package `kvraft-wasm`.
 * @returns {Result}
 */
export async function checkBindings() {
  const { breaks } = await import('./declarations.mjs');
  if (!(await buildBindings('dev'))) return { ok: false, output: 'The bindings do not compile.\n' };
  const old = await releasedTree();
  const found = breaks(await releasedDeclarations(old), join(pkg, `${BINDINGS}.d.ts`));
  return verdict([...found.filter((line) => !RAW.test(line)), ...gone(entries(old, 'wasm'), entries(root, 'wasm'))]);
}

/**
 * Builds the released bindings without optimisation, and keeps their declarations for the next run.
 * @param {string} tree
 * @returns {Promise<string>} the file
 */
async function releasedDeclarations(tree) {
  const file = `${tree}-bindings.d.ts`;
  if (existsSync(file)) return file;
  // Not the usual target folder: there cargo would take today's crates and the released ones for the same, because it
  // knows a crate by its path within the workspace, and a change by the times of the files.
  const target = `${tree}-bindings`;
  const quick = ['--profile', 'serve', '--config', 'profile.serve.package.kvraft-core.opt-level=0'];
  const settings = ['--locked', '--target-dir', target, ...quick];
  await must('cargo', ['build', ...settings, '--package', 'kvraft-wasm', '--target', TARGET], { cwd: tree });

  const args = [join(target, TARGET, 'serve', `${BINDINGS}.wasm`), target, BINDINGS];
  if (bindgenVersion(tree) === bindgenVersion(root)) {
    const bind = await hostProgram('kvraft-bind');
    if (bind === undefined) throw new SetupError('kvraft-bind does not compile.');
    await must(bind, args);
  } else {
    // wasm-bindgen reads only modules of its own version.
    const program = ['--package', 'kvraft-bind', '--bin', 'kvraft-bind'];
    await must('cargo', ['run', ...settings, ...program, '--', ...args], { cwd: tree });
  }
  renameSync(join(target, `${BINDINGS}.d.ts`), file);
  rmSync(target, { recursive: true });
  return file;
}

/** @param {string} tree */
function bindgenVersion(tree) {
  return /name = "wasm-bindgen"\s+version = "(.*)"/.exec(readFileSync(join(tree, 'Cargo.lock'), 'utf8'))?.[1];
}

/**
 * What the manifest of the element names, such as `cssParts: "ring"`.
 * @param {string} tree
 */
function manifestNames(tree) {
  /** @type {{ modules: { declarations: Record<string, { name: string }[] | undefined>[] }[] }} */
  const { modules } = JSON.parse(readFileSync(join(tree, 'www', 'package', 'custom-elements.json'), 'utf8'));
  return modules
    .flatMap(({ declarations }) => declarations)
    .flatMap((element) => LISTS.flatMap((list) => (element[list] ?? []).map(({ name }) => `${list}: "${name}"`)));
}

/**
 * The paths by which a program imports a package.
 * @param {string} tree
 * @param {'wasm' | 'www'} part
 */
function entries(tree, part) {
  const { name, exports } = JSON.parse(readFileSync(join(tree, part, 'package', 'package.json'), 'utf8'));
  return Object.keys(exports).map((path) => `the import "${name}${path.slice(1)}"`);
}

/**
 * @param {string[]} old
 * @param {string[]} now
 */
function gone(old, now) {
  return old.filter((name) => !now.includes(name)).map((name) => `${name} is gone`);
}

/** @param {string[]} found */
function verdict(found) {
  const lines = found.length === 0 ? [] : [`These changes since ${RELEASED} can break a program:`, ...found];
  return { ok: found.length === 0, output: lines.map((line) => `${line}\n`).join('  ') };
}
