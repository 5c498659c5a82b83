import { expect, test } from 'vitest';

import { parseSeed, parseSpeed } from '../src/player/numbers.ts';
import { readOptions, writeOptions } from '../src/simulation/url-options.ts';
import { parseLanguage } from '../src/i18n/language.ts';
import { textIn } from '../src/simulation/scenario.ts';

test('an empty address gives the defaults, without errors', () => {
  const { options, problems } = readOptions('');
  expect(options).toMatchObject({ servers: 5, clients: 2, speed: 0.05 });
  expect(options.seed).toBeUndefined();
  expect(problems).toEqual([]);
});

test('a full address is read', () => {
  const { options, problems } = readOptions(
    '?seed=18446744073709551615&servers=7&clients=0&lang=zh-CN&theme=dark&speed=1/4',
  );
  expect(problems).toEqual([]);
  expect(options).toEqual({
    seed: '18446744073709551615',
    servers: 7,
    clients: 0,
    speed: 0.25,
    lang: 'zh-CN',
    theme: 'dark',
    settings: {},
  });
});

test.each([
  ['seed=-1', 'expected.seed'],
  ['seed=1e5', 'expected.seed'],
  ['seed=18446744073709551616', 'expected.seed'],
  ['seed=', 'expected.seed'],
  ['servers=0', 'expected.servers'],
  ['servers=10', 'expected.servers'],
  ['servers=5.5', 'expected.servers'],
  ['clients=51', 'expected.clients'],
  ['lang=fr', 'expected.lang'],
  ['theme=blue', 'expected.theme'],
  ['speed=0', 'expected.speed'],
  ['speed=1/0', 'expected.speed'],
  ['speed=fast', 'expected.speed'],
  ['preset=labb', 'expected.preset'],
  ['at=-5', 'expected.at'],
  ['scenario=javascript:a.b', 'expected.scenario'],
  ['lesson=file:///a.txt', 'expected.lesson'],
  ['sevrers=5', 'expected.known'],
  ['seed=1&seed=2', 'expected.once'],
  ['scenario=figure-8&servers=5', 'expected.own'],
  ['lesson=votes&clients=2', 'expected.own'],
])('%s is reported, and the page starts all the same', (query, expected) => {
  const { options, problems } = readOptions(`?${query}`);
  expect(problems.map((problem) => problem.expected)).toContain(expected);
  expect(options.servers).toBe(5);
});

test('a malformed escape sequence does no harm', () => {
  expect(() => readOptions('?seed=%E0%A4%A')).not.toThrow();
});

test('the written address starts the same run', () => {
  const run = { seed: '42', servers: 7, clients: 3 };
  const { options, problems } = readOptions(
    writeOptions('?lang=zh&theme=dark&speed=1/4&bogus=1', run),
  );
  expect(problems).toEqual([]);
  expect(options).toMatchObject({ ...run, lang: 'zh-CN', theme: 'dark', speed: 0.25 });
});

test('seeds, speeds and languages each have one spelling', () => {
  expect(parseSeed(' 007 ')).toBe('7');
  expect(parseSpeed('1/20×')).toBe(0.05);
  expect(parseLanguage('zh-TW')).toBe('zh-CN');
  expect(parseLanguage('EN')).toBe('en');
  expect(['zh', 'zh-cn', 'zh_CN', 'zh-Hans'].map(parseLanguage)).toEqual(Array(4).fill('zh-CN'));
  expect(parseLanguage('zhuang')).toBeUndefined();
});

test("the reader's language is found however its tag is written", () => {
  for (const tag of ['zh-CN', 'zh-cn', 'zh_CN', 'zh', 'zh-Hans']) {
    const texts = new Map([['en-US', 'English'], [tag, '中文']]);
    expect([textIn(texts, 'zh-CN'), textIn(texts, 'en')]).toEqual(['中文', 'English']);
  }
  expect(textIn(new Map([['fr', 'français'], ['en', 'English']]), 'zh-CN')).toBe('English');
  expect(textIn(new Map([['fr', 'français']]), 'zh-CN')).toBe('français');
});

test('`step` names the step of a scenario as it names that of a lesson', () => {
  const captionOf = (search: string) => readOptions(search).options.caption;
  expect(captionOf('?scenario=figure-8&step=10')).toBe(10);
  expect(captionOf('?scenario=figure-8&step=10&caption=2')).toBe(2);
  expect(captionOf('?lesson=elections&step=3')).toBeUndefined();
});
