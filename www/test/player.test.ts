// @module-tag tools
/** One suite for the three kinds of run, without a browser. */
import { readFileSync } from 'node:fs';

import { describe, expect, test, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { LabError } from '../src/engine/errors.ts';
import { readEvidence } from '../src/engine/evidence.ts';
import { leaderOf } from '../src/engine/frame.ts';
import { LiveRun } from '../src/own-raft/live/live-run.ts';
import { Recording } from '../src/own-raft/trace/recording.ts';
import { actionsOn, type ActionId } from '../src/player/actions.ts';
import { ClusterPlayer } from '../src/player/cluster-player.ts';
import { runTyped } from '../src/player/console.ts';
import { Player } from '../src/player/player.ts';
import { changesOf } from '../src/run/changes.ts';
import type { ClusterRun } from '../src/run/cluster-run.ts';
import type { Way } from '../src/run/run.ts';
import { storedOn } from '../src/run/values.ts';
import { sharedPanels } from '../src/screen/shared-panels.ts';
import { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { RecordedRun } from '../src/own-raft/recorded/recorded-run.ts';
import { feedOf } from './feeds.ts';

vi.mock('../src/own-raft/sandbox/cluster.ts', () => ({ openCluster: vi.fn<() => void>() }));
initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });

const requested: ((time: number) => void)[] = [];
let realTime = 0;
vi.stubGlobal('requestAnimationFrame', (callback: (time: number) => void) => requested.push(callback));
// The core's budget for a frame never runs out, however busy the machine is.
vi.spyOn(performance, 'now').mockReturnValue(0);
vi.spyOn(Date, 'now').mockReturnValue(0);

async function frames(count = 2) {
  for (let left = count; left > 0; left--) {
    await new Promise(setImmediate);
    realTime += 20;
    for (const draw of requested.splice(0)) draw(realTime);
  }
}

/** An election, a Put at 1000 ms, a crash of the leader at 1500 ms, and another election; paused at 3000 ms. */
async function played<R extends ClusterRun>(run: R) {
  requested.length = 0;
  const player = new ClusterPlayer(run);
  const type = async (text: string) => {
    const result = await runTyped(run, text);
    await frames();
    return result;
  };
  run.playback.stop();
  await type('stop');
  await type('goto 1000\nput x 1\ngoto 1500\ncrash leader\ngoto 3000');
  return { run, player, type };
}
vi.stubGlobal('cancelAnimationFrame', () => {});

const KINDS = {
  async simulated() {
    const run = new SimulatedRun();
    await run.open.first({ servers: 5, clients: 2 }, '42');
    return played(run);
  },
  live: async () => played(new LiveRun(await feedOf())),
  async recorded() {
    const evidence = await readEvidence((await KINDS.live()).run.feed.trace());
    const run = new RecordedRun();
    run.open(new Recording(evidence, evidence.runs[0]!));
    return { run, player: new Player(run) };
  },
};

describe.each(['simulated', 'live', 'recorded'] as const)('time in a %s run', (kind) => {
  async function at(time: number) {
    const { run, player } = await KINDS[kind]();
    const press = async (id: ActionId, way: Way = 1) => {
      await actionsOn(run)[id]!(way);
      await frames(1);
      return run.now;
    };
    run.seek(time);
    await frames();
    return { run, player, press };
  }

  test('plays at the chosen speed, pauses and rewinds', async () => {
    const { run, press } = await at(500);
    run.playback.speed = 0.5;
    await press('play');
    await frames(10);
    expect([await press('play'), run.playback.playing]).toEqual([600, false]);
    await press('rewind');
    await frames(5);
    expect(await press('rewind')).toBe(550);
  });

  test('steps in both directions', async () => {
    const { run, press } = await at(1010);
    const later = await press('step');
    expect(later).toBeGreaterThan(1010);
    await press('back');
    expect([run.now < later, run.playback.playing]).toEqual([true, false]);
  });

  test('jumps to marks and to kinds of events', async () => {
    const { run, press } = await at(2900);
    const elected = run.marks.filter((mark) => mark.kind === 'leader').at(-1)!.tick;
    expect([await press('earlier'), await press('crash', -1), await press('later')]).toEqual([elected, 1500, elected]);
    await press('crash', -1);
    expect(await press('commit', -1)).toSatisfy((time: number) => 1000 < time && time < 1500);
    expect(await press('election', -1)).toBeLessThan(1000);
    expect(run.now).toBe(await press('violation'));
  });

  test('waits for a drag and a menu, and then runs as before', async () => {
    const { run, player } = await at(500);
    for (const wasPlaying of [false, true]) {
      if (wasPlaying) run.playback.play();
      player.drag(true);
      player.hold(true);
      player.drag(false);
      expect(run.playback.playing).toBe(false);
      player.hold(false);
      expect(run.playback.playing).toBe(wasPlaying);
    }
  });

  test('offers only the actions that it has', async () => {
    const actions = actionsOn((await at(0)).run);
    expect(['undo' in actions, 'bookmark' in actions]).toEqual([kind !== 'recorded', kind === 'simulated']);
  });
});

describe.each(['simulated', 'live'] as const)('actions in a %s run', (kind) => {
  test.each(['two words', 'ErrNoKey', 'OK'])(
    'the value "%s" goes from the form to the stores and back',
    async (value) => {
      const { run, player, type } = await KINDS[kind]();
      await player.send(1, { verb: 'put', key: 'a "b"', value });
      await type('goto 4000');
      await player.send(1, { verb: 'get', key: 'a "b"' });
      await type('goto 5000');
      expect(
        run
          .calls()
          .slice(1)
          .map(({ answer }) => answer),
      ).toEqual([{ kind: 'ok' }, { kind: 'value', value }]);
      expect(storedOn(run.values, leaderOf(run.view)!.id)?.text).toBe(value);
    },
  );

  test('the loss follows the network, also back in time', async () => {
    const { run, type } = await KINDS[kind]();
    const losses = [];
    for (const text of ['loss 20', 'goto 3100\ncalm', 'goto 3050', 'goto 2000'])
      losses.push((await type(text), run.loss));
    expect(losses).toEqual([20, 0, 20, 0]);
  });

  test('steps wait for a leader, one after the other, and a jump drops them', async () => {
    const { run, player, type } = await KINDS[kind]();
    await type('crash leader\nspeed 1');
    player.act('write');
    await type('goto 2999\nnow');
    expect([player.pending, run.commands.length]).toEqual([[], 1]);
    for (const step of ['write', 'crash'] as const) player.act(step);
    expect(player.pending).toEqual(['write', 'crash']);
    await frames(300);
    expect([run.commands.length, run.view.servers.filter(({ status }) => status === 'up').length]).toEqual([2, 2]);
  });

  test('an action in the past begins a branch, and its lines are undone together', async () => {
    const { run, type } = await KINDS[kind]();
    const down = () => run.view.servers.filter(({ status }) => status !== 'up').length;
    await type('goto 1200\ncrash 1\ncrash 2');
    expect([run.branching?.branches.length, down()]).toEqual([2, 2]);
    await type('undo');
    expect([down(), run.commands.length]).toEqual([0, 1]);
  });

  test('pasted requests are undone without the faults around them', async () => {
    const { run, type } = await KINDS[kind]();
    await type('loss 1\nput y 1\nloss 2');
    await type('undo');
    expect([run.loss, run.commands.length]).toEqual([1, 2]);
  });

  test('"So far" lists no later event of the same ms', async () => {
    const { run, player, type } = await KINDS[kind]();
    const list = { marks: run.marks };
    const part = (_: string, show: (view: object, changes: object) => void) => () => show(list, {});
    const { soFar } = sharedPanels({ player, part } as never);
    await type('goto 1200\ncrash 1\ncrash 2\ngoto 1300');
    const first = run.marks.find((mark) => mark.kind === 'crashed')!;
    run.toEvent(first.event);
    await frames();
    soFar();
    expect(list.marks.at(-1)).toEqual(first);
  });

  test('a wrong line gets an error, and changes nothing', async () => {
    const { run, type } = await KINDS[kind]();
    const changes = changesOf(run);
    changes();
    for (const line of ['crash banana', 'speed fast', 'goto 99999999'])
      expect(await type(line)).toBeInstanceOf(LabError);
    expect(Object.values(changes())).not.toContain(true);
  });

  test('an update says what has changed', async () => {
    const { run, type } = await KINDS[kind]();
    const changes = changesOf(run);
    await type('put y 1\nspeed 1\nplay');
    changes();
    await frames(60);
    expect(changes()).toMatchObject({ logs: true, calls: true, jump: false, action: false });
    await frames(20);
    expect(changes()).toMatchObject({ events: true, logs: false, calls: false, outline: false });
    await type('reset');
    expect(changes()).toMatchObject({ run: true, jump: true, all: false });
  });
});

test('the note on a request ends when its client is removed', async () => {
  const { run, player, type } = await KINDS.simulated();
  await type('crash leader');
  await player.send(2, { verb: 'get', key: 'x' });
  expect(player.note).toContain('C2');
  run.open.configure({}, { servers: 5, clients: 1 });
  expect(player.note).toBeUndefined();
});
