// node www/scripts/bench/bench-growth.mjs [--only=WORDS] [--against=CLONE] [--seed=1] [--rounds=1]
// Times each feature through each interface, at its usual size and at ten times that. It needs `npm run build` and
// `cargo build --release -p kvraft-lab`, also in the other clone. --only chooses the rows that contain the words.
import { parseArgs } from 'node:util';

import { grouped, root, say } from '../run.mjs';
import * as bindings from './growth/bindings.mjs';
import * as command from './growth/command.mjs';
import * as page from './growth/page.mjs';

/** @import { Cost, Job, Trial } from './growth/job.mjs' */

const { only, against, seed, rounds } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    against: { type: 'string' },
    seed: { type: 'string', default: '1' },
    rounds: { type: 'string', default: '1' },
  },
}).values;
const clones = [root, ...(against === undefined ? [] : [against])];

const columns = ' CPU ms | factor | longest task, ms | core, MiB |'.repeat(clones.length);
say(`| through | job | size | the job's factor |${columns}`);
say(`| --- | --- | ---: | ---: |${' ---: |'.repeat(4 * clones.length)}`);
await rows('page', page.PAGE_JOBS, page.measure);
await rows('element', page.ELEMENT_JOBS, page.measure);
await rows('bindings', bindings.JOBS, bindings.measure);
await rows('command', command.JOBS, command.measure);

/**
 * @template Work
 * @param {string} through
 * @param {readonly Job<Work>[]} jobs
 * @param {(job: Job<Work>, trial: Trial) => Cost | Promise<Cost>} measure
 */
async function rows(through, jobs, measure) {
  for (const job of jobs.filter(([name]) => `${through} ${name}`.includes(only))) {
    const [name, usual, grows] = job;
    const trials = clones.map((clone) =>
      [usual, 10 * usual].map((size) => ({ clone, size, costs: /** @type {Cost[]} */ ([]) })),
    );
    for (let round = 0; round < Number(rounds); round++) {
      for (const { clone, size, costs } of trials.flat()) {
        try {
          costs.push(await measure(job, { clone, size, seed: Number(seed) + round }));
        } catch (error) {
          console.error(`${clone}: ${name}, ${size}: ${String(error).slice(0, 500)}`);
        }
      }
    }
    const results = trials.map((sizes) => cells(sizes.map(({ costs }) => median(costs))));
    say(`| ${through} | ${name} | ${grouped(usual)} | ${grows} | ${results.join(' | ')} |`);
  }
}

/** @param {Cost[]} costs Undefined if a round has failed. */
function median(costs) {
  return costs.length < Number(rounds) ? undefined : costs.sort((one, other) => one.ms - other.ms)[costs.length >> 1];
}

/** @param {(Cost | undefined)[]} costs at the usual size, and at ten times that */
function cells([small, large]) {
  const whole = (/** @type {number | undefined} */ figure) => (figure === undefined ? '' : grouped(Math.round(figure)));
  const times = [small, large].map((cost) => whole(cost?.ms) || 'fails').join(' → ');
  const factor = small && large ? (large.ms / small.ms).toFixed(1) : '';
  return [times, factor, whole(large?.longest), whole(large?.mebibytes)].join(' | ');
}
