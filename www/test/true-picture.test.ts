/** The picture never contradicts the run, in any shipped scenario. */
import { readFileSync, readdirSync } from 'node:fs';

import { expect, test } from 'vitest';

import { Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { Engine } from '../src/engine/engine.ts';
import { entryLookOf, fateOf, isCommittedIn, rowOf } from '../src/run/entry-fate.ts';
import { directed } from './directed.ts';

const FOLDER = new URL('../../core/cli/gallery/scenarios/', import.meta.url);
const FILES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => /(?<!index)\.json$/.test(name));

/** Plays a scenario event by event. */
async function play(file: string, look: (engine: Engine) => void, atEnd?: typeof look): Promise<void> {
  const { lab } = await directed();
  lab.playFile(readFileSync(new URL(file, FOLDER), 'utf8'), file);
  const until = lab.story!.until;
  lab.moved((engine) => {
    engine.seek(0);
    while (engine.now() < until && engine.step()) look(engine);
    atEnd?.(engine);
  });
}

/** Remembers every entry that it sees at or below a commitIndex, and collects those that later look otherwise. */
function commitWatch() {
  const [seen, wrong] = [new Set<string>(), new Set<string>()];
  let before = '';
  const look = (engine: Engine): void => {
    const { servers } = engine.view();
    const key = servers.map((each) => [each.term, each.lastIndex, each.commitIndex]).join();
    if (key === before) return;
    before = key;
    const logs = engine.logs(1, Math.max(1, ...servers.map(({ lastIndex }) => lastIndex)));
    for (let index = logs.from; index <= logs.to; index++) {
      const row = rowOf(logs, index);
      for (const [i, log] of logs.servers.entries()) {
        const entry = row.entries[i];
        if (entry === undefined) continue;
        const name = `entry ${index} of term ${entry.term}`;
        if (index <= log.commit_index) seen.add(name);
        const isOpen = /pending|doomed/.test(entryLookOf(row, log, entry) + fateOf(logs, row, entry.term)!.state);
        if (seen.has(name) && (isOpen || !isCommittedIn(logs, { index, term: entry.term }))) wrong.add(name);
      }
    }
  };
  return { look, wrong };
}

test.each(FILES)('committed entries stay committed in %s, also after all servers crash', async (file) => {
  const { look, wrong } = commitWatch();
  await play(file, look, (engine) => {
    for (const { id, status } of engine.view().servers) {
      if (status === 'up') engine.run(`crash ${id}`);
      look(engine);
    }
  });
  expect([...wrong]).toEqual([]);
});

test('three entries that wiped disks let commit at one index stay committed, until time goes back', () => {
  const engine = new Engine(new Session({ servers: 5, clients: 1, seed: '42' }));
  const run = (...lines: string[]): void => {
    for (const line of lines) engine.run(line);
    engine.seek(engine.now() + 2000);
  };
  const up = () => engine.view().servers.filter(({ status }) => status === 'up').map(({ id }) => id);
  run();
  for (const keeper of [1, 2]) {
    run(`crash ${keeper}`);
    const others = up();
    for (const id of others) engine.run(`wipe ${id}`);
    // Isolated servers raise their terms, so that each round commits in another term.
    run(...others.filter((id) => !up().includes(id)).map((id) => `restart ${id}`), 'partition 1 | 2 | 3 | 4 | 5');
    if (keeper === 2) run();
    run('heal');
  }
  run(...up().map((id) => `crash ${id}`));
  const logs = engine.logs(1, 1);
  const row = rowOf(logs, 1);
  expect(new Set(row.entries.map((entry) => entry?.term)).size).toBe(3);
  expect(logs.servers.map((log, i) => entryLookOf(row, log, row.entries[i]!))).toEqual(Array(5).fill('unaware'));
  expect(row.broken).toBe(true);
  engine.seek(1000);
  expect(rowOf(engine.logs(1, 1), 1).broken).toBe(false);
});
