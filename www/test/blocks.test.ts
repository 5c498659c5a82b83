import { expect, test } from 'vitest';

import { blockCode } from '../src/dialogs/embed-codes.ts';
import { readAttributes } from '../src/embed/attributes.ts';
import { readBlock } from '../src/embed/block-text.ts';
import { decisiveStep } from '../src/embed/decisive-step.ts';

const attributesOf = (text: string) => Object.fromEntries(readBlock(text).attributes);

test('attributes leave empty lines, so that the body keeps its line numbers', () => {
  const text = 'Ask： fates\r\n\r\nplain\r\nS1: 1 2\r\ncaption: "Figure 1: logs"\r\nS2: 1\r\n';
  expect(attributesOf(text)).toEqual({ ask: 'fates', plain: '', logs: '\n\n\nS1: 1 2\n\nS2: 1', revision: '2' });
  expect(readBlock(text)).toMatchObject({ caption: 'Figure 1: logs', problems: [] });
});

test.each([
  ['logs', 'S1: 1 2'],
  ['logs', 'leader: S1\nterm: 3\nS1: 1'],
  ['logs', 'index: 1 2\nS1: 1 1'],
  ['logs', '| server | 1 | 2 |\n|---|:--|--:|\n| S1 | 1 | 2 |'],
  ['logs', '[[1, 2], [1]]'],
  ['logs', '{1 2} {1}'],
  ['logs', 'logs:\n  S1: 1'],
  ['history', 'C1: |-Wx1-|'],
  ['history', 'initially: x = 1\n[-- R(x)=1 --]'],
  ['history', '├─Wx1─┤'],
  ['history', 'ask: linearizable\nC1: Wx1'],
  ['scenario', ' {\n"format": 1,\n"servers": 3\n}'],
])('the body is %s: %j', (kind, text) => {
  expect(Object.keys(attributesOf(text)).filter((name) => !['ask', 'revision'].includes(name))).toEqual([kind]);
});

test('a list may have Chinese commas', () => {
  expect(readAttributes((name) => (name === 'ask' ? 'fates，election、arise' : null)).options.ask).toHaveLength(3);
});

test('only a block without a run of its own gets a seed', () => {
  expect(attributesOf('')).toEqual({ seed: '1', revision: '2' });
  expect(attributesOf('seed: 7')).toEqual({ seed: '7' });
  expect(attributesOf('scenario: figure-8')).toEqual({ scenario: 'figure-8' });
  expect(attributesOf('revision: 1\nS1: 1').revision).toBe('1');
});

test.each([
  ['seed: 1\nseed: 2', 2],
  ['scenario: figure-8\nveiw: ring', 2],
  ['scenario: figure-8\nlesson: clients', 1],
  ['caption: A\npage: java\tscript:alert(1)', 2],
  ['\nview: rnig', 2],
  ['servers: 12', 1],
  ['captoin: A\nfollow: write', 1],
  ['follow: write\nsevers: 5', 2],
  ['ask: linearizable\nS1: 1', 1],
])('a line without effect is named: %j', (text, line) => {
  const block = readBlock(text);
  const get = (name: string) => block.attributes.get(name as 'seed') ?? null;
  expect(readAttributes(get, undefined, undefined, undefined, block).problems).toMatchObject([{ line }]);
  expect(block.attributes.has('page')).toBe(false);
});

test.each([
  ['|-Wx1-|\n|-Rx1-|', true],
  ['|-Wx1-|\n   |-Rx1-|', false],
  ['C1: |-Wx1-|\nC2: |-Rx1-|', false],
  ['|-Wx1-| |-Rx1-|', false],
])('the content %j of a tag may lack its indentation: %s', (text, may) => {
  expect(readAttributes(() => null, undefined, undefined, text).options.mayLackIndentation).toBe(may);
});

test('the block of Share is read as its attributes, whatever its title', () => {
  const attributes = [
    ['logs', 'S1: 1\nS2: 1 2'],
    ['plain', 'white'],
  ] as const;
  const code = blockCode({ page: '', folder: '', address: '', height: 0, title: 'A\n```\nseed: 9', attributes });
  const lines = code.split('\n');
  expect(lines.filter((line) => line.startsWith('```'))).toEqual(['```kvraft', '```']);
  expect(attributesOf(lines.slice(1, -1).join('\n'))).toEqual({
    plain: 'white',
    logs: '\n\nS1: 1\nS2: 1 2',
    revision: '2',
  });
});

test.each([
  [[{}, { decisive: true }, {}], Infinity, 1],
  [[{}, {}, {}], Infinity, 2],
  [[{}, {}, { decisive: true }], 1, 1],
  [[{ violations: false }, {}], Infinity, 0],
  [[{ history: '|-Wx1-|' }, { history: '|-Wx1-|', violations: true }], Infinity, 0],
  [[], Infinity, -1],
])('the steps %j up to %d print step %d', (shows, until, step) => {
  const captions = shows.map((show, tick) => ({ tick, say: new Map(), part: undefined, show: JSON.stringify(show) }));
  expect(decisiveStep(captions, until)).toBe(step);
});
