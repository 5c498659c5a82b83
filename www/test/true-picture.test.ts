// @module-tag runs
/** The picture never contradicts the run, in any shipped scenario. */
import { readFileSync, readdirSync } from 'node:fs';

import { expect, test } from 'vitest';

import { Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { answeredAcross, bridgesOf } from '../src/cluster/bridges.ts';
import { distance, pointsOf } from '../src/cluster/geometry.ts';
import { laneOf, layout } from '../src/cluster/ring-layout.ts';
import { Engine, type EngineReader } from '../src/engine/engine.ts';
import { entryLookOf, fateOf, isCommittedIn, rowOf } from '../src/run/entry-fate.ts';
import { callsOf } from '../src/run/values.ts';
import { wordsOf } from '../src/simulation/situation.ts';
import { directed, engineOf } from './directed.ts';
import '../src/cluster/wall-search.ts';

const FOLDER = new URL('../../core/cli/gallery/scenarios/', import.meta.url);
const FILES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) =>
  /(?<!index)\.json$/.test(name),
);

/** Plays a scenario event by event. */
async function play(
  file: string,
  look: (engine: EngineReader) => void,
  atEnd?: (engine: Engine) => void,
): Promise<void> {
  const { run } = await directed();
  run.open.file(readFileSync(new URL(file, FOLDER), 'utf8'), file);
  const until = run.story!.until!;
  run.travel.moved((engine) => {
    engine.seek(0);
    while (engine.now() < until && engine.step()) look(engine);
    atEnd?.(engineOf(run));
  });
}

/** Remembers every entry that it sees at or below a commitIndex, and collects those that later look otherwise. */
function commitWatch() {
  const [seen, wrong] = [new Set<string>(), new Set<string>()];
  let before = '';
  const look = (engine: EngineReader): void => {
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
  const up = () =>
    engine
      .view()
      .servers.filter(({ status }) => status === 'up')
      .map(({ id }) => id);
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

const [DESKTOP, PHONE] = [
  { width: 733, height: 440 },
  { width: 366, height: 300 },
];

test.each(FILES)('messages of clients cross walls only on bridges in %s', async (file) => {
  const seen = new Set<string>();
  await play(file, (engine) => {
    const view = engine.view();
    for (const { from, to, lost } of view.cuts.length === 0 ? [] : view.messages) {
      if (0 < from * to || lost) continue;
      const key = JSON.stringify([from, to, view.cuts]);
      if (seen.has(key)) continue;
      seen.add(key);
      for (const scene of [layout(view, DESKTOP), layout(view, PHONE)]) {
        const walls = scene.walls.flatMap((wall) => pointsOf(wall, 200));
        const deck = [...bridgesOf(view, scene).matchAll(/[ML](\S+) ([^ML]+)/g)].map(([, x, y]) => ({
          x: Number(x),
          y: Number(y),
        }));
        const onWall = pointsOf(laneOf(from, to, scene)!, 200).filter((at) =>
          walls.some((each) => distance(each, at) < 3),
        );
        expect(onWall.filter((at) => deck.every((each) => 12 < distance(each, at)))).toEqual([]);
      }
    }
  });
});

test('a cut link of a client has a cross, and no bridge', async () => {
  const { run, at } = await directed();
  at(300, 'isolate 1', 'c1 detach 1', 'c1 put x 1 @1');
  const scene = layout(run.view, DESKTOP);
  expect([scene.broken.length, bridgesOf(run.view, scene)]).toEqual([1, '']);
  at(301, 'c2 put x 2 @1');
  expect(bridgesOf(run.view, scene)).not.toBe('');
});

test('a bridge stays while its client shows the reply that came over it', async () => {
  const { run, at } = await directed();
  at(300, 'partition 3 4 | 1 2 5', 'c1 put x 1 @1');
  at(600);
  const { view } = run;
  expect(view.clients[0]?.waiting).toBe(false);
  for (const scene of [layout(view, { width: 400, height: 370 }), layout(view, { width: 366, height: 200 })]) {
    const answered = answeredAcross(view, scene, callsOf(run.engine!, view));
    expect(answered).toEqual([1]);
    expect(bridgesOf(view, scene, answered)).not.toBe('');
  }
});

test('a client at the old leader is stuck only if it cannot reach the majority', async () => {
  const { run, narrator, at } = await directed();
  const said = (): string => Object.values(wordsOf(narrator.situation!, run.t)).join(' ');
  at(300, 'partition 1 2 | 3 4 5', 'c1 retry 5000', 'put x 1 @1');
  expect(said()).toBe('C1 waits: S1 reaches only 2 of 5. C1 reaches both sides, and will retry elsewhere.');
  at(2000);
  expect(said()).toMatch(/retry elsewhere. Two leaders: S1 and S[345]/);
  at(2001, 'c1 detach 3', 'c1 detach 4', 'c1 detach 5');
  expect(said()).toMatch(/^C1 is stuck.* A commit needs 3.* Two leaders/);
});
