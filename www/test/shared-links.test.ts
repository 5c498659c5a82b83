/** The links that Share gives: how long they are, and that they repeat their run or say that they do not. */
import { readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { addressOf, placeToShare, sharedAddress } from '../src/simulation/run-address.ts';
import { readFragment } from '../src/simulation/run-link.ts';
import type { RunHash } from '../src/simulation/run-record.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { directed, openWanted } from './directed.ts';

const PAGE = 'https://somebody.example.edu/kvraft-lab/v1.2.3/';
const file = (name: string) => readFileSync(new URL(`../../core/cli/gallery/${name}.json`, import.meta.url), 'utf8');
const GALLERY = (JSON.parse(file('scenarios/index')) as { id: string }[]).map(({ id }) => id);

async function opened(address: string) {
  const { run } = await directed();
  const { hash } = new URL(address, PAGE);
  expect((await openWanted(run, { link: hash.slice('#r='.length) })).note).toBeUndefined();
  return { ...readFragment(hash), run };
}

/** In an engine of its own, as for a link that opens at its start. */
const differs = (run: SimulatedRun, hash: RunHash | undefined) =>
  run.open.differs({ ...run.record(), origin: { ...run.origin }, hash });

test.each(GALLERY)('%s with one action has a link of under 1,000 characters, which repeats the run', async (id) => {
  const { run, at } = await directed();
  run.open.file(file(`scenarios/${id}`), id);
  at(run.until!, 'heal');
  const address = PAGE + sharedAddress(run, { at: run.now });
  expect(address.length).toBeLessThan(1000);
  const other = await opened(address);
  expect(other.hash).toBeDefined();
  expect(await differs(other.run, other.hash)).toBe(false);
  await other.run.reach(other.at!);
  expect(other.run.engine!.hash()).toBe(run.engine!.hash());
});

test('an untouched scenario is shared by its name. Other words are the same run, and other actions are not', async () => {
  const { run } = await directed();
  const json = file('scenarios/leader-crash');
  run.open.file(json, 'leader-crash');
  const address = sharedAddress(run, { slide: 3 });
  expect(address).toMatch(/^\?scenario=leader-crash&caption=3#h=\d+\.\d+\.[0-9a-f]{8}$/);
  const { hash } = readFragment(new URL(address, PAGE).hash);
  run.open.file(json.replaceAll('"en": "', '"en": "Reworded. '), 'leader-crash');
  expect(run.title).toMatch(/^Reworded/);
  expect(await differs(run, hash)).toBe(false);
  run.open.file(json.replace('"crash 1"', '"pause 1"'), 'leader-crash');
  expect(await differs(run, hash)).toBe(true);
});

test('the file of a reader keeps its texts in a link', async () => {
  const { run, at } = await directed();
  run.open.file(file('scenarios/leader-crash'));
  at(1000, 'heal');
  expect((await opened(sharedAddress(run, { at: run.now }))).run.title).toBe(run.title);
});

test('the link of a challenge is judged as its run is', async () => {
  const { run, at } = await directed();
  const challenge = run.open.core.challenge(file('challenges/two-leaders'));
  run.open.file(challenge.view().scenario, 'two-leaders', 'challenge');
  at(500, 'isolate 1');
  at(3000);
  const other = await opened(sharedAddress(run, {}));
  expect(challenge.judge(other.run.engine!.export())).toEqual(challenge.judge(run.engine!.export()));
});

type Played = Awaited<ReturnType<typeof directed>>;

test.each<[string, (played: Played) => void]>([
  ['without an action', ({ at }) => at(700)],
  ['with an action at its last moment', ({ at }) => at(700, 'put x 1', 'put x 2')],
  ['with an action at tick 0', ({ at }) => at(0, 'crash 1')],
  ['shared from its past', ({ at }) => [at(700, 'put x 1'), at(900), at(300)]],
  ['on a second branch', ({ at }) => [at(700, 'put x 1'), at(900), at(300, 'crash 2'), at(400)]],
  [
    'in the middle of a tick',
    ({ run, at }) => [at(700, 'put x 1'), run.step(1), run.step(1), run.act('crash 2', false), run.step(1)],
  ],
  [
    'with other settings',
    ({ run, at }) => [run.open.configure({ 'network.loss': 10, bugs: ['vote-twice'] }), at(700, 'put x 1'), at(2000)],
  ],
  ['after the end of a scenario', ({ run, at }) => [run.open.file(file('scenarios/figure-8')), at(run.until! + 5000)]],
  [
    'of a scenario with another seed',
    ({ run }) => [run.open.file(file('scenarios/figure-8'), 'figure-8'), run.restart('5')],
  ],
  ['that has compacted by itself', ({ at }) => [at(600, 'all work 1 2 keys 5 puts 100'), at(400_000)]],
])('the link of a run %s is not said to differ', async (_, play) => {
  const played = await directed();
  play(played);
  const { run, hash } = await opened(sharedAddress(played.run, { at: played.run.now }));
  expect(await differs(run, hash)).toBe(false);
  expect(await differs(run, { ...hash!, hash: '00000000' })).toBe(true);
});

test('a URL with only a seed has the hash, too', async () => {
  const { run, at } = await directed();
  at(700);
  const { search, hash } = new URL(addressOf(run, PAGE, placeToShare(run)));
  expect(search).toBe('?lang=en&seed=12&revision=4&at=700');
  run.restart();
  expect(await differs(run, readFragment(hash).hash)).toBe(false);
  run.restart('13');
  expect(await differs(run, readFragment(hash).hash)).toBe(true);
});

test('the hash of a very long run is not compared', async () => {
  const { run } = await directed();
  const start = vi.spyOn(run.open.core, 'start');
  expect(await differs(run, { tick: 5000, events: 60_000_000, hash: '00000000' })).toBe(false);
  expect(start).not.toHaveBeenCalled();
  expect(readFragment('#h=9999999999.5.00000000').hash).toBeUndefined();
});

test('a hash that names too few events for its tick costs little', async () => {
  const { run } = await directed();
  const engine = run.open.core.start(run.start);
  vi.spyOn(run.open.core, 'start').mockReturnValueOnce(engine);
  const free = engine.free.bind(engine);
  let end = 0;
  engine.free = () => [(end = engine.end()), free()];
  expect(await differs(run, { tick: 3_600_000, events: 5, hash: '00000000' })).toBe(true);
  expect(end).toBeLessThan(600_000);
});

test('a very long run that is shared at an early moment has the hash of that moment', async () => {
  const { run, at } = await directed();
  at(700, 'put x 1');
  at(9000);
  at(5000);
  vi.spyOn(run, 'branches', 'get').mockReturnValue([{ ...run.branches[0]!, events: 60_000_000 }]);
  const other = await opened(sharedAddress(run, { at: run.now }));
  expect(other.hash?.tick).toBe(5000);
  expect(await differs(other.run, other.hash)).toBe(false);
  expect(await differs(other.run, { ...other.hash!, hash: '00000000' })).toBe(true);
});
