// The packages of the workspace, and the places where cargo writes.
import { join } from 'node:path';

import { ask, root } from './run.mjs';

/** The packages with native tests. Their dependencies have the same features as in a plain `cargo test`. */
export const TESTED = ['--workspace', '--exclude=kvraft-peers', '--exclude=kvraft-bind', '--exclude=kvraft-wasm'];

/** Those of them that compile neither the debugger nor the command. */
export const MAIN = ['kvraft-engine', 'kvraft-sim', 'kvraft-engine-tests'].map((name) => `--package=${name}`);

/** @returns {{ target_directory?: string, packages?: { name: string, targets: { name: string, kind: string[] }[] }[] }} */
function metadata() {
  return JSON.parse(ask('cargo', ['metadata', '--no-deps', '--format-version', '1']) ?? '{}');
}

export function targetFolder() {
  return metadata().target_directory ?? join(root, 'target');
}

/** The names of the test programs of `TESTED`, for cargo's `--test`. */
export function testPrograms() {
  const packages = (metadata().packages ?? []).filter(({ name }) => !TESTED.includes(`--exclude=${name}`));
  return packages.flatMap(({ targets }) => targets.filter(({ kind }) => kind.includes('test')).map(({ name }) => name));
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
