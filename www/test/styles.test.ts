import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

test('each `user-select` has the prefix that Safari needs beside it', () => {
  const folder = new URL('../src/', import.meta.url);
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(ts|css)$/.test(name));
  const count = (name: string, pattern: RegExp) => readFileSync(new URL(name, folder), 'utf8').match(pattern)?.length;
  expect(names.filter((name) => count(name, /(?<!-)user-select/g) !== count(name, /-webkit-user-select/g))).toEqual([]);
});
