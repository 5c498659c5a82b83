// node www/scripts/bench/bench-mutants.mjs [--sample=1] [--count=200] [--seeds=3000] [--jobs=2] [--file=raft/rules.rs]
// Measures the power of the random search. cargo-mutants changes the engine in one place at a time, and the only test
// is a budget of seeds. --sample chooses the mutants and the seeds: take a new number after you have improved the search
// on a sample. With --file, the sample is from that file alone. Needs `cargo install --locked cargo-mutants`.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { options, root, run, say, which } from '../run.mjs';

/** @typedef {{ sample: string, count: string, seeds: string, jobs: string, file?: string }} Options */

const { sample, count, seeds, jobs, file } = /** @type {Options} */ (
  options({
    sample: { type: 'string', default: '1' },
    count: { type: 'string', default: '200' },
    seeds: { type: 'string', default: '3000' },
    jobs: { type: 'string', default: '2' },
    file: { type: 'string' },
  })
);

const ENGINE = 'core/engine/src';
/** These files have no part in what a server does: texts, parsers, serde, the bugs' catalogue, the states of `exhaust`. */
const LEFT_OUT = ['text.rs', 'words.rs', 'bytes.rs', 'bug.rs', 'canonical.rs'];
const OUT = join(root, 'target', `mutants-${sample}`);

/** @typedef {{ scenario: 'Baseline' | { Mutant: { name: string } }, summary: string, log_path: string }} Outcome */

if (which('cargo-mutants') === undefined) fail('cargo-mutants is missing; run cargo install --locked cargo-mutants');

const files = file === undefined ? ['raft/*.rs', 'kv/*.rs'] : [file];
const scope = [
  'mutants',
  '--package=kvraft-engine',
  ...files.map((name) => `--file=${ENGINE}/${name}`),
  ...LEFT_OUT.map((name) => `--exclude=${name}`),
];
const listed = await run('cargo', [...scope, '--list'], { quiet: true });
if (!listed.ok) fail(listed.output);
const all = listed.output.split('\n').filter((line) => line.startsWith(ENGINE));
const chosen = [...all].sort((a, b) => rank(a).localeCompare(rank(b))).slice(0, Number(count));

const first = Number(sample) * 1_000_000_000;
const range = `${first}..${first + Number(seeds)}`;
say(`${chosen.length} of ${all.length} mutants, with the seeds v5:${range}`);
const test = [
  '--test-package=kvraft-engine-tests',
  '--profile=mutants',
  '--cargo-arg=--test=search',
  '--baseline=skip',
];
const env = { KVRAFT_SEEDS: range, RUST_TEST_NOCAPTURE: '1' };
const original = await run(
  'cargo',
  ['test', '--package=kvraft-engine-tests', '--profile=mutants', '--test=search', 'clean'],
  {
    env,
    quiet: true,
  },
);
if (!original.ok) fail(`The search has a finding without a mutant:\n${original.output}`);
const names = chosen.map((name) => `--re=^${name.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)}$`);
const timeout = `--timeout=${30 + Number(seeds) / 100}`;
await run('cargo', [...scope, ...names, ...test, timeout, `--jobs=${jobs}`, `--output=${OUT}`, '--', 'clean'], { env });
report(digestIn(original.output));

/** @param {string} name */
function rank(name) {
  return createHash('sha256').update(`${sample} ${name}`).digest('hex');
}

/** @param {Outcome} outcome */
function nameOf({ scenario }) {
  return scenario === 'Baseline' ? '' : scenario.Mutant.name;
}

/** @param {string} output */
function digestIn(output) {
  return /digest (\w{16})/.exec(output)?.[1];
}

/** @param {string | undefined} digest of the runs without a mutant */
function report(digest) {
  const folder = join(OUT, 'mutants.out');
  /** @type {{ outcomes: Outcome[] }} */
  const { outcomes } = JSON.parse(readFileSync(join(folder, 'outcomes.json'), 'utf8'));
  /** @param {string} summary */
  const those = (summary) =>
    // cargo-mutants also runs those that delete a field, whether they are in the sample or not.
    outcomes.filter((outcome) => outcome.summary === summary && chosen.includes(nameOf(outcome)));
  /** @param {Outcome} outcome */
  const isSame = (outcome) => digestIn(readFileSync(join(folder, outcome.log_path), 'utf8')) === digest;
  const [caught, hung, missed] = [those('CaughtMutant').length, those('Timeout').length, those('MissedMutant')];
  const [same, other] = [missed.filter(isSame), missed.filter((outcome) => !isSame(outcome))];
  list('Survivors that change a run:', other);
  list('Survivors that change no run. Read them: the change has no effect, or the search does not reach it.', same);
  const found = caught + hung;
  say(`\n${those('Unviable').length} do not compile, ${caught} are caught, ${hung} hang.`);
  say(`Found: ${share(found, found + other.length)} of those that change a run,`);
  say(`and ${share(found, found + missed.length)} of all that compile.`);
}

/**
 * @param {string} title
 * @param {Outcome[]} outcomes
 */
function list(title, outcomes) {
  const lines = outcomes.map((outcome) => `  ${nameOf(outcome)}`);
  say(['', title, ...lines.sort()].join('\n'));
}

/**
 * @param {number} part
 * @param {number} whole
 */
function share(part, whole) {
  return `${part} of ${whole} (${Math.round((100 * part) / whole)} %)`;
}

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  say(message);
  process.exit(1);
}
