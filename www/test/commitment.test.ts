// @module-tag tools
/** Commitment is a fact about the run, whichever servers crash afterwards. */
import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { initSync, Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { isSafe } from '../src/cluster/message-pool.ts';
import { Engine, loadTools, type LogsView } from '../src/engine/engine.ts';
import { newGrowingRun, readEvidence, type JudgedRun } from '../src/engine/evidence.ts';
import { Picture } from '../src/own-raft/feed/picture.ts';
import { Recording } from '../src/own-raft/trace/recording.ts';
import { speechIn } from '../src/own-raft/speech.ts';
import { rowOf } from '../src/run/entry-fate.ts';
import { endsCommitted, readValues } from '../src/run/values.ts';

const built = (name: string) => readFileSync(new URL(`../../wasm/pkg/${name}_bg.wasm`, import.meta.url));
const speech = speechIn('en');

beforeAll(async () => {
  initSync({ module: built('page/kvraft_wasm') });
  await loadTools(new WebAssembly.Module(built('tools/kvraft_tools')));
});

/** The committed terms at indexes 1 to 3; 0 for none. */
const committed = (logs: LogsView | undefined): string =>
  [1, 2, 3].map((index) => (logs && rowOf(logs, index).settled?.term) ?? 0).join('');

const state = (t: number, s: number, terms: number[], commit = 0) => ({
  t,
  e: 'state',
  s,
  term: 3,
  role: 'follower',
  commit,
  base: 0,
  from: 1,
  log: terms.map((term) => `${term}:put x=${term}`),
});
/** Only S0 learns that two entries are committed. S2 has another second entry. */
const TRACE = [
  { e: 'run', servers: 3, first: 0 },
  state(1, 0, [1, 3, 3]),
  state(1, 1, [1, 3, 3]),
  state(1, 2, [1, 2]),
  state(2, 0, [1, 3, 3], 2),
  { t: 3, e: 'crash', s: 0 },
  { t: 4, e: 'crash', s: 1 },
  { t: 5, e: 'crash', s: 2 },
  { t: 6, e: 'start', s: 1 },
  state(6, 1, [1, 3, 3]),
  { t: 7, e: 'start', s: 0 },
  state(7, 0, []),
].map((line) => `${JSON.stringify(line)}\n`);

test('in a recorded run', async () => {
  const evidence = await readEvidence(new Blob(TRACE));
  const recording = new Recording(evidence, evidence.runs[0] as JudgedRun);
  const at = (time: number): string => committed(recording.logs(recording.recordAt(time), speech).read(1, 3));
  expect([7, 5, 3, 1].map(at)).toEqual(['130', '130', '130', '000']);
});

async function recorded(lines: object[]): Promise<Recording> {
  const text = [{ e: 'run', servers: 3, first: 0 }, ...lines].map((line) => `${JSON.stringify(line)}\n`);
  const evidence = await readEvidence(new Blob(text));
  return new Recording(evidence, evidence.runs[0] as JudgedRun);
}

test.each([
  ['crashes', 1, { t: 3, e: 'crash', s: 0 }],
  ['crashes with a long log', 300, { t: 3, e: 'crash', s: 0 }],
  ['overwrites its entry', 1, { ...state(3, 0, [1, 3], 1), term: 4 }],
  ['overwrites its entry in the same term', 1, state(3, 0, [1, 1], 1)],
  ['lowers its commitIndex', 1, state(3, 0, [1, 2], 1)],
  ['compacts its log', 1, { ...state(3, 0, [], 2), base: 2, from: 3 }],
])('in a recorded Figure 8 in which the first server to commit %s', async (_, count, loss) => {
  const log = (term: number): number[] => [1, ...Array<number>(count).fill(term)];
  const recording = await recorded([
    state(1, 1, log(2)),
    state(1, 2, log(3)),
    state(2, 0, log(2), count + 1),
    loss,
    { t: 4, e: 'start', s: 0 },
    state(4, 0, [1]),
    state(5, 2, log(3), count + 1),
    { t: 6, e: 'crash', s: 2 },
    { t: 7, e: 'start', s: 2 },
    state(7, 2, log(3)),
  ]);
  const at = (time: number) => rowOf(recording.logs(recording.recordAt(time), speech).read(2, 2)!, 2).committed;
  expect([7, 5, 4, 1].map(at)).toEqual([[2, 3], [2, 3], [2], []]);
});

test('in a recorded run with thousands of crashes', async () => {
  const log = Array<number>(200).fill(1);
  const lives = Array.from({ length: 2000 }, (_, t) => [
    state(t, 0, log, log.length),
    { t, e: 'crash', s: 0 },
    { t, e: 'start', s: 0 },
  ]);
  const recording = await recorded([state(0, 1, log), ...lives.flat()]);
  expect(committed(recording.logs(recording.last, speech).read(1, 3))).toBe('111');
});

test('in the logs and the chips of a live run', async () => {
  const growing = await newGrowingRun();
  const recording = Recording.following(growing);
  const picture = new Picture(recording);
  const at = (time: number): string => {
    picture.follow(recording.recordAt(time), time, [], speech);
    picture.read(undefined, speech);
    return `${committed(picture.logs?.read(1, 3))} ${committed(picture.values.window)}`;
  };
  growing.push(TRACE.slice(0, 5).join(''));
  recording.follow();
  expect(at(2)).toBe('130 130');
  growing.push(TRACE.slice(5).join(''));
  recording.follow();
  // At 4 ms, only the log of S2 is shown.
  expect([3, 4, 6, 7, 1].map(at)).toEqual(['130 130', '100 130', '130 130', '130 130', '000 000']);
});

test.each([
  ['the only server that knew is wiped', 0, ['wipe leader']],
  ['all crash after ten quiet minutes', 600_000, ['crash 1', 'crash 2', 'crash 3']],
  ['the only server that knew has compacted it', 0, ['compact leader']],
])('in a simulation in which %s', (_, wait, lines) => {
  const engine = new Engine(new Session({ servers: 3, clients: 1, seed: '42' }));
  engine.seek(1000);
  engine.run('put x 1');
  while (engine.view().servers.every(({ commitIndex }) => commitIndex < 2)) engine.step();
  engine.seek(engine.now() + wait);
  for (const line of lines) engine.run(line);
  expect(committed(engine.logs(1, 3))).toBe('110');
});

test('on the message of a leader that has forgotten the commit', () => {
  const engine = new Engine(new Session({ servers: 3, clients: 1, seed: '42' }));
  engine.run('put x 1');
  engine.seek(1000);
  for (const line of ['crash 1', 'crash 2', 'crash 3', 'restart 1', 'restart 2']) engine.run(line);
  const sent = () => engine.view().messages.find(({ kind, term }) => kind === 'append-entries' && 1 < term);
  while (sent() === undefined) engine.step();
  const view = engine.view();
  const solid = [2, 3].map((last) => {
    const message = { ...sent()!, b: 0, a: last };
    return isSafe({ ...message, isCommitted: endsCommitted(message, readValues(engine, view)) }, view);
  });
  expect(solid).toEqual([true, false]);
});

test.each([
  [[], '110'],
  [['ignore-prev-term'], '110'],
  [['no-noop'], '000'],
  [['no-noop', 'ignore-prev-term'], '000'],
])('in given logs with the bugs %j', (bugs, terms) => {
  const logs = { S1: [1, 1, 1], S2: [1, 1], S3: [1] };
  const engine = new Engine(Session.play(JSON.stringify({ format: 1, revision: 2, servers: 3, logs, bugs })));
  expect([engine, engine.copy()].map((each) => committed(each.logs(1, 3)))).toEqual([terms, terms]);
});
