// @module-tag tools
// The declarations in wasm/src/session/typescript.rs agree with the core's lists, and with the gallery's runs.
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, test } from 'vitest';

import { Session } from '../../wasm/pkg/tools/kvraft_tools.js';
import { simulatorCatalogue } from '../scripts/test/catalogue.mjs';

const path = (name: string) => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const catalogue = await simulatorCatalogue();
const file = path('wasm/pkg/tools/kvraft_tools.d.ts');
const program = ts.createProgram([file], { strict: true, types: [], lib: ['lib.es5.d.ts'] });
const checker = program.getTypeChecker();

const membersOf = (type: ts.Type) => (type.isUnion() ? type.types : [type]);
const wordsOf = (type: ts.Type) => membersOf(type).flatMap((each) => (each.isStringLiteral() ? [each.value] : []));

function declared(name: string): ts.Type {
  const aliases = program.getSourceFile(file)?.statements.filter(ts.isTypeAliasDeclaration);
  const alias = aliases?.find((each) => each.name.text === name);
  if (alias === undefined) throw new Error(`${name} is not declared.`);
  return checker.getTypeAtLocation(alias);
}

/** For each value of the field `tag`, the fields that the type says are never undefined. */
function requiredFields(name: string, tag: string): Map<string, string[]> {
  const isDefined = (field: ts.Symbol) =>
    !checker.isTypeAssignableTo(checker.getUndefinedType(), checker.getTypeOfSymbol(field));
  const required = new Map<string, string[]>();
  for (const member of membersOf(declared(name))) {
    const fields = member.getProperties().filter(isDefined);
    const names = fields.map((field) => field.name);
    const tags = fields.filter((field) => field.name === tag);
    for (const word of tags.flatMap((field) => wordsOf(checker.getTypeOfSymbol(field)))) required.set(word, names);
  }
  return required;
}

function played(json: string): Session {
  const session = Session.play(json);
  session.advance(session.scenario()?.until ?? 5000, 20_000);
  return session;
}

const gallery = path('core/cli/gallery/scenarios');
const lines = ['put x 1', 'append x 2', 'get x', 'get y', 'cas x 0 1', 'put x 1 at 9', 'delete x'];
const runs = readdirSync(gallery, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.json') && !name.endsWith('index.json'))
  .map((name) => readFileSync(`${gallery}/${name}`, 'utf8'))
  .concat(JSON.stringify({ format: 1, steps: [{ at: 1000, do: lines }] }))
  .map(played);

test('the kinds of events and the verbs are those of the core', () => {
  expect(new Set(wordsOf(declared('EventKind')))).toEqual(new Set(catalogue.events));
  expect(new Set(wordsOf(declared('ActionVerb')))).toEqual(new Set(catalogue.verbs));
});

test.each<[string, string, (session: Session) => object[]]>([
  ['ExactEvent', 'kind', (session) => session.events()],
  ['ExactMark', 'kind', (session) => session.marks()],
  ['ExactAction', 'verb', (session) => session.actions()],
  ['ExactAnswer', 'kind', (session) => session.operations().flatMap(({ answer }) => answer ?? [])],
  ['ExactCommand', 'verb', (session) => session.operations().flatMap(({ request }) => request ?? [])],
])('each %s has a declared %s, and the fields that go with it', { timeout: 60_000 }, (name, tag, read) => {
  const required = requiredFields(name, tag);
  const values = runs.flatMap(read);
  const faults = values.flatMap((value) => {
    const word = String(Reflect.get(value, tag));
    const missing = required.get(word)?.filter((field) => Reflect.get(value, field) === undefined);
    return missing?.map((field) => `${word} lacks ${field}`) ?? `${word} is not declared`;
  });
  expect(values.length).toBeGreaterThan(0);
  expect([...new Set(faults)]).toEqual([]);
});

test.each([
  ['ExactAnswer', 'AnswerView', 'kind'],
  ['ExactCommand', 'CommandView', 'verb'],
])('%s has every case of %s', (exact, view, tag) => {
  const list = new RegExp(`interface ${view} \\{[^]*? ${tag}: (.*);`).exec(readFileSync(file, 'utf8'))?.[1] ?? '';
  expect(new Set(requiredFields(exact, tag).keys())).toEqual(new Set(list.match(/[\w-]+/g)));
});
