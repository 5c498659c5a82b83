// The packages of the workspace, and the places where cargo writes.
import { join } from 'node:path';

import { ask, root } from './run.mjs';

/** The packages with native tests. Their dependencies have the same features as in a plain `cargo test`. */
export const TESTED = ['--workspace', '--exclude=kvraft-peers', '--exclude=kvraft-bind', '--exclude=kvraft-wasm'];

/** Cargo's arguments that build `kvraft-lab` from the libraries that those tests use. */
export const BUILD_COMMAND = ['test', ...TESTED, '--test', 'guides', '--no-run'];

/** Those of them whose test programs run at the first level. They compile neither the debugger nor the command. */
export const MAIN = ['kvraft-engine', 'kvraft-engine-tests'].map((name) => `--package=${name}`);

/** @typedef {{ name: string, kind: string[], src_path: string }} Target */

/** @returns {{ target_directory?: string, packages?: { name: string, targets: Target[] }[] }} */
function metadata() {
  return JSON.parse(ask('cargo', ['metadata', '--no-deps', '--format-version', '1']) ?? '{}');
}

export function targetFolder() {
  return metadata().target_directory ?? join(root, 'target');
}

/**
 * Cargo's options `--test` for the test programs of `MAIN`, or for the others of `TESTED`.
 * @param {'main' | 'others'} which
 */
export function testPrograms(which) {
  const tested = (metadata().packages ?? []).filter(({ name }) => !TESTED.includes(`--exclude=${name}`));
  const packages = tested.filter(({ name }) => MAIN.includes(`--package=${name}`) === (which === 'main'));
  const targets = packages.flatMap((each) => each.targets).filter(({ kind }) => kind.includes('test'));
  return targets.map(({ name }) => `--test=${name}`);
}

/** The test programs of the workspace, each with the path of its first file. */
export function testTargets() {
  return (metadata().packages ?? []).flatMap(({ targets }) => targets).filter(({ kind }) => kind.includes('test'));
}

/**
 * @param {string} folder
 * @param {string} name
 */
export function programIn(folder, name) {
  return join(folder, process.platform === 'win32' ? `${name}.exe` : name);
}

/**
 * The path of the program `kvraft-lab`, once it is built.
 * @param {'debug' | 'release'} profile
 */
export function commandFile(profile = 'debug') {
  return programIn(join(targetFolder(), profile), 'kvraft-lab');
}
