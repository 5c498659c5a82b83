// node www/scripts/bench/bench-node.mjs [--against=OTHER] [--command=PROGRAM] [--rounds=5] [--bugs=ID,…] [--faults=all]
// Measures the world of nodes with our own node: the tests a second in one seed of the Raft tests, as medians. Without
// --command it builds the command first. With --against, another build runs in turn with it, each with its own node.
// With --bugs it prints instead how long a hunt of 30 seconds on one core takes to find each of these bugs.
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

import { remove } from '../files.mjs';
import { root, run, say } from '../run.mjs';

const { against, bugs, command, faults, rounds } = parseArgs({
  options: {
    against: { type: 'string' },
    bugs: { type: 'string' },
    command: { type: 'string' },
    faults: { type: 'string', default: 'all' },
    rounds: { type: 'string', default: '5' },
  },
}).values;

if (command === undefined && !(await run('cargo', ['build', '--release', '--package', 'kvraft-lab'])).ok)
  process.exit(1);
const ours = resolve(command ?? join(root, 'target', 'release', 'kvraft-lab'));
const folder = mkdtempSync(join(tmpdir(), 'bench-node-'));
try {
  if (bugs === undefined) compare(against === undefined ? [ours] : [ours, resolve(against)]);
  else for (const bug of bugs.split(',')) hunt(bug);
} finally {
  remove(folder);
}

/** @param {string[]} programs */
function compare(programs) {
  const turns = Array.from({ length: Number(rounds) }, () =>
    programs.map((program) => measure(program, ['test', '--jobs=1'], [])),
  );
  for (const clock of /** @type {const} */ (['processor', 'real'])) {
    const speeds = turns.map((turn) => turn.map((one) => one.objects.at(-1).runs / one[clock]));
    /** @param {(turn: number[]) => number} value */
    const median = (value) => speeds.map(value).sort((a, b) => a - b)[speeds.length >> 1] ?? 0;
    say(`tests for each second of ${clock} time`);
    for (const [at, program] of programs.entries()) say(`  ${median((turn) => turn[at] ?? 0).toFixed(1)}: ${program}`);
    if (programs.length > 1) say(`  ${median(([one = 0, other = 0]) => one / other).toFixed(2)} times as fast`);
  }
}

/** @param {string} bug An id of the catalogue, or several joined by `+`. */
function hunt(bug) {
  const planted = bug.split('+').flatMap((id) => ['--bug', id]);
  remove(join(folder, 'kvraft-hunt'));
  const { objects } = measure(ours, ['hunt', '--jobs=1', `--faults=${faults}`], planted);
  const { runs } = objects.at(-1);
  const [first] = objects.slice(0, -1).sort((a, b) => a.seconds - b.seconds);
  if (first === undefined) say(`${bug}: nothing in ${runs} runs`);
  else
    say(`${bug}: ${first.kind} (${first.class}) after ${first.seconds.toFixed(1)} s, in ${first.steps.length} steps`);
}

/**
 * Node cannot tell the processor time of a child, but the shell can.
 * @param {string} program
 * @param {string[]} flags
 * @param {string[]} flagsOfNode
 */
function measure(program, flags, flagsOfNode) {
  const line = [program, ...flags, '--json', '--', program, 'node', '--serve', ...flagsOfNode];
  const timed = ['-c', 'LC_ALL=C TIMEFORMAT="%R %U %S"; time "$@"', 'bash', ...line];
  const { status, stdout, stderr } = spawnSync('bash', timed, { cwd: folder, encoding: 'utf8' });
  const isFinding = status === 1 && flagsOfNode.length > 0;
  if (status !== 0 && !isFinding) throw new Error(`${line.join(' ')} failed:\n${stdout}${stderr}`);
  const [real = 0, user = 0, system = 0] = (stderr.trim().split('\n').at(-1) ?? '').split(' ').map(Number);
  const rows = stdout.trim().split('\n');
  return { real, processor: user + system, objects: rows.map((row) => JSON.parse(row)) };
}
