// @module-tag runs
/** A long jump takes several tasks, and ends where one call of the core would. */
import { beforeAll, expect, test, vi } from 'vitest';

import { Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { nextTask } from '../src/engine/next-task.ts';
import { runCommand } from '../src/player/console.ts';
import { hashAt } from '../src/simulation/run-record.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { directed, reloaded } from './directed.ts';

const CRASH = 40_000;
const END = 80_000;

// A session without memory has one keyframe, as far back as those of a run of many hours are.
beforeAll(() => {
  vi.spyOn(Session.prototype, 'stay_small').mockImplementation(function (this: Session) {
    this.keep_memory(0);
  });
});

async function busy() {
  const played = await directed();
  played.at(600, 'all work 20 50 keys 5 puts 100');
  played.at(CRASH, 'crash 2');
  played.at(END);
  return played;
}

async function arrived(run: SimulatedRun) {
  while (run.isJumping) await nextTask();
  return hashAt(run.engine!);
}

type Played = Awaited<ReturnType<typeof busy>>;

test.each<[string, (played: Played) => unknown, number]>([
  ['goto', ({ run }) => run.reach(70_000), 70_000],
  ['the time line', ({ run, draw }) => [run.seek(70_000), draw()], 70_000],
  ['the previous mark', ({ run }) => run.turn('mark', -1), CRASH],
  ['the previous crash', ({ run }) => run.turn('crash', -1), CRASH],
  ['Undo', ({ run }) => run.undo(), CRASH - 1],
])('%s', async (_, jump, tick) => {
  const played = await busy();
  jump(played);
  expect(played.run.isJumping).toBe(true);
  const there = await arrived(played.run);
  expect(Math.abs(there.tick - tick)).toBeLessThanOrEqual(1);
  played.run.travel.moved((engine) => [engine.seek(0), engine.goTo(there.tick, there.events)]);
  expect(hashAt(played.run.engine!)).toEqual(there);
});

test('a search that finds nothing returns to where it began', async () => {
  const { run } = await busy();
  await run.reach(CRASH - 20_000);
  const before = hashAt(run.engine!);
  expect(await run.turn('crash', -1)).toBe(false);
  expect(hashAt(run.engine!)).toEqual(before);
});

test('an action ends a jump at the moment that is shown', async () => {
  const { run } = await busy();
  const jump = run.reach(70_000);
  const { now } = run;
  run.act('crash 3', false);
  await jump;
  expect([run.now, run.actedAt, run.branch, run.isJumping]).toEqual([now, now, 1, false]);
});

test('an Undo during another one follows it', async () => {
  const { run, at } = await busy();
  at(END, 'crash 3');
  at(END + 20_000, 'crash 4');
  at(END + 40_000);
  const undone = await Promise.all([1, 2, 3].map(async () => run.undo()));
  expect(undone).toMatchObject([{ line: 'crash 4' }, { line: 'crash 3' }, { line: 'crash 2' }]);
});

test('an action ends each Undo that waits, and the console says nothing of them', async () => {
  const { run } = await busy();
  const add = vi.spyOn(run.transcript, 'add');
  const undos = [1, 2].map(async () => runCommand(run, { kind: 'undo' }));
  run.act('crash 3', false);
  await Promise.all(undos);
  expect([add.mock.calls, run.view.servers[2]!.status]).toEqual([[], 'crashed']);
});

test('a switch of branches keeps the tick', async () => {
  const { run, at } = await busy();
  at(70_000, 'crash 3');
  run.travel.switchTo(0);
  expect(run.isJumping).toBe(true);
  expect([(await arrived(run)).tick, run.branch, run.view.servers[2]!.status]).toEqual([70_000, 0, 'up']);
});

test('several branches are simulated beside the present run, unless the reader opens another', async () => {
  const sender = await busy();
  sender.at(70_000, 'crash 3');
  const kept = sender.run.record();
  const { run } = await directed();
  const abandoned = run.open.record(kept);
  run.restart('8');
  expect([await abandoned, run.seed]).toEqual([false, '8']);
  const restored = run.open.record(kept);
  expect(run.seed).toBe('8');
  expect([await restored, run.record()]).toEqual([true, kept]);
});

test('a long branch opens at its start at once, and keeps its actions if the reader ends the way to its moment', async () => {
  const kept = (await busy()).run.record();
  const { run } = await directed();
  const opening = run.open.record(kept);
  expect([run.isJumping, run.touched]).toEqual([true, true]);
  run.travel.jumpTo(100);
  await opening;
  expect(run.record().branches).toMatchObject([{ steps: kept.branches![0]!.steps, until: END }]);
});

test('in a long run, a jump also passes the events just before its moment, and ends there', async () => {
  const { run, at } = await busy();
  at(250_000);
  const visits = vi.spyOn(Session.prototype, 'seek_event_within');
  await run.reach(240_000);
  const there = hashAt(run.engine!);
  expect(visits.mock.lastCall![0]).toBe(there.events - 5000);
  at(240_000);
  expect(hashAt(run.engine!)).toEqual(there);
});

test('a long run is restored at its tick, also if its last event is much earlier', async () => {
  const { run, at } = await busy();
  at(250_000, 'all rest');
  for (const id of [1, 3, 4, 5]) at(260_000, `crash ${id}`);
  at(300_000);
  const other = await reloaded(run, await directed());
  expect([other.run.now, other.run.engine!.hash()]).toEqual([300_000, run.engine!.hash()]);
});
