/** The work of the page does not grow with a run's past, and a run at its limit of memory is kept. */
import { afterEach, expect, test, vi } from 'vitest';

import { Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { BranchComparison } from '../src/dialogs/branch-comparison.ts';
import { runLine, runTyped } from '../src/player/console.ts';
import { noteFrame, Poll } from '../src/run/poll.ts';
import { directed, reloaded } from './directed.ts';

afterEach(() => void vi.useRealTimers());

test('a request converts no earlier action and no earlier call', async () => {
  const { run, at } = await directed();
  const puts = Array.from({ length: 300 }, (_, i) => `put k${i} v`);
  at(1000, ...puts);
  at(60_000);
  const [actions, client] = [vi.spyOn(Session.prototype, 'actions'), vi.spyOn(Session.prototype, 'client')];
  void runTyped(run, 'put last 1');
  at(60_000);
  expect(run.key).toBe('last');
  expect(actions.mock.results.flatMap(({ value }) => value).length).toBeLessThan(3);
  expect(client.mock.results.flatMap(({ value }) => value.history)).toEqual([]);
  for (const spy of [actions, client]) spy.mockRestore();
});

test('at its limit of memory a run stops, says so, and can be kept and visited', async () => {
  const small = vi.spyOn(Session.prototype, 'stay_small').mockImplementation(function (this: Session) {
    this.limit_memory(4 * 2 ** 20);
  });
  const { run, player, at, watch } = await directed();
  const title = () => run.headline({ fraction: 0, realTime: 0, playing: false }, player).title;
  at(1000, 'put sky rain', 'all work 0 0');
  await runLine(run, 'goto 3000000');
  const { now } = run;
  expect(now).toBeLessThan(1_000_000);
  watch(1);
  expect([run.now, run.playback.playing, run.load.kind]).toEqual([now, false, 'ready']);
  expect(title()).toBe('The run stops here, at its limit of 4 MiB of memory.');
  expect(await runLine(run, 'put x 1')).toMatchObject({ code: 'memory-full' });

  at(2000, 'put x 1');
  expect([run.branch, run.key]).toEqual([1, 'x']);
  expect(title()).not.toContain('memory');

  const { run: again } = await reloaded(run, await directed());
  expect(again.engine?.ownSteps().map(({ line }) => line)).toEqual(run.engine?.ownSteps().map(({ line }) => line));
  small.mockRestore();
});

test('two branches are compared once, in portions if they part late', async () => {
  const { run, at } = await directed();
  at(1000, 'all work 0 0');
  at(60_000);
  at(50_000, 'crash 1');
  const compare = vi.fn(function* () {
    yield;
    return yield* run.engine!.compare(0, 1);
  });
  const onfound = vi.fn();
  const comparison = new BranchComparison(onfound);
  const follow = () => comparison.follow({ compare }, run.branches[0], run.branches[1]);
  follow();
  expect(comparison.isKnown).toBe(false);
  await vi.waitFor(() => expect(onfound).toHaveBeenCalled());
  at(51_000);
  follow();
  expect([comparison.difference?.other?.kind, compare.mock.calls.length]).toEqual(['crashed', 1]);
});

test('a dialog reads a run again only after a frame', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const read = vi.fn(() => poll.afterChange(500));
  const poll: Poll = new Poll(read);
  poll.afterChange(500);
  vi.advanceTimersByTime(60_000);
  expect([read.mock.calls.length, vi.getTimerCount()]).toEqual([0, 0]);
  for (let ms = 0; ms < 1200; ms += 20) {
    noteFrame();
    vi.advanceTimersByTime(20);
  }
  expect(read).toHaveBeenCalledTimes(3);
  poll.stop();
  noteFrame();
  expect(vi.getTimerCount()).toBe(0);
});
