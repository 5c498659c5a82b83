// The declarations that the last release has as source files, for the checks of the promise that programs keep working.
// Those that only a compiler knows are stored in tests/released.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { ask, must, SetupError } from '../run.mjs';

/** The newest commit that counts as released. It kept all that the earlier ones had. */
export const RELEASED = 'fa72ebe4';

/**
 * Unpacks those files of that commit into a folder that lasts as long as this process.
 * @returns {Promise<string>} the folder
 */
export async function releasedTree() {
  if (!hasCommit(RELEASED)) {
    throw new SetupError(`This clone lacks the released commit ${RELEASED}. Fetch it: git fetch --unshallow`);
  }
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-released-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  await unpack(RELEASED, ['www/src/embed', 'www/package', 'wasm/package'], folder);
  return folder;
}

/** @param {string} commit */
export function hasCommit(commit) {
  return ask('git', ['cat-file', '-t', commit]) === 'commit';
}

/**
 * Writes these files and folders of a commit into `folder`.
 * @param {string} commit
 * @param {string[]} paths
 * @param {string} folder
 */
export async function unpack(commit, paths, folder) {
  const archive = join(folder, 'files.tar');
  await must('git', ['archive', '--output', archive, commit, ...paths]);
  await must('tar', ['-xf', archive, '-C', folder]);
}
