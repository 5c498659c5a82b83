// Summarises the results of the test runners: how many tests passed and failed, and the names and first lines of the
// failures, because most people read only the end of a long log.

import { plain } from '../run.mjs';
import { GROUPS } from './levels.mjs';

/** The most lines shown per failure, and characters per line. */
const LINES = 10;
const WIDE = 200;

/**
 * @typedef {{ passed: number, failed: number, failures: string[], skipped?: string[] }} Outcome
 *   `failures` has a text of a few lines for each failed test that has a name. `skipped` has a line for each test that
 *   could not run, with the reason if it is known. A test that belongs to another group is not among them.
 */

/**
 * Reads the lines `test result: ok. 12 passed; 0 failed; …` of cargo test, which has no stable report format; also in
 * the browser.
 * @param {string} output
 * @returns {Outcome | undefined} nothing if the runner reported no test
 */
export function libtest(output) {
  const lines = [...output.matchAll(/^test result: \w+\. (\d+) passed; (\d+) failed;/gm)];
  if (lines.length === 0) return undefined;
  // wasm-bindgen's runner prints FAIL instead of FAILED, and "output" instead of "stdout".
  const names = [...output.matchAll(/^test (.+) \.\.\. FAIL(?:ED)?$/gm)].map(([, name]) => name);
  const failures = names.map((name) => {
    const told = after(output, (line) => line.startsWith(`---- ${name} `) && /(?:stdout|output) ----$/.test(line));
    return brief(name, told, /^(?:---- |failures:)/);
  });
  const ignored = [...output.matchAll(/^test (.+) \.\.\. ignored(?:, (.*))?$/gm)];
  const skipped = ignored
    .filter(([, , reason = '']) => !GROUPS.some((group) => reason.startsWith(`${group}: `)))
    .map(([, name, reason]) => withReason(name, reason));
  return { passed: sum(lines, 1), failed: sum(lines, 2), failures, skipped };
}

/**
 * Reads the report of Vitest's `json` reporter. A file that could not be loaded counts as one failure.
 * @param {{ testResults: { name: string, status: string, message?: string,
 *   assertionResults: { fullName: string, status: string, failureMessages?: string[] }[] }[] }} report
 * @returns {Outcome}
 */
export function vitest({ testResults }) {
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
  const failed = tests.filter(({ status }) => status === 'failed');
  const broken = testResults.filter(({ status, assertionResults }) => status === 'failed' && assertionResults.length === 0);
  return {
    passed: tests.filter(({ status }) => status === 'passed').length,
    failed: failed.length + broken.length,
    failures: [
      ...broken.map(({ name, message = '' }) => brief(name, message.split('\n'))),
      ...failed.map(({ fullName, failureMessages = [] }) => brief(fullName, failureMessages.join('\n').split('\n'))),
    ],
    skipped: tests.filter(({ status }) => !['passed', 'failed'].includes(status)).map(({ fullName }) => fullName),
  };
}

/**
 * @typedef {{ specs?: Spec[], suites?: Suite[] }} Suite
 * @typedef {{ file: string, line: number, title: string, tests: Test[] }} Spec
 * @typedef {{ projectName: string, status: string, results: { errors?: Failure[] }[],
 *   annotations?: { type: string, description?: string }[] }} Test
 * @typedef {{ message?: string, location?: { file: string, line: number } }} Failure
 */

/**
 * Reads the report of Playwright's `json` reporter. A test that never ran, because the time was up or a worker died,
 * counts as failed.
 * @param {{ suites: Suite[], errors?: Failure[] }} report
 * @returns {Outcome}
 */
export function playwright({ suites, errors = [] }) {
  const all = suites.flatMap((suite) => [...testsOf(suite)]);
  const failed = all.filter(({ test }) => test.results.length === 0 || !['expected', 'skipped'].includes(test.status));
  const nameOf = ({ spec, test }) => `[${test.projectName}] › ${spec.file}:${spec.line} › ${spec.title}`;
  const told = failed.filter(({ test }) => test.results.length > 0).map(({ spec, test }) => {
    const found = test.results.flatMap((result) => result.errors ?? []);
    return brief(nameOf({ spec, test }), found.flatMap(linesOf));
  });
  return {
    passed: all.filter(({ test }) => test.results.length > 0 && test.status === 'expected').length,
    failed: failed.length + errors.length,
    failures: [...errors.map((error) => brief('outside of the tests', linesOf(error))), ...told],
    skipped: all
      .filter(({ test }) => test.results.length > 0 && test.status === 'skipped')
      .map((each) => withReason(nameOf(each), each.test.annotations?.find(({ type }) => type === 'skip')?.description)),
  };
}

/**
 * @param {string} name
 * @param {string | undefined} reason
 */
function withReason(name, reason) {
  return reason === undefined ? name : `${name}: ${reason}`;
}

/** @param {Failure} failure */
function linesOf({ message = '', location }) {
  const place = location && `${location.file}:${location.line}`;
  return [...message.split('\n'), ...(place === undefined || message.includes(place) ? [] : [`at ${place}`])];
}

/** @returns {Generator<{ spec: Spec, test: Test }>} */
function* testsOf({ specs = [], suites = [] }) {
  for (const spec of specs) for (const test of spec.tests) yield { spec, test };
  for (const suite of suites) yield* testsOf(suite);
}

/**
 * The last output of a program without tests, as a failure with this name.
 * @param {string} name
 * @param {string} output
 * @returns {string}
 */
export function ending(name, output) {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  return brief(name, lines.slice(-LINES));
}

/** The lines after the first one for which `is` returns true. */
function after(output, is) {
  const lines = output.split('\n');
  const at = lines.findIndex(is);
  return at < 0 ? [] : lines.slice(at + 1);
}

/** A name, followed by the first meaningful lines before the one that matches `end`. */
function brief(name, lines, end) {
  const last = end === undefined ? -1 : lines.findIndex((line) => end.test(line));
  const own = (last < 0 ? lines : lines.slice(0, last)).map((line) => plain(line));
  // Leave out source excerpts, which are long and repeat the line number, and the runner's own stack frames.
  const words = own.filter((line) => !/^\s*$|^\s*>?\s*\d* ?\||^\s*at .*node_modules/.test(line)).slice(0, LINES);
  return [name, ...words.map((line) => `    ${line.trim()}`)].map(cut).join('\n');
}

function cut(line) {
  return line.length <= WIDE ? line : `${line.slice(0, WIDE - 1)}…`;
}

function sum(matches, group) {
  return matches.reduce((total, match) => total + Number(match[group]), 0);
}
