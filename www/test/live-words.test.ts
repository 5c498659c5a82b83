import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LIVE_WORDS, tellLive } from '../src/i18n/live-words.ts';

const facts = (texts: readonly (readonly [string, string])[]) =>
  Object.fromEntries(texts.map(([code, text]) => [code, [...new Set(text.match(/\{\w+\}/g))].sort()]));

test('all that the core says of a live run has a Chinese text with the same facts', () => {
  const read = (file: string) => readFileSync(new URL(`../../core/debugger/src/live/${file}`, import.meta.url), 'utf8');
  const words = (read('words.rs') + read('scenarios/words.rs')).matchAll(/^ +[A-Z_]+ "([a-z\d-]+)" "(.*)"/gm);
  expect(facts(Object.entries(LIVE_WORDS))).toEqual(facts([...words].map(([, code = '', text = '']) => [code, text])));
});

test('the reason why a line of a file is no action is translated, too', () => {
  const told = { code: 'live-bad-action', facts: { place: 'actions[0].do', reason: ['live-clocks'], verb: 'clock' } };
  expect(tellLive(told)).toContain('不能对你的代码执行 `clock`');
});
