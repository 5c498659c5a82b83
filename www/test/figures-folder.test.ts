import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterEach, beforeEach, expect, test } from 'vitest';

import { writeFigures } from '../scripts/build/figures.mjs';

const element = (version: string) =>
  new Map([
    ['kvraft-lab.js', version],
    [`assets/${version}.js`, version],
  ]);

let folder = '';
const read = (name: string) => readFileSync(join(folder, name), 'utf8');
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'figures-'))));
afterEach(() => rmSync(folder, { recursive: true }));

test('a later version replaces our files, and keeps the teacher’s', () => {
  writeFileSync(join(folder, 'notes.md'), 'mine');
  expect(writeFigures(folder, element('one'))).toBe(true);
  expect(read('sample.html')).toContain('<script defer src="kvraft-lab.auto.js">');
  writeFileSync(join(folder, 'sample.html'), 'edited');
  for (const version of ['two', 'three']) expect(writeFigures(folder, element(version))).toBe(false);
  expect(['notes.md', 'sample.html', 'kvraft-lab.js'].map(read)).toEqual(['mine', 'edited', 'three']);
  expect(readdirSync(join(folder, 'assets'))).toEqual(['three.js']);
});

test.each(['kvraft-lab.js', 'kvraft-files.json', 'assets'])(
  'nothing is written beside the teacher’s own file %s',
  (name) => {
    writeFileSync(join(folder, name), 'mine');
    expect(() => writeFigures(folder, element('one'))).toThrow(name);
    expect([readdirSync(folder), read(name)]).toEqual([[name], 'mine']);
  },
);

test.skipIf(process.platform === 'win32')('nothing is written through a link to another file', () => {
  symlinkSync('elsewhere.js', join(folder, 'kvraft-lab.js'));
  expect(() => writeFigures(folder, element('one'))).toThrow('kvraft-lab.js');
  expect(existsSync(join(folder, 'elsewhere.js'))).toBe(false);
});

test('a list of format 1 is read', () => {
  const digest = '7692c3ad3540bb803c020b3aee66cd8887123234ea0c6e7143c0add73ff431ed';
  writeFileSync(join(folder, 'kvraft-lab.js'), 'one');
  writeFileSync(join(folder, 'kvraft-files.json'), `{ "format": 1, "files": { "kvraft-lab.js": "${digest}" } }`);
  writeFigures(folder, element('two'));
  expect(read('kvraft-lab.js')).toBe('two');
});
