import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { fitted } from '../src/cluster/message-glyphs.ts';
import { ChallengeSession } from '../src/lessons/challenge-session.ts';
import { ruleText } from '../src/narration/raft-rules.ts';
import { commandIn } from '../src/own-raft/trace/commands.ts';
import { commandText } from '../src/run/command.ts';
import { tallyOf } from '../src/run/majority.ts';
import { carriedBy, isCommitted, storedOn } from '../src/run/values.ts';
import { directed } from './directed.ts';

test.each([16, 100])('the introduction tells its story in 25 s, with frames of %i ms, and skipping gives the same run', async (gap) => {
  const played = await directed();
  played.narrator.introduce(false);
  played.watch(25, gap);
  expect(played.titles).toEqual([
    'This is Raft: five servers keep one store.',
    'S1 is the leader.',
    'C1 writes x = 1.',
    'x = 1 is committed.',
    'The leader, S1, is down.',
    'S3 asks for votes.',
    'S3 takes over. x is still 1.',
    'S1 is back.',
    'Your turn. Can you make them forget x?',
  ]);
  const skipped = await directed();
  skipped.narrator.introduce(true);
  skipped.at(played.lab.view.now);
  expect(skipped.lab.engine?.hash()).toBe(played.lab.engine?.hash());
  expect([1, 2, 3, 4, 5].map((id) => storedOn(skipped.run.values, id)?.text)).toEqual(Array(5).fill('x = 1'));
});

test('the sentence that says what this is stays for six seconds', async () => {
  const { narrator, titles, watch } = await directed();
  narrator.introduce(false);
  watch(6);
  expect(titles).toEqual(['This is Raft: five servers keep one store.']);
});

test('an action ends the introduction, and waits for a leader if it needs one', async () => {
  const { lab, player, narrator, watch } = await directed();
  narrator.introduce(false);
  player.act('crash');
  expect(player.pending).toEqual(['crash']);
  watch(30);
  expect(lab.engine?.recording().trim()).toMatch(/^\d+ crash 1$/);
});

test('a first write waits for the leader and goes straight to it, and no waiting action is lost', async () => {
  const { lab, player, titles, watch } = await directed();
  player.act('write');
  watch(9);
  expect(titles).toEqual(['No leader yet.', 'S1 asks for votes.', 'C1 writes x = 1.', 'x = 1 is committed.']);
  lab.restart({});
  for (const step of ['write', 'crash', 'cut'] as const) player.act(step);
  watch(20);
  expect(lab.engine?.recording().match(/put|crash|partition/g)).toEqual(['put', 'crash', 'partition']);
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
  const { lab, player, watch, at } = await directed();
  at(300);
  player.act('cut');
  player.act('cut');
  watch(10);
  expect(new Set(lab.engine?.recording().match(/partition.*/g)).size).toBe(2);
  at(lab.view.now, 'heal', 'crash 1', 'crash 2', 'crash 3', 'crash 4', 'crash 5');
  player.act('crash');
  watch(1);
  expect([player.remark, player.pending]).toEqual([lab.t('calm.refused'), []]);
  player.act('repair');
  expect(player.remark).toBeUndefined();
});

test('a waiting action does not reach into another run', async () => {
  const { lab, player, watch } = await directed();
  player.act('cut');
  lab.restart({});
  watch(15);
  expect(lab.engine?.recording()).toBe('');
});

test('a value travels, is counted, and reaches a store only when it is applied', async () => {
  const { lab, run, at } = await directed();
  const carried = () => lab.view.messages.flatMap((each) => carriedBy(each, lab.view, run.values) ?? []);
  at(225, 'put x 1');
  expect(carried()).toEqual(['x = 1']);
  at(245);
  expect(carried()).toHaveLength(4);
  expect(tallyOf(lab.view, run.values)).toMatchObject({ kind: 'copies', have: 1, needed: 3, all: 5 });
  at(265);
  expect(tallyOf(lab.view, run.values)?.kind).toBe('committed');
  expect([1, 2].map((id) => storedOn(run.values, id)?.text)).toEqual(['1', undefined]);
});

test('neither the headline nor the narrator reassures while a request hangs', async () => {
  const { lab, player, narrator, titles, watch, at } = await directed();
  at(300, 'crash 2', 'crash 3', 'crash 4', 'put z 9');
  watch(40);
  expect(titles).toEqual(['C1 is stuck: S1 reaches only 2 of 5.']);
  expect(lab.feed.told?.event.kind).not.toBe('quiet');
  expect(narrator.situation?.next).toBe('restart');
  player.act('restart');
  watch(30);
  expect(titles.at(-1)).toBe('z = 9 is committed.');
});

test('a request without any leader is stuck, and "Why?" explains majorities', async () => {
  const { lab, narrator, titles, at } = await directed();
  at(300, 'crash 1', 'crash 2', 'crash 3', 'put z 9');
  expect(titles.at(-1)).toBe('C1 is stuck: no leader can be elected.');
  expect(ruleText(narrator.situation?.why ?? '', lab.t)).toContain('any two majorities share a server');
});

test.each([[['crash 1', 'crash 2', 'crash 3']], [['partition 1 | 2 3 4 5']]])('a request is not stuck while its result travels: %j', async (lines) => {
  const { lab, titles, at } = await directed();
  at(225, 'put x 1');
  at(266, ...lines);
  expect(lab.view.clients[0]?.waiting).toBe(true);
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
  const { lab, titles, watch } = await directed();
  lab.playLink('AYD9W3siZm9ybWF0IjoxLCJtZW1iZXJzIjo1LCJzZWVkIjoyMzg0NjE4NTY3NDE5NDEsImNsZXJrIjp7ImdpdmVfdXBfYWZ0ZXIiOjgwMDB9LCJ1bnRpbCI6MTIwNH22BQEChQQ');
  watch(24);
  expect(titles.slice(-2)).toEqual(['S1, S5 compete for votes.', 'S5 is the leader.']);
});

test('candidates of different terms are named in the order of their ids', async () => {
  const { titles, at } = await directed();
  at(10, 'timeout 2', 'timeout 3', 'timeout 3');
  expect(titles.at(-1)).toBe('S2, S3 compete for votes.');
});

test('busy clients can be switched on and off, with words for every moment', async () => {
  const { lab, player, watch } = await directed();
  for (const step of ['work', 'lose', 'cut', 'crash', 'repair'] as const) {
    player.act(step);
    watch(20, 100);
  }
  expect(lab.engine?.working()).toBe(true);
  player.act('work');
  expect(lab.engine?.working()).toBe(false);
  expect(lab.transcript.entries.filter(({ kind }) => kind === 'error')).toEqual([]);
  expect([lab.engine?.loss(), lab.view.cuts]).toEqual([0, []]);
});

test('at high speed the headline still names the request', async () => {
  const { lab, titles, watch, at } = await directed();
  at(300, 'all work 20 50');
  lab.playback.speed = 2;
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
  const { lab, at } = await directed();
  const file = readFileSync(new URL(`../../core/cli/gallery/challenges/${id}.json`, import.meta.url), 'utf8');
  new ChallengeSession(lab, lab.challenge(file)).begin();
  at(100, ...(when === 'untouched' ? [] : ['cut 1 2']));
  expect(lab.playback.pacer?.(100, 0)).toBeCloseTo(100 * lab.playback.speed * factor);
});

test('Figure 8 stops at each picture of the paper, and ends with a next step', async () => {
  const { lab, run, narrator, watch } = await directed();
  lab.playFile(scenario('figure-8'), 'figure-8');
  const stops = [1, 2, 3, 4].map(() => {
    watch(75, 100);
    return [lab.playback.playing, narrator.situation?.next, run.values.logs.map((log) => log.map(({ term }) => term).join('')).join(' ')];
  });
  expect(stops).toEqual([
    [false, 'play', '12 12 1 1 1'],
    [false, 'play', '12 12 1 1 13'],
    [false, 'play', '124 12 12 1 13'],
    [false, 'scenarios', '135 135 135 135 135'],
  ]);
});

test('in a figure, Figure 8 plays through its parts', async () => {
  const { lab, run, watch } = await directed();
  run.pace.stopsAtParts = false;
  lab.playFile(scenario('figure-8'), 'figure-8');
  watch(300, 100);
  expect(lab.view.now).toBe(lab.story?.until);
});

test('a sentence of Figure 8 stays long enough to be read', async () => {
  const { lab, watch, at } = await directed();
  lab.playFile(scenario('figure-8'), 'figure-8');
  at(lab.captions.list.find(({ part }) => part === '(b)')!.tick);
  watch(4);
  expect(lab.engine?.told().filter(({ say }) => 0 < say.size).at(-1)?.say.get('en')).toMatch(/^\(b\)/);
});

test.each([
  ['figure-8', 0, true],
  ['figure-8', 12_000, true],
  ['bugs/no-noop', 1000, false],
])('in %s at %i ms, entry 1 is drawn as committed: %s', async (id, tick, expected) => {
  const { lab, run, at } = await directed();
  lab.playFile(scenario(id), id);
  at(tick);
  expect(isCommitted(run.values, run.values.logs[0]![0]!)).toBe(expected);
});

test('a message that overtakes another is no news, but stays among all events', async () => {
  const { lab, at } = await directed();
  at(300, 'all work 1 5');
  at(1500);
  const refusal = lab.engine!.events(0, lab.view.eventCount).find(({ reason }) => reason === 'prev-missing')!;
  const isListed = (): boolean => lab.feed.lines.some(({ event }) => event.sequence === refusal.sequence);
  at(refusal.tick);
  expect(isListed()).toBe(false);
  lab.feed.detailed = true;
  lab.feed.read(lab.engine!, lab.view);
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
