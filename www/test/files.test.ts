// @module-tag tools
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

import { copy, remove } from '../scripts/files.mjs';
import { www } from '../scripts/run.mjs';

let folder = '';
const at = (path: string): string => join(folder, path);

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kvraft 文件 '));
  mkdirSync(at('from/inner'), { recursive: true });
  writeFileSync(at('from/inner/file'), 'new');
});
afterEach(() => remove(folder));

test('a copy replaces files of the same name, and keeps other files', () => {
  mkdirSync(at('to/inner'), { recursive: true });
  for (const name of ['file', 'other']) writeFileSync(at(`to/inner/${name}`), 'old');
  copy(at('from'), at('to'));
  copy(at('from/inner/file'), at('missing/file'));
  const texts = ['to/inner/file', 'to/inner/other', 'missing/file'].map((path) => readFileSync(at(path), 'utf8'));
  expect(texts).toEqual(['new', 'old', 'new']);
});

test('a link is removed without its target, also if the target is missing', () => {
  mkdirSync(at('links'));
  for (const name of ['link', 'links/link', 'dangling']) symlinkSync(at('from'), at(name), 'junction');
  for (const name of ['link', 'links', 'missing']) remove(at(name));
  expect(existsSync(at('from/inner/file'))).toBe(true);
  for (const name of ['from', 'dangling']) remove(at(name));
  expect(readdirSync(folder)).toEqual([]);
});

test("the scripts of `start`, `build` and the first level do not use Node's cpSync and rmSync", () => {
  const scripts = new Set(
    ['start', 'build/build', 'test/test', 'test/steps', 'test/step-process', 'test/runners']
      .map((name) => join(www, 'scripts', `${name}.mjs`))
      .concat(join(www, 'vite.config.ts')),
  );
  for (const script of scripts) {
    // The runner also imports the steps of the later levels.
    if (script.startsWith(join(www, 'scripts', 'test'))) continue;
    for (const [, path = ''] of readFileSync(script, 'utf8').matchAll(/^import .* from '(\..*\.mjs)';$/gm))
      scripts.add(join(script, '..', path));
  }
  expect(scripts).toContain(join(www, 'scripts', 'setup.mjs'));
  expect([...scripts].filter((script) => /\b(cp|rm)Sync\(/.test(readFileSync(script, 'utf8')))).toEqual([]);
});
