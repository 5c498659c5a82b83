/** A run that chooses its seed has the latest revision. A seed, a name or a kept run without a revision keeps its run. */
import { readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { initSync, Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadCore, type Engine } from '../src/engine/engine.ts';
import { LATEST_REVISION } from '../src/engine/settings.ts';
import { readAttributes } from '../src/embed/attributes.ts';
import { earlierRecord } from '../src/simulation/earlier-format.ts';
import { addressOf } from '../src/simulation/run-address.ts';
import { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { readOptions } from '../src/simulation/url-options.ts';
import { wantedRun } from '../src/simulation/wanted-run.ts';
import { keptAsEarlier } from './earlier-run.ts';
import { hashAfterScript } from './revision-script.ts';

initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
vi.stubGlobal('requestAnimationFrame', () => 0);
vi.stubGlobal('cancelAnimationFrame', () => {});
const core = await loadCore();

const START = { servers: 5, clients: 1, seed: '42' };
const earlierRun = (): Engine => core.play(JSON.stringify({ format: 1, ...START, clerk: { give_up_after: 8000 } }));

/** Puts the leader and the next server into a minority, and returns whether a Put returns within 500 ms. */
function putsSoon(engine: Engine): boolean {
  for (const line of ['timeout 1', 'partition 1 2']) {
    engine.run(line);
    engine.seek(engine.now() + 1000);
  }
  engine.run('put x 1 @1');
  engine.seek(engine.now() + 500);
  return engine.view().clients.every(({ waiting }) => !waiting);
}

test('a seed without a revision has the Clerks of release 0.1.6, with and without settings, and so has its link', () => {
  expect(putsSoon(earlierRun())).toBe(false);
  for (const settings of [{}, { 'config.batch_max': 5 }]) {
    const engine = core.start({ ...START, settings });
    expect(putsSoon(engine)).toBe(true);
    const linked = core.play(core.scriptOf(engine.link()));
    linked.seek(engine.now());
    expect(linked.hash()).toBe(engine.hash());
  }
});

test.each([
  ['release 0.1.5', earlierRun],
  ['release 0.1.6', () => core.start(START)],
  ['this release', () => core.start({ ...START, revision: LATEST_REVISION })],
])('a run that %s kept comes back with all its branches', async (_, begin) => {
  const engine = begin();
  const kept = keptAsEarlier(engine);
  putsSoon(engine);
  engine.seek(engine.now() - 1);
  engine.run('heal');
  const run = new SimulatedRun();
  await run.open.first(START, START.seed);
  expect(await run.open.record(await earlierRecord(core, kept(), { origin: run.origin }))).toBe(true);
  expect(engine.branches()).toHaveLength(2);
  expect(run.engine?.branches()).toEqual(engine.branches());
  expect([run.engine?.hash(), run.settings]).toEqual([engine.hash(), {}]);
});

const gallery = (id: string): string =>
  readFileSync(new URL(`../../core/cli/gallery/scenarios/${id}.json`, import.meta.url), 'utf8');

/** Opens a URL's query as the page does. */
async function opened(search: string): Promise<SimulatedRun> {
  const [run, { options }] = [new SimulatedRun(), readOptions(search)];
  const id = options.scenario;
  const begin = async () => run.open.record((await wantedRun(run, { ...options, id, file: id && gallery(id) })).record);
  const isPlain = id === undefined && Object.keys(options.settings).length === 0;
  const { servers, clients, revision, seed } = options;
  await run.open.first({ servers, clients, revision }, seed, isPlain ? undefined : begin);
  return run;
}

const hashOf = async (search: string) => hashAfterScript((await opened(search)).engine as Engine);

test('50 seeds of `new Session` and of the URL have the runs of release 0.1.6', async () => {
  const lines = readFileSync(new URL('golden/seeds-0.1.6.txt', import.meta.url), 'utf8')
    .trim()
    .split(/\r?\n/);
  const changedBy = { 1: 0, 2: 0 };
  for (const [seed = '', ...hashes] of lines.map((line) => line.split(' '))) {
    const ofSession = (more: object) => hashAfterScript(new Session({ seed, production: true, ...more }));
    const found = [ofSession({}), await hashOf(`?seed=${seed}`), await hashOf(`?seed=${seed}&preset=production`)];
    expect(found, seed).toEqual(hashes);
    for (const revision of [1, 2] as const) changedBy[revision] += Number(ofSession({ revision }) !== hashes[0]);
  }
  expect(lines).toHaveLength(50);
  // Otherwise these runs would not show a wrong revision.
  expect(Math.min(changedBy[1], changedBy[2])).toBeGreaterThan(10);
}, 60_000);

test('a session without a seed has the latest revision, and a later one is refused', () => {
  expect(new Session({}).revision()).toBe(LATEST_REVISION);
  expect(JSON.parse(new Session({}).export())).toMatchObject({ revision: LATEST_REVISION });
  expect(() => new Session({ revision: LATEST_REVISION + 1 })).toThrow('The revision cannot be 5; from 1 to 4.');
  expect(readOptions('?revision=5').problems).toEqual([
    { name: 'revision', value: '5', expected: 'expected.revision' },
  ]);
});

test.each([
  ['', 4],
  ['?servers=3', 4],
  ['?preset=lab', 4],
  ['?revision=3', 3],
  ['?revision=1', 1],
  ['?seed=7', undefined],
  ['?seed=7&preset=lab', undefined],
  ['?seed=7&revision=1', 1],
  ['?seed=7&revision=2&preset=lab', 2],
  ['?scenario=first-election', 2],
  ['?scenario=first-election&revision=1', 1],
  ['?scenario=first-election&seed=7', 1],
  ['?scenario=first-election&seed=7&revision=2', 2],
  ['?scenario=first-election&network.loss=5', 1],
])('"%s" has revision %s, and so have its address, its link and its restart', async (search, revision) => {
  const run = await opened(search);
  expect(run.start.revision).toBe(revision);
  expect(core.revisionOf(run.engine!.link())).toBe(revision);
  const address = new URL(addressOf(run, 'https://example.edu/', {}));
  if (!address.hash.startsWith('#r=')) expect((await opened(address.search)).start).toEqual(run.start);
  run.restart();
  expect(run.start.revision).toBe(revision);
});

test.each(['?seed=7', '?scenario=first-election&seed=7'])(
  'a new seed after %s has the latest revision',
  async (search) => {
    const run = await opened(search);
    const before = run.start;
    run.open.restart(run.open.newSeed());
    const chosen = run.start;
    expect(chosen.revision).toBe(LATEST_REVISION);
    for (const start of [before, chosen]) {
      run.restart(start.seed);
      expect(run.start).toEqual(start);
    }
  },
);

test('another number of servers keeps the revision, and the run after a scenario has the latest', async () => {
  const [own, scenario] = [await opened('?seed=7'), await opened('?scenario=first-election&seed=7')];
  for (const run of [own, scenario]) run.open.restart({ servers: 3 });
  expect([own.start.revision, scenario.start.revision]).toEqual([undefined, LATEST_REVISION]);
});

test("a teacher's file keeps its revision with another seed", async () => {
  const run = await opened('');
  await run.open.record((await wantedRun(run, { ...START, file: '{"format":1,"revision":2}', seed: '9' })).record);
  expect(run.start).toMatchObject({ seed: '9', revision: 2 });
  run.open.file('{"format":1}');
  run.open.restart(run.open.newSeed());
  expect(run.start.revision).toBe(1);
});

test.each(['&revision=1', '&revision=2', '&clients=2'])(
  'a scenario with "%s" keeps the labels of its slides',
  async (more) => {
    const { origin } = await opened(`?scenario=figure-8${more}`);
    expect(origin.kind === 'file' && origin.reseeded).toBeFalsy();
  },
);

test('a tag has the revision of its attribute, or of the URL in `scenario`', () => {
  const revisionOf = (given: Record<string, string>) => readAttributes((name) => given[name] ?? null).options.revision;
  const shared = 'https://example.edu/?scenario=figure-8&seed=5&revision=2#h=9.9.00000000';
  expect([{ seed: '5' }, { seed: '5', revision: '2' }, { scenario: shared }].map(revisionOf)).toEqual([
    undefined,
    2,
    2,
  ]);
});

test("a run that release 0.1.6 kept in a scenario comes back, although today's file has another revision", async () => {
  const engine = core.play(JSON.stringify({ ...JSON.parse(gallery('wrong-leader')), revision: undefined, servers: 5 }));
  const kept = keptAsEarlier(engine);
  engine.seek(5000);
  putsSoon(engine);
  engine.seek(engine.now() - 1);
  engine.run('heal');
  const run = await opened('');
  run.open.file(JSON.stringify({ ...JSON.parse(gallery('wrong-leader')), revision: 2, servers: 5 }), 'wrong-leader');
  expect(await run.open.record(await earlierRecord(core, kept(), { origin: run.origin }))).toBe(true);
  expect([run.engine?.branches(), run.start.revision]).toEqual([engine.branches(), 1]);
});
