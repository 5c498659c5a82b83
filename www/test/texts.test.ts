import { readFileSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';

import { parseAst } from 'rolldown/parseAst';
import ts from 'typescript';
import { expect, test, vi } from 'vitest';

import { catalogs, compile } from '../scripts/plugins/catalogs.mjs';
import { timeText, translator } from '../src/i18n/translate.ts';
import { preferredLanguage } from '../src/i18n/language.ts';
import { texts as table } from '../src/i18n/texts.ts';
import { en } from '../src/i18n/en.ts';
import { why } from '../src/i18n/en/why.ts';
import { partsOf, type Compiled, type Params, type Texts } from '../src/i18n/message.ts';
import { zhCN } from '../src/i18n/zh-cn.ts';
import { ruleText } from '../src/narration/raft-rules.ts';

const FOLDER = new URL('../src/i18n/', import.meta.url);
const FILES = readdirSync(new URL('en/', FOLDER));

type Module = Readonly<Record<string, unknown>>;
const textsIn = (module: Module): Texts =>
  Object.assign({}, ...Object.values(module).filter((value) => typeof value === 'object')) as Texts;

/** A compiled catalog, as the page loads it. */
const read = async (path: string): Promise<Texts> => textsIn((await import(new URL(path, FOLDER).href)) as Module);

/** The source texts of a catalog, read without the page's build. */
async function written(path: string): Promise<Texts> {
  const options = { compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext } };
  const { outputText } = ts.transpileModule(readFileSync(new URL(path, FOLDER), 'utf8'), options);
  return textsIn((await import(/* @vite-ignore */ `data:text/javascript,${encodeURIComponent(outputText)}`)) as Module);
}

/** The names shown in a text with plurals, and the names that select its plurals. */
function namesIn(text: Compiled): { readonly shown: readonly string[]; readonly counted: readonly string[] } {
  const parts = typeof text === 'string' ? [] : text.filter((part) => typeof part !== 'string');
  const all = parts.map(([name, kind, cases]) => {
    if (kind === undefined) return { shown: [name], counted: [] };
    const inside = namesIn(cases?.['other'] ?? []);
    return { ...inside, counted: [name, ...inside.counted] };
  });
  const every = (which: 'shown' | 'counted'): readonly string[] => all.flatMap((each) => each[which]).sort();
  return { shown: every('shown'), counted: every('counted') };
}

test('every catalog exists in both languages', () => {
  expect(FILES.length).toBeGreaterThan(20);
  expect(readdirSync(new URL('zh-cn/', FOLDER)).filter((name) => !/^(errors|breaches|findings[\w-]*)\.ts$/.test(name))).toEqual(FILES);
});

test.each(FILES)('%s: both languages have the same keys, and fill in the same facts', async (file) => {
  const [english, chinese] = [await read(`en/${file}`), await read(`zh-cn/${file}`)];
  expect(Object.keys(chinese).sort()).toEqual(Object.keys(english).sort());
  for (const [key, text] of Object.entries(english)) {
    const [ours, theirs] = [namesIn(partsOf(text)), namesIn(partsOf(chinese[key] ?? ''))];
    expect([key, theirs.shown]).toEqual([key, ours.shown]);
    // Chinese has no plural forms, so it may omit the selecting name.
    expect([key, theirs.counted.filter((name) => !ours.counted.includes(name))]).toEqual([key, []]);
  }
});

test.each(FILES)('%s: every text is a message, and says what is written', async (file) => {
  for (const folder of ['en', 'zh-cn'] as const) {
    const [texts, sources] = [await read(`${folder}/${file}`), await written(`${folder}/${file}`)];
    const say = table(texts, texts)({ language: folder === 'en' ? 'en' : 'zh-CN' });
    expect(Object.keys(texts)).toEqual(Object.keys(sources));
    for (const [key, source] of Object.entries(sources)) {
      const compiled = compile(source) as Compiled;
      expect([key, texts[key]]).toEqual([key, compiled]);
      const { shown, counted } = namesIn(compiled);
      const params: Params = Object.fromEntries([...shown, ...counted].map((name, i) => [name, i + 2]));
      expect([key, say(key, params)]).toEqual([key, fill(manyOf(source), params)]);
    }
  }
});

/** Fills in a text without plurals. */
const fill = (text: string, params: Params): string =>
  text.replace(/\{(\w+)\}/g, (whole, name: string) => String(params[name] ?? whole));

/** A text with each plural replaced by its form for many. */
function manyOf(source: string): string {
  return source.replace(/\{\w+, plural, one \{(?:[^{}]|\{\w+\})*\} other \{((?:[^{}]|\{\w+\})*)\}\}/g, '$1');
}

test('no two catalogs share a key, and Chinese has all keys', async () => {
  const keysOf = async (imports: RegExp): Promise<readonly string[]> => {
    const paths = [...readFileSync(new URL('en.ts', FOLDER), 'utf8').matchAll(imports)].map(([, path]) => path ?? '');
    return (await Promise.all(paths.map(async (path) => Object.keys(await read(path))))).flat();
  };
  const first = await keysOf(/^import \{.*'\.\/(en\/.*)'/gm);
  expect([...first].sort()).toEqual(Object.keys(en).sort());
  expect([...first].sort()).toEqual(Object.keys(zhCN).sort());
});

test('every sentence of the narrator has a rule, and every rule has a sentence', () => {
  const kinds = (keys: readonly string[], what: string): readonly string[] =>
    [...new Set(keys.filter((key) => key.startsWith(what)).map((key) => key.split('.')[1] ?? ''))].sort();
  expect(kinds(Object.keys(why), 'why.')).toEqual([...kinds(Object.keys(en), 'say.'), 'start'].sort());
  for (const kind of kinds(Object.keys(why), 'why.')) expect(ruleText(kind, translator('en'))).toMatch(/[.…]$/);
});

/** A catalog compiled by the build's plugin. */
function built(code: string, id = '/www/src/i18n/en/page.ts'): { readonly code: string } | null {
  const plugin = catalogs() as unknown as { transform(this: object, code: string, id: string): { readonly code: string } | null };
  const context = {
    parse: parseAst,
    error: (message: string) => {
      throw new Error(message);
    },
  };
  return plugin.transform.call(context, code, id);
}

test('texts with placeholders are compiled in place', () => {
  expect(built("export const page = { 'a.b': 'x', c: 'term {term}', d: 'y' } as const;")?.code).toBe(
    'export const page = { \'a.b\': \'x\', c: ["term ",["term"]], d: \'y\' } as const;',
  );
  expect(built("export const errors = { a: '{' };", '/www/src/i18n/zh-cn/errors.ts')).toBeNull();
  expect(built("export const more = { a: '{s}' };", '/www/src/i18n/zh-cn/findings-steps.ts')).toBeNull();
  expect(built("export const other = { a: '{' };", '/www/src/cluster/menu-items.ts')).toBeNull();
});

test.each([
  ['an open brace', '{term'],
  ['a number sign', '{count, plural, one {# key} other {# keys}}'],
  ['another form', '{count, plural, =0 {none} one {a key} other {keys}}'],
  ['a missing form', '{count, plural, one {a key}}'],
  ['an offset', '{count, plural, offset:1 one {a key} other {keys}}'],
  ['a choice by words', '{role, select, leader {x} other {y}}'],
  ['a number by itself', '{count, number}'],
  ['a quoted brace', "'{term}' {term}"],
  ['a quoted quote', "it''s"],
])('a text with %s fails the build, by file and key', (_what, text) => {
  const file = '/www/src/i18n/en/page.ts';
  expect(() => built(`export const page = { 'ring.term': ${JSON.stringify(text)} };`)).toThrow(
    new RegExp(`^${file}: the text of 'ring\\.term' is no message of ours: `),
  );
});

test('values are filled in, and missing ones stay visible as placeholders', () => {
  const t = translator('en');
  expect(t('ring.term', { term: 3 })).toBe('term 3');
  expect(t('ring.votes', { have: 0, majority: 3 })).toBe('votes 0 of 3');
  // @ts-expect-error: it wants a term
  expect(t('ring.term', {})).toBe('term {term}');
  // @ts-expect-error: it wants something
  expect(t('ring.term')).toBe('term {term}');
  // @ts-expect-error: it wants nothing
  expect(t('tagline', { term: 3 })).toContain('store');
  const some: 'ring.term' | 'tagline' = Math.random() < 2 ? 'ring.term' : 'tagline';
  expect(t(some as 'ring.term' | 'tagline', { term: 4 })).toBe('term 4');
});

test('typed text is inserted unchanged', () => {
  const t = translator('en');
  for (const line of ['put \\u0041 \\x41', 'put "\\\\" {line}', "put '{x}' #", 'put a {count, plural, other {b}}']) {
    expect(t('console.done', { line })).toBe(`✓ ${line}`);
  }
});

test('English distinguishes one from many', () => {
  const t = translator('en');
  const keys = (count: number): string => t('ring.keys', { count });
  expect([0, 1, 2, 21].map(keys)).toEqual(['0', '1', '2', '21'].map((n) => `${n} key${n === '1' ? '' : 's'} in its store`));
  expect(t('console.ok', { result: 'OK', ms: 1, attempts: 1 })).toBe('✓ OK · 1 ms · 1 attempt');
  expect(t('console.ok', { result: 'OK', ms: 1, attempts: 2 })).toBe('✓ OK · 1 ms · 2 attempts');
});

test('plurals need no number formatter, because a browser takes long to create its first', () => {
  const formatter = vi.spyOn(Intl, 'NumberFormat');
  const texts = { keys: '{count, plural, one {a key} other {{count} keys}}' } as const;
  for (const language of ['en', 'zh-CN'] as const) {
    const compiled = { keys: compile(texts.keys) } as typeof texts;
    const say = table(compiled, compiled)({ language });
    expect(say('keys', { count: 1 })).toBe(language === 'en' ? 'a key' : '1 keys');
  }
  expect(formatter).not.toHaveBeenCalled();
  formatter.mockRestore();
});

test('the value that selects the plural may differ from the one shown', () => {
  const texts = { keys: '{count, plural, one {{shown} key of {s}} other {{shown} keys of {s}}}, {shown}' } as const;
  const compiled = { keys: compile(texts.keys) } as typeof texts;
  const say = table(compiled, compiled)({ language: 'en' });
  const said = (count: number): string => say('keys', { count, shown: timeText(count), s: 'S1' });
  expect([0, 1, 2, 21, 1000].map(said)).toEqual([
    '0 ms keys of S1, 0 ms',
    '1 ms key of S1, 1 ms',
    '2 ms keys of S1, 2 ms',
    '21 ms keys of S1, 21 ms',
    '1\u202f000 ms keys of S1, 1\u202f000 ms',
  ]);
  // @ts-expect-error: what chooses is a number
  say('keys', { count: '1', shown: 1, s: 'S1' });
});

test('a text that the Chinese lacks is taken from the English', () => {
  const say = table<Texts>({ a: 'a', b: 'b' }, { a: '甲' })({ language: 'zh-CN' });
  expect([say('a'), say('b')]).toEqual(['甲', 'b']);
});

test('the first supported language is chosen', () => {
  expect(preferredLanguage(['fr-FR', 'zh-Hans-CN', 'en'])).toBe('zh-CN');
  expect(preferredLanguage(['fr'])).toBe('en');
});

test('long times are grouped', () => {
  expect(timeText(1234567)).toBe('1\u202f234\u202f567 ms');
  expect(timeText(999)).toBe('999 ms');
});

test('units are the same in both languages: ms, as in commands and on axes, never 毫秒', () => {
  const files = ['src/i18n', 'public/lessons', '../core/cli/gallery'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((each) => each.isFile())
      .map((each) => `${each.parentPath}/${each.name}`),
  );
  expect(files.length).toBeGreaterThan(80);
  expect(files.filter((file) => readFileSync(file, 'utf8').includes('毫秒'))).toEqual([]);
});

/** Other words for a property, a checker, a visible failure, a deviation, a `.wasm` build, the simulator, a URL, healing, a write and a frozen server. */
const BANNED = new RegExp(
  [
    /\b(promis|judg|damage|wrong step|broken rule|rules broken|module|laborator|processor|false finding|calm phase|mend|put a value)/,
    /\baddress\b(?! bar)|\bpaused (server|leader|follower)/,
    /裁判|损害|错误的一步|模块|实验室|处理器|地址(?!栏)|承诺|违背|修复网络|暂停的服务器/,
    // 保证 as a verb, 课程 for the course and 提示 for a hint are right.
    /[项条些的]保证|保证(被|全部|成立)|违反了?(任何)?保证|[本一]课|课程(?!测试|实验|讲义|的网络|的模型|允许|。每个)|(检查器有|每种)提示/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'i',
);

test('one thing has one word in catalogs, lessons, scenarios, challenges and stages', async () => {
  const filesIn = (folder: string, ending: string): readonly string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((name) => (name.endsWith(ending) ? `${folder}/${name}` : []));
  const catalogued = await Promise.all(['en', 'zh-cn'].flatMap((folder) => FILES.map((file) => written(`${folder}/${file}`))));
  const texts = [
    // The search also finds things by other words.
    ...catalogued.flatMap((each) => Object.entries(each).flatMap(([key, text]) => (key.endsWith('.words') ? [] : [String(text)]))),
    ...filesIn('src/i18n', '.ts')
      .filter((file) => !FILES.includes(basename(file)))
      .flatMap((file) => readFileSync(file, 'utf8').match(/\p{Script=Han}[\p{Script=Han}。]*/gu) ?? []),
    ...filesIn('public/lessons', '.md').flatMap((file) => readFileSync(file, 'utf8').split('\n').filter((line) => !/^\s*do |\{ ?"/.test(line))),
    ...['../core/cli/gallery', '../core/cli/stages', 'public'].flatMap((folder) => filesIn(folder, '.json')).flatMap((file) => readFileSync(file, 'utf8').match(/"(en|zh-CN)": "(?:[^"\\]|\\.)*"/g) ?? []),
  ];
  expect(texts.length).toBeGreaterThan(5000);
  // Placeholders and code have the words of the action language and of files.
  expect(texts.filter((text) => BANNED.test(text.replaceAll(/\{\w+\}|`.*?`/g, '')))).toEqual([]);
});

test('a frozen server and the paused clock have different words', () => {
  expect([en['menu.pause'], en['status.paused'], en['transport.pause']]).toEqual(['Freeze', 'frozen', 'Pause']);
  expect([zhCN['menu.pause'], zhCN['status.paused'], zhCN['transport.pause']]).toEqual(['冻结', '已冻结', '暂停']);
});
