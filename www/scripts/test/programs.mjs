// Other people's programs that the tests need. A suitable one on the PATH is used before one is installed.
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { programIn, targetFolder } from '../cargo.mjs';
import { ask, must, say, which } from '../run.mjs';

/**
 * Finds a program that runs and is new enough.
 * @param {string} name its name on the PATH, or its path
 * @param {string} oldest the oldest suitable version, such as `0.13`
 * @param {string[]} [args] the arguments that make it print its version
 * @returns {string | undefined} its path
 */
export function suitable(name, oldest, args = ['--version']) {
  const path = which(name);
  const version = path && ask(path, args)?.match(/\d+(?:\.\d+)+/)?.[0];
  return version && version.localeCompare(oldest, 'en', { numeric: true }) >= 0 ? path : undefined;
}

/**
 * A suitable program on the PATH, or else one that cargo compiles, unoptimised, and that stays for the next run.
 * @param {{ name: string, oldest: string, version: string, flags?: string[] }} crate
 * `name` is also that of its program; `version` and `flags` are for `cargo install`
 * @param {string} [folder] where compiled programs stay; by default in cargo's target folder
 * @returns {Promise<string>} its path
 */
export async function cargoProgram({ name, oldest, version, flags = [] }, folder) {
  const onPath = suitable(name, oldest);
  if (onPath !== undefined) return onPath;
  folder ??= join(targetFolder(), 'programs');
  const kept = programIn(join(folder, 'bin'), name);
  if (suitable(kept, version) !== undefined) return kept;
  say(`Set-up: ${name} ${version}, compiled by cargo (a few minutes, once) …`);
  const args = ['install', name, '--version', version, '--locked', '--debug', '--force', '--root', folder, ...flags];
  await must('cargo', args, { env: { CARGO_PROFILE_DEV_DEBUG: '0' } });
  return kept;
}

/**
 * A suitable program on the PATH, or else conda-forge's, which micromamba installs and which stays for the next run.
 * @param {{ name: string, oldest: string, version: string, versionArgs?: string[] }} program
 * @param {string} folder where an installed program stays
 * @returns {Promise<((args: string[], cwd: string) => Promise<string>) | undefined>} runs it; undefined without either
 */
export async function condaProgram({ name, oldest, version, versionArgs }, folder) {
  const onPath = suitable(name, oldest, versionArgs);
  if (onPath !== undefined) return (args, cwd) => must(onPath, args, { cwd });
  if (!which('micromamba')) return undefined;
  const prefix = ['--prefix', join(folder, version)];
  if (!existsSync(join(folder, version, 'bin', name))) {
    say(`Set-up: ${name} ${version}, from conda-forge (a minute or two, once) …`);
    await must('micromamba', ['create', '--yes', ...prefix, '--channel', 'conda-forge', `${name}=${version}`]);
  }
  return (args, cwd) => must('micromamba', ['run', ...prefix, name, ...args], { cwd });
}

/** @returns {Promise<string>} the path of mdBook */
export function mdbook() {
  return cargoProgram({ name: 'mdbook', oldest: '0.5', version: '0.5.4', flags: ['--no-default-features'] });
}

/** @returns {Promise<string>} the path of wasm-pack */
export function wasmPack() {
  return cargoProgram({ name: 'wasm-pack', oldest: '0.13', version: '0.15.0' });
}
