// npm --prefix www test [-- --ci | --all | --extra | --only=unit,page] [--verbose] [--sudo] [--build | --built]
// Sets up the machine and runs a level of the tests. A failing step stops only those that need it; the last line is the
// sum: "N passed, N failed".
import { join } from 'node:path';

import { allowSudo } from '../apt.mjs';
import { remove } from '../files.mjs';
import { sayLine, whileRunning } from '../progress.mjs';
import { options, say, spoken, www } from '../run.mjs';
import { setUp, SetupError } from '../setup.mjs';
import { goEnv } from './go.mjs';
import { chosenGroups, GROUPS, isFirstLevel, leftOut } from './levels.mjs';
import { machineTime } from './processor-time.mjs';
import { runQueue, withNeeded } from './queue.mjs';
import { runInProcess } from './step-process.mjs';
import { STEPS } from './steps.mjs';

/** @typedef {import('./step-process.mjs').Row} Row */

/** The number of failures repeated at the end, below the table of steps. */
const TOLD = 5;

/** @type {{ only?: string } & Partial<Record<'ci' | 'all' | 'extra' | 'verbose' | 'sudo' | 'build' | 'built', boolean>>} */
const given = options({
  ci: { type: 'boolean' }, // the second level
  all: { type: 'boolean' }, // the third level
  extra: { type: 'boolean' }, // only the groups that the third level adds
  only: { type: 'string' }, // only these groups
  verbose: { type: 'boolean' }, // print the output of all steps, and not only of those that fail
  sudo: { type: 'boolean' }, // install missing Debian packages without asking
  build: { type: 'boolean' }, // only make what is published, for other machines to test
  built: { type: 'boolean' }, // test www/dist and wasm/pkg as they are
});
if (given.sudo) allowSudo();
if (given.all) process.env.KVRAFT_SEED_FACTOR ??= '10';
const groups = given.build ? ['release', 'notes'] : chosenGroups(given);
const unknown = groups.filter((group) => !GROUPS.includes(group));
if (unknown.length > 0) {
  console.error(`Unknown group of tests: ${unknown.join(', ')}. --only takes ${GROUPS.join(', ')}.`);
  process.exit(2);
}
const wanted = withNeeded(STEPS, ({ group = '' }) => groups.includes(group));
const steps = wanted.filter(({ publishes }) => (publishes ? !given.built : !given.build));

let lacksBrowser = false;

/** Without Chromium, all other tests still run. */
async function setUpBrowser() {
  try {
    await setUp(['browser']);
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    say(error.message);
    lacksBrowser = true;
  }
}

/** Installs what the chosen groups need. Packages of Debian, of npm and of cargo download side by side. */
async function setUpChosen() {
  /** @type {(names: string[], ...pieces: Parameters<typeof setUp>[0]) => Parameters<typeof setUp>[0]} */
  const forGroups = (names, ...pieces) => (names.some((name) => groups.includes(name)) ? pieces : []);
  const inBrowser = [
    'journeys',
    'tools',
    'wasm',
    'upgrades',
    'e2e',
    'details',
    'release',
    'platforms',
    'install',
    'diagnosis',
    'notes',
    'looks',
  ];
  const forPage = [...inBrowser, 'tap', 'page', 'runs', 'lint', 'long'];
  await setUp(['rust', ...forGroups(['lint', 'upgrades', 'peers'], 'rustChecks'), ...forGroups(forPage, 'wasmTarget')]);
  const ofSystem = async () => {
    if (given.build) return;
    if ([...inBrowser, 'checkout'].some((name) => groups.includes(name))) await setUpBrowser();
    const withBrowser = [
      ...forGroups([...inBrowser, 'checkout'], 'headless', 'chineseFont'),
      ...forGroups(['wasm', 'install'], 'chromedriver'),
      ...forGroups(['e2e', 'platforms'], 'firefox'),
      ...forGroups(['e2e'], 'webkit'),
    ];
    await setUp([
      ...(lacksBrowser ? [] : withBrowser),
      ...forGroups(['tap', 'long', 'starters'], 'compilers'),
      ...forGroups(['starters'], 'jsonLibraries'),
    ]);
    if (['tap', 'long', 'platforms', 'starters', 'install', 'diagnosis', 'notes'].some((name) => groups.includes(name)))
      await goEnv();
  };
  // The system's packages first, because only they may ask a person.
  await Promise.all([ofSystem(), setUp(forGroups(forPage, 'npmPackages')), setUp(['crates'])]);
}

/** @returns {Promise<Row>} */
async function setUpRow() {
  const [start, busy] = [Date.now(), machineTime()];
  let failed = 0;
  try {
    await setUpChosen();
  } catch (error) {
    console.error(error instanceof SetupError ? error.message : error);
    failed = 1;
  }
  return { name: 'set-up', passed: 0, failed, failures: [], took: Date.now() - start, processor: machineTime() - busy };
}

/** @returns {Promise<Row[]>} */
async function stepRows() {
  /** @type {Map<string, Row>} */
  const done = new Map();
  await runQueue(steps, async (step) => {
    const { name, needs = [] } = step;
    const missing = needs.find((needed) => (done.get(needed)?.failed ?? 0) > 0);
    const start = () => runInProcess(step, groups, given.verbose ?? false);
    const lacking = step.needsBrowser && lacksBrowser ? withoutBrowser(name) : undefined;
    const row = lacking ?? (missing === undefined ? await whileRunning(name, start) : notRun(name, `"${missing}"`));
    done.set(name, row);
    sayRow(row);
  });
  return [...done.values()];
}

/**
 * @param {string} name
 * @param {string} missing what it lacks
 * @returns {Row}
 */
function notRun(name, missing) {
  const failures = [`${name}: not run, because it needs ${missing}`];
  return { name, passed: 0, failed: 1, failures, took: 0, processor: 0 };
}

/**
 * Only the README's plain command may succeed without Chromium.
 * @param {string} name
 * @returns {Row}
 */
function withoutBrowser(name) {
  if (given.ci || given.all || given.extra || given.only !== undefined) return notRun(name, 'Chromium');
  const skipped = ['all its tests: they need Chromium or Chrome. The lines at the top say how to install it'];
  return { name, passed: 0, failed: 0, failures: [], skipped, took: 0, processor: 0 };
}

/**
 * @param {string} mark
 * @param {string} name
 * @param {(string | number)[]} cells
 */
function sayCells(mark, name, ...cells) {
  sayLine(mark, name, cells.map((cell, at) => String(cell).padStart(at < 3 ? 8 : 14)).join(''));
}

/** @param {Row} row */
function sayRow({ name, passed, failed, took, processor, skipped = [] }) {
  const mark = failed > 0 ? 'FAILED' : passed === 0 && skipped.length > 0 ? 'skip' : 'ok';
  sayCells(mark, name, passed, failed, skipped.length, spoken(took), processor === undefined ? '?' : spoken(processor));
}

const began = Date.now();
const prepared = await setUpRow();
sayCells('', 'step', 'passed', 'failed', 'skipped', 'time', 'CPU time');
sayRow(prepared);
const rows = [prepared, ...(prepared.failed === 0 ? await stepRows() : [])];
// The first level builds the page without its tools. That build must not be mistaken for one that can be hosted.
if (isFirstLevel(groups) && rows.some(({ name }) => name === 'vite build')) remove(join(www, 'dist'));
const sum = (/** @type {'passed' | 'failed' | 'processor'} */ key) =>
  rows.reduce((total, row) => total + (row[key] ?? 0), 0);
const skips = rows.flatMap(({ name, skipped = [] }) => skipped.map((line) => `Skipped in ${name}: ${line}`));

sayCells('', 'all', sum('passed'), sum('failed'), skips.length, spoken(Date.now() - began), spoken(sum('processor')));
say('');
for (const line of skips) say(line);
for (const line of leftOut(given.build ? [] : groups)) say(line);
const failures = rows.flatMap((row) => row.failures);
say('');
for (const failure of failures.slice(0, TOLD)) say(`FAILED ${failure}\n`);
if (failures.length > TOLD) say(`and ${failures.length - TOLD} more, above\n`);
say(`${sum('passed')} passed, ${sum('failed')} failed`);
process.exitCode = sum('failed') === 0 ? 0 : 1;
