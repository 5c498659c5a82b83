// @module-tag tools
import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadTools } from '../src/engine/engine.ts';
import { toLabError } from '../src/engine/errors.ts';
import { newGrowingRun, readEvidence, type JudgedRun } from '../src/engine/evidence.ts';
import { Recording } from '../src/own-raft/trace/recording.ts';
import { speechIn } from '../src/own-raft/speech.ts';

const path = (name: string): URL => new URL(`../../${name}`, import.meta.url);
const jsonl = (...lines: readonly object[]): string => lines.map((line) => `${JSON.stringify(line)}\n`).join('');
const LIVE = { e: 'run', live: true, servers: 3, first: 0, messages: 'all' };

beforeAll(async () => {
  initSync({ module: readFileSync(path('wasm/pkg/page/kvraft_wasm_bg.wasm')) });
  await loadTools(new WebAssembly.Module(readFileSync(path('wasm/pkg/tools/kvraft_tools_bg.wasm'))));
});

test('a recording that follows a run shows what the recording of its file shows', async () => {
  const text = readFileSync(path('tests/traces/double-vote.jsonl'), 'utf8');
  const evidence = await readEvidence(new Blob([text]));
  const whole = new Recording(evidence, evidence.runs[0] as JudgedRun);
  const growing = await newGrowingRun();
  const recording = Recording.following(growing);
  let phases = [...recording.phases()];
  for (let at = 0; at < text.length; at += 1777) {
    const known = recording.run.records;
    growing.push(text.slice(at, at + 1777));
    phases = recording.follow() === 'other' ? [...recording.phases()] : [...phases, ...recording.phases(known)];
  }
  expect(recording.follow()).toBe('same');
  expect(phases).toEqual([...whole.phases()]);
  recording.judge();
  expect(recording.run.findings).not.toEqual([]);
  expect(recording.run.findings).toEqual(whole.run.findings);
  recording.examine();
  const speech = speechIn('en');
  for (const record of [0, 50, whole.last, 120]) {
    const seen = (one: Recording): unknown[] => [
      one.timeOf(record),
      one.recordAt(one.timeOf(record)),
      { ...one.view(record, speech), messages: undefined },
      one.view(record, speech).messages.map(({ describe, ...message }) => [message, describe?.()]),
      one.changes(record),
    ];
    expect(seen(recording)).toEqual(seen(whole));
  }
});

test('a scene has the messages under way, the pauses, the stores and the calls', async () => {
  const growing = await newGrowingRun();
  growing.push(
    jsonl(
      LIVE,
      { t: 1, e: 'calling', client: 1, op: 'put', key: 'x', value: '2' },
      { e: 'apply', s: 0, index: 1, text: 'put x=1' },
      { e: 'pause', s: 2 },
      {
        t: 10,
        e: 'send',
        m: 4,
        s: 0,
        to: 1,
        rpc: 'append',
        due: 22.5,
        args: { term: 3, prevLogIndex: 1, entries: ['3:put x=2'] },
      },
    ),
  );
  expect(growing.scene(3)).toMatchObject({
    paused: [2],
    messages: [
      { m: 4, from: 0, to: 1, term: 3, count: 1, prev: 1, text: 'put x=2', sent_at: 10, due_at: 22.5, is_lost: false },
    ],
    stores: [{ values: [['x', '1']] }, { values: [] }, { values: [] }],
    calls: [{ client: 1, op: 'put', begun_at: 1 }],
  });
  growing.push(jsonl({ t: 12, e: 'cut', from: 0, to: 1 }));
  expect([2, 4].map((record) => growing.scene(record).messages.map(({ is_lost }) => is_lost))).toEqual([[], [true]]);
});

test('past its limit the time line begins later, and a cut ends it earlier', async () => {
  const growing = await newGrowingRun(30);
  const recording = Recording.following(growing);
  const lines = (from: number, count: number): string =>
    jsonl(...Array.from({ length: count }, (_, i) => ({ t: from + i, e: 'state', s: 0, term: from + i })));
  growing.push(jsonl(LIVE) + lines(1, 10));
  recording.follow();
  growing.push(lines(11, 10));
  expect([recording.follow(), recording.timeOf(0), recording.timeOf(recording.last)]).toEqual(['longer', 1, 20]);
  growing.push(lines(21, 15));
  expect([recording.follow(), recording.timeOf(0), recording.timeOf(recording.last)]).toEqual(['other', 19, 35]);
  growing.cutAfter(25);
  expect([recording.follow(), recording.timeOf(recording.last), growing.growth().forgotten]).toEqual(['other', 25, 20]);
});

test('a wrong line is named, and the lines after it are read', async () => {
  const growing = await newGrowingRun();
  let message = '';
  try {
    growing.push(jsonl(LIVE, { e: 'pause', s: 7 }, { e: 'pause', s: 1 }));
  } catch (error) {
    ({ message } = toLabError(error));
  }
  expect(message).toBe('Line 2: `s` must be a number from 0 to 2, not `7`.');
  expect(growing.scene(0).paused).toEqual([1]);
});
