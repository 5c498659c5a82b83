// @module-tag tools
import { readFileSync } from 'node:fs';

import { beforeAll, describe, expect, test, vi } from 'vitest';

import { clearedVote, lineOf } from '../../tests/e2e/finding-trace.ts';
import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadTools } from '../src/engine/engine.ts';
import { readEvidence, type JudgedRun, type SourceView } from '../src/engine/evidence.ts';
import { loadLanguage } from '../src/i18n/translate.ts';
import { changeText } from '../src/own-raft/trace/line-text.ts';
import { logMarks } from '../src/own-raft/finding/log-marks.ts';
import { placesIn } from '../src/own-raft/trace/place-link.ts';
import { Recording } from '../src/own-raft/trace/recording.ts';
import { sightOf } from '../src/own-raft/source/source-sight.ts';
import { piecesOf, rowsOf, variablesOf } from '../src/own-raft/trace/source-text.ts';
import { speechIn } from '../src/own-raft/speech.ts';
import { ACCOUNT, Visit } from '../src/own-raft/trace/visit.ts';

const read = (name: string): Buffer<ArrayBuffer> => readFileSync(new URL(`../../${name}`, import.meta.url));
const jsonl = (...lines: readonly object[]): string => lines.map((line) => `${JSON.stringify(line)}\n`).join('');
const en = speechIn('en');
const place = (words: string): string => `raft.go:${lineOf(words)}`;

async function visitOf(trace: BlobPart): Promise<Visit> {
  const evidence = await readEvidence(new Blob([trace]));
  return new Visit(new Recording(evidence, evidence.runs[0] as JudgedRun), () => undefined);
}

beforeAll(async () => {
  initSync({ module: read('wasm/pkg/page/kvraft_wasm_bg.wasm') });
  await loadTools(new WebAssembly.Module(read('wasm/pkg/tools/kvraft_tools_bg.wasm')));
}, 120_000);

describe('the text of a source', () => {
  const variables = variablesOf({ term: 'term', vote: 'votedFor', log: 'store.entries', commit: 'commit_index_' });
  const traced = (line: string): readonly string[] =>
    piecesOf(line, variables).pieces.flatMap(({ variable }) => variable ?? []);

  test.each([
    ['rf.votedFor, rf.term = -1, term', ['vote', 'term']],
    ['rf.store.entries = append(rf.store.entries, args.entries...)', ['log', 'log']],
    ['commit_index_ = this->term;', ['commit', 'term']],
    ['x := rf.term() + reply.term // rf.votedFor', []],
    ['print("rf.votedFor // \\"", rf.term)', ['term']],
  ])('%s has the traced variables %j', (line, expected) => {
    expect(traced(line)).toEqual(expected);
    expect(
      piecesOf(line, variables)
        .pieces.map(({ text }) => text)
        .join(''),
    ).toBe(line);
  });

  test('an indent is narrow, and an endless line is cut', () => {
    expect(piecesOf('\t\t x', variables).indent).toBe(5);
    expect(
      piecesOf('"'.repeat(1e6), variables)
        .pieces.map(({ text }) => text)
        .join(''),
    ).toHaveLength(1001);
  });

  test('excerpts have their gaps, and a whole file has none', () => {
    const spans = (has: SourceView['has'], ...parts: SourceView['parts']): readonly unknown[] =>
      rowsOf({ file: 'a.go', has, parts, functions: [] }).map((row) =>
        row.kind === 'gap' ? `gap ${row.from}-${row.to ?? ''}` : row.from,
      );
    const part = (from: number, length: number) => ({ from, lines: Array<string>(length).fill('x') });
    expect(spans('excerpts', part(10, 3), part(20, 1))).toEqual(['gap 1-9', 10, 11, 12, 'gap 13-19', 20, 'gap 21-']);
    expect(spans('whole', part(1, 2))).toEqual([1, 2]);
  });

  test('a place is found in either language, and a time or an address is none', () => {
    expect(placesIn('在`raft/raft.go:12`，at a_b.go:3. 127.0.0.1:80 and 12:30')).toEqual([
      'raft/raft.go:12',
      'a_b.go:3',
    ]);
  });
});

describe('a visit', { timeout: 60_000 }, () => {
  test('opens at the cause, and its source follows the steps', async () => {
    const visit = await visitOf(clearedVote());
    expect(visit.steps[visit.step]?.is_cause).toBe(true);
    expect(sightOf(visit)).toMatchObject({
      at: place('votedFor = -1'),
      server: 0,
      section: { function: 'Raft.AppendEntries' },
    });
    visit.goToStep(visit.steps.length - 1);
    expect(sightOf(visit)).toMatchObject({
      at: place('= args.CandidateId'),
      section: { function: 'Raft.RequestVote' },
    });
    visit.move(1);
    expect(visit.step).toBe(visit.steps.length - 1);
  });

  test('is taken over before the ms of its finding, unless the finding has come', async () => {
    const visit = await visitOf(clearedVote());
    expect(visit.takeOverTime).toBe(visit.time);
    const finding = visit.explanation?.finding.record ?? 0;
    visit.go(finding);
    const { time } = visit;
    expect(visit.takeOverTime).toBe(time);
    visit.go(finding - 1);
    expect([visit.time, visit.takeOverTime]).toEqual([time, time - 1]);
  });

  test('lights the lines that ran while the cursor moves, and reads the changes when it rests', async () => {
    const visit = await visitOf(clearedVote());
    const changes = vi.spyOn(visit.recording.core, 'changes');
    expect(sightOf(visit, true).section?.function).toBe('Raft.AppendEntries');
    expect(changes).not.toHaveBeenCalled();
    expect(sightOf(visit).changes).toContainEqual(expect.objectContaining({ variable: 'vote', after: '-1' }));
  });

  test('goes back from between two steps to the one before, and from a step to the previous one', async () => {
    const visit = await visitOf(clearedVote());
    const { step } = visit;
    visit.seek(250);
    expect(visit.isAtStep).toBe(false);
    const moves = [0, 1].map(() => {
      visit.move(-1);
      return visit.step;
    });
    expect(moves).toEqual([step, step - 1]);
  });

  test('follows a variable from write to write, until there is none', async () => {
    const visit = await visitOf(clearedVote());
    visit.go(visit.recording.last);
    const writes = [0, 1, 2].map(() => {
      visit.goToWrite(0, 'vote');
      return [visit.time, sightOf(visit).at];
    });
    expect(writes).toEqual([
      [300, place('= args.CandidateId')],
      [200, place('votedFor = -1')],
      [110, place('= args.CandidateId')],
    ]);
    visit.goToWrite(0, 'commit');
    expect([visit.time, visit.asked]).toMatchObject([110, { isFound: false }]);
  });

  test('of a failed test without a finding opens its account, and has no subject that the run lacks', async () => {
    const visit = await visitOf(
      jsonl({ e: 'run', servers: 3 }, { t: 5, e: 'state', s: 1, term: 0 }, { t: 9, e: 'test', ok: false }),
    );
    expect(visit.subject).toBe(ACCOUNT);
    visit.choose(7);
    expect(visit.subject).toBeUndefined();
  });

  test('of the door’s sample has source at every step, and strikes out the entry that its cause removes', async () => {
    const visit = await visitOf(read('www/public/sample-hunt.jsonl'));
    expect(logMarks(visit, en).marks).toMatchObject([{ kind: 'lost', index: 2 }]);
    for (const step of visit.steps.keys()) {
      visit.goToStep(step);
      const { at } = sightOf(visit);
      if (at !== undefined) expect(visit.recording.core.excerpt(at, 0), at).toBeDefined();
    }
    expect(logMarks(visit, en).marks.filter(({ kind }) => kind === 'lost')).toEqual([]);
  });
});

test('in Chinese, the lines of a trace have no English but the program’s own', { timeout: 60_000 }, async () => {
  await loadLanguage('zh-CN');
  const zh = speechIn('zh-CN');
  const { recording } = await visitOf(read('www/public/sample-hunt.jsonl'));
  const all = Array.from({ length: recording.run.records }, (_, record) => recording.words(record, zh)?.what ?? '');
  const ours = all.filter((text) => !/^S\d (votes for|is the leader)/.test(text));
  expect(ours.length).toBeLessThan(all.length);
  expect(ours.filter((text) => /\b(the|is|index|term|follower|leader|candidate)\b(?!\.go)/.test(text))).toEqual([]);
});

test('in Chinese, a change of the role has no English', { timeout: 60_000 }, async () => {
  await loadLanguage('zh-CN');
  const zh = speechIn('zh-CN');
  const { recording } = await visitOf(clearedVote());
  const all = Array.from({ length: recording.run.records }, (_, record) => recording.changes(record)).flat();
  const texts = all.filter(({ variable }) => variable === 'role').map((change) => changeText(change, zh));
  expect(texts).toContain(`${zh.t('role.candidate')} → ${zh.t('role.leader')}`);
  expect(texts.join()).not.toMatch(/[a-z]/i);
});
