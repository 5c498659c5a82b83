// The jobs of bench-growth.mjs for `kvraft-lab`. Each includes the start of the program, and reading its input.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

import { programIn } from '../../cargo.mjs';
import * as inputs from './inputs.mjs';
import { PATIENCE } from './job.mjs';

/** @import { Random } from './inputs.mjs' */
/** @import { Cost, Job, Trial } from './job.mjs' */
/** @typedef {(random: Random, size: number) => [line: string, input?: string, code?: number]} Work */

/** @type {readonly Job<Work>[]} */
export const JOBS = [
  ['`run`: Puts, each with an expectation', 1000, 10, (random, size) => ['run -', inputs.scenario(random, size, true)]],
  ['`run`: lines of a story', 100, 10, (random, size) => ['run -', inputs.story(random, size)]],
  [
    '`run`: seconds of Gets and Appends',
    60,
    100,
    (random, size) => ['run -', inputs.workload(random, size, inputs.GETS_AND_APPENDS, { clients: 10 })],
  ],
  [
    '`trace`: seconds of calls',
    10,
    10,
    (random, size) => ['trace - --format etcd', inputs.workload(random, size, '20 50')],
  ],
  ['`check`: calls with a stale read', 10_900, 10, (random, size) => ['check -', inputs.history(random, size), 1]],
  ['`logs`: entries', 1000, 10, (random, size) => ['logs -', inputs.logs(random, size)]],
  ['`explore`: seeds', 100, 10, (_, size) => [`explore --jobs 1 --seeds v5:0..${size}`]],
  ['`shrink`: steps', 200, 10, (random, size) => ['shrink -', inputs.violation(random, size)]],
  ['`exhaust`: states', 30_000, 10, (_, size) => [`exhaust --jobs 1 --term 3 --log 2 --states ${size}`]],
  ['`lab`: seeds', 2, 10, (_, size) => [`lab kv --jobs 1 --seeds 0..${size}`]],
];

/**
 * @param {Job<Work>} job
 * @param {Trial} trial
 * @returns {Cost}
 */
export function measure([, , , work], { clone, size, seed }) {
  const [line, input = '', code = 0] = work(inputs.randomOf(seed), size);
  const program = programIn(join(clone, 'target', 'release'), 'kvraft-lab');
  // Node cannot tell the CPU time of another process.
  const timed = ['-c', `TIMEFORMAT='%3U %3S'; time "$0" ${line} > /dev/null`, program];
  const { status, stderr } = spawnSync('bash', timed, { input, encoding: 'utf8', timeout: PATIENCE });
  // 2 is the verdict "unknown".
  if (status !== code && status !== 2) throw new Error(stderr);
  const [user = NaN, system = NaN] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { ms: 1000 * (user + system) };
}
