import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { expect, test } from 'vitest';

import { KvraftLab } from '../src/embed/element.ts';
import { withOfferedSteps } from '../src/embed/offered-steps.ts';
import { heightOf } from '../src/embed/reserved-height.ts';
import { codeOf, kindOf, say, tell } from '../src/embed/failure-texts.ts';
import { SETTING_NAMES } from '../src/engine/settings.ts';
import { PROPERTIES, VIEWS, readAttributes, sourceOf } from '../src/embed/attributes.ts';
import { embed as en } from '../src/i18n/en/embed.ts';

const wish = (attributes: Readonly<Record<string, string>>): ReturnType<typeof readAttributes> =>
  readAttributes((name) => attributes[name] ?? null, undefined, (text) => /^\d+(px|rem|%)$/.test(text));

test('without attributes the defaults apply, without errors', () => {
  const { options, problems } = wish({});
  expect(problems).toEqual([]);
  expect(options).toMatchObject({ source: { kind: 'own' }, servers: 5, view: ['ring', 'log'], controls: 'full' });
  expect(options).toMatchObject({ autoplay: false, theme: 'auto', loading: 'lazy', session: '' });
  expect([options.seed, options.speed, options.at, options.until, options.height]).toEqual(Array(5).fill(undefined));
});

test('a link from Share brings its query, and attributes come first', () => {
  const scenario = 'https://a.b/?scenario=leader-crash&seed=7&at=3000&caption=2&follow=1.2.4#h=9.9.00000000';
  const follow = { client: 1, number: 2, station: 4 };
  expect(wish({ scenario }).options).toMatchObject({ seed: '7', at: 3000, slide: 2, follow, view: ['server'] });
  const own = wish({ scenario, seed: '8', at: '5', follow: 'write' });
  expect(own.options).toMatchObject({ seed: '8', at: 5, follow: 'write' });
  // A run in the fragment has its own seed, and the query of a file belongs to its host.
  expect(wish({ scenario: '?seed=7&caption=2#r=AbC' }).options).toMatchObject({ seed: undefined, slide: 2 });
  expect(wish({ scenario: 'mine.json?seed=7&at=5' }).options).toMatchObject({ seed: undefined, at: undefined });
});

test('a scenario is recognised as a name, an address or a link', () => {
  expect(sourceOf('figure-8')).toEqual({ kind: 'name', name: 'figure-8' });
  expect(sourceOf('bugs/vote-twice')).toEqual({ kind: 'name', name: 'bugs/vote-twice' });
  expect(sourceOf('cases/mine.json')).toEqual({ kind: 'url', url: 'cases/mine.json' });
  expect(sourceOf('https://a.b/c')).toEqual({ kind: 'url', url: 'https://a.b/c' });
  expect(sourceOf('https://a.b/c?lang=en#r=AbC&at=9')).toEqual({ kind: 'link', link: 'AbC&at=9' });
  expect(sourceOf(' #r= ')).toEqual({ kind: 'link', link: '' });
  // Neither a name nor an address: treat it as an unknown name.
  expect(sourceOf('Figure 8!')).toEqual({ kind: 'name', name: 'Figure 8!' });
});

test('views are shown in the order in which they are named', () => {
  expect(wish({ view: 'log, RING  spacetime' }).options.view).toEqual(['log', 'ring', 'spacetime']);
  expect(wish({ view: 'ring ring' }).options.view).toEqual(['ring']);
});

test.each([
  ['seed', '-1', undefined],
  ['seed', '18446744073709551616', undefined],
  ['servers', '10', 5],
  ['servers', 'five', 5],
  ['controls', 'some', 'full'],
  ['speed', 'fast', undefined],
  ['at', '86400001', undefined],
  ['at', '-5', undefined],
  ['until', '1e3', undefined],
  ['theme', 'black', 'auto'],
  ['height', 'tall', undefined],
  ['height', '-3px', undefined],
  ['loading', 'soon', 'lazy'],
] as const)('%s="%s" is told, and the default taken', (name, value, fallback) => {
  const { options, problems } = wish({ [name]: value });
  expect(problems).toEqual([{ name, value, expected: `expected.${name}` }]);
  expect(options[name]).toBe(fallback);
});

test('only the unknown words in a list of views are reported', () => {
  const { options, problems } = wish({ view: 'cluster lgs console' });
  expect(options.view).toEqual(['ring', 'console']);
  expect(problems).toEqual([{ name: 'view', value: 'lgs', expected: 'expected.view' }]);
  expect(wish({ view: 'nothing' }).options.view).toEqual(['ring', 'log']);
});

test('a height may be a number of pixels without a unit', () => {
  expect(wish({ height: '420' }).options.height).toBe('420px');
  expect(wish({ height: '24rem' }).options.height).toBe('24rem');
});

test('more views need more height, and less when they are side by side', () => {
  for (const view of VIEWS) {
    expect(heightOf([view], 'full', 'wide')).toBeGreaterThan(heightOf([view], 'none', 'wide'));
  }
  expect(heightOf(['ring', 'log'], 'none', 'wide')).toBe(heightOf(['ring'], 'none', 'wide'));
  expect(heightOf(['ring', 'log'], 'none', 'narrow')).toBeGreaterThan(heightOf(['ring'], 'none', 'narrow'));
});

test.each([
  ['ring', 'full', 574, 564],
  // Narrow frames of 724 and 1,050 px were measured. These two figures are lower.
  ['ring log', 'playback', 612, 486],
  ['log inspector ring console', 'none', 1030, 934],
] as const)('frames that were measured for view="%s" controls="%s" still fit', (view, controls, narrow, wide) => {
  const views = wish({ view }).options.view;
  expect([heightOf(views, controls, 'narrow'), heightOf(views, controls, 'wide')]).toEqual([narrow, wide]);
});

test.each([
  ['full', 'heal', 'heal'],
  ['full', 'scenarios', undefined],
  ['playback', 'heal', undefined],
  ['playback', 'beside', 'moment'],
  ['none', 'play', undefined],
] as const)('with controls="%s" the step %s becomes %s', (controls, next, offered) => {
  expect(withOfferedSteps({ title: '', more: '', next }, controls).next).toBe(offered);
});

test('the error for each attribute says what is allowed', () => {
  for (const name of PROPERTIES) expect(Object.keys(en)).toContain(`expected.${name}`);
});

test('every failure is explained in both languages, with what to do', () => {
  const codes = ['wasm-off', 'wasm-blocked', 'parts', 'load', 'stopped', 'session-taken', 'scenario-missing'];
  codes.push('scenario-unreachable', 'other-version', 'link-damaged', 'link-bad-character', 'not-json', 'unknown-key');
  for (const language of ['en', 'zh-CN'] as const) {
    for (const code of codes) {
      const told = tell({ code, message: 'because', name: 'x' }, language);
      expect(told.headline.length, code).toBeGreaterThan(6);
      expect(told.advice.length, code).toBeGreaterThan(8);
      expect(told.headline).not.toContain('{');
    }
  }
  expect(tell({ code: 'unknown-key', message: 'what', name: 'x', path: 'steps[3]' }, 'en').detail).toBe('steps[3]: what');
  expect(tell({ code: 'scenario-missing', message: '', name: 'fig', perhaps: ['figure-7'] }, 'zh-CN').advice).toBe(
    '是否应为：figure-7',
  );
});

test("a policy that forbids the core is recognised by the browser's message", () => {
  const chromium =
    "WebAssembly.instantiateStreaming(): Compiling or instantiating WebAssembly module violates the following Content Security policy directive because neither 'wasm-eval' nor 'unsafe-eval' is an allowed source";
  const firefox = 'call to WebAssembly.instantiateStreaming() blocked by CSP';
  const webkit = "Refused to create a WebAssembly object because 'unsafe-eval' or 'wasm-unsafe-eval' is not an allowed source";
  for (const message of [chromium, firefox, webkit]) expect(codeOf('load', message)).toBe('wasm-blocked');
  expect(codeOf('load', 'Failed to fetch')).toBe('load');
  expect(kindOf('link-other-version')).toBe('other-version');
  expect(say('en', 'failed.session-taken', { name: 'a' })).toContain('“a”');
});

// The npm package of the element.

const from = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const manifest = JSON.parse(readFileSync(from('../package/custom-elements.json'), 'utf8')) as Manifest;
const api = readFileSync(from('../src/embed/api.ts'), 'utf8');

interface Named {
  readonly name: string;
  readonly kind?: string;
  readonly fieldName?: string;
}
interface Manifest {
  readonly modules: readonly {
    readonly declarations: readonly {
      readonly tagName: string;
      readonly attributes: readonly Named[];
      readonly members: readonly Named[];
      readonly events: readonly Named[];
      readonly slots: readonly Named[];
      readonly cssParts: readonly Named[];
      readonly cssProperties: readonly Named[];
    }[];
  }[];
}

const names = (list: readonly Named[]): readonly string[] => list.map(({ name }) => name).sort();
const declared = manifest.modules[0]?.declarations[0];

/** All source files of the element, as one text. */
const sources = [
  ...readdirSync(from('../src/embed')).map((name) => from(`../src/embed/${name}`)),
  from('../src/ui/tokens.ts'),
]
  .map((file) => readFileSync(file, 'utf8'))
  .join('\n');

test('the manifest lists exactly the attributes and members of the class', () => {
  const all = new Set([...names(declared?.attributes ?? []), ...SETTING_NAMES]);
  expect([...all].sort()).toEqual([...KvraftLab.observedAttributes].sort());
  const members = Object.getOwnPropertyNames(KvraftLab.prototype).filter(
    (name) => !/Callback$|^constructor$/.test(name),
  );
  const fields = (declared?.attributes ?? []).flatMap(({ fieldName }) => fieldName ?? []);
  expect([...names(declared?.members ?? []), ...fields].sort()).toEqual(members.sort());
});

test('the types declare the same members and events', () => {
  const body = /export interface KvraftApi \{([\s\S]*?)\n\}/.exec(api)?.[1] ?? '';
  const told = [...body.matchAll(/^ {2}(?:readonly )?(\w+)[:(?]/gm)].map(([, name]) => name);
  const fields = (declared?.attributes ?? []).flatMap(({ fieldName }) => fieldName ?? []);
  expect(told.sort()).toEqual([...names(declared?.members ?? []), ...fields].sort());
  const events = [...api.matchAll(/^ {2}'(kvraft-\w+)': CustomEvent/gm)].map(([, name]) => name);
  expect(names(declared?.events ?? [])).toEqual(events.sort());
  for (const event of events) expect(sources).toContain(`'${event}'`);
});

test('the documented parts and properties are the real ones', () => {
  const parts = new Set([...sources.matchAll(/part=["']?(\w+)["']?/g)].map(([, name]) => name));
  for (const [, one, other] of sources.matchAll(/setAttribute\('part', (?:[^')]*\? )?'(\w+)'(?: : '(\w+)')?\)/g)) {
    for (const part of [one, other]) if (part !== undefined) parts.add(part);
  }
  for (const view of VIEWS) parts.add(view);
  expect(names(declared?.cssParts ?? [])).toEqual([...parts].sort());
  const properties = new Set([...sources.matchAll(/var\(\s*(--kvraft-[\w-]+)/g)].map(([, name]) => name));
  expect(names(declared?.cssProperties ?? [])).toEqual([...properties].sort());
});

const references = ['package/README.md', 'docs/en/element.md', 'docs/zh-CN/element.md'];

test.each(references)('the table in %s has exactly the attributes of the manifest', (path) => {
  const [, table = ''] = /^\| (?:attribute|属性) \|.*\n((?:\|.*\n)+)/m.exec(readFileSync(from(`../${path}`), 'utf8')) ?? [];
  const listed = [...table.matchAll(/^\| `(.*?)` \|/gm)].map(([, name]) => name);
  expect(listed.sort()).toEqual(names(declared?.attributes ?? []));
});

test.each(references)('%s names every method, event and part', (path) => {
  const text = readFileSync(from(`../${path}`), 'utf8');
  for (const list of [declared?.events, declared?.cssParts]) {
    for (const { name } of list ?? []) expect(text).toContain(`\`${name}\``.replace('`figure`', '`::part(figure)`'));
  }
  for (const { name, kind } of declared?.members ?? []) if (kind === 'method') expect(text).toMatch(new RegExp(`\`${name}[\`(]`));
});

test('only the keys at the top make JSON a challenge', () => {
  const kindIn = (file: object) => readAttributes(() => null, JSON.stringify(file)).options.source.kind;
  expect(kindIn({ format: 1, expect: [{ by: 9, that: { store: { level: '3', goals: '2' } } }] })).toBe('inline');
  expect([kindIn({ goals: [] }), kindIn({ level: 1, start: {} })]).toEqual(['challenge', 'challenge']);
});
