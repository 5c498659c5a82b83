// Builds wasm/pkg: the core as JavaScript modules with types.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';

import { ask, grouped, root, run, runNode, say, www } from '../run.mjs';

const crate = join(root, 'wasm');
export const pkg = join(crate, 'pkg');
const TARGET = 'wasm32-unknown-unknown';
/**
 * The page's module runs only whole sessions. Every visit waits for it, so it is optimised for size: its core at level
 * `s`, because `z` would halve the speed of a run, and the rest at `z`. The module that explores and shrinks is fetched on
 * demand, and all of it is optimised for speed. Neither binds single servers.
 */
const PAGE = { name: 'kvraft_wasm', folder: join(pkg, 'page'), features: [], profile: 'release', level: 'z', levels: { 'kvraft-engine': 's', 'kvraft-sim': 's' } };
const TOOLS = { name: 'kvraft_tools', folder: join(pkg, 'tools'), features: ['tools'], profile: 'tools', level: '3' };
/** Packages that the profile `serve` optimises besides the core, so that fast playback works. */
const QUICK = { 'kvraft-wasm': 2, 'serde-wasm-bindgen': 2 };
/**
 * Options of wasm-opt: smallest download. Functions with similar names compress better side by side. Inlined functions
 * compress worse, and browsers inline the hot ones.
 */
const OPTIMISE = ['--reorder-functions-by-name', '-O', '--one-caller-inline-max-function-size=10'];

export const wasmFile = fileOf(PAGE);
export const toolsFile = fileOf(TOOLS);

function fileOf({ name, folder }) {
  return join(folder, `${name}_bg.wasm`);
}

/**
 * Builds the optimised modules for publication.
 * @returns {Promise<boolean>} whether wasm/pkg is up to date now
 */
export async function buildWasm() {
  for (const module of [PAGE, TOOLS]) {
    const env = { CARGO_PROFILE_RELEASE_OPT_LEVEL: module.level };
    if (!(await build(module, module.profile, env))) return false;
    say(wasmSize(fileOf(module)));
  }
  return true;
}

/**
 * Builds one module with all features, with a quick compilation for local use.
 * @returns {Promise<boolean>} whether wasm/pkg is up to date now
 */
export async function buildWasmToServe() {
  if (!(await build({ ...PAGE, features: TOOLS.features, levels: QUICK }, 'serve'))) return false;
  mkdirSync(TOOLS.folder, { recursive: true });
  const page = `'../page/${PAGE.name}.js'`;
  const whole = `export * from ${page};\nexport { default } from ${page};\n`;
  for (const ending of ['js', 'd.ts']) writeFileSync(join(TOOLS.folder, `${TOOLS.name}.${ending}`), whole);
  // The explorer compiles the module once and shares it among its workers.
  cpSync(wasmFile, toolsFile);
  rmSync(stampOf(TOOLS.folder), { force: true });
  return true;
}

/**
 * Builds the npm package `kvraft-wasm`, with everything that the crate binds, in wasm/pkg itself.
 * @param {'release' | 'dev'} profile
 * @returns {Promise<boolean>} whether it is up to date now
 */
export async function buildBindings(profile = 'release') {
  return build({ name: PAGE.name, folder: pkg, features: ['manual', 'tools'] }, profile);
}

/**
 * Cargo decides whether anything changed. The second half (bindings and wasm-opt, about 10 s) is skipped if the module
 * was made from the same output of cargo.
 */
async function build({ name, folder, features, levels = {} }, profile, env = {}) {
  const bind = await hostProgram('kvraft-bind');
  if (bind === undefined) return false;
  const compiled = await run('cargo', [
    // Cargo leaves out link-time optimisation if it also has to write the crate's `rlib`.
    ...['rustc', '--lib', '--crate-type', 'cdylib', '--profile', profile, '--target', TARGET, '--package', 'kvraft-wasm'],
    ...['--no-default-features', '--features', features.join()],
    ...Object.entries(levels).flatMap(([name, level]) => ['--config', `profile.${profile}.package.${name}.opt-level=${JSON.stringify(level)}`]),
  ], { env });
  if (!compiled.ok) return false;

  const compiledFile = join(targetFolder(), TARGET, profile === 'dev' ? 'debug' : profile, 'kvraft_wasm.wasm');
  const wanted = fingerprint(compiledFile);
  if (isFrom(folder, wanted)) return true;
  rmSync(stampOf(folder), { force: true });
  const bound = await run(bind, [compiledFile, folder, name]);
  if (!bound.ok) return false;
  // Its package.json tells Node that the files here and in the folders below are ES modules.
  cpSync(join(crate, 'package'), pkg, { recursive: true });
  const file = fileOf({ name, folder });
  if (['release', 'tools'].includes(profile) && !(await optimise(file))) return false;
  writeFileSync(stampOf(folder), wanted);
  return true;
}

/** Runs wasm-opt on a file in place; returns whether it succeeded. */
async function optimise(file) {
  const smaller = `${file}.smaller`;
  const { ok } = await runNode('binaryen/bin/wasm-opt', [file, '-o', smaller, ...OPTIMISE]);
  if (ok) renameSync(smaller, file);
  return ok;
}

/**
 * Compiles a program of the crate `wasm/bind`.
 * @param {'kvraft-bind' | 'kvraft-wasm-test'} name
 * @returns {Promise<string | undefined>} its path
 */
export async function hostProgram(name) {
  const features = name === 'kvraft-wasm-test' ? ['--features', 'runner'] : [];
  const args = ['build', '--profile', 'serve', '--package', 'kvraft-bind', '--bin', name, ...features];
  const { ok } = await run('cargo', args);
  return ok ? join(targetFolder(), 'serve', process.platform === 'win32' ? `${name}.exe` : name) : undefined;
}

/** The stamp says what a folder was built from; it is written last, so it marks a complete folder. */
function isFrom(folder, wanted) {
  return existsSync(stampOf(folder)) && readFileSync(stampOf(folder), 'utf8') === wanted;
}

function stampOf(folder) {
  return join(folder, '.built-from');
}

function targetFolder() {
  const metadata = ask('cargo', ['metadata', '--no-deps', '--format-version', '1']);
  return JSON.parse(metadata ?? '{}').target_directory ?? join(root, 'target');
}

function fingerprint(compiledFile) {
  const hash = createHash('sha256');
  hash.update(readFileSync(compiledFile));
  hash.update(OPTIMISE.join());
  hash.update(readFileSync(join(www, 'package-lock.json'))); // the version of wasm-opt
  return hash.digest('hex');
}

export function wasmSize(file = wasmFile) {
  const bytes = readFileSync(file);
  return `${relative(root, file)}: ${grouped(bytes.length)} bytes, ${grouped(gzipSync(bytes).length)} gzipped`;
}
