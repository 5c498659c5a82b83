// @module-tag tools
import { existsSync, readFileSync } from 'node:fs';

import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { KIND, Store } from '../src/diagrams/event-store.ts';
import { loadTools } from '../src/engine/engine.ts';
import { toLabError } from '../src/engine/errors.ts';
import { readEvidence, type JudgedRun } from '../src/engine/evidence.ts';
import { CorrectRun, leadersText } from '../src/own-raft/trace/correct-run.ts';
import { EventOrder } from '../src/own-raft/trace/event-order.ts';
import { watchFile } from '../src/own-raft/intake/file-watch.ts';
import { Recording } from '../src/own-raft/trace/recording.ts';
import { RULES } from '../src/own-raft/finding/rules.ts';
import { speechIn } from '../src/own-raft/speech.ts';
import { commandFor, mostUrgent, totals } from '../src/own-raft/trace/summary.ts';

const path = (name: string): URL => new URL(`../../${name}`, import.meta.url);
const trace = (name: string): string => readFileSync(path(`tests/traces/${name}.jsonl`), 'utf8');
const read = (text: string) => readEvidence(new Blob([text]));
const [en, zh] = [speechIn('en'), speechIn('zh-CN')];

async function recorded(text: string): Promise<Recording> {
  const evidence = await read(text);
  return new Recording(evidence, mostUrgent(evidence.runs) ?? (evidence.runs[0] as JudgedRun));
}

const ofThree = (...lines: readonly object[]): Promise<Recording> =>
  recorded([{ e: 'run', servers: 3, first: 0 }, ...lines].map((line) => `${JSON.stringify(line)}\n`).join(''));

beforeAll(async () => {
  initSync({ module: readFileSync(path('wasm/pkg/page/kvraft_wasm_bg.wasm')) });
  await loadTools(new WebAssembly.Module(readFileSync(path('wasm/pkg/tools/kvraft_tools_bg.wasm'))));
});

afterEach(() => void vi.useRealTimers());

describe('texts', () => {
  test.each(['double-vote', 'lost-entry', 'stall', 'kv'])('all that is said of %s is translated', async (name) => {
    const phrases = (await read(trace(name))).runs.flatMap((run) => [
      ...run.promises.map(({ why }) => why),
      ...run.findings.flatMap(({ headline, clue, look, causes }) => [headline, clue, look, ...causes.map(({ title }) => title)]),
    ]);
    const texts = phrases.filter((phrase) => phrase !== undefined).map(zh.tell);
    expect(texts.length).toBeGreaterThan(0);
    expect(texts.filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
  });

  test('an error names its line in both languages', async () => {
    const error = toLabError(await read('{"e":"run"}\n{"e":"commit","s":1}\n').catch((thrown: unknown) => thrown));
    expect([en.error(error), zh.error(error)]).toEqual(['Line 2: The field `index` is missing.', '第 2 行：缺少字段 `index`。']);
  });

  test('every promise has a rule, whose lesson and scenario exist', async () => {
    const { promises } = (await ofThree({ e: 'state', s: 0, term: 1 })).run;
    for (const { property } of promises) expect(RULES).toHaveProperty(property);
    for (const [name, [, lesson, scenario]] of Object.entries(RULES)) {
      expect(en.lookUp(`rule.${name}`), name).not.toBe('');
      expect(existsSync(path(`www/public/lessons/en/${lesson}.md`)), lesson).toBe(true);
      expect(scenario === '' || existsSync(path(`core/cli/gallery/scenarios/${scenario}.json`)), scenario).toBe(true);
    }
  });

  test('a name from a file cannot add to the command that the reader copies', () => {
    expect(commandFor({ name: 'TestBackup3B' })).toBe('kvraft-lab test --test TestBackup3B');
    expect(commandFor({ name: 'TestA; echo b' })).toBeUndefined();
  });
});

describe('a recorded run', () => {
  test('the broken run opens first, and counts for the whole file', async () => {
    expect(mostUrgent((await read(trace('clean'))).runs)).toBeUndefined();
    const { runs } = await read(trace('clean') + trace('double-vote') + trace('clean'));
    expect(mostUrgent(runs)?.findings[0]?.property).toBe('one-vote');
    expect(totals(runs).find(({ property }) => property === 'one-vote')?.standing).toBe('broken');
  });

  test('the ring tells zero from unknown', async () => {
    const { servers, first } = (await ofThree({ e: 'state', s: 0, term: 0, commit: 0, role: 'follower' })).view(0, en);
    expect(first).toBe(0);
    expect(servers[0]).toMatchObject({ isUnsure: false, labels: { term: '0', commit: '0', last: '–', role: 'follower' } });
    expect(servers[1]).toMatchObject({ isUnsure: true, labels: { term: '–', commit: '–', last: '–', role: 'role unknown' } });
  });

  test('a response whose result is unknown is not drawn as a refusal', async () => {
    const run = await ofThree({ e: 'send', m: 1, s: 0, to: 1, rpc: 'vote' }, { e: 'receive', m: 1 }, { e: 'answer', m: 1 }, { e: 'back', m: 1 });
    expect(run.view(0, en).messages.map((each) => [each.kind, each.describe?.()])).toEqual([['request-vote', 'S0 → S1 RequestVote']]);
    expect(run.view(2, en).messages).toMatchObject([{ kind: 'other', from: 2, to: 1 }]);
  });

  test('a log that counts from 0 keeps its first entry', async () => {
    const { read: rows, partial } = (await ofThree({ e: 'state', s: 0, from: 0, log: ['1:a', '2:b'], commit: 0 })).logs(0, en);
    expect(partial?.firstIndex).toBe(0);
    expect(rows(1, 2)?.servers[0]).toMatchObject({ commit_index: 1, entries: [{ text: 'a' }, { text: 'b' }] });
  });

  test('in the diagram, every message ends after it was sent, at its receiver', async () => {
    const order = new EventOrder(await recorded(trace('lost-entry')));
    const store = new Store();
    for (const piece of order.pieces) store.append(piece);
    const arrivals = [...order.records.keys()].filter((at) => store.kind[at] === KIND.delivered);
    expect(arrivals.length).toBeGreaterThan(20);
    for (const at of arrivals) {
      const sent = store.sending(store.message[at] ?? 0);
      expect(store.peer[sent]).toBe(store.lane[at]);
      expect(store.tick[sent]).toBeLessThan(store.tick[at] ?? 0);
    }
  });

  test('a correct Raft elects the same first leader as a correct run', async () => {
    const recording = await recorded(trace('clean'));
    const time = (new EventOrder(recording).marks.find(({ kind }) => kind === 'leader')?.tick ?? 0) + 5;
    const yours = leadersText(recording.view(recording.recordAt(time), en), en);
    const correct = await CorrectRun.of(recording, 'A title');
    expect(yours).toMatch(/^S\d leads term 1$/);
    expect(correct && leadersText(correct.viewAt(time, en), en)).toBe(yours);
  });

  test('reading can be aborted', async () => {
    await expect(readEvidence(new Blob([trace('clean')]), undefined, AbortSignal.abort())).rejects.toMatchObject({ name: 'AbortError' });
  });
});

test('a changed file is read again once, when it has stopped growing', async () => {
  vi.useFakeTimers();
  const fileOf = (size: number): File => new File(['x'.repeat(size)], 'raft.jsonl', { lastModified: size });
  const sizes = [1, 0, 0, 2, 3, 4, 4, 4];
  const seen: number[] = [];
  const watching = new AbortController();
  watchFile({ getFile: () => Promise.resolve(fileOf(sizes.shift() ?? 9)) }, fileOf(1), ({ size }) => seen.push(size), watching.signal);
  await vi.advanceTimersByTimeAsync(8500);
  watching.abort();
  await vi.advanceTimersByTimeAsync(5000);
  expect([seen, vi.getTimerCount()]).toEqual([[4], 0]);
});
