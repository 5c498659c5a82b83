// The steps of the whole test run. Each is a test runner with its own report, or a single check.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { tryBindings } from '../build/bindings.mjs';
import { findChromedriver, findChromium } from '../browser.mjs';
import { checkBindings, checkElement } from './compatibility.mjs';
import { compareDigests } from './determinism.mjs';
import { buildGuides } from '../build/docs.mjs';
import { buildEmbed } from '../build/embed.mjs';
import { checkExempt } from './exempt.mjs';
import { checkFeatures } from './features.mjs';
import { testTap } from './go.mjs';
import { checkFormat, checkLints, checkTypes } from './lint.mjs';
import { libtest, playwright, vitest } from './outcome.mjs';
import { plain, root, run, runNode, say, SetupError, www } from '../run.mjs';
import { buildSamples } from './samples.mjs';
import { checkSize } from '../build/size.mjs';
import { startersEnv } from './starters.mjs';
import { buildBindings, buildWasm, buildWasmToServe, hostProgram } from '../build/wasm.mjs';

/** The groups that `npm test` runs. */
export const GROUPS = ['rust', 'page', 'e2e'];
/**
 * The groups that run in CI, and by hand after a related change: the bindings alone, whose test harness takes minutes to
 * compile; the optimised modules, which take minutes to build; each key, text and view of the page; its states in every
 * theme, language and size; the guides, and notes built with other tools, which take minutes to install; benchmarks of
 * other libraries, which need forty crates; the tap, which needs Go; the README's lines, which compile the command
 * once more; the comparison with the last release, which compiles that too.
 */
export const SLOW_GROUPS = ['wasm', 'release', 'details', 'looks', 'nodes', 'notes', 'peers', 'tap', 'install', 'api'];

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string[]} groups the groups that run this step or need its result
 * @property {'rust' | 'page' | 'browser'} lane steps of a lane run one after the other. The first two lanes run in
 *   parallel, because each keeps only one core busy for minutes; then the browser, whose tests depend on timing
 * @property {boolean} [publishes] whether it makes a part of what is published, in www/dist or wasm/pkg
 * @property {(groups: string[]) => Promise<{ ok: boolean, output?: string, outcome?: import('./outcome.mjs').Outcome }>} run
 *   receives the selected groups; a result without an outcome counts as one check
 */

/** @type {Step[]} */
export const STEPS = [
  {
    name: 'cargo fmt',
    lane: 'rust',
    groups: ['rust'],
    run: () => run('cargo', ['fmt', '--all', '--check']),
  },
  {
    name: 'cargo clippy',
    lane: 'rust',
    groups: ['rust'],
    run: () => run('cargo', ['clippy', ...OURS, '--all-targets', '--', '-D', 'warnings']),
  },
  {
    name: 'cargo doc',
    lane: 'rust',
    groups: ['rust'],
    run: () => run('cargo', ['doc', '--no-deps', ...TESTED], { env: { RUSTDOCFLAGS: '-D warnings' } }),
  },
  {
    name: 'cargo test',
    lane: 'rust',
    groups: ['rust'],
    run: () => rustTests(['test', ...TESTED, '--no-fail-fast']),
  },
  {
    // Slow, because the starters need six languages.
    name: 'nodes',
    lane: 'rust',
    groups: ['nodes'],
    run: async () => rustTests(['test', ...TESTED, '--test', 'nodes', '--', '--ignored'], await startersEnv()),
  },
  {
    name: 'features',
    lane: 'rust',
    groups: ['api'],
    run: checkFeatures,
  },
  {
    name: 'crates API',
    lane: 'rust',
    groups: ['api'],
    run: () => rustTests(['test', ...TESTED, '--test', 'api', '--', '--ignored']),
  },
  {
    name: 'peers',
    lane: 'rust',
    groups: ['peers'],
    run: () => run('cargo', ['clippy', '--package', 'kvraft-peers', '--all-targets', '--', '-D', 'warnings']),
  },
  {
    name: 'tap',
    lane: 'rust',
    groups: ['tap'],
    run: testTap,
  },
  {
    name: 'wasm build',
    lane: 'page',
    groups: ['page', 'e2e', 'release', 'details', 'looks', 'notes', 'tap', 'install'],
    publishes: true,
    run: async (groups) => {
      const isOptimised = groups.includes('release') || groups.includes('install');
      return { ok: await (isOptimised ? buildWasm() : buildWasmToServe()) };
    },
  },
  { name: 'exempt files', lane: 'page', groups: ['page'], run: () => printed(checkExempt) },
  { name: 'oxfmt', lane: 'page', groups: ['page'], run: () => printed(checkFormat) },
  { name: 'oxlint', lane: 'page', groups: ['page'], run: () => printed(checkLints) },
  { name: 'script types', lane: 'page', groups: ['page'], run: () => printed(checkTypes) },
  {
    name: 'tsc',
    lane: 'page',
    groups: ['page'],
    run: async () => {
      // Two projects: the tests need Node's types, and the page must not see them.
      const results = [];
      for (const project of ['tsconfig.json', 'tsconfig.test.json']) {
        results.push(await runNode('typescript/bin/tsc', ['--noEmit', '-p', project]));
      }
      return { ok: results.every((result) => result.ok), output: results.map(({ output }) => output).join('') };
    },
  },
  {
    name: 'vitest',
    lane: 'page',
    groups: ['page'],
    run: () =>
      reported(vitest, (file) =>
        runNode('vitest/vitest.mjs', ['run', '--reporter=default', '--reporter=json', `--outputFile.json=${file}`]),
      ),
  },
  {
    name: 'vite build',
    lane: 'page',
    groups: ['page', 'e2e', 'release', 'details', 'looks', 'notes', 'tap', 'install'],
    publishes: true,
    run: async () => {
      rmSync(join(www, 'dist'), { recursive: true, force: true }); // never test an older build
      const built = await runNode('vite/bin/vite.js', ['build']);
      if (built.ok) await buildEmbed();
      return built;
    },
  },
  {
    name: 'size',
    lane: 'page',
    groups: ['release'],
    run: async () => {
      const wrong = checkSize();
      return { ok: wrong.length === 0, output: wrong.join('\n') };
    },
  },
  {
    name: 'wasm tests',
    lane: 'page',
    groups: ['wasm'],
    run: wasmTests,
  },
  {
    name: 'bindings',
    lane: 'page',
    groups: ['wasm'],
    // The previous step has compiled them with the same settings.
    run: async () => ((await buildBindings('dev')) ? { ok: true, outcome: await tryBindings() } : { ok: false }),
  },
  { name: 'bindings API', lane: 'page', groups: ['api'], run: () => printed(checkBindings) },
  { name: 'element API', lane: 'page', groups: ['api'], run: () => printed(checkElement) },
  {
    name: 'determinism',
    lane: 'page',
    groups: ['release'],
    run: async () => {
      const outcome = { ...(await compareDigests()), failures: [] };
      return { ok: outcome.failed === 0, outcome };
    },
  },
  {
    // It builds www/dist again: the later steps add the guides to that build, and test it. No test of it depends on
    // timing.
    name: 'install',
    lane: 'page',
    groups: ['install'],
    run: () => browserTests(['--project=install']),
  },
  {
    name: 'sample notes',
    lane: 'page',
    groups: ['notes'],
    run: () => told(buildSamples),
  },
  {
    name: 'playwright',
    lane: 'browser',
    groups: ['e2e'],
    run: () => browserTests(['--project=chromium', '--project=firefox']),
  },
  {
    name: 'details',
    lane: 'browser',
    groups: ['details'],
    run: () => browserTests(['--project=details']),
  },
  {
    name: 'wasm hosts',
    lane: 'browser',
    groups: ['tap'],
    run: () => browserTests(['--project=tap']),
  },
  {
    name: 'looks',
    lane: 'browser',
    groups: ['looks'],
    run: () => browserTests(['--project=looks']),
  },
  {
    // Not beside the lane of Rust: it copies from cargo's folder of documentation, which that lane writes.
    name: 'guides',
    lane: 'browser',
    groups: ['notes'],
    publishes: true,
    run: () => told(buildGuides),
  },
  {
    name: 'notes',
    lane: 'browser',
    groups: ['notes'],
    run: () => browserTests(['-c', 'playwright.notes.config.ts']),
  },
];

/** All packages except the benchmarks of other libraries, which need forty more crates. */
const OURS = ['--workspace', '--exclude', 'kvraft-peers'];
/** Those of them with tests and documentation, without the build tools of the page. */
const TESTED = [...OURS, '--exclude', 'kvraft-bind'];

async function rustTests(args, env = {}) {
  const result = await run('cargo', args, { env });
  return { ...result, outcome: libtest(plain(result.output)) };
}

/** The tests of the bindings, in Chromium. */
async function wasmTests() {
  const runner = await hostProgram('kvraft-wasm-test');
  if (runner === undefined) return { ok: false };
  // wasm/webdriver.json is for manual runs. Here the path of the browser is added, because chromedriver looks for
  // Chrome only in its own places.
  const capabilities = JSON.parse(readFileSync(join(root, 'wasm', 'webdriver.json'), 'utf8'));
  capabilities['goog:chromeOptions'].binary = findChromium();
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-webdriver-'));
  const file = join(folder, 'webdriver.json');
  writeFileSync(file, JSON.stringify(capabilities));
  const env = {
    CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER: runner,
    CHROMEDRIVER: findChromedriver() ?? 'chromedriver',
    WASM_BINDGEN_TEST_ONLY_WEB: '1',
    WASM_BINDGEN_TEST_WEBDRIVER_JSON: file,
    WASM_BINDGEN_TEST_TIMEOUT: '300',
  };
  const args = ['test', '--target', 'wasm32-unknown-unknown', '--package', 'kvraft-wasm', '--no-fail-fast'];
  return rustTests(args, env).finally(() => rmSync(folder, { recursive: true }));
}

async function browserTests(args) {
  const port = String(await freePort());
  return reported(playwright, (file) =>
    runNode('@playwright/test/cli.js', ['test', '--reporter=list,json', ...args], {
      env: { KVRAFT_PORT: port, PLAYWRIGHT_JSON_OUTPUT_FILE: file },
    }),
  );
}

/**
 * Runs a test runner that writes its report to a file, and reads the report.
 * @template Report
 * @param {(report: Report) => import('./outcome.mjs').Outcome} read
 * @param {(file: string) => Promise<{ ok: boolean, output: string }>} start
 */
async function reported(read, start) {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-report-'));
  const file = join(folder, 'report.json');
  try {
    const result = await start(file);
    return { ...result, outcome: read(JSON.parse(readFileSync(file, 'utf8'))) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs a build step. For an error that a person can fix, prints only the message, without a stack trace. */
async function told(build) {
  try {
    await build();
    return { ok: true };
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    say(error.message);
    return { ok: false, output: error.message };
  }
}

/** Runs a check that prints nothing itself. */
async function printed(check) {
  const result = await check();
  if (result.output !== '') say(result.output.trimEnd());
  return result;
}

/** A free port, so that two test runs on one machine do not collide. */
function freePort() {
  return new Promise((resolve) => {
    const probe = createServer().listen(0, '127.0.0.1', () => {
      const { port } = probe.address();
      probe.close(() => resolve(port));
    });
  });
}
