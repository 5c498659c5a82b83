// node www/scripts/bench/bench-explore.mjs [--against=OTHER] [--command=PROGRAM] [--rounds=5] [--seeds=v3:0..1000]
// Measures `kvraft-lab explore` and `kvraft-lab lab 3A`: medians of processor time and of real time. Without --command
// it builds the command first. With --against, another build runs in turn with it. Seeds of other versions may have
// other faults, so explorations are compared by their events a second. A build without `v3:` seeds needs --seeds=0..1000.
import { deepStrictEqual } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { options, root, run, say } from '../run.mjs';

const { against, command, rounds, seeds } = options({
  against: { type: 'string' },
  command: { type: 'string' },
  rounds: { type: 'string', default: '5' },
  seeds: { type: 'string', default: 'v3:0..1000' },
});
const LINES = [`explore --seeds ${seeds} --jobs 1`, `explore --seeds ${seeds}`, 'lab 3A'];

if (command === undefined && !(await run('cargo', ['build', '--release', '--package', 'kvraft-lab'])).ok) process.exit(1);
const programs = [command ?? join(root, 'target', 'release', 'kvraft-lab'), ...(against === undefined ? [] : [against])];

for (const line of LINES) {
  const pairs = Array.from({ length: Number(rounds) }, () => programs.map((program) => measure(program, line)));
  const median = (value) => pairs.map(value).sort((a, b) => a - b)[pairs.length >> 1];
  say(`kvraft-lab ${line}`);
  for (const [at, program] of programs.entries()) {
    const [processor, real] = [median((pair) => pair[at].processor), median((pair) => pair[at].real)];
    const { results } = pairs[0][at];
    for (const pair of pairs) deepStrictEqual(pair[at].results, results);
    const { events } = results[0];
    const rate = events === undefined ? '' : ` (${(events / processor / 1e6).toFixed(1)} million events a second)`;
    say(`  ${processor.toFixed(2)} s of processor time${rate}, ${real.toFixed(2)} s of real time: ${program}`);
  }
  if (against === undefined) continue;
  const isSame = isDeepStrictEqual(pairs[0][0].results, pairs[0][1].results);
  say(`  ${median(([ours, other]) => speedOf(ours) / speedOf(other)).toFixed(2)} times as fast, with ${isSame ? 'the same' : 'other'} results`);
}

function speedOf({ results, processor }) {
  return (results[0].events ?? 1) / processor;
}

/** Node cannot tell the processor time of a child, but the shell can. */
function measure(program, line) {
  const words = ['-c', 'LC_ALL=C TIMEFORMAT="%R %U %S"; time "$@"', 'bash', program, ...line.split(' '), '--json'];
  const { status, stdout, stderr } = spawnSync('bash', words, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${program} ${line} failed:\n${stdout}${stderr}`);
  const [real, user, system] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
  const results = stdout.trim().split('\n').map((row) => ({ ...JSON.parse(row), realMs: 0, wallMs: 0 }));
  return { real, processor: user + system, results };
}
