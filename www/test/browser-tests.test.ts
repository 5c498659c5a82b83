// @module-tag tools
/** No test in a browser escapes the check for uncaught errors of tests/e2e/uncaught.ts. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import { root } from '../scripts/run.mjs';
import { filesOf } from '../scripts/test/exempt.mjs';

const matching = (pattern: RegExp): string[] =>
  filesOf(root, ['tests/e2e/*.ts', 'tests/embed/*.ts']).filter((path) =>
    pattern.test(readFileSync(join(root, path), 'utf8')),
  );

test('only the fixture takes `test` from Playwright', () => {
  const direct = /^(import|export) (?!type )(\{[^}]*\btest\b[^}]*\}|[\w*][^;]*) from '@?playwright\/test'/m;
  expect(matching(direct)).toEqual(['tests/e2e/uncaught.ts']);
});

test('each context that a test makes is passed to `uncaught.watch`', () => {
  expect(matching(/browser\.newPage\(|(?<!watch\(await [\w.]+)\.(newContext|launchPersistentContext)\(/i)).toEqual([]);
});
