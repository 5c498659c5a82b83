// @module-tag lint
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';

import { root } from '../scripts/run.mjs';
import { elementBreaks } from '../scripts/test/compatibility.mjs';
import { breaks } from '../scripts/test/declarations.mjs';

vi.setConfig({ testTimeout: 60_000 });

type Edit = readonly [from: string, to: string];

/** Declarations in the style of wasm-bindgen and tsify. */
const BINDINGS = `
export interface Options { servers?: number; seed?: string; mode?: Mode; level: number | undefined }
export interface View { id: number; name?: string; leader: number | undefined; status: Status; children: View[] }
export interface Facts { code: string; facts: Record<string, string> }
export type Mode = 'fast' | 'slow';
export type Status = 'up' | 'crashed';
export type Outcome = { kind: 'done'; line: string } | { kind: 'submitted'; client: number };
export type Command = { get: { key: string } } | { put: { key: string; value: string } };
export function send(command: Command): void;
export type LabError = Error & Facts;
export type Exchange = (server: number) => string | undefined;
export class Session {
  constructor(options: Options);
  [Symbol.dispose](): void;
  static play(json: string): Session;
  bytes(bytes: Uint8Array | number[]): void;
  step(count?: number): boolean;
  views(): Promise<View[]>;
  run(line: string): Outcome;
  range(): [number, number];
}
export class Reader { constructor(); read(session: Session): number }
export function quote(word: string): string;
export function talk(exchange: Exchange): void;
export default function init(): void;
`;

function scratch() {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-declarations-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

function edited(text: string, edits: readonly Edit[]) {
  return edits.reduce((before, [from, to]) => {
    expect(before).toContain(from);
    return before.replace(from, to);
  }, text);
}

function bindingsAfter(...edits: Edit[]) {
  const folder = scratch();
  writeFileSync(join(folder, 'old.d.ts'), BINDINGS);
  writeFileSync(join(folder, 'new.d.ts'), edited(BINDINGS, edits));
  return breaks(join(folder, 'old.d.ts'), join(folder, 'new.d.ts'));
}

/** Compares today's element with a copy in which files of www are edited. */
function elementAfter(edits: Record<string, Edit[]>) {
  const folder = scratch();
  for (const path of ['www/package', 'www/src/embed/api.ts']) {
    cpSync(join(root, path), join(folder, path), { recursive: true });
  }
  for (const [path, each] of Object.entries(edits)) {
    const file = join(folder, 'www', path);
    writeFileSync(file, edited(readFileSync(file, 'utf8'), each));
  }
  return elementBreaks(root, folder);
}

/** Makes all edits at once, because each comparison reads the types of the DOM. Each has to cause its own sentence. */
function expectBreaks(cases: Record<string, Edit>) {
  expect(new Set(bindingsAfter(...Object.values(cases)))).toEqual(new Set(Object.keys(cases)));
}

test('additions pass, and so do wider inputs and more exact results', () => {
  const found = bindingsAfter(
    ['export function quote', 'export function added(): void;\nexport function quote'],
    ['run(line', 'added(): void; run(line'],
    ['servers?: number;', 'servers?: number | string; added?: boolean;'],
    ['id: number;', 'id: number; added: boolean;'],
    ['line: string }', 'line: string; added: number }'],
    ['leader: number | undefined', 'leader: number'],
    ["'slow'", "'slow' | 'added'"],
    ['quote(word: string)', 'quote(renamed: string | number, added?: boolean)'],
    ['(server: number) =>', '(server: number, added: string) =>'],
    ['number[]): void', 'number[]): number'],
  );
  expect(found).toEqual([]);
});

test('an input that has become generic is compared by its constraint', () => {
  expect(bindingsAfter(['quote(word: string)', 'quote<Word extends string>(word: Word)'])).toEqual([]);
  expectBreaks({
    'the parameter word of quote() was string, and is "a"': ['quote(word: string)', "quote<W extends 'a'>(word: W)"],
  });
});

test('whatever is removed is named', () => {
  expectBreaks({
    'quote is gone': ['export function quote(word: string): string;', ''],
    'default is gone': ['export default', 'export'],
    'Mode is gone': ['export type Mode', 'export {};\ntype Mode'],
    'Session.run is gone': ['run(line: string): Outcome;', ''],
    'Session.play is gone': ['static play', 'play'],
    'new Reader() is gone': ['constructor();', 'private constructor();'],
    'Options.seed is gone': ['seed?: string;', ''],
    'View.name is gone': ['name?: string;', ''],
    'the parameter count of Session.step() is gone': ['count?: number', ''],
    'Status can no longer be "crashed"': ["'up' | 'crashed'", "'up'"],
  });
});

test('an input that accepts less is named', () => {
  expectBreaks({
    'the parameter bytes of Session.bytes() can no longer be number[]': ['Uint8Array | number[]', 'Uint8Array'],
    'the parameter word of quote() was string, and is "a" | "b"': ['word: string', "word: 'a' | 'b'"],
    'the parameter session of Reader.read() was Session, and is Reader': ['session: Session', 'session: Reader'],
    'the parameter added of Session.run() has become required': ['run(line: string', 'run(line: string, added: 1'],
    'Options.added has become required': ['servers?: number;', 'servers?: number; added: boolean;'],
    'Command.put.a has become required': ['value: string }', 'value: string; a: 1 }'],
    'Command.put.b has become required': ['put: {', 'put: { b: 1;'],
    'Command.put.c has become required': ['put: {', 'put: { c: 1;'],
    'Options.level can no longer be undefined': ['level: number | undefined', 'level: number'],
    'the result of Exchange() can no longer be undefined': ['string | undefined;', 'string;'],
  });
});

test('a changed result is named', () => {
  expectBreaks({
    'the result of quote() was string, and is number': ['(word: string): string', '(word: string): number'],
    'the result of Session.step() can also be undefined': ['): boolean', '): boolean | undefined'],
    'the result of Session.range() was number, and is string': ['[number, number]', '[number, string]'],
    'the result of Reader.read() was number, and is any': ['Session): number', 'Session): any'],
    'View.id can also be undefined': ['id: number', 'id?: number'],
    'View.children has become read-only': ['children:', 'readonly children:'],
    'Status can also be "paused"': ["'crashed'", "'crashed' | 'paused'"],
    'Outcome.client was number, and is string': ['client: number', 'client: string'],
    'Outcome can also be { kind: "added"; }': ["{ kind: 'done'", "{ kind: 'added' } | { kind: 'done'"],
  });
});

test('the element may gain events, methods, parts and values of attributes', async () => {
  const found = await elementAfter({
    'src/embed/api.ts': [
      ["'kvraft-ready':", "'kvraft-added': CustomEvent<number>;\n'kvraft-ready':"],
      ['play(): Promise<void>;', 'play(): Promise<void>; added(): void;'],
      ["KvraftTheme = 'auto'", "KvraftTheme = 'added' | 'auto'"],
      ["KvraftView = 'ring'", "KvraftView = 'added' | 'ring'"],
      ["| 'json'", "| 'added' | 'json'"],
    ],
    'package/custom-elements.json': [['"cssParts": [', '"cssParts": [{ "name": "added" },']],
  });
  expect(found).toEqual([]);
});

test('the element keeps its events, attributes, parts, tag and imports', async () => {
  const found = await elementAfter({
    'src/embed/api.ts': [
      ["'kvraft-violation':", "'kvraft-renamed':"],
      ['readonly sequence: number', 'readonly sequence: string'],
      ['  speed: string;', "  speed: '1' | '2';"],
      ["'kvraft-lab': KvraftLabElement;", ''],
    ],
    'package/custom-elements.json': [
      ['"name": "lang"', '"name": "language"'],
      ['"name": "narrator"', '"name": "story"'],
    ],
    'package/package.json': [['"./anywidget"', '"./widget"']],
  });
  expect(found).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^KvraftEventMap\..kvraft-violation. is gone$/),
      'KvraftEvent.sequence was number, and is string',
      'KvraftApi.speed was string, and is "1" | "2"',
      'HTMLElementTagNameMap.kvraft-lab is gone',
      'attributes: "lang" is gone',
      'cssParts: "narrator" is gone',
      'the import "kvraft-lab/anywidget" is gone',
    ]),
  );
});

test('a result may be split by its kind, if it keeps every kind', () => {
  const split = (cases: string) => bindingsAfter(['Promise<View[]>', `Promise<(View & (${cases}))[]>`]);
  expect(split("{ status: 'up'; name: string } | { status: 'crashed' }")).toEqual([]);
  expect(split("{ status: 'up'; name: string } | { status: 'up'; leader: number }")).not.toEqual([]);
});
