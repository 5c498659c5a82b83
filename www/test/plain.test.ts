import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { plainEmbedding } from '../src/dialogs/share-plain.ts';
import { readAttributes } from '../src/embed/attributes.ts';
import { plainHeightOf } from '../src/embed/reserved-height.ts';
import { compileAnswersWith, loadAnswers, type Answers, type GivenLogsView } from '../src/engine/answers.ts';
import { answers as english } from '../src/i18n/en/answers.ts';
import { arisingText, electionText, fatesText, historyText } from '../src/plain/answer-texts.ts';
import { historySvg } from '../src/plain/history-svg.ts';
import { logsSvg } from '../src/plain/logs-svg.ts';
import { widthOf } from '../src/plain/svg-text.ts';

const LOOK = { language: 'en', ground: 'white' } as const;
const LECTURE = 'S1: 5 6 7; S2: 5 8; S3: 5 8';
const from = (path: string): URL => new URL(`../../${path}`, import.meta.url);
const textsIn = (svg: string): string[] =>
  [...svg.matchAll(/<text [^>]*>(.*?)<\/text>/g)].map(([, words = '']) => words);

let answers: Answers;
beforeAll(async () => {
  compileAnswersWith(() => WebAssembly.compile(readFileSync(from('wasm/pkg/answers/kvraft_answers_bg.wasm'))));
  answers = await loadAnswers();
});

test('each reason of the core has a text, and an unknown one keeps its English', () => {
  const source = readFileSync(from('core/sim/src/logs/reason.rs'), 'utf8');
  const codes = [...source.matchAll(/=> \(\s*"([a-z-]+)",/g)].map(([, code]) => `reason.${code}`);
  expect(Object.keys(english).filter((key) => key.startsWith('reason.'))).toEqual(codes);
  const reason = { code: 'later', text: 'A later reason.', facts: {} };
  const answer = { ...answers.canArise(LECTURE), verdict: 'no', without_no_op: false, reason } as const;
  expect(arisingText(answer, 'zh-CN').details).toEqual([reason.text]);
});

test.each(['S1: 2 1', 'S1: 1 3 3; S2: 1 2 3; S3: 1', 'S1: 1 1 1; S2: 1 1 2 2 2; S3: 1 1 3'])(
  'the reason against %s has its facts in both languages',
  (logs) => {
    const { larger: _larger, ...answer } = answers.canArise(logs);
    expect(arisingText(answer, 'en').details).toEqual([answer.reason?.text.replace("'", '’')]);
    expect(arisingText(answer, 'zh-CN').details.join()).toMatch(/^[^{}]*。$/);
  },
);

test('an answer names the size of the cluster, a missing no-op, and the limit of the search', () => {
  const { premises } = answers.read(LECTURE);
  expect(
    arisingText({ verdict: 'yes', servers: 5, without_no_op: true, scenario: '{}', premises }, 'en'),
  ).toMatchObject({
    verdict: 'Yes, in a cluster of 5 servers.',
    details: [expect.stringContaining('no-op')],
  });
  expect(arisingText({ verdict: 'unknown', servers: 9, without_no_op: false, premises }, 'en').details).toEqual([
    'The search stopped at its limit.',
  ]);
});

test('fates are listed with the meanings that they need', () => {
  const { rows, meanings } = fatesText(answers.fates(LECTURE), 'en');
  expect(rows.map(({ entries, of, servers, fate }) => [entries, of.term, servers, fate].join(' | '))).toEqual([
    '1 | 5 | S1, S2, S3 | safe',
    '2 | 6 | S1 | lost',
    '2 | 8 | S2, S3 | safe',
    '3 | 7 | S1 | lost',
  ]);
  expect(meanings.map(({ fate }) => fate)).toEqual(['safe', 'lost']);
  expect(fatesText(undefined, 'en').note).toContain('no answer');
  expect(electionText(answers.fates(LECTURE), 'zh-CN').verdict).toBe('S2、S3 可以当选。');
});

test('a copied tag has the logs as text, or as JSON if the text would mean other logs', () => {
  const embedding = { page: '', folder: '', attributes: [], title: '', address: '', height: 0 };
  const source = (logs: unknown) => {
    const file = JSON.stringify({ format: 1, servers: 1, logs });
    const [[name, value] = ['', '']] = plainEmbedding(embedding, file, answers).attributes;
    // Only the file states the size of the cluster.
    expect({ ...answers.read(value), premises: undefined }).toEqual({ ...answers.read(file), premises: undefined });
    return name;
  };
  expect(source('S1: 1 2(x=3) term 4')).toBe('logs');
  expect(source({ S1: { entries: [1], name: 'Alice' } })).toBe('scenario');
  expect(source({ S1: [{ term: 1, key: 'x', value: 'a;b' }] })).toBe('scenario');
});

test('the output of a test is no history, also with a banner that looks like a bar', () => {
  expect(answers.isTypedHistory('=== RUN   TestBackup3B\n[--- S1 becomes leader ---]\n--- FAIL: TestBackup3B')).toBe(
    false,
  );
  expect(answers.isTypedHistory('C1: |-Wx1-|\nC2: |-Rx1-|')).toBe(true);
});

test('the picture has equal boxes, and only what was typed', () => {
  const { svg, height } = logsSvg(answers.read(LECTURE), LOOK);
  expect(textsIn(svg).join(' ')).toBe('1 2 3 S1 5 6 7 S2 5 8 S3 5 8');
  expect(svg).not.toContain('<path');
  expect(svg.match(/width="32" height="32"/g)).toHaveLength(7);
  expect(plainHeightOf('log', LECTURE, 0)).toBe(height);
  const given = logsSvg(answers.read(`${LECTURE} leader term 9 commit 2`), LOOK).svg;
  expect(textsIn(given).filter((words) => words.length > 2)).toEqual(['leader, term 9, commitIndex 2']);
});

test('a transparent picture differs only by its ground', () => {
  const logs = answers.read(LECTURE);
  const bare = logsSvg(logs, LOOK).svg.replace(/<rect [^>]*fill="#fff"\/>\n/, '');
  expect(logsSvg(logs, { ...LOOK, ground: 'transparent' }).svg).toBe(bare);
});

test('a command stays text, also with markup and with what XML forbids', () => {
  const entries = [{ term: 1, command: '</text><script>"&\0\u0007\uFFFF\uD800😀' }];
  const logs: GivenLogsView = { ...answers.read('S1: 1'), first_index: 11, servers: [{ entries, is_leader: false }] };
  const { svg } = logsSvg(logs, LOOK);
  expect(textsIn(svg)).toEqual(['11', 'S1', '1', '&#60;/text&#62;&#60;script&#62;&#34;&#38;␀␇\uFFFD\uFFFD😀']);
  expect(svg).not.toMatch(/<script|[^\n -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/u);
});

test('a history has a label on every bar, and its answer only on request', () => {
  const history = answers.judgeHistory('C1: |-Wx1-| |-Wx2-|\nC2:                   |-Rx1-|');
  const [question, answer] = [historySvg(history, 'question', LOOK), historySvg(history, 'answer', LOOK)];
  expect(textsIn(question.svg)).toEqual(['C1', 'C2', 'Wx1', 'Wx2', 'Rx1']);
  expect([question.svg.includes('#c42f14'), answer.svg.includes('#c42f14')]).toEqual([false, true]);
  expect(historyText(history, 'en').details).toContain('For C2 Rx1, a legal reply would be 2.');
  expect(plainHeightOf('history', 'C1\nC2', 0)).toBe(question.height);
});

test('a long label on a narrow bar ends before the next one begins, and stays text', () => {
  const bars = [0, 2].map((call) => ({
    client: 0,
    label: '<b>a long label</b>',
    call,
    returned: call + 1,
    replies: [],
    are_replies_cut: false,
  }));
  const { svg, width } = historySvg(
    { ...answers.judgeHistory('|-Wx1-|'), verdict: 'unknown', clients: ['<i>'], bars, order: [], culprits: [] },
    'answer',
    LOOK,
  );
  const [, one = 0, other = 0] = [...svg.matchAll(/<text x="([\d.]+)"/g)].map(([, x]) => Number(x));
  const label = widthOf('<b>a long label</b>', 14);
  expect(other - one).toBeGreaterThan(label);
  expect(width).toBeGreaterThan(other + label / 2);
  expect(svg).not.toMatch(/<[bi]>/);
});

test.each([
  [{ logs: LECTURE }, undefined, { plain: undefined }],
  [{ logs: LECTURE, plain: 'false' }, undefined, { plain: undefined }],
  [{ logs: LECTURE, plain: 'transparent' }, undefined, { plain: 'transparent', ask: [] }],
  [{ logs: LECTURE, ask: 'fates, arise fates' }, undefined, { plain: 'white', ask: ['fates', 'arise'] }],
  [{ logs: LECTURE, ask: 'linearizable' }, undefined, { plain: 'white', ask: [] }],
  [{ ask: 'linearizable' }, '\n C1: |-Wx1-|', { history: ' C1: |-Wx1-|', ask: ['linearizable'] }],
  [{ scenario: 'figure-8' }, '|-a fallback-|', { history: undefined, plain: undefined }],
  [{}, 'a fallback', { history: undefined, plain: undefined }],
])('the attributes %j with the content %j', (attributes: Readonly<Record<string, string>>, text, options) => {
  expect(readAttributes((name) => attributes[name] ?? null, undefined, undefined, text).options).toMatchObject(options);
});
