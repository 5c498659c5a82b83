// Builds wasm/pkg: the core as JavaScript modules with types.
import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';

import { programIn, targetFolder } from '../cargo.mjs';
import { digestOf } from '../digest.mjs';
import { copy, remove } from '../files.mjs';
import { ask, grouped, root, run, runNode, say } from '../run.mjs';
import { inlineSnippets } from './snippets.mjs';

export const pkg = join(root, 'wasm', 'pkg');
export const TARGET = 'wasm32-unknown-unknown';

/** @typedef {{ name: string, folder: string, features: string[], options?: string[] }} Module */
/** @typedef {'serve' | 'small'} Profile of Cargo.toml */

/** The answers take a few ms, so their size matters more than the speed of the engine and the simulator. */
const SMALLEST = ['engine', 'sim'].flatMap((name) => [
  '--config',
  `profile.small.package.kvraft-${name}.opt-level="z"`,
]);
/** Quick answers share their simulator with the lab's tests and the tools. Optimised ones need no JSON Schema. */
const SIMULATOR_OF_ANSWERS = { serve: 'kvraft-sim/course', small: 'kvraft-sim/_bare-schema' };
/** A driver spends most of its time in the conversions. This level makes them a tenth faster, for 6 kB with gzip. */
const FAST_BINDINGS = ['--config', 'profile.small.package.kvraft-wasm.opt-level="s"'];

/**
 * Every visit waits for the page's module, which runs only whole sessions. The tools have all bindings: the page fetches
 * them on demand, and they are the main module of the npm package. `server` is that package's small module. The page and
 * the element fetch `answers` for typed logs and histories, and `course` for the lab's tests.
 * @type {Record<'page' | 'tools' | 'server' | 'answers' | 'course', Module>}
 */
const MODULES = {
  page: { name: 'kvraft_wasm', folder: join(pkg, 'page'), features: ['page'] },
  tools: { name: 'kvraft_tools', folder: join(pkg, 'tools'), features: ['tools'] },
  answers: { name: 'kvraft_answers', folder: join(pkg, 'answers'), features: ['answers'], options: SMALLEST },
  course: { name: 'kvraft_course', folder: join(pkg, 'course'), features: ['course'] },
  // With the same features of the simulator as the page has, the two share its build.
  server: {
    name: 'kvraft_server',
    folder: join(pkg, 'server'),
    features: ['manual', 'kvraft-sim/_page'],
    options: FAST_BINDINGS,
  },
};
/**
 * Options of wasm-opt for a small download. Functions with similar names compress better side by side. Inlined functions
 * compress worse, and browsers inline the hot ones. The first kilobyte of memory is the far end of the stack, so it is unused.
 */
const OPTIMISE = [
  '--reorder-functions-by-name',
  '-O',
  '--one-caller-inline-max-function-size=10',
  '--low-memory-unused',
  '--strip-producers',
  '--strip-target-features',
];
/** Rebuilding the control flow and optimising again saves 1.5 % more. For the tools, that would take too long. */
const SHRINK = [...OPTIMISE, '--flatten', '--rereloop', '-O', '-O', '--gufa', '-O'];

/**
 * For `error instanceof LabError`. It is JavaScript, so that it also works after `init` has failed. It looks at the name,
 * so that each module of the package knows the errors of the other.
 */
const ERROR_CLASS = `
export class LabError extends Error {
    name = 'LabError';
    static [Symbol.hasInstance](value) {
        return this === LabError ? value instanceof Error && value.name === 'LabError' : super[Symbol.hasInstance](value);
    }
}
`;
const ERROR_CLASS_TYPE = `
/** For \`error instanceof LabError\`. */
export const LabError: abstract new () => LabError;
`;

export const wasmFile = fileOf(MODULES.page);
export const toolsFile = fileOf(MODULES.tools);
export const answersFile = fileOf(MODULES.answers);
export const courseFile = fileOf(MODULES.course);
export const serverFile = fileOf(MODULES.server);
export const serverScript = join(MODULES.server.folder, `${MODULES.server.name}.js`);

/** @param {Module} module */
function fileOf({ name, folder }) {
  return join(folder, `${name}_bg.wasm`);
}

/**
 * Builds the page's optimised modules.
 * @returns {Promise<boolean>} whether wasm/pkg is up to date now
 */
export async function buildWasm() {
  const built = await Promise.all([buildCore(), buildTools(), buildAnswers(), buildCourse()]);
  if (built.includes(false)) return false;
  for (const file of [wasmFile, answersFile, courseFile, toolsFile]) say(wasmSize(file));
  return true;
}

/**
 * Builds a module with a quick compilation, for local use.
 * @param {keyof typeof MODULES} module
 * @returns {Promise<boolean>} whether it is up to date now
 */
export function buildQuickly(module) {
  return build(MODULES[module], 'serve');
}

/** Builds the modules that every page and element needs quickly: the core, the answers and the lab's tests. */
export async function buildPageQuickly() {
  return (await buildQuickly('page')) && (await buildQuickly('answers')) && buildQuickly('course');
}

/** The same, and the tools. */
export async function buildBothQuickly() {
  return (await buildPageQuickly()) && buildQuickly('tools');
}

/** Builds the optimised module that every visit waits for. */
export function buildCore() {
  return build(MODULES.page, 'small');
}

/** Builds the optimised module for typed logs and histories. */
export function buildAnswers() {
  return build(MODULES.answers, 'small');
}

/** Builds the optimised module of the lab's tests. */
export function buildCourse() {
  return build(MODULES.course, 'small');
}

/** Builds the optimised module with all bindings. */
export function buildTools() {
  return build(MODULES.tools, 'small');
}

/** Builds the optimised module of `Server`, `Clerk` and `Durable`. */
export function buildServer() {
  return build(MODULES.server, 'small');
}

/**
 * The last compilation. Cargo writes all modules of a profile to one file, so the next compilation waits for it.
 * @type {Promise<unknown>}
 */
let lastCompilation = Promise.resolve();

/**
 * @param {Module} module
 * @param {Profile} profile
 */
async function build(module, profile) {
  // The stamp is written last, so it marks a complete folder.
  const [stamp, wanted] = [join(module.folder, '.built-from'), fingerprint(module, profile)];
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return true;
  remove(stamp);
  const compiled = lastCompilation.then(() => compile(module, profile));
  lastCompilation = compiled.catch(() => undefined);
  if (!(await compiled) || (profile === 'small' && !(await optimise(module)))) return false;
  writeFileSync(stamp, wanted);
  return true;
}

/**
 * Writes the module with its JavaScript into its folder; returns whether that succeeded.
 * @param {Module} module
 * @param {Profile} profile
 */
async function compile(module, profile) {
  const { name, folder, features, options = [] } = module;
  // Cargo leaves out link-time optimisation if it also has to write the crate's `rlib`.
  const library = ['--package', 'kvraft-wasm', '--lib', '--crate-type', 'cdylib'];
  const wanted = module === MODULES.answers ? [...features, SIMULATOR_OF_ANSWERS[profile]] : features;
  const settings = ['--profile', profile, '--target', TARGET, '--no-default-features', '--features', wanted.join()];
  const [bind, compiled] = await Promise.all([
    hostProgram('kvraft-bind'),
    run('cargo', ['rustc', ...library, ...settings, ...options]),
  ]);
  if (bind === undefined || !compiled.ok) return false;

  const bound = await run(bind, [join(targetFolder(), TARGET, profile, 'kvraft_wasm.wasm'), folder, name]);
  if (!bound.ok) return false;
  inlineSnippets(join(folder, `${name}.js`));
  if (module !== MODULES.page) {
    appendFileSync(join(folder, `${name}.js`), ERROR_CLASS);
    appendFileSync(join(folder, `${name}.d.ts`), ERROR_CLASS_TYPE);
  }
  // Its package.json tells Node that the files here and in the folders below are ES modules.
  const manifest = join(pkg, 'package.json');
  if (!existsSync(manifest)) copy(join(root, 'wasm', 'package', 'package.json'), manifest);
  return true;
}

/**
 * Runs wasm-opt on a module's file; returns whether it succeeded.
 * @param {Module} module
 */
async function optimise(module) {
  const file = fileOf(module);
  const smaller = `${file}.smaller`;
  const passes = module === MODULES.tools ? OPTIMISE : SHRINK;
  const { ok } = await runNode('binaryen/bin/wasm-opt', [file, '-o', smaller, ...passes]);
  if (ok) renameSync(smaller, file);
  return ok;
}

/**
 * Compiles a program of the crate `wasm/bind`. Its own target folder lets it compile beside a module.
 * @param {'kvraft-bind' | 'kvraft-bindgen' | 'wasm-bindgen-test-runner'} name
 * @returns {Promise<string | undefined>} its path
 */
export async function hostProgram(name) {
  const target = join(targetFolder(), 'bind');
  // Cargo makes a missing target folder by a rename, which would replace the one that the other cargo has just made.
  mkdirSync(target, { recursive: true });
  const program = ['--package', 'kvraft-bind', '--bin', name, '--features', name === 'kvraft-bind' ? '' : 'runner'];
  const { ok } = await run('cargo', ['build', '--profile', 'serve', '--target-dir', target, ...program]);
  return ok ? programIn(join(target, 'serve'), name) : undefined;
}

/**
 * Describes all that a module is made from. Cargo cannot tell that a module is up to date: it writes all modules of a
 * profile to one file, and so compiles each again after another.
 * @param {Module} module
 * @param {Profile} profile
 */
function fingerprint({ features }, profile) {
  const crates = [
    'core/engine',
    'core/sim',
    ...(features.includes('tools') ? ['core/debugger'] : []),
    'wasm',
    'wasm/bind',
  ];
  const sources = crates.flatMap((crate) => [`${crate}/Cargo.toml`, `${crate}/src`]);
  const scripts = ['www/scripts/build/wasm.mjs', 'www/scripts/build/snippets.mjs'];
  const settings = ['Cargo.toml', 'Cargo.lock', 'wasm/build.rs', 'www/package-lock.json', ...scripts];
  const variables = Object.entries(process.env).filter(([name]) => /RUSTFLAGS$|^CARGO_PROFILE_/.test(name));
  const files = digestOf([...sources, ...settings].map((path) => join(root, path)));
  return JSON.stringify([profile, ask('rustc', ['--version']), variables, files]);
}

export function wasmSize(file = wasmFile) {
  const bytes = readFileSync(file);
  return `${relative(root, file)}: ${grouped(bytes.length)} bytes, ${grouped(gzipSync(bytes).length)} gzipped`;
}
