// @module-tag tools
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { copyFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { beforeEach, expect, test, vi } from 'vitest';

import { keptFile } from '../scripts/test/kept-file.mjs';

let top = '';
const source = (): string => join(top, 'sources', 'deep', 'a.go');
const build = (path: string): Promise<void> => copyFile(source(), path);
const kept = (write = build): Promise<string> =>
  keptFile({ folder: join(top, 'kept'), name: 'module', inputs: [join(top, 'sources')] }, write);

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), 'kvraft-kept-'));
  mkdirSync(dirname(source()), { recursive: true });
  writeFileSync(source(), 'one');
  return () => rmSync(top, { recursive: true });
});

test('callers at the same time and later share one build', async () => {
  const write = vi.fn(build);
  const paths = await Promise.all([kept(write), kept(write)]);
  expect(paths).toEqual([await kept(write), await kept(write)]);
  expect(write).toHaveBeenCalledOnce();
});

test('an edit causes a new build, which removes old files', async () => {
  const old = await kept();
  utimesSync(dirname(old), 0, 0);
  writeFileSync(source(), 'two');
  expect(readFileSync(await kept(), 'utf8')).toBe('two');
  expect(existsSync(old)).toBe(false);
});

test('a build is not kept if its sources change meanwhile', async () => {
  const editAndBuild = (path: string): Promise<void> => {
    writeFileSync(source(), 'two');
    return build(path);
  };
  await expect(kept(editAndBuild)).rejects.toThrow('changed during its build');
  writeFileSync(source(), 'one');
  expect(readFileSync(await kept(), 'utf8')).toBe('one');
});

test('the claim of a dead process expires', async () => {
  const path = await kept();
  renameSync(path, `${path}.claim`);
  utimesSync(`${path}.claim`, 0, 0);
  expect(readFileSync(await kept(), 'utf8')).toBe('one');
});
