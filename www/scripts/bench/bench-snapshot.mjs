// node www/scripts/bench/bench-snapshot.mjs
// The CPU time of compacting 10 MB through `kvraft-wasm/server` in Node, and its ratio to `compact` alone.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { buildServer, serverFile, serverScript } from '../build/wasm.mjs';
import { say } from '../run.mjs';
import { percentile } from './bench-page.mjs';

const RUNS = 9;
const MEGABYTES = 10;
const FORMS = /** @type {const} */ ([
  ['Uint8Array', 'take_binary_effects', 'binary_state'],
  ['number[]', 'take_effects', 'state'],
]);

if (!(await buildServer())) process.exit(1);
say('| bytes | compaction | compact, ms | effects, ms | apply, ms | state, ms | all / compact |');
for (const form of FORMS) {
  const runs = [];
  for (let run = 0; run < RUNS; run++) runs.push(await compactions(form, run));
  for (const which of /** @type {const} */ (['first', 'fifth'])) {
    const rows = runs.map((run) => run[which]);
    const columns = rows[0]?.map((_, column) => rows.map((row) => row[column] ?? NaN));
    const medians = columns?.map((figures) => percentile(figures, 50).toFixed(1));
    say(`| ${form[0]} | ${which} | ${medians?.join(' | ')} |`);
  }
}

/**
 * The times of a new instance of the module. Its memory grows at the first compaction, and no longer at the fifth.
 * @param {(typeof FORMS)[number]} form
 * @param {number} run
 */
async function compactions([, take, state], run) {
  /** @type {typeof import('kvraft-wasm/server')} */
  const { initSync, Durable, Server } = await import(`${pathToFileURL(serverScript).href}?${take}${run}`);
  initSync({ module: readFileSync(serverFile) });
  const [server, disk] = [new Server({ id: 1, servers: [1] }), new Durable()];
  const store = (effects = server[take]()) => {
    for (const effect of effects) if (effect.kind.startsWith('persist-')) server.persisted(disk.apply(effect));
  };
  let number = 0;
  const put = () => {
    const command = { put: { key: `k${++number % MEGABYTES}`, value: 'v'.repeat(1_000_000) } };
    server.propose({ client: 1, number, command });
    store();
  };
  server.election_timeout();
  store();
  for (let count = 1; count < MEGABYTES; count++) put();
  const [first = [], , , , fifth = []] = Array.from({ length: 5 }, () => {
    put();
    const compact = timed(() => server.compact());
    const taken = timed(() => server[take]());
    const applied = timed(() => store(taken.result));
    const stored = timed(() => disk[state]());
    if ((stored.result.snapshot?.data.length ?? 0) < MEGABYTES * 1e6) throw new Error('The snapshot is too small.');
    const times = [compact.ms, taken.ms, applied.ms, stored.ms];
    return [...times, times.reduce((sum, ms) => sum + ms) / compact.ms];
  });
  return { first, fifth };
}

/**
 * @template T
 * @param {() => T} action
 */
function timed(action) {
  const before = process.cpuUsage();
  const result = action();
  const { user, system } = process.cpuUsage(before);
  return { result, ms: (user + system) / 1000 };
}
