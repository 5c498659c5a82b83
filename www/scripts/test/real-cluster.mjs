// node scripts/test/real-cluster.mjs PROGRAM
// Tries real servers on this system: snapshots, a killed server, a restart of all, a backup and its restore. The other
// tests of real servers need Linux.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { must, say } from '../run.mjs';
import { freePorts } from './ports.mjs';

const IDS = [1, 2, 3];

/** @param {string} data the folder above those of the servers */
async function configuration(data) {
  const addresses = (await freePorts(2 * IDS.length)).map((port) => `"127.0.0.1:${port}"`);
  const servers = IDS.map(
    (id) => `id = ${id}\nraft = ${addresses.pop()}\nhttp = ${addresses.pop()}\ndata = "${data}/${id}"`,
  );
  return ['snapshot_bytes = 1000', ...servers].join('\n[[servers]]\n');
}

/** @param {string} program its absolute path */
export async function tryCluster(program) {
  const cwd = mkdtempSync(join(tmpdir(), 'kvraft-cluster-'));
  const config = '--config=cluster.toml';
  /** @type {Map<number, () => Promise<unknown>>} */
  const killers = new Map();
  /** @param {number} id */
  const start = (id) => {
    const server = spawn(program, ['serve', config, `--id=${id}`], { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
    const end = once(server, 'exit');
    killers.set(id, () => {
      server.kill('SIGKILL');
      return end;
    });
  };
  /** @param {number[]} ids */
  const kill = (ids) => Promise.all(ids.map(async (id) => killers.get(id)?.()));
  /** @param {string[]} words */
  const client = async (...words) =>
    (await must(program, ['client', config, '--timeout=60000', ...words], { cwd })).trim();
  try {
    writeFileSync(join(cwd, 'cluster.toml'), await configuration('data'));
    IDS.forEach(start);
    // A server votes fully only once it has entries.
    for (const id of IDS)
      await must(program, ['client', config, '--timeout=60000', 'transfer', `${id}`], { cwd, tries: 5 });
    let expected = '';
    // Each server misses a snapshot, and is then needed for the majority.
    for (const id of IDS) {
      await kill([id]);
      for (let write = 0; write < 4; write++) await client('put', 'large', 'v'.repeat(5000));
      await client('append', 'x', `${id}`);
      expected += id;
      start(id);
    }
    await kill(IDS);
    IDS.forEach(start);
    assert.equal(await client('get', 'x'), expected);
    await client('backup', 'store.backup');
    await kill(IDS);
    writeFileSync(join(cwd, 'cluster.toml'), await configuration('restored'));
    await must(program, ['restore', 'store.backup', config], { cwd });
    IDS.forEach(start);
    assert.equal(await client('get', 'x'), expected);
  } finally {
    await kill(IDS);
    rmSync(cwd, { recursive: true, maxRetries: 5 });
  }
  say('The cluster has kept its data through kills, snapshots and a restore.');
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await tryCluster(resolve(process.argv[2] ?? ''));
