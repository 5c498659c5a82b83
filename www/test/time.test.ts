import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { Session, initSync, recognize } from '../../wasm/pkg/page/kvraft_wasm.js';
import { Bookmarks } from '../src/simulation/bookmarks.ts';
import { readLink, writeLink } from '../src/simulation/run-link.ts';
import { conditionText, expectationText } from '../src/narration/condition-text.ts';
import { Engine, type MarkView } from '../src/engine/engine.ts';
import { atOnce } from '../src/engine/portions.ts';
import { toLabError } from '../src/engine/errors.ts';
import { loadLanguage, translator } from '../src/i18n/translate.ts';
import { choicesFor, linkIn, writeOptions } from '../src/simulation/url-options.ts';
import { storyOf, textIn, withSeed } from '../src/simulation/scenario.ts';
import { lengthFor, reignsOf, signsOf } from '../src/panels/scrubber-marks.ts';
import { turnOf } from '../src/panels/so-far.ts';
import { markFrom } from '../src/simulation/turns.ts';
import { directed, reloaded } from './directed.ts';

beforeAll(async () => {
  const wasm = new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url);
  initSync({ module: readFileSync(wasm) });
  await loadLanguage('zh-CN');
});

const begin = (): Engine => new Engine(new Session({ servers: 5, clients: 2, seed: '42' }));
const t = translator('en');

test('the scrubber grows in steps, and is as long as a scenario', () => {
  expect(lengthFor(0, undefined)).toBe(2000);
  expect(lengthFor(2001, undefined)).toBe(5000);
  expect(lengthFor(100, 8000)).toBe(8000);
  expect(lengthFor(8001, 8000)).toBe(10_000);
  expect(lengthFor(3_600_001, undefined)).toBe(7_200_000);
});

const mark = (kind: string, tick: number, facts: Partial<MarkView> = {}): MarkView =>
  ({ kind, tick, event: tick, ...facts }) as MarkView;

test('each term lasts until the next one; terms too short to tell apart are merged', () => {
  const marks = [mark('leader', 200, { term: 1 }), mark('leader', 1000, { term: 3 })];
  expect(reignsOf(marks, 1500, 2000)).toEqual([
    { from: 0.1, to: 0.5, term: 1, hue: 0 },
    { from: 0.5, to: 0.75, term: 3, hue: 2 },
  ]);
  const crowd = Array.from({ length: 1000 }, (_, i) => mark('leader', i, { term: i + 1 }));
  expect(reignsOf(crowd, 1000, 100_000).length).toBeLessThan(5);
});

const drawn = (marks: readonly MarkView[], length: number, room: number) =>
  signsOf(marks, length, room).map((spot) => spot.map((sign) => [sign.kind, Number(sign.at.toFixed(4)), sign.marks.length]));

test('an added and a removed server have a sign, and a line in So far', () => {
  const marks = [mark('added', 200, { server: 6 }), mark('removed', 1000, { server: 5 })];
  expect(drawn(marks, 2000, 40)).toEqual([[['added', 0.1, 1]], [['removed', 0.5, 1]]]);
  expect(marks.map((each) => turnOf(each, t)?.text)).toEqual(['S6 was added to the cluster', 'S5 was removed from the cluster']);
});

test('signs of one tick are side by side, and no two signs overlap', () => {
  expect(drawn([mark('leader', 200), mark('cut', 500)], 2000, 50)).toEqual([[['cut', 0.25, 1]]]);
  const crash = [mark('crashed', 1000, { server: 1 }), mark('crashed', 1000, { server: 2 })];
  expect(drawn([...crash, mark('cut', 1000), mark('violation', 1000)], 2000, 50)).toEqual([
    [
      ['crashed', 0.49, 2],
      ['cut', 0.51, 1],
    ],
    // A violation is drawn on the line itself.
    [['violation', 0.5, 1]],
  ]);
  // Signs at the ends of the line stay within it.
  expect(drawn([mark('crashed', 0), mark('cut', 0)], 2000, 50)).toEqual([[['crashed', 0, 1], ['cut', 0.02, 1]]]);
  expect(drawn([mark('crashed', 2000), mark('cut', 2000)], 2000, 50)).toEqual([[['crashed', 0.98, 1], ['cut', 1, 1]]]);
  for (const room of [5, 18, 45, 110]) {
    const kinds = ['crashed', 'restarted', 'cut', 'healed'];
    const many = Array.from({ length: 400 }, (_, i) => mark(kinds[(i * 7 + (i >> 3)) % 4]!, (i * i) % 60_001)).sort((a, b) => a.tick - b.tick);
    const signs = signsOf(many, 60_000, room).flat();
    for (const [i, { at }] of signs.slice(1).entries()) expect(at - signs[i]!.at).toBeGreaterThan(0.999 / room);
    // Each mark belongs to exactly one sign.
    const ticks = signs.flatMap(({ marks }) => marks.map(({ tick }) => tick)).sort((a, b) => a - b);
    expect(ticks).toEqual(many.map(({ tick }) => tick));
  }
});

test('a crowd of marks is not copied for each of them', () => {
  // That would be 45 billion copies, so this test would not end in time.
  const marks = Array.from({ length: 300_000 }, () => mark('crashed', 1000));
  expect(drawn(marks, 2000, 50)).toEqual([[['crashed', 0.5, marks.length]]]);
});

test('marks are found before and after the current time', () => {
  const marks = [mark('leader', 200), mark('crashed', 500), mark('cut', 500)];
  expect(markFrom(marks, 200, 1)?.tick).toBe(500);
  expect(markFrom(marks, 500, 1)).toBeUndefined();
  expect(markFrom(marks, 500, -1)?.tick).toBe(200);
  expect(markFrom(marks, 200, -1)).toBeUndefined();
});

test('the loss of messages is that of all links', () => {
  const engine = begin();
  const after = (line: string): number => (engine.run(line), engine.loss());
  expect(['put loss 3', 'loss 20', 'loss 5 on 1 2', 'calm'].map(after)).toEqual([0, 20, 20, 0]);
});

test('going back and forth gives the same run, and acting in the past starts a branch', () => {
  const engine = begin();
  engine.advance(800, Infinity);
  engine.run('crash leader');
  engine.advance(700, Infinity);
  const hash = engine.hash();
  engine.seek(300);
  expect(engine.now()).toBe(300);
  expect(engine.inPast()).toBe(true);
  engine.seek(1500);
  expect([engine.hash(), engine.inPast()]).toEqual([hash, false]);
  expect(engine.undo()).toMatch(/^crash \d$/);
  expect(engine.view().servers.every((server) => server.status === 'up')).toBe(true);
  engine.run('put x 1');
  expect(engine.branch()).toBe(1);
  expect(engine.undo()).toBe('put x 1');
  expect(engine.undo()).toBeUndefined();
  const difference = atOnce(engine.compare(0, 1));
  expect([difference?.one?.kind, difference?.other?.kind]).toEqual(['crashed', 'called']);
  expect(engine.nameBranch(1, 'no crash')).toBe(true);
  expect(engine.branches().map((branch) => branch.name)).toEqual([undefined, 'no crash']);
  atOnce(engine.toBranch(0));
  engine.seek(1500);
  expect(engine.hash()).toBe(hash);
});

test('of several requests in one frame only the last one is followed', async () => {
  const { run, at, draw } = await directed();
  at(1000);
  const { jumps } = run;
  for (const tick of [100, 200, 300, 9999, -5, 400]) run.seek(tick);
  draw();
  expect([run.jumps - jumps, run.now, run.inPast]).toEqual([1, 400, true]);
  await run.turn('mark', -1);
  expect(run.now).toBeLessThan(400);
  run.toEnd();
  expect(run.now).toBe(1000);
});

test('turns are found before and after the current time, also beyond the simulated part', async () => {
  const { run, at } = await directed();
  const { travel } = run;
  const engine = run.engine!;
  /** The events of the current tick. */
  const here = (): readonly string[] => {
    const { eventCount, now } = engine.view();
    const events = engine.events(Math.max(0, eventCount - 50), eventCount);
    return events.filter(({ tick }) => tick === now).map(({ kind }) => kind);
  };
  // Nothing has been simulated yet: time runs until a server becomes a candidate.
  expect(travel.turn('election', 1)).toBe(true);
  expect(here()).toContain('election-started');
  const stood = engine.now();
  expect(travel.turn('commit', 1)).toBe(true);
  expect(here()).toContain('committed');
  const committed = engine.now();
  expect(travel.turn('message', 1)).toBe(true);
  expect(here().some((kind) => kind === 'delivered' || kind === 'dropped')).toBe(true);
  const back: number[] = [];
  while (await travel.turn('election', -1)) back.push(engine.now());
  expect(back.at(-1)).toBe(stood);
  expect(back[0]).toBeLessThan(committed);
  expect(back).toEqual([...back].sort((a, b) => b - a));
  const { eventCount } = engine.view();
  expect(travel.turn('violation', 1)).toBe(false);
  expect(travel.turn('violation', -1)).toBe(false);
  expect(engine.view().eventCount).toBe(eventCount);
  // Beyond the last mark, time runs on in search of another one.
  at(engine.end(), 'crash leader');
  const end = engine.now();
  await travel.turn('mark', 1);
  expect(engine.now()).toBeGreaterThan(end);
  expect(here()).toContain('became-leader');
});

test('bookmarks are sorted by time', () => {
  const bookmarks = new Bookmarks();
  bookmarks.add(900, 'split vote');
  bookmarks.add(100, 'start');
  bookmarks.add(900, 'split vote!');
  expect(bookmarks.list).toEqual([
    { tick: 100, name: 'start' },
    { tick: 900, name: 'split vote!' },
  ]);
  expect(bookmarks.remove(5)).toBeUndefined();
  expect(bookmarks.remove(100)?.name).toBe('start');
});

test.each(['a' + '😀'.repeat(70), '\ud83d', 'a\ude00b'])('a name never ends within a letter, and travels: %s', (name) => {
  const bookmarks = new Bookmarks();
  bookmarks.add(100, name);
  const [kept] = bookmarks.list;
  expect([...(kept?.name ?? '')].length).toBeLessThanOrEqual(60);
  const link = readLink(writeLink('RUN', { bookmarks: bookmarks.list }));
  expect(link.bookmarks).toEqual(bookmarks.list);
  expect(link.damaged).toBe(false);
});

const FILE = {
  format: 1,
  id: 'sample',
  title: { en: 'A sample', 'zh-CN': '示例' },
  caption: { en: 'Once.' },
  servers: 3,
  steps: [{ when: { leader: 'any' }, say: { en: 'It leads.' }, do: 'put x 1' }],
  expect: [
    { by: 2000, that: { leader: 'any' } },
    { never: { violation: 'election-safety' } },
    { end: { all: [{ committed: 2, on: 2 }, { not: { up: 'S1' } }] } },
    { at: 6000, that: { any: [{ store: 'x', value: null, server: 2 }, { sent: 'TimeoutNow', to: 'S1' }] } },
    { always: { returned: 1, number: 1, answer: 'OK' } },
  ],
  until: 3000,
};

test('a scenario has its narration', () => {
  const engine = new Engine(Session.play(JSON.stringify(FILE)));
  const story = storyOf(engine)!;
  expect(textIn(story.title, 'zh-CN')).toBe('示例');
  expect(textIn(story.caption, 'zh-CN')).toBe('Once.');
  expect(story.pace).toBe(0.05);
  const slow = JSON.stringify({ ...FILE, network: { delay: [150, 200] } });
  expect(storyOf(new Engine(Session.play(slow)))?.pace).toBe(0.58);
  engine.advance(3000, Infinity);
  expect(engine.told().map(({ say }) => say.get('en'))).toEqual(['It leads.']);
  expect(engine.expectations().map(({ verdict }) => verdict)[0]).toBe('met');
  expect(story.expect.map((each) => expectationText(each, t))).toEqual([
    'By 2\u202f000 ms: a server leads',
    'Never: Election Safety is violated',
    'At the end: entry 2 is known to be committed on 2 or more and not: S1 runs',
    'At 6\u202f000 ms: x is nothing on S2 or TimeoutNow ? → S1 is sent',
    'Always: C1 #1 has the reply OK',
  ]);
  for (const each of story.expect) {
    expect(expectationText(each, translator('zh-CN'))).not.toMatch(/undefined|[{}]/);
  }
  expect(conditionText({ eclipse: true }, t)).toBe('{"eclipse":true}');
  const link = engine.link();
  const again = new Engine(Session.open_link(link));
  again.advance(3000, Infinity);
  expect(again.hash()).toBe(engine.hash());
  expect(storyOf(begin())).toBeUndefined();
});

test('an error in a scenario has its place', () => {
  const wrong = JSON.stringify({ ...FILE, steps: [{ at: 5, doo: 'put x 1' }] });
  try {
    Session.play(wrong);
    expect.unreachable();
  } catch (caught) {
    const error = toLabError(caught);
    expect(error).toMatchObject({ code: 'unknown-key', path: 'steps[0]', suggestion: 'do' });
  }
});

test('pasted text is recognised as a file, a link, or an address with a link', () => {
  const found = (text: string) => recognize(text);
  expect(found(' {"format":1} ')).toEqual({ kind: 'scenario', text: '{"format":1}' });
  for (const none of ['hello', 'null', 'see https://example.org/', 'Term 3 started']) {
    expect(() => found(none)).toThrow(/neither a scenario file nor a link/);
  }
  const link = begin().link();
  expect(found(`${link}\n`)).toEqual({ kind: 'link', text: link });
  expect(found(`See http://x/y/?lang=en#r=${link}&at=9.`)).toEqual({ kind: 'link', text: `${link}&at=9` });
  expect(found('http://x/y/?lang=en&scenario=figure-8&at=9')).toEqual({ kind: 'address', text: 'figure-8', at: 9 });
  expect(found('{:process 1, :type :invoke, :f :read, :value nil}').kind).toBe('history');
  expect(linkIn('#r=AbC')).toBe('AbC');
  expect(linkIn('#top')).toBeUndefined();
  expect(JSON.parse(withSeed('{"format":1,"seed":3}', '7'))).toEqual({ format: 1, seed: '7' });
});

test('the address names a scenario, and its seed only if it differs', () => {
  const start = { servers: 3, clients: 1, seed: '7' };
  const file = { kind: 'file', json: '{}', id: 'figure-8' } as const;
  expect(writeOptions('?lang=en', choicesFor(file, start))).toBe('?scenario=figure-8&lang=en');
  const reseeded = choicesFor({ ...file, reseeded: true }, start);
  expect(writeOptions('', reseeded)).toBe('?scenario=figure-8&seed=7');
  expect(writeOptions('', choicesFor({ kind: 'file', json: '{}' }, start))).toBe('');
  expect(writeOptions('', choicesFor({ kind: 'options', ...start }, start))).toBe(
    '?seed=7&servers=3&clients=1',
  );
});

test('a client keeps trying for as long as the latest action says', () => {
  const engine = begin();
  expect(engine.client(1).patience).toBe(8000);
  for (const line of ['c1 patience 500', 'all patience 900', 'c2 patience forever']) engine.run(line);
  expect([1, 2].map((client) => engine.client(client).patience)).toEqual([900, undefined]);
});

test.each([0, 1])('a reload in branch %i has both branches, and announces none', async (branch) => {
  const tellsBranch = ({ run, player, draw }: Awaited<ReturnType<typeof directed>>) => {
    draw();
    return run.headline({ fraction: 0, realTime: 0, playing: false }, player).tellsBranch;
  };
  const first = await directed();
  first.at(1000, 'crash 1');
  first.at(500, 'crash 2');
  expect(tellsBranch(first)).toBe(true);
  first.run.travel.switchTo(branch);
  const again = await reloaded(first.run, await directed());
  expect([tellsBranch(again), again.run.travel.branches]).toEqual([false, 2]);
  again.at(300, 'crash 3');
  expect(tellsBranch(again)).toBe(true);
});
