// @module-tag tools
import { expect, test, vi } from 'vitest';

import { newGrowingRun, type HappeningView } from '../src/engine/evidence.ts';
import { Calls } from '../src/own-raft/feed/calls.ts';
import { EMPTY_VIEW, fractionOf } from '../src/engine/frame.ts';
import { LiveRun } from '../src/own-raft/live/live-run.ts';
import { spelled, wordsIn } from '../src/own-raft/trace/commands.ts';
import { entryNamer } from '../src/own-raft/feed/entry-names.ts';
import { Failovers } from '../src/own-raft/live/failovers.ts';
import type { Feed } from '../src/own-raft/feed/feed.ts';
import { Picture } from '../src/own-raft/feed/picture.ts';
import { Playhead } from '../src/own-raft/feed/playhead.ts';
import { FRESH } from '../src/own-raft/feed/start.ts';
import { Turns } from '../src/own-raft/live/turns.ts';
import type { Recording } from '../src/own-raft/trace/recording.ts';
import { openCluster, type Cluster } from '../src/own-raft/sandbox/cluster.ts';
import { speechIn } from '../src/own-raft/speech.ts';
import { feedOf } from './feeds.ts';
import { ClusterPlayer } from '../src/player/cluster-player.ts';
import { runLine, runTyped } from '../src/player/console.ts';
import { canDo, linesOf } from '../src/player/steps.ts';
import { answerText } from '../src/run/command.ts';

vi.mock('../src/own-raft/sandbox/cluster.ts', () => ({ openCluster: vi.fn<typeof openCluster>() }));

/** A feed with a record in each ms, whose orders are answered by hand. */
function played(isSteered = true) {
  const asked: number[] = [];
  const state = {
    end: 0,
    steering: isSteered ? { isBusy: false, reach: (time: number) => asked.push(time) } : undefined,
    recording: { last: 1e6, timeOf: (record: number) => record, recordAt: (time: number) => time },
  };
  let [next, realTime] = [undefined as ((time: number) => void) | undefined, 0];
  const request = (callback: (time: number) => void): number => {
    next = callback;
    return 1;
  };
  const player = new Playhead(state as unknown as Feed, { now: () => 0, request, cancel: () => undefined });
  player.playback.onframe = () => player.follow();
  player.playback.speed = 1;
  const frames = (count: number): void => {
    for (let left = count; left > 0; left--) {
      player.playback.invalidate();
      next?.((realTime += 20));
    }
  };
  return { player, state, asked, frames };
}

test('the picture waits for the feed, which is asked to stay a little ahead', () => {
  const { player, state, asked, frames } = played();
  player.playback.speed = 0.5;
  player.playback.play();
  frames(10);
  expect([player.now, asked.at(-1)]).toEqual([0, 26]);
  state.end = 26;
  frames(1);
  expect([player.now, asked.at(-1), player.past]).toEqual([10, 36, undefined]);
  // A message that is seen in a paused picture must still be under way for an action.
  player.playback.pause();
  frames(1);
  expect(player.now).toBe(26);
});

test('a held message stays in its place while time runs', () => {
  const flight = { m: 1, kind: 0, from: 0, to: 1, sent_at: 100, due_at: 110, held_at: 104 };
  const picture = new Picture({
    core: { moment: () => ({ servers: [] }) },
    growing: { scene: () => ({ messages: [flight] }) },
    view: () => EMPTY_VIEW,
    words: () => undefined,
    idOf: (server: number) => server + 1,
  } as unknown as Recording);
  for (const time of [104, 104.5, 105, 260.99]) {
    picture.follow(0, time, [], speechIn('en'));
    expect(picture.view.messages.map((message) => fractionOf(message, time))).toEqual([0.4]);
  }
});

test('a message is described only on demand, in the present language', () => {
  const words = vi.fn((_: number, { language }: { language: string }) => ({ whole: language }));
  const picture = new Picture({
    core: { moment: () => ({ servers: [] }) },
    growing: { scene: () => ({ messages: [{ m: 1, kind: 0, from: 0, to: 1, sent: 0, sent_at: 100 }] }) },
    view: () => EMPTY_VIEW,
    words,
    idOf: (server: number) => server + 1,
  } as unknown as Recording);
  for (const language of ['en', 'zh-CN'] as const) picture.follow(0, 104, [], speechIn(language));
  expect(words).not.toHaveBeenCalled();
  expect(picture.view.messages[0]?.describe?.()).toBe('m1 · zh-CN');
});

test('at real-time speed the lead outlasts a slow answer, and is renewed in large steps', () => {
  const { player, state, asked, frames } = played();
  player.playback.play();
  frames(1);
  expect(asked).toEqual([201]);
  state.end = 201;
  frames(3);
  expect([player.now, asked]).toEqual([60, [201]]);
  frames(1);
  expect(asked).toEqual([201, 281]);
});

test('a chosen moment stays when an order under way is answered, and an action there is in the past', () => {
  const { player, state, asked, frames } = played();
  state.end = 100;
  player.seek(100);
  expect(player.past).toBeUndefined();
  state.end = 150;
  frames(2);
  expect([player.now, player.past]).toEqual([100, 100]);
  player.playback.play();
  frames(2);
  expect(asked).toEqual([]);
  frames(3);
  expect([player.now, player.past, asked.at(-1)]).toEqual([150, undefined, 351]);
});

test('the picture follows real servers, and a pause stops only the picture', () => {
  const { player, state, frames } = played(false);
  player.playback.play();
  state.end = 5000;
  frames(2);
  expect(player.now).toBe(5000);
  player.playback.pause();
  frames(1);
  state.end = 6000;
  frames(1);
  expect([player.now, player.isBack]).toEqual([5000, true]);
});

test('a partition is one mark, and the network is healed only with its last cut', () => {
  const link = (time: number, kind: 'cut' | 'mended', server: number, peer: number) =>
    ({ record: time, time, kind, server, peer }) as HappeningView;
  const turns = new Turns();
  turns.add([link(1, 'cut', 0, 1), link(1, 'cut', 1, 0), link(2, 'mended', 0, 1)]);
  turns.add([link(3, 'mended', 1, 0), link(3, 'cut', 2, 0), link(4, 'mended', 2, 0)]);
  expect(turns.marks.map(({ tick, kind }) => `${tick} ${kind}`)).toEqual(['1 cut', '3 cut', '4 healed']);
});

test.each([
  ['put x=1', ['put', 'x', '1']],
  ['append "a=b"="c d"', ['append', 'a=b', 'c d']],
  ['get x', ['get', 'x']],
])('the command %s has its key and its value', (text, words) => {
  expect(wordsIn(spelled(text))).toEqual(words);
});

test.each([
  ['{Put x 2 77 1}', 'put x 2'],
  ['{x 1 Append 77 2}', 'append x 1'],
  ['{get x  77 1}', 'get x'],
  ['{1 {x}}', 'get x'],
  ['{9 {sky get wet 0}}', 'put sky "get wet"'],
  ['{9 {x 1 0}}', '{9 {x 1 0}}'],
  ['{9 {x 12 0}}', '{9 {x 12 0}}'],
])('the entry %s of a service is shown as %s', (text, name) => {
  const commands = ['put x 1', 'put x 2', 'put x 2', 'append x 1', 'get x', 'put sky "get wet"'];
  expect(entryNamer(commands)(text)).toBe(name);
});

const ENGLISH = speechIn('en');

/** A feed in which the reader has put a value. */
async function feedWithAction() {
  const feed = await feedOf();
  await feed.skipTo(1000);
  await feed.act('put x 1');
  await feed.skipTo(1100);
  return feed;
}

test('saved actions are judged with hindsight before the page says that no promise is broken', async () => {
  const first = await feedWithAction();
  const examine = vi.spyOn(Object.getPrototypeOf(first.recording?.growing) as { examine(): unknown }, 'examine');
  const feed = await feedOf(first.again);
  expect(feed.remark?.(ENGLISH)).toMatch(/^1 action was played.*No property is violated/);
  expect(examine.mock.contexts).toEqual([feed.recording?.growing]);
  examine.mockRestore();
});

test('actions that do not fit one build are kept for the next, until the reader acts', async () => {
  const leaderless = await feedOf((await feedWithAction()).again, ({ timer }) => (timer ? {} : undefined));
  expect(leaderless.remark?.(ENGLISH)).toContain('1 did not fit');
  expect((await feedOf(leaderless.again)).actions.map(({ line }) => line)).toEqual([expect.stringContaining('put x')]);
  await leaderless.act('crash 1');
  expect((await feedOf(leaderless.again)).actions.map(({ line }) => line)).toEqual(['crash 1']);
});

test.each([
  [
    'a full network',
    { send: Array.from({ length: 20_001 }, () => ({ to: 1, kind: 'ping', term: 0 })) },
    true,
    'reached a limit',
  ],
  ['a wrong output', { send: 'all' }, false, 'The finding shows where'],
])('the end of a run by %s is told as what it is', async (_, output, isGivenUp, text) => {
  const feed = await feedOf(FRESH, ({ timer }, server) => (timer ? (server === 0 ? output : {}) : undefined));
  await feed.skipTo(1000);
  expect([feed.isGivenUp, feed.trouble?.(ENGLISH)]).toEqual([isGivenUp, expect.stringContaining(text)]);
});

test('each line that can be done makes a branch in the past, and no other does', async () => {
  const feed = await feedWithAction();
  await expect(feed.act('crash banana', 500)).rejects.toThrow('banana');
  expect([feed.branches.length, feed.end]).toEqual([1, 1100]);
  await expect(feed.act('restart 1', 500)).rejects.toThrow('is running');
  expect([feed.branches.length, feed.end, feed.actions.length]).toEqual([1, 1100, 1]);
  await feed.act('> crash 1', 500);
  await feed.act('ｃｒａｓｈ ２', 400);
  expect(feed.branches).toHaveLength(3);
  expect(feed.actions).toMatchObject([{ at: 400, line: 'crash 2' }]);
});

test('a branch runs on after a start that has failed', async () => {
  const feed = await feedWithAction();
  await feed.begin({ kind: 'saved', text: '{"live":1' });
  expect(feed.trouble).toBeDefined();
  await feed.act('crash 1', 500);
  feed.reach(600, false);
  await feed.settled();
  expect([feed.trouble, feed.end]).toEqual([undefined, 600]);
});

/** The parts of the screen, without a DOM. `look` draws a frame, and returns its headline. */
function staged(feed: Feed) {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  const run = new LiveRun(feed);
  const player = new ClusterPlayer(run);
  const look = (): string => {
    const moment = { fraction: 0, realTime: 0, playing: false };
    run.playback.pause();
    run.playback.onframe(moment);
    return run.headline(moment, player).title;
  };
  // A run begins to play by itself, and asks the feed for more.
  vi.spyOn(run.playback, 'play').mockReturnValue();
  look();
  return { run, player, look };
}

test('a refusal ends with its reason', async () => {
  const feed = await feedOf();
  const { player, look } = staged(feed);
  await player.send(1, { verb: 'put', key: 'sky', value: 'rain' });
  expect(player.note).toContain('leader');
  look();
  expect(player.note).toContain('leader');
  await feed.skipTo(1000);
  look();
  expect(player.note).toBeUndefined();
});

test.each(['delay 100 300 on 1 2', 'loss 50 on 1 2', 'loss 20'])('Repair all repairs `%s`', async (line) => {
  const { run, look } = staged(await feedOf());
  expect(canDo('repair', run)).toBe(false);
  await runLine(run, line);
  look();
  expect([canDo('repair', run), linesOf('repair', run)]).toEqual([true, ['calm']]);
  await runLine(run, 'calm');
  look();
  expect(canDo('repair', run)).toBe(false);
});

test('another run does not show the key of the one before', async () => {
  const { run, player, look } = staged(await feedOf());
  player.choose('sky');
  await runLine(run, 'reset');
  look();
  expect(run.key).toBeUndefined();
});

test('the headline says “No leader yet” only before the first', async () => {
  const feed = await feedWithAction();
  for (const server of [0, 1, 2, 3, 4]) for (const verb of ['crash', 'restart']) await feed.act(`${verb} ${server}`);
  expect(staged(feed).look()).toBe('There is no leader now.');
});

test('a failover of real servers has its duration, and stays in the headline until it is read', async () => {
  const feed = await feedWithAction();
  await feed.act('crash leader');
  await feed.skipTo(3000);
  const happenings = feed.recording?.growing?.happenings(0) ?? [];
  const [old, next] = happenings.filter(({ kind }) => kind === 'elected');
  const lines = (await feed.trace().text())
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { e: string; s: number; t: number });
  const last = lines.filter(({ e, s }) => e === 'send' && s === old?.server).at(-1);
  const title = `S${next?.server} took over from S${old?.server} in ${Math.round((next?.time ?? 0) - (last?.t ?? 0))} ms.`;
  const { look } = staged(Object.assign(feed as Feed, { kind: 'servers' }));
  expect(look().replace(/\s/g, ' ')).toBe(title);
  await feed.act(`restart ${old?.server}`);
  expect(look()).toContain('took over');
  await feed.skipTo(11_000);
  expect(look()).toContain('is the leader');
});

test.each([
  ['crashed 1, elected 2', [1]],
  ['elected 2, crashed 1', [1]],
  ['elected 2, paused 1, crashed 1', [1]],
  ['elected 2, stepped-down 1, crashed 1', []],
  ['paused 1, resumed 1, elected 2', []],
])('the failure of a leader may be noticed after the election: %s', (events, expected) => {
  const happenings = `elected 1, ${events}`.split(', ').map((event, record) => {
    const [kind, server] = event.split(' ');
    return { kind, server: Number(server), record, time: record } as HappeningView;
  });
  const core = { line: (at: number) => (at === 0 ? { kind: 'send', server: 1 } : undefined) };
  const failovers = new Failovers();
  failovers.add(happenings, { core, timeOf: (at: number) => at } as unknown as Recording);
  expect(failovers.all.map(({ old }) => old)).toEqual(expected);
});

test('a replay has a pace for each stretch; its end or a jump brings real time back', () => {
  const { player, state, frames } = played(false);
  const { playback } = player;
  const stretches = [
    { until: 130, pace: 1 },
    { until: 135, pace: 0.05 },
  ];
  state.end = 5000;
  player.replay(100, stretches);
  frames(5);
  expect(player.now).toBe(132);
  frames(9);
  expect([player.now, playback.playing, playback.speed]).toEqual([135, false, 1]);
  player.replay(100, stretches);
  player.toEnd();
  expect([player.now, playback.speed, playback.isPaced]).toEqual([5000, 1, false]);
});

/** Like a Clerk, its cluster refuses a second call. */
async function busyFeed() {
  const feed = await feedOf();
  const cluster = (await openCluster(feed.program)) as Cluster;
  const order = cluster.order.bind(cluster);
  cluster.order = async (text) =>
    text.includes('"do":"call"') && feed.calls.some(({ returned }) => returned === undefined)
      ? `{"now":${feed.end * 1000},"refused":"busy"}\n`
      : order(text);
  return feed;
}

test('a queued request gets a note in the console, and Undo does not count it', async () => {
  const feed = await busyFeed();
  const { run } = staged(feed).player;
  await feed.skipTo(1000);
  await runTyped(run, 'loss 1');
  await runTyped(run, 'c1 put x 1\nc1 put x 1');
  const notes = run.transcript.entries.filter(({ kind }) => kind === 'info');
  expect.soft(notes).toMatchObject([{ text: run.t('form.queued', { c: 'C1' }) }]);
  await runTyped(run, 'undo');
  expect(feed.actions.map(({ loss }) => loss)).toEqual([1]);
});

test.each([
  ['get', 'ErrNoKey', { kind: 'no-key' }],
  ['get', 'no-key', { kind: 'no-key' }],
  ['get', { value: 'ErrNoKey' }, { kind: 'value', value: 'ErrNoKey' }],
  ['put', 'OK', { kind: 'ok' }],
  ['put', 'ok', { kind: 'ok' }],
])('a service’s reply to a %s, %j, keeps its kind', async (op, answer, expected) => {
  const trace = await (await feedOf()).trace().text();
  const [run, calls] = [await newGrowingRun(), new Calls()];
  const call = { t: 9000, e: 'call', client: 1, op, key: 'x', call: 8000, return: 9000, answer };
  run.push(`${trace}${JSON.stringify(op === 'put' ? { ...call, value: '1' } : call)}\n`);
  calls.follow(run, true);
  expect(calls.all.map((each) => each.answer)).toEqual([expected]);
});

test('the calls of a waiting client are sent in turn, and the note ends with the queue', async () => {
  const feed = await busyFeed();
  const { player } = staged(feed);
  await feed.skipTo(1000);
  await runTyped(player.run, 'put sky rain\nappend sky bow');
  await player.send(1, { verb: 'get', key: 'sky' });
  expect(player.note).toContain('waits its turn');
  await feed.skipTo(2000);
  expect([player.note, ...feed.calls.map(({ answer }) => answerText(answer!))]).toEqual([
    undefined,
    'OK',
    'OK',
    'rainbow',
  ]);
  expect(await (await feedOf(feed.again)).trace().text()).toBe(await feed.trace().text());
});

test('a frozen leader is newer than the last reply', async () => {
  const feed = await feedWithAction();
  await feed.act('pause leader');
  expect(staged(feed).look()).toContain('is frozen');
});
