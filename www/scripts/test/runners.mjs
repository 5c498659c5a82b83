// Starts the test runners, and reads their reports.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { findChromedriver, findChromium } from '../browser.mjs';
import { hostProgram, TARGET } from '../build/wasm.mjs';
import { TESTED } from '../cargo.mjs';
import { remove } from '../files.mjs';
import { plain, root, run, runNode } from '../run.mjs';
import { ignoredRustTests } from './marks.mjs';
import { libtest, playwright, vitest } from './outcome.mjs';
import { freePorts } from './ports.mjs';

/** @typedef {import('./outcome.mjs').Outcome} Outcome */
/** @typedef {Promise<{ ok: boolean, outcome?: Outcome | undefined }>} Result without an outcome, it counts as one check */

/**
 * @param {string[]} args
 * @param {Record<string, string>} env
 * @param {string[]} packages
 * @returns {Result}
 */
export async function rustTests(args, env = {}, packages = TESTED) {
  const { ok, output } = await run('cargo', ['test', ...packages, '--no-fail-fast', ...args], { env });
  return { ok, outcome: libtest(plain(output)) };
}

/**
 * The tests in Rust that plain `cargo test` leaves to a group.
 * @param {string} group
 * @param {Record<string, string>} [env]
 */
export function ignoredTests(group, env) {
  const tests = ignoredRustTests().filter((test) => test.group === group);
  const programs = new Set(tests.map(({ program }) => (program === undefined ? '--lib' : `--test=${program}`)));
  return rustTests([...programs, '--', '--ignored', ...tests.map(({ name }) => name)], env);
}

/**
 * The tests of the bindings, in Chromium.
 * @param {'test' | 'serve'} profile
 * @returns {Result}
 */
export async function wasmTests(profile) {
  const runner = await hostProgram('wasm-bindgen-test-runner');
  if (runner === undefined) return { ok: false };
  const args = ['test', '--profile', profile, '--target', TARGET];
  const cwd = join(root, 'wasm');
  // `speed` has only measurements.
  if (!(await run('cargo', [...args, '--test=*', '--no-run'], { cwd })).ok) return { ok: false };
  return inFolder(async (folder) => {
    const env = { ...webdriverEnv(folder), CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER: runner };
    const { ok, output } = await run('cargo', [...args, '--no-fail-fast'], { cwd, env });
    return { ok, outcome: libtest(plain(output)) };
  });
}

/**
 * Names the browser for wasm-bindgen's runner, because chromedriver looks for Chrome only in its own places.
 * @param {string} folder for a file of settings
 */
function webdriverEnv(folder) {
  const capabilities = JSON.parse(readFileSync(join(root, 'wasm', 'webdriver.json'), 'utf8'));
  capabilities['goog:chromeOptions'].binary = findChromium();
  const file = join(folder, 'webdriver.json');
  writeFileSync(file, JSON.stringify(capabilities));
  return {
    CHROMEDRIVER: findChromedriver() ?? 'chromedriver',
    WASM_BINDGEN_TEST_ONLY_WEB: '1',
    WASM_BINDGEN_TEST_WEBDRIVER_JSON: file,
  };
}

/**
 * @param {string[]} args of Vitest
 * @returns {Result}
 */
export function moduleTests(args) {
  return reported(vitest, (file) =>
    runNode('vitest/vitest.mjs', [
      'run',
      '--reporter=default',
      '--reporter=json',
      `--outputFile.json=${file}`,
      ...args,
    ]),
  );
}

/**
 * @param {string[]} args of Playwright
 * @returns {Result}
 */
export async function browserTests(...args) {
  const port = String((await freePorts(1))[0]);
  return reported(playwright, (file) =>
    runNode('@playwright/test/cli.js', ['test', '--reporter=list,json', ...args], {
      env: { KVRAFT_PORT: port, PLAYWRIGHT_JSON_OUTPUT_FILE: file },
    }),
  );
}

/**
 * Runs a test runner that writes its report to a file, and reads the report.
 * @template Report
 * @param {(report: Report) => Outcome} read
 * @param {(file: string) => Promise<{ ok: boolean }>} start
 */
function reported(read, start) {
  return inFolder(async (folder) => {
    const file = join(folder, 'report.json');
    const { ok } = await start(file);
    return { ok, outcome: read(JSON.parse(readFileSync(file, 'utf8'))) };
  });
}

/** @param {(folder: string) => Result} work gets a temporary folder */
function inFolder(work) {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-runner-'));
  return work(folder).finally(() => remove(folder));
}
