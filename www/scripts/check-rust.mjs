// Checks what the set-up does not change by itself: the version of an installed Rust, and the system's linker.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { remove } from './files.mjs';
import { ask, root, run, SetupError, which } from './run.mjs';

/** @type {Partial<Record<NodeJS.Platform, string>>} */
const LINKERS = {
  darwin: '  xcode-select --install',
  win32:
    '  winget install Microsoft.VisualStudio.2022.BuildTools --override "--passive --add Microsoft.VisualStudio.Workload.VCTools --includeRecommended"',
};
const LINUX_LINKERS = `  Debian, Ubuntu:  sudo apt-get install build-essential
  Fedora:          sudo dnf install gcc
  Arch:            sudo pacman -S base-devel`;

/** Throws a SetupError with the command that installs what is missing. */
export async function checkRust() {
  checkVersion();
  await checkLinker();
}

function checkVersion() {
  const [, needed = ''] = /^rust-version = "(.*)"/m.exec(readFileSync(join(root, 'Cargo.toml'), 'utf8')) ?? [];
  const [found] = /\d+\.\d+\.\d+/.exec(ask('rustc', ['--version']) ?? '') ?? [];
  if (found !== undefined && found.localeCompare(needed, 'en', { numeric: true }) < 0) {
    const remedy = which('rustup') ? 'Update it: rustup update stable' : 'Install it with rustup: https://rustup.rs';
    throw new SetupError(`This is Rust ${found}; expected ${needed} or later. ${remedy}`);
  }
}

/** Cargo builds a real program, because its settings may name another linker than the system's. */
async function checkLinker() {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-linker-'));
  const manifest = join(folder, 'Cargo.toml');
  writeFileSync(
    manifest,
    'package = { name = "empty", edition = "2024" }\nbin = [{ name = "empty", path = "main.rs" }]\n[workspace]',
  );
  writeFileSync(join(folder, 'main.rs'), 'fn main() {}');
  const args = ['build', '--quiet', '--manifest-path', manifest, '--target-dir', folder];
  const { ok, output } = await run('cargo', args, { quiet: true });
  remove(folder);
  if (!ok && /\blink(er|ing with) `/.test(output)) {
    const remedy = LINKERS[process.platform] ?? LINUX_LINKERS;
    throw new SetupError(`${output.trim()}\n\nRust needs the system's linker. Install it:\n${remedy}`);
  }
}
