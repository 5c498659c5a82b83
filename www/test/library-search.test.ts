import { expect, test } from 'vitest';

import type { Topic } from '../src/dialogs/library-search.ts';
import { SheetSearch } from '../src/dialogs/sheet-search.ts';
import { answers, library } from './library.ts';

function found(typed: string, kind: Topic['kind'] = 'scenario'): readonly string[] {
  const { recommended, mentioned } = library.find(typed);
  return [...recommended, ...mentioned].filter((topic) => topic.kind === kind).map(({ id }) => id);
}

// Questions asked in other places, and messages of failing lab tests.
test.each([
  ['learner', 'joint-consensus'],
  ['no-op', 'figure-8'],
  ['split brain', 'minority-partition'],
  ['higher term', 'disruptive-server'],
  ['rejoin', 'disruptive-server'],
  ['even number', 'single-server-bug'],
  ['rollback', 'figure-7'],
  ['duplicate element', 'sessions-in-snapshots'],
  ['failed to reach agreement', 'five-minus-three'],
  ['expected one leader, got none', 'split-vote'],
  ['vote refused', 'figure-8-e'],
  ['Crashes, partitions', 'quorum-loss-chain'],
  ['脑裂', 'minority-partition'],
  ['拒绝投票', 'figure-7'],
])('“%s” leads to %s, and not to everything', (typed, id) => {
  expect(found(typed)).toContain(id);
  expect(found(typed).length).toBeLessThan(30);
});

test.each([
  ['TestFigure8Unreliable', 'unreliable'],
  ['Figure 8 unreliable', 'unreliable'],
  ['--- FAIL: TestFigure83C (31.20s)', 'figure-8'],
  ['testpersist22c', 'persistence'],
  ['backup 2B', 'backup'],
  ['TestSnapshotIns', 'snapshots'],
  ['TestMemGet2', 'applied-twice'],
  ['config.go:594: one(106) failed to reach agreement', 'not-committed'],
  ['my entries don’t commit', 'not-committed'],
  ['Why was an Append applied twice?', 'applied-twice'],
  ['term 3 has 2 (>1) leaders', 'two-leaders'],
  ['history is not linearizable', 'linearizability'],
  ['stale reads', 'stale-read'],
  ['lab3A', 'raft-lab'],
  ['ｎｅｘｔＩｎｄｅｘ', 'backup'],
  ['日志为什么没有被提交', 'not-committed'],
  ['Append被执行了两次', 'applied-twice'],
  ['图8', 'figure-8'],
])('“%s” gets the answer %s', (typed, id) => {
  expect(library.find(typed).answers[0]?.id).toBe(id);
});

test.each(answers)('the answer $id is found by its question, phrases and tests, and its topics exist', (answer) => {
  const tests = answer.tests.flatMap((name) => ['', '2B', '3C', '4A'].map((lab) => `Test${name}${lab}`));
  for (const typed of [...Object.values(answer.title), ...answer.phrases, ...tests]) {
    expect(library.find(typed).answers, typed).toContain(answer);
  }
  expect(library.topicsOf(answer).map(({ kind, id }) => `${kind}/${id}`)).toEqual(answer.see);
  for (const texts of [answer.title, answer.about]) expect(Object.keys(texts)).toEqual(['en', 'zh-CN']);
});

test('every topic is found by its title in both languages, and a lesson by its prose', () => {
  for (const { kind, id, title } of library.topics) {
    for (const typed of Object.values(title)) expect(found(typed, kind), typed).toContain(id);
  }
  expect(found('goroutine', 'lesson')).toContain('lab-applier');
});

test.each(['', '([*\\', '😀', '\ud800', 'z'.repeat(100_000)])('odd query %# finds nothing', (typed) => {
  expect(library.find(typed)).toMatchObject({ answers: [], mentioned: [] });
});

test('a sheet searches titles while the library is missing', () => {
  const host = { addController() {}, removeController() {}, requestUpdate() {}, updateComplete: Promise.resolve(true) };
  const items = [{ id: 'one', title: { en: 'A split vote' } }, { id: 'two', title: { en: 'A lease' } }];
  expect(new SheetSearch(host, 'scenario').find('votes', items)?.items).toEqual([items[0]]);
});

test('words that no scenario contains find nothing', () => {
  expect(found('paxos made simple')).toEqual([]);
  expect(found('kubernetes')).toEqual([]);
});

test('the museum understands synonyms, too', () => {
  const bugs = (typed: string) => found(typed, 'bug');
  expect(bugs('  VOTE tikv')).toContain('send-before-persist');
  expect(bugs('split brain')).toContain('vote-twice');
  expect(bugs('duplicate element')).toContain('forget-duplicates');
  expect(bugs('duplicate element').length).toBeLessThan(30);
});
