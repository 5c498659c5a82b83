// Holds the promise that programs keep working for the two npm packages, by comparing what they declare today with what
// they declared at the released commit.
// After a release: node www/scripts/test/compatibility.mjs --store
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { layOutBindings } from '../build/bindings.mjs';
import { buildQuickly, pkg } from '../build/wasm.mjs';
import { must, options, root, SetupError } from '../run.mjs';
import { RELEASED, releasedTree } from './released.mjs';

/** @typedef {Promise<{ ok: boolean, output: string }>} Result */

/** The values of attributes. The declarations of the element say that names are added to them. */
const OPEN = ['KvraftControls', 'KvraftLoading', 'KvraftTheme'];
/** The unions of the bindings whose declarations say that a later release may add members. */
const OPEN_IN_BINDINGS = ['EventKind', 'ExactEvent', 'ActionVerb', 'ExactMark'];
/** The lists of custom-elements.json. */
const LISTS = ['attributes', 'members', 'events', 'slots', 'cssParts', 'cssProperties'];
/** The declarations of `kvraft-wasm` and `kvraft-wasm/server`: as they are built, and as they were released. */
const MODULES = [
  { name: 'kvraft-wasm', built: join(pkg, 'kvraft_wasm.d.ts') },
  { name: 'kvraft-wasm-server', built: join(pkg, 'server', 'kvraft_server.d.ts') },
].map((module) => ({ ...module, stored: join(root, 'tests', 'released', `${module.name}.txt`) }));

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
 * The package `kvraft-wasm`, as it is built in wasm/pkg.
 * @returns {Result}
 */
export async function checkBindings() {
  const { breaks } = await import('./declarations.mjs');
  const old = await releasedTree();
  const found = MODULES.flatMap(({ name, built, stored }) => {
    // TypeScript reads only files with its own endings.
    const declared = join(old, `${name}.d.ts`);
    copyFileSync(stored, declared);
    return breaks(declared, built, OPEN_IN_BINDINGS).map((line) => `${name}: ${line}`);
  });
  return verdict([...found, ...gone(entries(old, 'wasm'), entries(root, 'wasm'))]);
}

/** Stores today's interfaces of the crates and of the bindings as the released ones. */
async function store() {
  await must('cargo', ['test', '--test', 'api', '--', '--ignored'], { env: { KVRAFT_STORE_API: '1' } });
  const modules = await Promise.all([buildQuickly('tools'), buildQuickly('server')]);
  if (modules.includes(false)) throw new SetupError('The bindings do not compile.');
  layOutBindings();
  for (const { built, stored } of MODULES) writeFileSync(stored, promised(readFileSync(built, 'utf8')));
}

/**
 * The declarations of the bindings without comments, and without the raw functions of the WebAssembly module, which are
 * for its own JavaScript and differ with the profile.
 * @param {string} declarations
 */
function promised(declarations) {
  return declarations
    .replaceAll(/\/\*.*?\*\//gs, '')
    .replace(/(interface InitOutput \{\s+readonly memory: .*\n)[^}]*/, '$1')
    .replaceAll(/^\s*\n/gm, '');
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

if (process.argv[1] === import.meta.filename && 'store' in options({ store: { type: 'boolean' } })) await store();
