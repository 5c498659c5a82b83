// The steps of a test run. Each is a test runner with its own report, a single check, or a build that others need.
import { delimiter, dirname, join } from 'node:path';

import { layOutBindings, packBindings } from '../build/bindings.mjs';
import { buildGuides } from '../build/docs.mjs';
import { buildEmbed } from '../build/embed.mjs';
import { buildExample } from '../build/example.mjs';
import { buildSearch } from '../build/guide-search.mjs';
import { checkSize } from '../build/size.mjs';
import { buildBothQuickly, buildPageQuickly, buildQuickly, buildServer, buildWasm } from '../build/wasm.mjs';
import { commandFile, MAIN, TESTED, testPrograms } from '../cargo.mjs';
import { remove } from '../files.mjs';
import { createMissingFiles } from '../plugins/tools-build.mjs';
import { run, runNode, say, www } from '../run.mjs';
import { tryBindings } from './bindings.mjs';
import { tryCheckout } from './checkout.mjs';
import { compareDigests } from './determinism.mjs';
import { checkPinned, huntPlanted, plantedLabels } from './diagnosis.mjs';
import { checkExempt } from './exempt.mjs';
import { checkFeatures } from './features.mjs';
import { builtCommand, goEnv, testTap, testTapLong } from './go.mjs';
import { isFirstLevel } from './levels.mjs';
import { checkFormat, checkLints, checkStyles, checkTypes } from './lint.mjs';
import { vitestFiles } from './marks.mjs';
import { checkNonsense } from './nonsense.mjs';
import { tryCluster } from './real-cluster.mjs';
import { tryReleasedDocs } from './released-docs.mjs';
import { browserTests, ignoredTests, moduleTests, rustTests, wasmTests } from './runners.mjs';
import { buildSamples } from './samples.mjs';
import { checkTranscripts } from './transcripts.mjs';
import { testEarlierServers, testUpgrades } from './upgrades.mjs';

/** @typedef {import('./runners.mjs').Result} Result */

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string} [group] without one, it runs only for steps that need it
 * @property {string[]} [needs] earlier steps whose results it uses
 * @property {'native' | 'wasm'} [locks] its folder of cargo, for whose lock a second step would only wait
 * @property {boolean} [isAlone] whether no other step may run beside it: its tests depend on timing, or it writes www/dist
 * @property {boolean} [needsBrowser] whether it runs in Chromium
 * @property {boolean} [publishes] whether it makes a part of what is published, in www/dist or wasm/pkg
 * @property {(groups: string[]) => Result} run receives the chosen groups
 */

/** The groups that test the optimised modules. In a run with one of them, all others do, too. */
const OPTIMISED = ['release', 'install'];
/** All packages except the benchmarks of other libraries, which need forty more crates, and the tools of the build. */
const DOCUMENTED = ['--workspace', '--exclude=kvraft-peers', '--exclude=kvraft-bind'];

/**
 * Long steps stand early, so that short ones fill the gaps.
 * @type {Step[]}
 */
export const STEPS = [
  { name: 'rust units', group: 'unit', locks: 'native', run: firstRustTests },
  { name: 'wasm build', locks: 'wasm', publishes: true, run: buildModules },
  { name: 'vite build', needs: ['wasm build'], publishes: true, run: buildPage },
  { name: 'command', locks: 'native', run: () => built(builtCommand) },
  { name: 'rust tests', group: 'rust', locks: 'native', run: () => rustTests(['--lib', ...testPrograms('others')]) },
  { name: 'long rust tests', group: 'long', locks: 'native', run: () => ignoredTests('long') },
  { name: 'real cluster', group: 'rust', needs: ['command'], run: () => built(() => tryCluster(commandFile())) },
  { name: 'wasm tests', group: 'wasm', locks: 'wasm', needsBrowser: true, run: testBindings },
  { name: 'tap', group: 'tap', needs: ['command'], run: testTap },
  // By now the tests in Rust are compiled, and cargo holds no lock while they run.
  { name: 'cargo clippy', group: 'lint', run: () => clippy('--workspace', '--exclude=kvraft-peers') },
  { name: 'long tap tests', group: 'long', needs: ['command'], run: testTapLong },
  { name: 'mixed releases', group: 'upgrades', locks: 'native', run: testUpgrades },
  { name: 'earlier servers', group: 'upgrades', needs: ['mixed releases'], locks: 'native', run: testEarlierServers },
  { name: 'rust doctests', group: 'rust', locks: 'native', run: () => rustTests(['--doc']) },
  { name: 'nodes', group: 'nodes', locks: 'native', run: () => ignoredTests('nodes') },
  { name: 'cargo doc', group: 'library', locks: 'native', run: checkReference },
  { name: 'features', group: 'library', locks: 'native', run: checkFeatures },
  {
    name: 'release command',
    run: () => run('cargo', ['build', '--release', '--package=kvraft-lab']),
  },
  { name: 'starters', group: 'starters', locks: 'native', run: async () => ignoredTests('starters', await goEnv()) },
  { name: 'planted bugs', needs: ['command', 'vite build'], run: () => built(() => huntPlanted(commandFile())) },
  {
    name: 'pinned results',
    group: 'diagnosis',
    needs: ['planted bugs'],
    run: () => checkPinned(commandFile(), plantedLabels()),
  },
  {
    name: 'nonsense',
    group: 'diagnosis',
    needs: ['planted bugs'],
    locks: 'native',
    run: () => checkNonsense(commandFile(), plantedLabels()),
  },
  { name: 'sample notes', group: 'notes', needs: ['vite build'], run: () => built(buildSamples) },
  { name: 'peers', group: 'peers', locks: 'native', run: () => clippy('--package=kvraft-peers') },
  { name: 'tools vitest', group: 'tools', needs: ['wasm build'], run: () => moduleTests(vitestFiles('tools')) },
  { name: 'long vitest', group: 'long', needs: ['wasm build'], run: () => moduleTests(vitestFiles('long')) },
  { name: 'vitest', group: 'page', needs: ['wasm build'], run: () => moduleTests(vitestFiles()) },
  { name: 'long runs', group: 'runs', needs: ['wasm build'], run: () => moduleTests(vitestFiles('runs')) },
  { name: 'bindings build', needs: ['wasm build'], locks: 'wasm', publishes: true, run: buildBindings },
  {
    name: 'bindings in Node',
    group: 'page',
    needs: ['bindings build'],
    run: () => moduleTests(vitestFiles('bindings')),
  },
  { name: 'manual search', needs: ['vite build'], publishes: true, run: () => built(buildSearch) },
  { name: 'archive, example', needs: ['vite build', 'bindings build'], publishes: true, run: addBindings },
  {
    name: 'bindings',
    group: 'wasm',
    needs: ['bindings build'],
    needsBrowser: true,
    run: async () => ({ ok: true, outcome: await tryBindings() }),
  },
  {
    name: 'released docs',
    group: 'upgrades',
    needs: ['mixed releases', 'command', 'archive, example'],
    locks: 'native',
    needsBrowser: true,
    run: tryReleasedDocs,
  },
  { name: 'tests of checks', group: 'lint', run: () => moduleTests(vitestFiles('lint')) },
  { name: 'tsc', group: 'lint', needs: ['bindings build'], run: checkPageTypes },
  { name: 'script types', group: 'lint', needs: ['bindings build'], run: () => printed(checkTypes) },
  { name: 'oxlint', group: 'lint', needs: ['bindings build'], run: () => printed(checkLints) },
  { name: 'styles', group: 'lint', run: () => printed(checkStyles) },
  { name: 'oxfmt', group: 'lint', run: () => printed(checkFormat) },
  { name: 'cargo fmt', group: 'lint', run: () => run('cargo', ['fmt', '--all', '--check']) },
  { name: 'exempt files', group: 'lint', run: () => printed(async () => checkExempt()) },
  { name: 'determinism', group: 'release', needs: ['wasm build', 'release command'], run: compareDigests },
  { name: 'size', group: 'release', needs: ['archive, example'], run: async () => ({ ok: checkSize().length === 0 }) },
  // It builds www/dist again: the later steps add the references to that build, and test it.
  inBrowser('install', 'install', ['--project=install'], 'release command'),
  inBrowser('journeys', 'journeys', ['--project=journeys']),
  inBrowser('tools journeys', 'tools', ['--project=tools']),
  inBrowser(
    'e2e',
    'e2e',
    ['--project=chromium', '--project=firefox', '--project=webkit'],
    'archive, example',
    'manual search',
  ),
  inBrowser('details', 'details', ['--project=details'], 'archive, example'),
  inBrowser('wasm hosts', 'platforms', ['--project=tap'], 'command'),
  // Alone, because the guides' servers have fixed ports.
  { name: 'manual output', group: 'long', needs: ['command'], isAlone: true, run: checkManual },
  inBrowser('manual pictures', 'notes', ['--project=manual'], 'command'),
  inBrowser('platforms', 'platforms', ['--project=platforms'], 'command'),
  inBrowser('frame budget', 'release', ['--project=published']),
  inBrowser('looks', 'looks', ['--project=looks']),
  { name: 'guides', needs: ['archive, example'], isAlone: true, publishes: true, run: () => built(buildGuides) },
  inBrowser('notes', 'notes', ['--config=playwright.notes.config.ts'], 'guides', 'sample notes'),
  // Alone, because it runs the first level, with its tests in a browser.
  { name: 'checkout', group: 'checkout', isAlone: true, run: () => built(tryCheckout) },
];

/**
 * @param {string} name
 * @param {string} group
 * @param {string[]} args of Playwright
 * @param {string[]} needs besides the page
 * @returns {Step}
 */
function inBrowser(name, group, args, ...needs) {
  // Playwright empties its folder, which has the screenshots of failures.
  const output = `--output=test-results/${name.replaceAll(' ', '-')}`;
  const start = () => browserTests(output, ...args);
  return { name, group, needs: ['vite build', ...needs], isAlone: true, needsBrowser: true, run: start };
}

/** @param {string[]} groups */
function firstRustTests(groups) {
  // Other packages switch on more features. A run that tests them compiles the engine only with those.
  return rustTests(testPrograms('main'), {}, isFirstLevel(groups) ? MAIN : TESTED);
}

/** @param {string[]} groups */
function testBindings(groups) {
  // They share the build of the README's line for wasm-pack, or else that of the quick modules.
  return wasmTests(groups.includes('install') ? 'test' : 'serve');
}

/** @param {string[]} packages */
function clippy(...packages) {
  return run('cargo', ['clippy', ...packages, '--all-targets', '--', '-D', 'warnings']);
}

async function checkManual() {
  const go = await goEnv();
  return checkTranscripts({ ...go, PATH: [dirname(commandFile()), go.PATH].join(delimiter) });
}

function checkReference() {
  return run('cargo', ['doc', '--no-deps', ...DOCUMENTED], { env: { RUSTDOCFLAGS: '-D warnings' } });
}

/** Two projects: the tests need Node's types, and the page must not see them. */
async function checkPageTypes() {
  const page = await runNode('@typescript/native/bin/tsc', ['--noEmit', '-p', 'tsconfig.json']);
  const tests = await runNode('@typescript/native/bin/tsc', ['--noEmit', '-p', 'tsconfig.test.json']);
  return { ok: page.ok && tests.ok };
}

/** @param {string[]} groups */
async function buildModules(groups) {
  if (isFirstLevel(groups)) {
    createMissingFiles();
    return { ok: await buildPageQuickly() };
  }
  return { ok: await (groups.some((group) => OPTIMISED.includes(group)) ? buildWasm() : buildBothQuickly()) };
}

/** @param {string[]} groups */
async function buildBindings(groups) {
  const ok = await (groups.some((group) => OPTIMISED.includes(group)) ? buildServer() : buildQuickly('server'));
  if (ok && !isFirstLevel(groups)) layOutBindings();
  return { ok };
}

function addBindings() {
  return built(() => Promise.all([packBindings(), buildExample()]));
}

async function buildPage() {
  remove(join(www, 'dist')); // never test an older build
  const { ok } = await runNode('vite/bin/vite.js', ['build']);
  return ok ? built(buildEmbed) : { ok };
}

/** @param {() => Promise<unknown>} build throws if it fails */
async function built(build) {
  await build();
  return { ok: true };
}

/** @param {() => Promise<{ ok: boolean, output: string }>} check prints nothing itself */
async function printed(check) {
  const { ok, output } = await check();
  if (output !== '') say(output.trimEnd());
  return { ok };
}
