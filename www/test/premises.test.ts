import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { typedLogs as asText } from '../src/dialogs/share-plain.ts';
import { readAttributes } from '../src/embed/attributes.ts';
import { typedLogs } from '../src/embed/typed-logs.ts';
import { compileAnswersWith, loadAnswers, type Answers } from '../src/engine/answers.ts';
import { arisingText, electionText, fatesText, historyText, impossibleText } from '../src/plain/answer-texts.ts';
import { logsSvg } from '../src/plain/logs-svg.ts';

const CRASHED = 'Question 3\nS1: 1 1 2\nS2: 1 1\nS3: 1 (crashed)';
const UNUSED = 'Not used in line 1: “Question 3”.';

let answers: Answers;
beforeAll(async () => {
  const file = new URL('../../wasm/pkg/answers/kvraft_answers_bg.wasm', import.meta.url);
  compileAnswersWith(() => WebAssembly.compile(readFileSync(file)));
  answers = await loadAnswers();
});

test('each answer about logs states its premises', () => {
  const size = 'The cluster is assumed to have 3 servers, one for each row.';
  expect(electionText(answers.fates(CRASHED), 'en')).toMatchObject({
    verdict: 'S1 can be elected.',
    details: [expect.stringContaining('2 of 3'), 'S1 can get the votes of S1, S2.', 'S2 can get the votes of S2.'],
    premises: [size, 'A server that is down neither votes nor wins: S3.', UNUSED],
  });
  expect(fatesText(answers.fates(CRASHED), 'en').premises).toEqual([
    size,
    'The fates assume that S3 may restart.',
    UNUSED,
  ]);
  expect(arisingText(answers.canArise(CRASHED), 'en').premises).toEqual([UNUSED]);
  expect(electionText(answers.fates('S1: 1; S2: 1 down; S3: 1 down'), 'en').verdict).toBe('Nobody can be elected.');
});

test('the picture and the text of Share keep crashed servers and missing logs', () => {
  const logs = answers.read('3 servers\nS1: 1 crashed\nS2: 1');
  expect(logsSvg(logs, { language: 'en', ground: 'white' }).svg).toMatch(/>down<.*>no log given</s);
  for (const rowEnd of ['; ', '\n']) expect(answers.read(asText(logs, rowEnd))).toEqual(logs);
});

test('a no for two rows names its size and a larger cluster, and the attribute servers counts', () => {
  const logs = 'S1: 1 1 2; S2: 1 1 3';
  expect(impossibleText(answers.canArise(logs), 'en')).toMatchObject({
    verdict: 'These logs cannot arise in a cluster of 2 servers.',
    details: [expect.any(String), 'They can arise in a cluster of 3 servers.'],
  });
  const withServers = (servers: string) => {
    const { options } = readAttributes((name) => ({ logs, servers, ask: 'arise' })[name] ?? null);
    return typedLogs(options.source.kind === 'inline' ? options.source.json : '', options, answers);
  };
  expect(answers.canArise(withServers('5').file)).toMatchObject({ verdict: 'yes', servers: 5 });
  expect(withServers('1').problems).toMatchObject([{ expected: 'expected.servers.rows' }]);
});

test.each([
  ['x is initially 1\nC1: |-Rx0-|', ['It is assumed that x begins as 0.', 'Not used in line 1: “x is initially 1”.']],
  ['initially x = 1\nIs it legal?\nC1: |-Rx1-|', ['As stated, x begins as 1.', 'Not used in line 2: “Is it legal?”.']],
  ['C1: |-Axy-|', ['It is assumed that x begins empty.', 'Axy is read as the key x and the value y.']],
])('the answer about %j states its premises', (history, premises) => {
  expect(historyText(answers.judgeHistory(history), 'en').premises).toEqual(premises);
});

test('a list of legal replies says whether it is cut', () => {
  const replies = (appends: string) => {
    const rows = [...appends.split('').map((value) => `|-Append(x,${value})-|`), '|-----Rx?-----|'];
    return historyText(answers.judgeHistory(rows.join('\n')), 'en').details[1] ?? '';
  };
  expect(replies('abc').split(' or ')).toHaveLength(16);
  expect(replies('abc')).not.toContain('may be more');
  expect(replies('abcdef')).toContain('may be more');
});

test('a log that is not given has the name that the picture gives it', () => {
  const logs = 'S0: 1; S1: 1; 3 servers';
  expect(fatesText(answers.fates(logs), 'en').premises[1]).toMatch(/^The log of S2 is not given/);
  expect(arisingText(answers.canArise(logs), 'en').premises).toEqual(['A log that is not given is taken as empty.']);
});
