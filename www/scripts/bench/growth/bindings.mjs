// The jobs of bench-growth.mjs for the bindings in Node. Each trial has a process of its own, with a new module.
import { strictEqual } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import * as inputs from './inputs.mjs';
import { PATIENCE } from './job.mjs';

/** @import { Random } from './inputs.mjs' */
/** @import { Cost, Job, Trial } from './job.mjs' */
/** @typedef {typeof import('../../../../wasm/pkg/tools/kvraft_tools.js')} Bindings */
/** @typedef {(bindings: Bindings, random: Random, size: number) => () => unknown} Work returns the part that is timed */

/**
 * The driver in the README of the package. Returns its `call`.
 * @param {Bindings} bindings
 */
function driver({ Clerk, Durable, Server }) {
  const ids = [1, 2, 3];
  const clerk = new Clerk({ servers: ids });
  const servers = new Map(ids.map((id) => [id, new Server({ id, servers: ids })]));
  const disks = new Map(ids.map((id) => [id, new Durable()]));
  const tick = () => {
    for (const each of [...servers.values(), clerk]) each.tick(1);
    for (const [id, server] of servers) {
      for (const effect of server.take_effects()) {
        if (effect.kind.startsWith('persist-')) server.persisted(disks.get(id)?.apply(effect) ?? 0);
        if (effect.kind === 'send') servers.get(effect.envelope.to)?.receive(effect.envelope);
        if (effect.kind === 'reply') clerk.receive(effect);
      }
    }
  };
  return (/** @type {Parameters<typeof clerk.call>[0]} */ command) => {
    for (clerk.call(command); ; tick()) {
      for (const effect of clerk.take_effects()) {
        if (effect.kind === 'return') return effect;
        servers.get(effect.to)?.propose(effect.request);
      }
    }
  };
}

/** @type {(bindings: Bindings, pairs: { key: string, value: string }[]) => () => void} */
function drivenPuts(bindings, pairs) {
  const call = driver(bindings);
  call({ get: { key: 'leader' } });
  return () => pairs.forEach((put) => strictEqual(call({ put }).outcome, 'ok'));
}

/**
 * A session as in the page, in which 50 clients work.
 * @param {Bindings} bindings
 * @param {Random} random
 * @param {number} servers
 * @param {string} work
 */
function crowd({ Session }, random, servers, work) {
  const session = new Session({ servers, clients: 50, seed: String(random(1e6)), revision: 2 });
  session.stay_small();
  session.advance(600);
  session.run(`all work ${work}`);
  return session;
}

/** @type {readonly Job<Work>[]} */
export const JOBS = [
  ["the guide's driver: Puts", 5000, 10, (bindings, random, size) => drivenPuts(bindings, inputs.pairs(random, size))],
  [
    'the same: bytes in each of 300 values',
    10_000,
    10,
    (bindings, random, size) =>
      drivenPuts(
        bindings,
        Array.from({ length: 300 }, () => ({ key: `k${random(10)}`, value: String(random(10)).repeat(size) })),
      ),
  ],
  [
    '`Session`: Puts',
    5000,
    10,
    ({ Session }, random, size) => {
      const [session, lines] = [
        new Session({ servers: 3, clients: 1, seed: '1', revision: 2 }),
        inputs.puts(random, size),
      ];
      return () => lines.forEach((line) => [session.run(line), session.advance(inputs.PUT_EVERY)]);
    },
  ],
  [
    'seconds of Gets and Appends, 50 clients',
    60,
    100,
    (bindings, random, size) => () => crowd(bindings, random, 5, inputs.GETS_AND_APPENDS).advance(1000 * size),
  ],
  [
    'ten steps back in a crowd: keys',
    100,
    1,
    (bindings, random, size) => {
      const session = crowd(bindings, random, 9, `20 50 keys ${size}`);
      session.advance(120_000);
      session.seek(70_000);
      return () => Array.from({ length: 10 }, () => session.step_back());
    },
  ],
  [
    'write, open and play a link: Puts',
    1000,
    10,
    ({ Session }, random, size) => {
      const [session, end] = [Session.play(inputs.scenario(random, size)), inputs.PUT_EVERY * size];
      session.advance(end);
      return () => Session.open_link(session.link()).advance(end);
    },
  ],
  [
    '`HistoryFile`: calls with a stale read',
    3000,
    10,
    ({ HistoryFile }, random, size) => {
      const text = inputs.history(random, size);
      return () => new HistoryFile(text);
    },
  ],
];

/**
 * @param {Job<Work>} job
 * @param {Trial} trial
 * @returns {Cost}
 */
export function measure(job, trial) {
  const words = [import.meta.filename, JSON.stringify([JOBS.indexOf(job), trial])];
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8', stdio: 'pipe', timeout: PATIENCE }));
}

if (import.meta.main) {
  /** @type {[number, Trial]} */
  const [position, { clone, size, seed }] = JSON.parse(process.argv[2] ?? '');
  const file = join(clone, 'wasm', 'pkg', position < 2 ? 'server/kvraft_server' : 'tools/kvraft_tools');
  /** @type {Bindings} */
  const bindings = await import(pathToFileURL(`${file}.js`).href);
  const { memory } = bindings.initSync({ module: readFileSync(`${file}_bg.wasm`) });
  const work = JOBS[position]?.[3](bindings, inputs.randomOf(seed), size);
  // Other threads compile the module meanwhile.
  const before = process.threadCpuUsage();
  work?.();
  const { user, system } = process.threadCpuUsage(before);
  console.log(JSON.stringify({ ms: (user + system) / 1000, mebibytes: memory.buffer.byteLength / 2 ** 20 }));
}
