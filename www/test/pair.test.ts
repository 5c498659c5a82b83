import { readFileSync } from 'node:fs';

import { beforeAll, describe, expect, test } from 'vitest';

import { exhibitFiles } from '../scripts/plugins/exhibits.mjs';
import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { Pair, corrected } from '../src/beside/paired-runs.ts';
import { marksOf } from '../src/beside/lost-entry.ts';
import { momentsOf } from '../src/beside/pair-moments.ts';
import { beside } from '../src/i18n/en/beside.ts';
import { texts } from '../src/i18n/texts.ts';
import { translator } from '../src/i18n/translate.ts';
import { Engine } from '../src/engine/engine.ts';
import { GROUPS } from '../src/simulation/bug-groups.ts';

beforeAll(() => {
  initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
});

/** These bugs change only what a server stores in its log or snapshot. No event shows that, but the judges see it. */
const INSIDE: readonly string[] = [
  'snapshot-keeps-tail',
  'snapshot-cuts-tail',
  'sessions-not-in-snapshot',
  'configuration-not-in-snapshot',
  'outlived-configuration',
];

const files = exhibitFiles();
const play = (json: string): Engine => new Engine(Session.play(json));

const toldOf = (pair: Pair) => momentsOf(pair, texts(beside, beside)({ language: 'en' }), translator('en'));

function pairOf(bug: string): Pair {
  const json = files.get(`${bug}.json`) ?? '';
  const broken = play(json);
  const until = broken.scenario()?.until ?? 0;
  const pair = new Pair(broken, play(corrected(json)), until);
  while (pair.prepare(1000));
  return pair;
}

describe.each(Object.values(GROUPS).flat())('%s', (bug) => {
  test('has its violation, the correct run has none, and the place where they part is found', () => {
    const pair = pairOf(bug);
    expect(pair.broken.violations().length).toBeGreaterThan(0);
    expect(pair.correct.violations()).toEqual([]);
    const { parting, violation } = pair;
    // The violation is a consequence of the first different event, unless no event shows the bug.
    const isTold = parting !== undefined && parting.tick <= (violation?.tick ?? -1);
    expect(isTold).toBe(!INSIDE.includes(bug));
    // Its moments are told in words, not in the notation of traces.
    const moments = toldOf(pair);
    expect(moments.find(({ name }) => name === 'violation')?.title).not.toMatch(/^A property/);
    for (const { title, more } of moments) expect(`${title} ${more}`).not.toMatch(/\d@\d|\bm\d|\w=\w|[{}?]|undefined/);
    pair.free();
  });
});

test('in Figure 8 the committed entry is marked where it is, and no other entry is drawn over', () => {
  const pair = pairOf('commit-old-terms');
  const marksAt = (tick: number): string[] => {
    pair.seek(tick);
    return marksOf(pair.broken, pair.violation, pair.lost).map(({ kind, server, index }) => `S${server} ${index} ${kind}`);
  };
  const [, violation, loss] = toldOf(pair);
  expect(marksAt(violation!.tick - 1)).toEqual([]);
  expect(marksAt(violation!.tick)).toEqual(['S1 2 broken', 'S2 2 broken', 'S3 2 broken', 'S5 2 lacks']);
  expect(marksAt(pair.until)).toEqual(['S1 2 broken', 'S2 2 lacks', 'S3 2 lacks', 'S5 2 lacks']);
  expect(loss?.title).toBe('Entry 2, “x = old”, counted as committed. Now it is lost.');
  expect(loss?.more).toContain('Without the bug, this entry is not committed.');
  pair.free();
});

test('of several removed entries, the one that does not come back is the lost one', () => {
  const pair = pairOf('truncate-always');
  pair.seek(pair.violation!.tick);
  expect(marksOf(pair.broken, pair.violation, pair.lost)).toContainEqual(expect.objectContaining({ kind: 'lost', server: 2, index: 3 }));
  pair.free();
});

test('the two runs are equal up to the tick where they part, and differ there', () => {
  const pair = pairOf('vote-twice');
  const tick = pair.parting?.tick ?? 0;
  const told = (): readonly (readonly string[])[] => pair.runs.map((run) => run.events(0, run.view().eventCount).map(({ text }) => text));
  pair.seek(tick - 1);
  expect(told()[0]).toEqual(told()[1]);
  pair.seek(tick);
  expect(told()[0]).not.toEqual(told()[1]);
  pair.free();
});

test('the two runs stay in step, forwards and backwards, and stop at the end', () => {
  const pair = pairOf('vote-twice');
  pair.seek(0);
  const ticks = [pair.now];
  while (ticks.length < 6 && pair.step(1)) ticks.push(pair.now);
  expect(ticks).toEqual([...new Set(ticks)].sort((a, b) => a - b));
  for (const run of pair.runs) expect(run.now()).toBe(pair.now);
  for (const tick of ticks.slice(0, -1).reverse()) {
    expect(pair.step(-1)).toBe(true);
    expect(pair.now).toBe(tick);
  }
  pair.seek(1e9);
  expect(pair.now).toBe(pair.until);
  pair.free();
});

test('each call respects its time budget', () => {
  const json = files.get('vote-twice.json') ?? '';
  const pair = new Pair(play(json), play(corrected(json)), 2000);
  let now = 0;
  let rounds = 0;
  while (pair.prepare(0, () => now++)) rounds += 1;
  expect(rounds).toBeGreaterThan(0);
  expect(pair.progress).toBe(1);
  pair.free();
});
