// @module-tag tools
import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadTools } from '../src/engine/engine.ts';
import { joinSource, readEvidence } from '../src/engine/evidence.ts';
import { speechIn } from '../src/own-raft/speech.ts';

const bytes = (name: string): Buffer<ArrayBuffer> => readFileSync(new URL(`../../${name}`, import.meta.url));
const read = (...lines: readonly object[]) => readEvidence(new Blob(lines.map((line) => `${JSON.stringify(line)}\n`)));

beforeAll(async () => {
  initSync({ module: bytes('wasm/pkg/page/kvraft_wasm_bg.wasm') });
  await loadTools(new WebAssembly.Module(bytes('wasm/pkg/tools/kvraft_tools_bg.wasm')));
});

test('a record has its section, its values, and the fields of the program', async () => {
  const { file } = await read(
    { e: 'run', servers: 2, first: 0, names: { vote: 'choice' } },
    { e: 'state', s: 0, term: 1, vote: -1 },
    { e: 'send', m: 9, s: 1, to: 0, rpc: 'vote', args: { Term: 1 }, at: 'a.go:8' },
    { e: 'state', s: 0, vote: 1, m: 9, in: 'grant', ran: ['a.go:2', 'a.go:3'], wrote: { vote: 'a.go:3' } },
    { e: 'answer', m: 9, reply: { Term: 1, VoteGranted: true, ConflictIndex: 7 } },
  );
  const run = file.open(0);
  expect(run.section(2)).toMatchObject({
    server: 0,
    function: 'grant',
    ran: [{ file: 'a.go', lines: [2, 3] }],
    wrote: [{ variable: 'vote', at: 'a.go:3' }],
    message: 1,
  });
  expect(run.changes(2)).toEqual([{ variable: 'vote', name: 'choice', before: '-1', after: '1', at: 'a.go:3' }]);
  expect(run.lastWrite(3, 0, 'vote')).toEqual({ record: 2, at: 'a.go:3' });
  expect(run.moment(3).names).toMatchObject({ vote: 'choice', match: 'matchIndex' });
  expect([run.line(1)?.at, run.line(3)?.fields]).toEqual(['a.go:8', ['VoteGranted true', 'Term 1', 'ConflictIndex 7']]);
  expect([run.section(99), run.lastWrite(3, 1, 'vote'), run.changes(99)]).toEqual([undefined, undefined, []]);
});

test('a dropped file joins an open run, also with invalid bytes, or is refused in both languages', async () => {
  const evidence = await read({ e: 'run' }, { e: 'state', s: 0, at: 'raft.cpp:2' });
  const run = evidence.file.open(0);
  expect(run.sources()).toMatchObject([{ file: 'raft.cpp', has: 'none' }]);
  const why = await joinSource(evidence, new File(['a\nb'], 'other.cpp'));
  expect(why && [speechIn('en').tell(why), speechIn('zh-CN').tell(why)]).toEqual([
    '`other.cpp` is not used: the trace names source lines only in `raft.cpp`.',
    '没有使用 `other.cpp`：轨迹只提到 `raft.cpp` 中的源码行。',
  ]);
  const stray = new File(['a\r\n// ', new Uint8Array([0xff]), '选举'], 'raft.cpp');
  expect(await joinSource(evidence, stray)).toBeUndefined();
  expect(run.sources()).toMatchObject([{ has: 'whole', parts: [{ from: 1, lines: ['a', '// \ufffd选举'] }] }]);
});

test('the file for a TA opens at its finding, with excerpts only', async () => {
  const run = (await readEvidence(new Blob([bytes('tests/traces/with-source.jsonl')]))).file.open(0);
  const { explanations, opens } = run.report();
  expect([opens, explanations[0]?.promise]).toEqual([undefined, explanations[0]?.kind]);
  const sent = (await readEvidence(new Blob([run.forSending(0).trace ?? '']))).file.open(0);
  expect(sent.report().opens).toBe(0);
  expect(sent.report().explanations[0]?.places).toEqual(explanations[0]?.places);
  const parts = sent.sources().flatMap((source) => source.parts);
  expect(parts.length).toBeGreaterThan(0);
  expect(parts).toEqual(run.excerptsToSend(0).map(({ from, lines }) => ({ from, lines })));
});
