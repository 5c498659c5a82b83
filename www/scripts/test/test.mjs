// npm --prefix www test [-- --only=rust,page,e2e] [--all] [--sudo] [--build | --built]
// Sets up the machine and runs all tests of the project. A failing step does not stop the others; the last line is the
// sum: "N passed, N failed".
import { allowSudo } from '../apt.mjs';
import { ending } from './outcome.mjs';
import { aside, options, plain, say, spoken } from '../run.mjs';
import { FOR_PAGE, setUp, SetupError } from '../setup.mjs';
import { GROUPS, SLOW_GROUPS, STEPS } from './steps.mjs';

/** The number of failures repeated at the end, below the table of steps. */
const TOLD = 5;

const { only, all, sudo, build, built } = options({
  only: { type: 'string' }, // only these groups
  all: { type: 'boolean', default: false }, // including the slow groups
  sudo: { type: 'boolean', default: false }, // install missing Debian packages without asking
  build: { type: 'boolean', default: false }, // only make what is published, for other machines to test
  built: { type: 'boolean', default: false }, // test www/dist and wasm/pkg as they are
});
if (sudo) allowSudo();
const groups = build ? ['release', 'notes'] : only?.split(',') ?? [...GROUPS, ...(all ? SLOW_GROUPS : [])];
const known = [...GROUPS, ...SLOW_GROUPS];
const unknown = groups.filter((group) => !known.includes(group));
if (unknown.length > 0) {
  console.error(`Unknown group of tests: ${unknown.join(', ')}. --only takes ${known.join(', ')}.`);
  process.exit(2);
}
const chosen = (...wanted) => wanted.some((group) => groups.includes(group));
const steps = STEPS.filter((step) => chosen(...step.groups) && (step.publishes ? !built : !build));

// A full run compiles everything only once, and incremental compilation would double that time.
process.env.CARGO_INCREMENTAL ??= '0';
// A panic names its line without debug information, which takes time to compile and to link.
process.env.CARGO_PROFILE_DEV_DEBUG ??= 'false';

/** Installs what the selected groups need. Three lanes run in parallel: Debian packages, npm packages, crates. */
async function setUpChosen() {
  const inBrowser = chosen('wasm', 'e2e', 'details', 'looks', 'notes', 'tap', 'install');
  const forPage = chosen('wasm', 'api', 'page', 'e2e', 'release', 'details', 'looks', 'notes', 'tap', 'install');
  await setUp(['rust', ...(chosen('rust', 'peers', 'api') ? ['rustChecks'] : []), ...(forPage ? ['wasmTarget'] : [])]);
  const lanes = [
    // First, because only this lane may ask a person.
    [...(inBrowser ? ['browser'] : []), ...(chosen('e2e', 'details', 'looks', 'notes', 'tap', 'install') ? ['headless', 'chineseFont'] : []), ...(chosen('e2e') ? ['firefox'] : [])],
    forPage ? FOR_PAGE : [],
    ['crates'],
  ];
  await Promise.all(lanes.map((pieces) => setUp(pieces)));
}

async function runStep(step) {
  say(`\n=== ${step.name} ===`);
  const began = Date.now();
  let result;
  try {
    result = await step.run(groups);
  } catch (error) {
    say(error instanceof Error ? (error.stack ?? error.message) : String(error));
    result = { ok: false, output: String(error) };
  }
  const { output = '', outcome } = result;
  // A runner that failed without naming a failed test (a compile error, a crash) counts as one failure; so does one
  // that succeeded without reporting any test.
  const ok = result.ok && (outcome === undefined || outcome.passed + outcome.failed > 0);
  const counts = outcome ?? { passed: Number(ok), failed: 0, failures: [] };
  const failed = ok ? counts.failed : Math.max(counts.failed, 1);
  const failures = failed > 0 && counts.failures.length === 0 ? [ending(step.name, plain(output))] : counts.failures;
  return { name: step.name, lane: step.lane, passed: counts.passed, failed, failures, took: Date.now() - began };
}

const results = new Map();

async function runLane(lane) {
  for (const step of steps.filter((each) => each.lane === lane)) {
    results.set(step, await (lane === 'page' ? aside(() => runStep(step)) : runStep(step)));
  }
}

const began = Date.now();
try {
  await setUpChosen();
  results.set('set-up', { name: 'set-up', lane: '', passed: 0, failed: 0, failures: [], took: Date.now() - began });
  await Promise.all([runLane('rust'), runLane('page')]);
  await runLane('browser');
} catch (error) {
  console.error(error instanceof SetupError ? error.message : error);
  results.set('set-up', { name: 'set-up', lane: '', passed: 0, failed: 1, failures: [], took: Date.now() - began });
}

say('');
const told = ['set-up', ...steps].flatMap((step) => results.get(step) ?? []);
say(`       ${'step'.padEnd(14)} ${'lane'.padEnd(7)} passed failed ${'time'.padStart(11)}`);
for (const { name, lane, passed, failed, took } of told) {
  const counts = [passed, failed].map((count) => String(count).padStart(6)).join(' ');
  say(`${failed === 0 ? 'ok    ' : 'FAILED'} ${name.padEnd(14)} ${lane.padEnd(7)} ${counts} ${spoken(took).padStart(11)}`);
}
const left = known.filter((group) => !groups.includes(group));
say(`in ${spoken(Date.now() - began)}${left.length === 0 ? '' : `, without ${left.join(', ')}`}`);
const passed = told.reduce((total, result) => total + result.passed, 0);
const failed = told.reduce((total, result) => total + result.failed, 0);
const failures = told.flatMap((result) => result.failures);
say('');
for (const failure of failures.slice(0, TOLD)) say(`FAILED ${failure}\n`);
if (failures.length > TOLD) say(`and ${failures.length - TOLD} more, above\n`);
say(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
