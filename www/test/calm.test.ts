import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { fitted } from '../src/run/letters.ts';
import { ChallengeSession } from '../src/lessons/challenge-session.ts';
import { ruleText } from '../src/narration/raft-rules.ts';
import { commandIn } from '../src/own-raft/trace/commands.ts';
import { commandText } from '../src/run/command.ts';
import { tallyOf } from '../src/run/majority.ts';
import { carriedBy, isCommitted, storedOn } from '../src/run/values.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { directed, openWanted } from './directed.ts';

const storesOf = (run: SimulatedRun) =>
  run.values.servers.map(({ store }) => store.map(({ key, value }) => `${key}=${value}`).join(' '));

test('the introduction begins with a leader, three keys on each server, and a write under way', async () => {
  const { run, narrator, draw } = await directed();
  narrator.introduce();
  draw();
  expect(run.view.servers.map(({ role }) => role)).toEqual(['leader', ...Array(4).fill('follower')]);
  expect(storesOf(run)).toEqual(Array(5).fill('city=Oslo pet=cat tea=hot'));
  expect(run.view.messages.filter((each) => carriedBy(each, run.view, run.values) === 'city=Rio')).toHaveLength(3);
  expect([run.view.clients[0]?.waiting, run.form]).toEqual([false, { client: 1, key: 'city', value: 'Rome' }]);
});

test.each([16, 100])('the introduction tells its story in 20 s, with frames of %i ms, and skipping gives the same run', async (gap) => {
  const played = await directed();
  played.narrator.introduce();
  /** What the picture has when each sentence appears. */
  const facts = new Map<string, unknown>();
  for (let i = 0; i < 20_500 / (2 * gap); i++) {
    played.watch((2 * gap) / 1000, gap);
    const { servers } = played.run.view;
    const leaders = servers.filter(({ role, status }) => role === 'leader' && status === 'up');
    const title = played.titles.at(-1)!;
    if (!facts.has(title)) facts.set(title, leaders.flatMap(({ id, commitIndex }) => [id, commitIndex]));
  }
  expect([...facts]).toEqual([
    ['Five servers keep one key/value store.', [1, 4]],
    ['city=Rio is committed.', [1, 5]],
    ['The leader crashes.', []],
    ['city is still Rio.', [3, 5]],
    ['How does that work?', [3, 6]],
  ]);
  const skipped = await directed();
  skipped.narrator.introduce();
  skipped.narrator.introduction?.finish();
  skipped.at(played.run.view.now);
  expect(skipped.run.engine?.hash()).toBe(played.run.engine?.hash());
  expect(storesOf(skipped.run)).toEqual(Array(5).fill('city=Rio pet=cat tea=hot'));
});

test('the sentence that says what this is stays for five seconds', async () => {
  const { narrator, titles, watch } = await directed();
  narrator.introduce();
  watch(4.8);
  expect(titles).toEqual(['Five servers keep one key/value store.']);
});

test('an action ends the introduction', async () => {
  const { run, player, narrator, watch, draw } = await directed();
  narrator.introduce();
  draw();
  player.act('cut');
  watch(30);
  expect(run.engine?.recording().trim()).toMatch(/city Rio\n541 partition .*$/);
});

test('an action waits for a leader if it needs one', async () => {
  const { run, player, watch } = await directed();
  player.act('crash');
  expect(player.pending).toEqual(['crash']);
  watch(30);
  expect(run.engine?.recording().trim()).toMatch(/^\d+ crash 1$/);
});

test('a first write waits for the leader and goes straight to it, and no waiting action is lost', async () => {
  const { run, player, titles, watch } = await directed();
  player.act('write');
  watch(9);
  expect(titles).toEqual(['No leader yet.', 'S1 asks for votes.', 'C1 writes x = 1.', 'x = 1 is committed.']);
  run.restart();
  for (const step of ['write', 'crash', 'cut'] as const) player.act(step);
  watch(20);
  expect(run.engine?.recording().match(/put|crash|partition/g)).toEqual(['put', 'crash', 'partition']);
});

test('a next step that waits is not offered again', async () => {
  const { player, narrator, watch, at } = await directed();
  at(300, 'crash leader');
  watch(0.2);
  expect(narrator.situation?.next).toBe('write-now');
  player.act('write-now');
  watch(0.2);
  expect([player.pending, narrator.situation?.next]).toEqual([['write-now'], undefined]);
});

test('a second cut waits for the new leader, and an action that can never happen is refused', async () => {
  const { run, player, watch, at } = await directed();
  at(300);
  player.act('cut');
  player.act('cut');
  watch(10);
  expect(new Set(run.engine?.recording().match(/partition.*/g)).size).toBe(2);
  at(run.view.now, 'heal', 'crash 1', 'crash 2', 'crash 3', 'crash 4', 'crash 5');
  player.act('crash');
  watch(1);
  expect([player.remark, player.pending]).toEqual([run.t('calm.refused'), []]);
  player.act('repair');
  expect(player.remark).toBeUndefined();
});

test('a waiting action does not reach into another run', async () => {
  const { run, player, watch } = await directed();
  player.act('cut');
  run.restart();
  watch(15);
  expect(run.engine?.recording()).toBe('');
});

test('a value travels, is counted, and reaches a store only when it is applied', async () => {
  const { run, at } = await directed();
  const carried = () => run.view.messages.flatMap((each) => carriedBy(each, run.view, run.values) ?? []);
  at(225, 'put x 1');
  expect(carried()).toEqual(['x=1']);
  at(245);
  expect(carried()).toHaveLength(4);
  expect(tallyOf(run.view, run.values)).toMatchObject({ kind: 'copies', have: 1, needed: 3, all: 5 });
  at(265);
  expect(tallyOf(run.view, run.values)?.kind).toBe('committed');
  expect([1, 2].map((id) => storedOn(run.values, id)?.text)).toEqual(['1', undefined]);
});

test('neither the headline nor the narrator reassures while a request hangs', async () => {
  const { run, player, narrator, titles, watch, at } = await directed();
  at(300, 'crash 2', 'crash 3', 'crash 4', 'put z 9');
  watch(40);
  expect(titles).toEqual(['C1 is stuck: S1 reaches only 2 of 5.']);
  expect(run.travel.feed.told?.event.kind).not.toBe('quiet');
  expect(narrator.situation?.next).toBe('restart');
  player.act('restart');
  watch(30);
  expect(titles.at(-1)).toBe('z = 9 is committed.');
});

test('a request without any leader is stuck, and "Why?" explains majorities', async () => {
  const { run, narrator, titles, at } = await directed();
  at(300, 'crash 1', 'crash 2', 'crash 3', 'put z 9');
  expect(titles.at(-1)).toBe('C1 is stuck: no leader can be elected.');
  expect(ruleText(narrator.situation?.why ?? '', run.t)).toContain('any two majorities share a server');
});

test.each([[['crash 1', 'crash 2', 'crash 3']], [['partition 1 | 2 3 4 5']]])('a request is not stuck while its result travels: %j', async (lines) => {
  const { run, titles, at } = await directed();
  at(225, 'put x 1');
  at(266, ...lines);
  expect(run.view.clients[0]?.waiting).toBe(true);
  expect(titles.at(-1)).not.toContain('stuck');
});

test('a leader that crashes before anybody has heard of it is told as lost', async () => {
  const { titles, at } = await directed();
  at(197);
  at(198, 'crash leader');
  expect(titles.at(-1)).toBe('The leader, S1, is down.');
});

test('after a cut the next steps lead to the old leader, and on to the majority', async () => {
  const { player, narrator, titles, watch, at } = await directed();
  at(300);
  player.act('cut');
  watch(20);
  expect([titles.at(-1), narrator.situation?.next]).toEqual(['Two leaders!', 'ask-old']);
  player.act('ask-old');
  watch(1);
  expect([titles.at(-1), narrator.situation?.next]).toEqual(['C1 waits: S1 reaches only 2 of 5.', 'heal']);
  // The old leader's follower names it again, but the client goes on to the majority.
  watch(8);
  expect(titles.slice(-3)).toEqual(['C1 writes x = 1.', 'x = 1 is committed.', 'x = 1 is committed. S1 does not have it.']);
  expect(narrator.situation?.next).toBe('heal');
});

test('two candidates are both named before one wins', async () => {
  const { run, titles, watch } = await directed();
  await openWanted(run, { link: 'AYD9W3siZm9ybWF0IjoxLCJtZW1iZXJzIjo1LCJzZWVkIjoyMzg0NjE4NTY3NDE5NDEsImNsZXJrIjp7ImdpdmVfdXBfYWZ0ZXIiOjgwMDB9LCJ1bnRpbCI6MTIwNH22BQEChQQ' });
  watch(24);
  expect(titles.slice(-2)).toEqual(['S1, S5 compete for votes.', 'S5 is the leader.']);
});

test('candidates of different terms are named in the order of their ids', async () => {
  const { titles, at } = await directed();
  at(10, 'timeout 2', 'timeout 3', 'timeout 3');
  expect(titles.at(-1)).toBe('S2, S3 compete for votes.');
});

test('busy clients can be switched on and off, with words for every moment', async () => {
  const { run, player, watch } = await directed();
  for (const step of ['work', 'lose', 'cut', 'crash', 'repair'] as const) {
    player.act(step);
    watch(20, 100);
  }
  expect(run.engine?.working()).toBe(true);
  player.act('work');
  expect(run.engine?.working()).toBe(false);
  expect(run.transcript.entries.filter(({ kind }) => kind === 'error')).toEqual([]);
  expect([run.engine?.loss(), run.view.cuts]).toEqual([0, []]);
});

test('at high speed the headline still names the request', async () => {
  const { run, titles, watch, at } = await directed();
  at(300, 'all work 20 50');
  run.playback.speed = 2;
  watch(40, 130);
  expect(titles.length).toBeGreaterThan(5);
  expect(titles.filter((title) => title.endsWith(' .'))).toEqual([]);
});

const scenario = (id: string): string => readFileSync(new URL(`../../core/cli/gallery/scenarios/${id}.json`, import.meta.url), 'utf8');

test.each([
  ['two-leaders', 'untouched', 1],
  ['two-leaders', 'after an action', 4],
  ['figure-8', 'after an action', 1], // only the reader starts its elections
])('in the challenge %s, %s, time runs at %i times its speed', async (id, when, factor) => {
  const { run, at } = await directed();
  const file = readFileSync(new URL(`../../core/cli/gallery/challenges/${id}.json`, import.meta.url), 'utf8');
  new ChallengeSession(run, run.open.core.challenge(file)).begin(false);
  at(100, ...(when === 'untouched' ? [] : ['cut 1 2']));
  expect(run.playback.pacer?.(100, 0)).toBeCloseTo(100 * run.playback.speed * factor);
});

test('Figure 8 stops at each picture of the paper, and ends with a next step', async () => {
  const { run, narrator, watch } = await directed();
  run.open.file(scenario('figure-8'), 'figure-8');
  const stops = [1, 2, 3, 4].map(() => {
    watch(75, 100);
    return [run.playback.playing, narrator.situation?.next, run.values.logs.map((log) => log.map(({ term }) => term).join('')).join(' ')];
  });
  expect(stops).toEqual([
    [false, 'play', '12 12 1 1 1'],
    [false, 'play', '12 12 1 1 13'],
    [false, 'play', '124 12 12 1 13'],
    [false, 'scenarios', '135 135 135 135 135'],
  ]);
});

test('in a figure, Figure 8 plays through its parts', async () => {
  const { run, watch } = await directed();
  run.pace.stopsAtParts = false;
  run.open.file(scenario('figure-8'), 'figure-8');
  watch(300, 100);
  expect(run.view.now).toBe(run.story?.until);
});

test('a sentence of Figure 8 stays long enough to be read', async () => {
  const { run, watch, at } = await directed();
  run.open.file(scenario('figure-8'), 'figure-8');
  at(run.captions.list.find(({ part }) => part === '(b)')!.tick);
  watch(4);
  expect(run.engine?.told().filter(({ say }) => 0 < say.size).at(-1)?.say.get('en')).toMatch(/^\(b\)/);
});

test.each([
  ['figure-8', 0, true],
  ['figure-8', 12_000, true],
  ['bugs/no-noop', 1000, false],
])('in %s at %i ms, entry 1 is drawn as committed: %s', async (id, tick, expected) => {
  const { run, at } = await directed();
  run.open.file(scenario(id), id);
  at(tick);
  expect(isCommitted(run.values, run.values.logs[0]![0]!)).toBe(expected);
});

test('a message that overtakes another is no news, but stays among all events', async () => {
  const { run, at } = await directed();
  at(300, 'all work 1 5');
  at(1500);
  const refusal = run.engine!.events(0, run.view.eventCount).find(({ reason }) => reason === 'prev-missing')!;
  const isListed = (): boolean => run.travel.feed.lines.some(({ event }) => event.sequence === refusal.sequence);
  at(refusal.tick);
  expect(isListed()).toBe(false);
  run.travel.feed.detailed = true;
  run.travel.feed.read(run.engine!, run.view);
  expect(isListed()).toBe(true);
});

test('quoted and long values stay readable', () => {
  expect(commandText({ verb: 'append', key: 'a b', value: 'c d' })).toBe('a b += "c d"');
  const lines = ['append x 1', 'put x ""', 'put x "a \\"b\\""', 'put x "cut in the mid…', 'put a_very_long_k…', 'put "a very long k…'];
  expect(lines.map((line) => commandText(commandIn(line)!))).toEqual([
    'x += "1"',
    'x = ""',
    'x = "a "b""',
    'x = "cut in the mid…"',
    'a_very_long_k… = …',
    'a very long k… = …',
  ]);
  expect(commandText({ verb: 'get', key: 'x' })).toBe('get x');
  expect(fitted('键 = 很长很长的值', 10).text).toBe('键 = 很长…');
});

test('a leader of given logs has no count of votes, because nobody has given them', async () => {
  const { run } = await directed();
  const logs = { S1: { entries: [1, 2], term: 2, leader: true }, S2: { entries: [1, 2], term: 2 }, S3: { entries: [1], term: 1 } };
  run.open.file(JSON.stringify({ format: 1, servers: 3, logs }));
  run.readValues();
  expect(tallyOf(run.view, run.values)?.kind).toBe('reach');
});
