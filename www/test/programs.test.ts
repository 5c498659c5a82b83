// @module-tag tools
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';

import { goEnv } from '../scripts/test/go.mjs';
import { cargoProgram, mdbook, suitable, wasmPack } from '../scripts/test/programs.mjs';

const CRATE = { name: 'tool', oldest: '0.13', version: '0.15.0', flags: ['--no-default-features'] };
let folder = '';

function standIn(name: string, script: string): string {
  const path = join(folder, name);
  writeFileSync(path, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return path;
}

describe.skipIf(process.platform === 'win32')('with only stand-ins on the PATH', () => {
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'kvraft-programs-'));
    mkdirSync(join(folder, 'bin'));
    vi.stubEnv('PATH', folder);
    standIn('cargo', 'echo "$@" >> "$0.log"');
  });

  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  test.each([
    ['echo tool 0.13.0', true],
    ['echo tool v0.100.2', true],
    ['echo tool 1.0', true],
    ['echo tool 0.9.1', false],
    ['echo tool', false],
    ['echo tool 0.13.0; exit 1', false],
  ])('a program that runs `%s` is at least 0.13: %s', (script, isSuitable) => {
    const path = standIn('tool', script);
    expect(suitable('tool', '0.13')).toBe(isSuitable ? path : undefined);
  });

  test('wasm-pack, mdBook and Go are not installed if they are there', async () => {
    const paths = [standIn('wasm-pack', 'echo wasm-pack 0.13.1'), standIn('mdbook', 'echo mdbook v0.5.0')];
    standIn('go', 'if [ "$1" = version ]; then echo go version go1.27.0 linux/amd64; else echo /its/root; fi');
    expect([await wasmPack(), await mdbook()]).toEqual(paths);
    expect(await goEnv()).toMatchObject({ GOROOT: '/its/root' });
    expect(existsSync(join(folder, 'cargo.log'))).toBe(false);
  });

  test('a program is compiled only while the kept one is outdated', async () => {
    standIn('tool', 'echo tool 0.12.1');
    for (const version of ['0.14.0', '0.15.0']) {
      const kept = standIn('bin/tool', `echo tool ${version}`);
      expect(await cargoProgram(CRATE, folder)).toBe(kept);
      expect(readFileSync(join(folder, 'cargo.log'), 'utf8')).toBe(
        `install tool --version 0.15.0 --locked --debug --force --root ${folder} --no-default-features\n`,
      );
    }
  });

  test('a failed compilation is reported with its output', async () => {
    standIn('cargo', 'echo no linker; exit 1');
    await expect(cargoProgram(CRATE, folder)).rejects.toThrow(/no linker.*cargo install tool/s);
  });
});
