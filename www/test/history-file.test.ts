/** What the page says about a history from a file. */
// @module-tag tools
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { HistoryFile, initSync } from '../../wasm/pkg/tools/kvraft_tools.js';
import { JudgedHistory } from '../src/page/history-file.ts';

initSync({ module: readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url)) });

const judged = (...lines: string[]): JudgedHistory => new JudgedHistory(new HistoryFile(lines.join('\n')), 'h');

test('the contradicting calls have the names and the times of the file, also beyond 2^53', () => {
  const history = judged(
    '{"client":9007199254740993,"call":1799100000000000001,"return":1799100000000000002,"op":"put","key":"x","value":"a","answer":"ok"}',
    '{"client":0,"call":1799100000000000003,"return":1799100000000000005,"op":"get","key":"x","answer":{"value":""}}',
  );
  expect(history.drawn.names).toEqual(['C0', 'C9007199254740993']);
  expect(history.text('en').verdict).toBe('The history is not linearizable.');
  expect(history.culprits(1, 9, 'en')).toEqual([
    {
      at: 1,
      call: 'C0, line 2: get x → ""',
      times: '1799100000000000003 to 1799100000000000005',
      could: 'For get x, a legal reply would be a.',
    },
  ]);
});

test('long replies are shown where they differ', () => {
  const start = 'a'.repeat(500);
  const call = { client: 1, key: 'x', answer: 'ok' };
  const history = judged(
    JSON.stringify({ ...call, call: 0, return: 1, op: 'put', value: `${start}new` }),
    JSON.stringify({ ...call, call: 2, return: 3, op: 'get', answer: { value: `${start}old` } }),
  );
  const [read] = history.culprits(0, 9, 'en').slice(-1);
  expect(read?.call).toMatch(/→ …a{24}old$/);
  expect(read?.could).toMatch(/be …a{24}new\.$/);
});

test('rows of bars keep their names', () => {
  expect(judged('Alice: |-Wx1-|', 'Bob:      |-Rx0-|').drawn.names).toEqual(['Alice', 'Bob']);
});

test('a history that needs a first value is unknown, as for the command, and that value is no call', () => {
  const history = judged('0 :invoke :cas [0 1]', '0 :ok :cas [0 1]');
  expect(history.verdict).toBe('unknown');
  expect(history.text('en').details[0]).toContain('linearizable if every key begins as 0');
  expect(history.text('en').premises).toEqual([]);
  expect(history.sizeText('en')).toBe('1 call of 1 client');
});

test('a verdict says what it assumes', () => {
  const history = judged('{"client":1,"call":0,"return":1,"op":"get","key":"x","answer":{"value":""}}');
  expect(history.text('en')).toEqual({
    verdict: 'The history is linearizable.',
    details: [],
    premises: ['It is assumed that every key begins empty.', 'A missing key reads as "".'],
  });
});

test('a verdict says how many keys fail, and lists a contradiction that no first value explains', () => {
  const calls = ['read [1 7]', 'write [1 1]', 'read [1 7]', 'write [2 1]', 'read [2 nil]', 'read [3 7]', 'write [4 1]'];
  const history = judged(...calls.flatMap((call) => [`0 :invoke :${call}`, `0 \u001b[32m:ok\u001b[0m :${call}`]));
  expect(history.text('en')).toMatchObject({
    details: [expect.any(String), '2 of 4 keys are not linearizable.', 'For 1 more, that is unknown.'],
    premises: [],
  });
  expect(history.contradiction?.culprits).toEqual([1, 2]);
});
