// @module-tag lint
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';

import { BROWSERS } from '../scripts/build/browsers.mjs';
import { root } from '../scripts/run.mjs';
import { checkExempt, LIST } from '../scripts/test/exempt.mjs';
import { checkFormat, checkLints, checkStyles, checkTypes, format } from '../scripts/test/lint.mjs';

const SETTINGS = ['.oxfmtrc.json', '.oxlintrc.json', 'tsconfig.json', 'www/tsconfig.json', 'www/tsconfig.test.json'];
const FLOATING = "import { rm } from 'node:fs/promises';\n\nrm('x');\n";
/** Fails each check: the format, the lints and the types. */
const OLD = `${FLOATING}export function twice(n) { return n * "2" }\n`;

/** A repository with the project's settings. Its first commit has a script, and its second one lists it. */
function repository() {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-lint-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], {
      cwd: folder,
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  const list = (...paths: string[]) => write(LIST, ['# A comment.', ...paths, ''].join('\n'));
  const commit = () => {
    git('add', '--all');
    git('commit', '--no-gpg-sign', '--message', 'change');
  };

  git('init');
  write('.gitignore', 'node_modules\n');
  write('www/old.mjs', OLD);
  for (const path of SETTINGS) copyFileSync(join(root, path), join(folder, path));
  symlinkSync(join(root, 'www', 'node_modules'), join(folder, 'www', 'node_modules'), 'junction');
  commit();
  list('www/old.mjs');
  commit();
  return { folder, git, write, read, list, commit };
}

const PASSED = { ok: true, output: '' };
const failed = (text: string) => ({ ok: false, output: expect.stringContaining(text) });

describe('scripts', () => {
  test('an exempt file passes, also where a new one imports it, and fails each check without its line', async () => {
    const clone = repository();
    clone.write('www/new.mjs', "import { twice } from './old.mjs';\n\nexport const four = twice(2);\n");
    for (const check of [checkFormat, checkLints, checkTypes]) expect(await check(clone)).toMatchObject({ ok: true });
    clone.list();
    for (const check of [checkFormat, checkLints, checkTypes]) expect(await check(clone)).toEqual(failed('old.mjs'));
  });

  test('a floating promise fails in each folder, tests included', async () => {
    const clone = repository();
    const paths = ['core/cli/starters/a.js', 'tests/e2e/a.spec.ts', 'wasm/a.mjs', 'www/scripts/a.mjs', 'www/test/a.ts'];
    for (const path of paths) clone.write(path, FLOATING);
    clone.write('www/src/a.ts', "fetch('x');\n");
    const { ok, output } = await checkLints(clone);
    const floating = output.split('\n').filter((line) => line.includes('no-floating-promises'));
    expect(ok).toBe(false);
    expect(new Set(floating.map((line) => line.split(':')[0]))).toEqual(new Set([...paths, 'www/src/a.ts']));
  });

  test('a bad format fails until it is formatted, and exempt files stay as they are', async () => {
    const clone = repository();
    clone.write('tests/new.cjs', 'exports.a = "a"');
    expect(await checkFormat(clone)).toEqual(failed('tests/new.cjs'));
    await format(clone);
    expect([clone.read('tests/new.cjs'), clone.read('www/old.mjs')]).toEqual(["exports.a = 'a';\n", OLD]);
    expect(await checkFormat(clone)).toEqual(PASSED);
  });

  test('a wrong or missing type fails in a new script, but not in a test', async () => {
    const clone = repository();
    const text = "/** @type {number} */\nexport const n = 'one';\nexport const same = (x) => x;\n";
    for (const path of ['www/scripts/test/new.mjs', 'tests/new.mjs']) clone.write(path, text);
    const { ok, output } = await checkTypes(clone);
    expect(ok).toBe(false);
    expect(output.match(/^\S+ error TS\d+/gm)).toEqual([
      'www/scripts/test/new.mjs(2,14): error TS2322',
      'www/scripts/test/new.mjs(3,22): error TS7006',
    ]);
  });

  test('a new script cannot switch its types off', async () => {
    const clone = repository();
    clone.write('www/new.mjs', '// @ts-nocheck\nexport const same = (x) => x;\n');
    expect(await checkTypes(clone)).toEqual(failed('new.mjs: a comment switches the type checker off'));
  });
});

describe('the list of exempt files', () => {
  test('refuses a missing file and a pattern', () => {
    const clone = repository();
    clone.git('rm', 'www/old.mjs');
    clone.list('www/old.mjs', 'www/*.mjs');
    expect(checkExempt(clone)).toEqual(failed('www/old.mjs does not exist'));
    expect(checkExempt(clone)).toEqual(failed('www/*.mjs does not exist'));
  });

  test('keeps a file that has moved from being formatted', async () => {
    const clone = repository();
    clone.git('mv', 'www/old.mjs', 'www/moved.mjs');
    expect(await format(clone)).toEqual(failed('www/old.mjs does not exist'));
    expect(clone.read('www/moved.mjs')).toBe(OLD);
  });

  test('is checked in a clone without the history', () => {
    const clone = repository();
    clone.git('clone', '--no-local', '--depth=1', '.', 'shallow');
    expect(checkExempt({ folder: join(clone.folder, 'shallow') })).toEqual(PASSED);
  });
});

describe('styles', () => {
  const checked = (path: string, text: string) => {
    const clone = repository();
    clone.write(path, text);
    return checkStyles(clone);
  };
  const inLit = (css: string) => checked('www/src/a.ts', `export const a = css\`\n${css}\n\`;\n`);

  test.each([
    ["a::after { content: 'x' / '' }", 'firefox 125 lacks properties.content.alt_text'],
    ["a::after { content: 'x'; content: var(--x) / '' }", 'firefox 125 lacks properties.content.alt_text'],
    ['a { text-decoration: underline 2px }', 'safari 17.5 lacks properties.text-decoration.includes_thickness'],
    ['a { text-decoration: underline dotted }', 'safari 17.5 lacks properties.text-decoration.includes_color'],
    ['a { user-select: none }', 'safari 17.5 lacks properties.user-select'],
    ['a { b { backdrop-filter: none } }', 'safari 17.5 lacks properties.backdrop-filter'],
    ['a { align-self: anchor-center }', 'edge 123 lacks properties.align-self.anchor-center'],
    ['a { --b: rgb(from red r g b) }', 'firefox 125 lacks types.color.rgb.relative_syntax'],
    ['a { width: 1rcap }', 'firefox 125 lacks types.length.rcap'],
    ['a:open { top: 0 }', 'chrome 123 lacks selectors.open'],
    ['@starting-style { a { top: 0 } }', 'firefox 125 lacks at-rules.starting-style'],
    ['a:is(.b, :has(c)) d { top: 0 }', 'safari does not update :has()'],
    ['a { top 0 }', ''],
  ])('`%s` fails at its line', async (css, fault) => {
    expect(await inLit(css)).toEqual(failed(`www/src/a.ts:2: ${fault}`));
  });

  test('a fallback, a prefix, an optional feature, an interpolation and `@supports` pass', async () => {
    const fallbacks = "content: 'x'; content: 'x' / ''; -webkit-user-select: none; user-select: none";
    expect(await inLit(`a { ${fallbacks}; scrollbar-width: thin; top: \${TOP}px }`)).toEqual(PASSED);
    expect(await inLit('@supports selector(:open) { a:open { top: 0 } }')).toEqual(PASSED);
  });

  test('CSS files and style elements are checked', async () => {
    expect(await checked('www/docs/a.css', 'a:open {}')).toEqual(failed('a.css:1'));
    expect(await checked('www/a.html', '\n<style>a:open {}</style>')).toEqual(failed('a.html:2'));
  });

  test.each(['README.md', 'www/index.html'])('%s names the browsers that are checked', (path) => {
    const text = readFileSync(join(root, path), 'utf8');
    for (const [name, version] of BROWSERS) expect(text).toMatch(new RegExp(`${name}( or \\w+)?\\s${version}`, 'i'));
  });
});
