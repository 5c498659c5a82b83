// @module-tag tools
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadTools } from '../src/engine/engine.ts';
import { readEvidence, type JudgedRun } from '../src/engine/evidence.ts';
import { labelled, placeOf, stairs, ticksOf, valueAt } from '../src/own-raft/failed-test/chart-scale.ts';
import { sorted } from '../src/own-raft/program/dropped.ts';
import { KEPT_MIB_MAX, filesIn, keepFile, keepShown, keptFiles, recalledShown } from '../src/own-raft/intake/kept.ts';
import { Recording } from '../src/own-raft/trace/recording.ts';
import { accountText, excerptLines, fileNameOf, findingText } from '../src/own-raft/finding/send-text.ts';
import { speechIn } from '../src/own-raft/speech.ts';

const bytes = (name: string) => readFileSync(new URL(`../../${name}`, import.meta.url));

afterEach(() => void vi.unstubAllGlobals());

describe('a chart', () => {
  test('has round times, and no more than fit', () => {
    expect(ticksOf({ from: 26_997, to: 37_010 }, 7)).toEqual([28_000, 30_000, 32_000, 34_000, 36_000]);
    expect(ticksOf({ from: 0, to: 0 }, 7)).toEqual([0]);
    expect(ticksOf({ from: 0, to: 2 ** 53 }, 4).length).toBeLessThanOrEqual(4);
  });

  test('holds a value until the next step, and knows none before the first', () => {
    const steps = [
      { time: 10, value: 1 },
      { time: 50, value: 2 },
    ];
    expect([9, 10, 49, 50].map((time) => valueAt(steps, time))).toEqual([undefined, 1, 1, 2]);
    expect(stairs(steps, 80, { from: 0, to: 100 }, (value) => 1 / value)).toBe('M10.00 100.00H50.00V50.00H80.00');
    expect(placeOf(5, { from: 5, to: 5 })).toBe(1);
  });

  test('labels the later of two crowded terms', () => {
    expect(labelled([0, 30, 35, 60], Number, () => 20)).toEqual([0, 35, 60]);
  });
});

test.each([
  ['raft.go util.go', '', undefined, 'raft.go util.go'],
  ['README raft.go raft.jsonl.gz a.log', '', 'raft.jsonl.gz', 'raft.go'],
  ['go.mod raft.go', '', undefined, 'raft.go'],
  ['raft.mjs', '', 'raft.mjs', ''],
  ['raft.mjs', 'raft.mjs', undefined, 'raft.mjs'],
  ['raft.mjs 1.jsonl', '', '1.jsonl', 'raft.mjs'],
  ['output', '', 'output', ''],
])('of the files %s, with a run that lacks "%s", %s opens', (names, wanted, main, sources) => {
  const found = sorted(
    names.split(' ').map((name) => ({ name })),
    (name) => name === wanted,
  );
  expect([found.main?.name, found.sources.map(({ name }) => name).join(' ')]).toEqual([main, sources]);
});

describe('the browser', () => {
  const file = { id: 'a', name: 'raft.jsonl', blob: new Blob(['{}']), isOneCluster: false, sources: [], time: 1 };

  test('gives back only files of this version and shape, the newest first', () => {
    const stored = [
      { version: 1 },
      { version: 2 },
      { version: 1, id: 'b', time: 2 },
      { version: 1, sources: ['x'] },
      { version: 1, blob: 'x' },
    ];
    expect(filesIn([null, 7, ...stored.map((change) => ({ ...file, ...change }))]).map(({ id }) => id)).toEqual([
      'b',
      'a',
    ]);
  });

  test('may refuse a file, and is not asked to keep a large one', async () => {
    expect([await keepFile(file), await keptFiles()]).toEqual(['refused', []]);
    const source = { size: KEPT_MIB_MAX << 20 } as File;
    expect(await keepFile({ ...file, sources: [source] })).toBe('too-large');
  });

  test('recalls the moment once, and only its whole numbers', () => {
    let text = '';
    vi.stubGlobal('sessionStorage', {
      getItem: () => text,
      setItem: (_: string, value: string) => (text = value),
      removeItem: () => (text = ''),
    });
    expect(recalledShown()).toBeUndefined();
    keepShown({ id: 'a', spot: { run: 1, finding: -1, record: 0.5 } });
    expect(recalledShown()).toEqual({ id: 'a', spot: { run: 1, finding: -1 } });
    expect(recalledShown()).toBeUndefined();
  });
});

describe('the text for a TA', { timeout: 60_000 }, () => {
  beforeAll(async () => {
    initSync({ module: bytes('wasm/pkg/page/kvraft_wasm_bg.wasm') });
    await loadTools(new WebAssembly.Module(bytes('wasm/pkg/tools/kvraft_tools_bg.wasm')));
  }, 120_000);

  async function recorded(text: string): Promise<Recording> {
    const evidence = await readEvidence(new Blob([text]));
    return new Recording(evidence, evidence.runs.at(-1) as JudgedRun);
  }

  test('has the shares, the marked line and the command of a failed test, in either language', async () => {
    const trace = gunzipSync(bytes('www/public/sample-slow.jsonl.gz')).toString();
    const recording = await recorded(trace.replace('nextIndex[peer]--', 'nextIndex[peer]-- // \\u001b[2J'));
    const { account } = recording.report;
    const [english, chinese] = (['en', 'zh-CN'] as const).map((language) =>
      accountText(account!, recording, 'go test', speechIn(language)),
    );
    expect(english).toMatch(/^> +\d+\.\d s +Finding where the logs part/m);
    for (const text of [english, chinese])
      expect(text).toMatch(/^ +> \d+ \|\s+rf\.nextIndex\[peer\]-- \/\/ {2}\[2J$.*\n {2}go test\n$/ms);
    expect(
      chinese
        ?.split('\n')
        .filter((line) => /[a-z]+ [a-z]+ [a-z]+ [a-z]+/.test(line) && !/\||\p{Script=Han}/u.test(line)),
    ).toEqual([]);
  });

  test('has every step of a finding', async () => {
    const recording = await recorded(bytes('tests/traces/double-vote.jsonl').toString());
    const [first] = recording.report.explanations;
    const text = findingText(first!, recording, undefined, speechIn('en'));
    expect(text).toContain(first?.headline.text.replaceAll('`', ''));
    expect(text.match(/^[ >] \d+\. \[[\d\u202f]+ ms\] \S/gm)).toHaveLength(first?.steps.length ?? -1);
    expect(text).not.toContain('undefined');
  });

  test('aligns its lines, and names its file harmlessly', () => {
    expect(excerptLines({ file: 'a.go', from: 9, marked: 10, lines: ['a', 'b'] })).toEqual(['   9 | a', '> 10 | b']);
    expect(fileNameOf({ name: 'TestA/../b', seed: '3' })).toBe('TestA-b-seed-3.jsonl.gz');
  });
});
