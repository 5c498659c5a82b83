import { readFileSync } from 'node:fs';

import { beforeAll, describe, expect, test } from 'vitest';

import { exhibitFiles } from '../scripts/plugins/exhibits.mjs';
import { Session, initSync, type ViolationView } from '../../wasm/pkg/page/kvraft_wasm.js';
import { breachText, type Found } from '../src/narration/violation-text.ts';
import { loadLanguage, translator } from '../src/i18n/translate.ts';
import { breaches } from '../src/i18n/zh-cn/breaches.ts';
import { errors } from '../src/i18n/zh-cn/errors.ts';

beforeAll(async () => {
  const wasm = new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url);
  initSync({ module: readFileSync(wasm) });
  await loadLanguage('zh-CN');
});

type Breach = Required<Found> & { readonly code: string };

/**
 * One violation of each form, as the core reports it; a test of the core writes this file
 * (tests/tests/judges/breaches.rs).
 */
const CORE = JSON.parse(readFileSync(new URL('../../tests/breaches.json', import.meta.url), 'utf8')) as readonly Breach[];

const namesIn = (text: string): readonly string[] => [...new Set([...text.matchAll(/\{([a-z]+)\}/g)].map(([, name = '']) => name))];

test('every violation has a text, and no text is unused', () => {
  expect(Object.keys(breaches).sort()).toEqual([...new Set(CORE.map(({ code }) => code))].sort());
});

describe.each(CORE.map((breach) => [breach.code, breach] as const))('%s', (code, breach) => {
  const { facts, text } = breach;

  test('uses all facts of the core', () => {
    // A reason has a sentence of its own, with further facts.
    const reasons = Object.values(facts).flatMap((fact) => (typeof fact === 'string' ? [] : fact));
    const texts = [breaches[code], ...reasons.map((reason) => errors.sentences[reason] ?? '')];
    expect([...namesIn(texts.join(' '))].sort()).toEqual(Object.keys(facts).sort());
  });

  test('has a sentence in both languages', () => {
    expect(breachText(breach, translator('en'))).toBe(text);
    const chinese = breachText(breach, translator('zh-CN'));
    expect(chinese).toMatch(/\p{Script=Han}.*。$/u);
    expect(chinese).not.toMatch(/\{|undefined/);
    for (const fact of Object.values(facts)) {
      const [word = ''] = typeof fact === 'string' ? [] : fact;
      const told = typeof fact === 'string' ? fact.replaceAll(', ', '、') : (errors.words[word] ?? '没有运行。');
      expect(chinese).toContain(told);
    }
  });
});

test('violations in the museum are explained in both languages', () => {
  const [en, zh] = [translator('en'), translator('zh-CN')];
  let told = 0;
  for (const [name, json] of exhibitFiles()) {
    if (name === 'index.json') continue;
    const session = Session.play(json);
    session.seek((JSON.parse(json) as { readonly until: number }).until);
    for (const found of session.violations() as readonly ViolationView[]) {
      expect(breachText(found, en)).toBe(found.text);
      const chinese = breachText(found, zh);
      expect(chinese).not.toBe(found.text);
      expect(chinese).not.toMatch(/[a-z]{4}|\{/);
      const named = [...new Set(found.text.replace(/ members .*/, '').match(/\b[SC]\d+\b/g))];
      const ids = (letter: string) => named.filter((one) => one.startsWith(letter)).map((one) => Number(one.slice(1)));
      expect([found.servers, found.clients], found.text).toEqual([ids('S'), ids('C')]);
      const place = found.facts['entry'] ?? found.facts['from'] ?? found.facts['index'] ?? found.facts['needed'];
      expect(found.term === undefined ? found.index?.toString() : `${found.index}@${found.term}`, found.text).toBe(place);
      told += 1;
    }
    session.free();
  }
  expect(told).toBeGreaterThan(57);
});

test("an unknown code, or one with other facts, keeps the core's sentence", () => {
  const zh = translator('zh-CN');
  const text = 'Something new.';
  expect(breachText({ text, code: 'brand-new', facts: {} }, zh)).toBe(text);
  expect(breachText({ text, code: 'two-leaders', facts: { term: '2' } }, zh)).toBe(text);
  expect(breachText({ text, facts: {} }, zh)).toBe(text);
});

test('an empty list of names has a word in each language, and several names become a list', () => {
  const told = (voters: string | readonly string[]): string =>
    breachText({ text: '', code: 'elected-by-too-few', facts: { leader: 'S1', term: '2', voters } }, translator('zh-CN'));
  expect(told(['nobody'])).toBe('S1 成为任期 2 的领导者，投票给它的服务器：无；不是多数派。');
  expect(told('S1, S3')).toBe('S1 成为任期 2 的领导者，投票给它的服务器：S1、S3；不是多数派。');
});
