// @module-tag tools
// The README of the package `kvraft-wasm` names all that a program can call.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string) => readFileSync(new URL(`../../wasm/${path}`, import.meta.url), 'utf8');
const readme = read('package/README.md');
const declarations = read('pkg/tools/kvraft_tools.d.ts');
const session = declarations.split('export class Session {')[1]?.split('\n}')[0] ?? '';

test.each([
  ['class and function', declarations.matchAll(/^export (?:class|function) (\w+)/gm)],
  ['method of Session', session.matchAll(/^ {4}(?:static )?(?!free|constructor)(\w+)\(/gm)],
])('the README names each %s', (_, found) => {
  const names = [...found].map(([, name]) => name);
  expect(names.length).toBeGreaterThan(30);
  expect(names.filter((name) => !new RegExp(`\`(Session\\.)?${name}\``).test(readme))).toEqual([]);
});
