// @module-tag tools
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { www } from '../scripts/run.mjs';
import { setUp } from '../scripts/setup.mjs';

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'kvraft-setup-'))));
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

test.skipIf(process.platform === 'win32')('an old Rust is named, with the command that updates it', async () => {
  for (const name of ['rustc', 'rustup'])
    writeFileSync(join(folder, name), '#!/bin/sh\necho rustc 1.85.0', { mode: 0o755 });
  vi.stubEnv('PATH', folder + delimiter + process.env['PATH']);
  await expect(setUp(['rust'])).rejects.toThrow(/Rust 1\.85\.0; expected 1\.\d+ or later.*rustup update stable/);
});

test('a missing linker is named, with the command that installs it', async () => {
  await setUp(['rust']);
  vi.stubEnv('RUSTFLAGS', '-Clinker=missing-cc');
  await expect(setUp(['rust'])).rejects.toThrow(/missing-cc.*needs the system's linker.*install/s);
});

test('every command names an old Node, with the command that installs another', () => {
  const old = join(folder, 'old.cjs');
  writeFileSync(old, "Object.defineProperty(process.versions, 'node', { value: '24.11.0' })");
  const { scripts } = JSON.parse(readFileSync(join(www, 'package.json'), 'utf8'));
  for (const line of Object.values<string>(scripts)) {
    const args = ['--require', old, ...line.split(' ').slice(1)];
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: www, encoding: 'utf8', timeout: 20_000 });
    expect([status, stderr]).toEqual([1, expect.stringMatching(/Node 24\.11\.0; expected.*nvm install/s)]);
  }
});
