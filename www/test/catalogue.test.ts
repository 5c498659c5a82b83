// @module-tag tools
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import { scenario_schema } from '../../wasm/pkg/tools/kvraft_tools.js';
import { exhibitFiles } from '../scripts/plugins/exhibits.mjs';
import { www } from '../scripts/run.mjs';
import { catalogue, simulatorCatalogue, tableFiller } from '../scripts/test/catalogue.mjs';
import type { Exhibit } from '../src/simulation/bug-catalog.ts';
import { EVENT_KINDS } from '../src/engine/event-codes.ts';
import { SETTINGS, withSettings } from '../src/engine/settings.ts';
import type { LineView } from '../src/engine/evidence.ts';
import { DEBUGGER_WORDS, tellDebugger } from '../src/i18n/debugger-words.ts';
import { breaches, searchRules } from '../src/i18n/zh-cn/breaches.ts';
import { reasons } from '../src/i18n/en/reasons.ts';
import { reasonText } from '../src/simulation/reason-text.ts';
import { decisionOf } from '../src/engine/decisions.ts';
import { translator } from '../src/i18n/translate.ts';
import { errors } from '../src/i18n/zh-cn/errors.ts';
import { lineWords } from '../src/own-raft/trace/line-text.ts';
import { speechIn } from '../src/own-raft/speech.ts';

const [all, simulator, fill] = [await catalogue(), await simulatorCatalogue(), await tableFiller()];

const names = (text: string): string[] => [...new Set(text.match(/(?<=\{)\w+(?=\})/g))].sort();

test('each sentence of the debugger has a Chinese text with the same facts, and none is unused', () => {
  const sentences = [...all.sentences, ['trace-line', '{line} {problem}'] as const];
  for (const [code, english] of sentences) {
    const facts = Object.fromEntries(names(english).map((name) => [name, `{${name}}`]));
    const chinese = tellDebugger({ code, facts });
    expect.soft([code, chinese && names(chinese)]).toEqual([code, names(english)]);
  }
  const used = new Set([...sentences.map(([code]) => code), ...Object.keys({ ...breaches, ...errors.sentences })]);
  expect(Object.keys(DEBUGGER_WORDS).filter((code) => !used.has(code))).toEqual([]);
});

test('the reason why a line of a file is no action is translated, too', () => {
  const told = { code: 'live-bad-action', facts: { place: 'actions[0].do', reason: ['live-clocks'], verb: 'clock' } };
  expect(tellDebugger(told)).toContain('不能对你的代码执行 `clock`');
});

test.each([
  [
    'tap-twice',
    { call: 'Get', client: 'C1', result: 'aa', call2: 'Append' },
    'C1 的 Get 返回了 aa：Append 生效了两次。',
  ],
  ['tap-twice', { call: {} }, 'In English.'],
  ['constructor', null, 'In English.'],
  [undefined, undefined, 'In English.'],
])('a finding of the tap is translated by its code and facts: %s %j', (code, known, expected) => {
  const text = JSON.stringify({ e: 'say', finding: 'twice', text: 'In English.', code, facts: known });
  const line = { kind: 'say', text, fields: [] as string[] } as LineView;
  expect(lineWords(line, false, speechIn('zh-CN')).what).toBe(expected);
});

test.each(['en', 'zh-CN'])('the reference has a row for each kind and each piece of advice in %s', async (language) => {
  const file = join(www, 'docs', 'generated', `catalogue.${language}.md`);
  const guide = fill(readFileSync(file, 'utf8'), language);
  // `npx vitest run catalogue -u` renews the file.
  await expect(guide).toMatchFileSnapshot(file);
  const rows = [...guide.matchAll(/^\| `([\w-]+)` \| \S.*? \| [^\s|]/gm)].map(([, code = '']) => code);
  expect(rows.sort()).toEqual([...all.kinds, ...all.advice].map(({ code }) => code).sort());
});

test('every rule of the random search has a Chinese sentence with the same facts', () => {
  const facts = (text: string) => [...new Set(text.match(/\{\w+\}/g))].sort();
  const english = Object.fromEntries(simulator.rules.map(([code, text]) => [code, facts(text)]));
  expect(Object.fromEntries(Object.entries(searchRules).map(([code, text]) => [code, facts(text)]))).toEqual(english);
});

test('every kind of event in the core can be searched for', () => {
  const kinds = simulator.events;
  expect(kinds.length).toBeGreaterThan(40);
  expect(kinds.filter((kind) => !EVENT_KINDS.some((known) => known === kind))).toEqual([]);
});

test("every setting in the core's schema exists here", () => {
  const { properties } = JSON.parse(scenario_schema()) as { properties: Record<string, { properties: object }> };
  const keysOf = (part: string) => Object.keys(properties[part]?.properties ?? {}).map((key) => `${part}.${key}`);
  const known = [...['config', 'service', 'clerk', 'network', 'disks'].flatMap(keysOf), 'members'];
  // The revision belongs to the stored run, so a change of settings keeps it.
  expect([...SETTINGS.map(({ key }) => key), 'clerk.revision'].sort()).toEqual(known.sort());
  expect(JSON.parse(withSettings('{"clerk":{"revision":2}}', {}))).toMatchObject({ clerk: { revision: 2 } });
});

test("the museum has the core's bugs, each with the same judge", () => {
  const exhibits = JSON.parse(exhibitFiles().get('index.json') ?? '[]') as readonly Exhibit[];
  expect(simulator.bugs.length).toBeGreaterThan(50);
  expect(new Map(exhibits.map(({ id, judge }) => [id, judge]))).toEqual(new Map(simulator.bugs));
});

test('each reason of the core has its sentences, which use only its values', () => {
  const parties = { party: 1, peer: 2, to: 3, client: 1, number: 1, reply: 0, answer: undefined, step: undefined };
  const decisions = simulator.reasons.map((shape) => decisionOf({ ...parties, shape, values: [] }));
  const keys = Object.keys(reasons).filter((key) => !/^(part|bug)\./.test(key));
  expect(keys.sort()).toEqual(decisions.flatMap(({ code }) => [code, `${code}.why`]).sort());
  for (const language of ['en', 'zh-CN'] as const)
    for (const decision of decisions)
      expect(Object.values(reasonText(decision, translator(language))).join()).not.toMatch(/[{}]/);
});
