import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { Library, type Answer, type Topic } from '../src/dialogs/library-search.ts';
import { readLesson } from '../src/lessons/lesson-file.ts';
import { library, texts } from './library.ts';

function found(typed: string, kind: Topic['kind'] = 'scenario'): readonly string[] {
  const topics = library.find(typed).flatMap((result) => library.momentsOf(result).map(({ topic }) => topic));
  return [...new Set(topics)].filter((topic) => topic.kind === kind).map(({ id }) => id);
}

const firstThree = (typed: string) =>
  library
    .find(typed)
    .slice(0, 3)
    .map((result) => ('see' in result ? result.id : `${result.topic.id}#${result.step}`));

test.each(['What is Raft?', 'raft', 'how does Raft work', 'Raft tutorial', '什么是 Raft？', 'Raft是什么', 'raft 入门'])(
  '“%s” finds the course',
  (typed) => {
    expect([firstThree(typed)[0], found(typed, 'lesson')[0]]).toEqual(['what-is-raft', 'one-server']);
  },
);

// Questions asked in other places, and messages of failing lab tests.
test.each([
  ['learner', 'joint-consensus'],
  ['no-op', 'figure-8'],
  ['split brain', 'minority-partition'],
  ['higher term', 'disruptive-server'],
  ['rejoin', 'disruptive-server'],
  ['even number', 'five-minus-three'],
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
  ['Do Byzantine faults break Raft?', 'byzantine'],
  ['KVServer', 'kv-server'],
  ['ApplyMsg', 'apply-msg'],
  ['waitApplyCh', 'waiting'],
  ['commit_index', 'commit-index'],
  ['what is a shard?', 'glossary shard'],
  ['Does Raft need an odd number of nodes?', 'cluster-size'],
  ['heartbeat 为什么还要校验 prevLogIndex？', 'append-check'],
  ['why do leases need bounded clock skew', 'lease-clock-drift#7'],
  ['byzantene', 'byzantine'],
  ['follow a request', 'follow-request'],
  ['跟踪一个请求', 'follow-request'],
])('“%s” gets the answer %s', (typed, id) => {
  expect(firstThree(typed)).toContain(id);
});

function answerOf(title: string, about = ''): Answer {
  return { id: title, title: { en: title }, about: { en: about }, phrases: [], see: [] };
}

test('one rare word beats three common words', () => {
  const rare = answerOf('rare', 'forged');
  const common = ['red', 'green', 'blue', 'pink', 'grey'].map((title) => answerOf(title, 'leader server log'));
  const answers = [...common, rare, answerOf('other', 'disk')];
  expect(new Library({ answers }).find('forged leader server log')[0]).toBe(rare);
});

test('a word with synonyms does not count twice', () => {
  const answers = [answerOf('grouped', 'server'), answerOf('plain', 'forged message')];
  expect(new Library({ answers, synonyms: [['server', 'node']] }).find('server forged message')[0]).toBe(answers[1]);
});

test('a part of an identifier finds it', () => {
  const answers = [answerOf('commitIndex'), answerOf('next_index')];
  expect(new Library({ answers }).find('index')).toHaveLength(2);
});

test('another way to ask finds an answer, but does not name it', () => {
  const answers = [{ ...answerOf('lies'), asked: { en: 'hacked' } }];
  const small = new Library({ answers });
  expect(small.find('hacked')).toEqual(answers);
  expect(small.named('hacked')).toEqual([]);
});

test.each(texts.answers)('the answer $id is found by its title, phrases and tests, and its moments exist', (answer) => {
  const tests = (answer.tests ?? []).flatMap((name) => ['', '2B', '3C', '4A'].map((lab) => `Test${name}${lab}`));
  for (const typed of [...Object.values(answer.title), ...(answer.phrases ?? []), ...tests]) {
    expect(library.named(typed), typed).toContain(answer);
  }
  const moments = library.momentsOf(answer).filter(({ topic, step = 0 }) => step <= topic.steps.length);
  expect(moments).toHaveLength(answer.see.length);
  expect(answer.about['zh-CN']).toMatch(/\p{Script=Han}/u);
  expect(texts.answers.filter(({ id }) => id === answer.id)).toHaveLength(1);
});

test.each(
  `currentTerm votedFor log[] commitIndex lastApplied nextIndex matchIndex leaderId prevLogIndex prevLogTerm entries[]
  leaderCommit success candidateId lastLogIndex lastLogTerm voteGranted`.split(/\s+/),
)('%s opens a step for its rule of Figure 2', (name) => {
  const [answer] = library.named(name);
  expect(answer?.title['en']).toMatch(/^Figure 2/);
  expect(answer?.see[0]).toMatch(/#\d+$/);
});

test('every rule of Figure 2 opens a step', () => {
  for (const rule of texts.answers.filter(({ title }) => title['en']?.startsWith('Figure 2'))) {
    expect(library.momentsOf(rule)[0]?.step, rule.id).toBeGreaterThan(0);
  }
});

test.each(library.topics.filter(({ kind }) => kind === 'lesson'))(
  'the steps of $id are those of the lesson',
  ({ id, steps }) => {
    const source = readFileSync(new URL(`../public/lessons/en/${id}.md`, import.meta.url), 'utf8');
    expect(steps).toHaveLength(readLesson(source, id).parts.length - 1);
  },
);

test('every topic is found by its title in both languages, and a lesson by its prose', () => {
  for (const { kind, id, title } of library.topics) {
    for (const typed of Object.values(title)) expect(found(typed, kind), typed).toContain(id);
  }
  expect(found('goroutine', 'lesson')).toContain('lab-applier');
});

test.each(['', '([*\\', '😀', '\ud800', 'z'.repeat(100_000)])('odd query %# finds nothing', (typed) => {
  expect(library.find(typed)).toEqual([]);
});

test('words that no scenario contains find nothing', () => {
  expect(found('blockchain')).toEqual([]);
  expect(found('kubernetes')).toEqual([]);
});

test('the museum understands synonyms, too', () => {
  const bugs = (typed: string) => found(typed, 'bug');
  expect(bugs('  VOTE tikv')).toContain('send-before-persist');
  expect(bugs('split brain')).toContain('vote-twice');
  expect(bugs('duplicate element')).toContain('forget-duplicates');
  expect(bugs('duplicate element').length).toBeLessThan(30);
});

test.each([
  // Figure 8 refutes that the next leader decides: (c) to (d), and (b) to (e).
  ['uncommitted', /may be committed later, or overwritten.*Figure 8/, /可能被提交，也可能被覆盖.*图 8/],
  ['change-interrupted', /can overwrite/, /可以.*覆盖/],
  ['large-snapshot', /lab.*single RPC/, /实验.*一次 RPC/],
])('the answer %s names its exception', (id, english, chinese) => {
  const { about } = texts.answers.find((answer) => answer.id === id) ?? {};
  expect(about?.['en']).toMatch(english);
  expect(about?.['zh-CN']).toMatch(chinese);
});

test('no answer names a panel or a gesture that the page lacks', () => {
  const missing = /in (Logs|Stores)\b|Enlarge|Click a server to see|点击服务器可以看到/;
  const stale = texts.answers.filter(({ about }) => Object.values(about).some((text) => missing.test(text)));
  expect(stale.map(({ id }) => id)).toEqual([]);
});
