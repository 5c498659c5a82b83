// The declarations that the last release has as source files, for the checks of the promise that programs keep working.
// Those that only a compiler knows are stored in tests/released.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { remove } from '../files.mjs';
import { ask, must, SetupError } from '../run.mjs';

/** The newest commit that counts as released. It kept all that the earlier ones had. */
export const RELEASED = '4fbf2b20';
/** The commit of each release whose engine tests/upgrades links. */
export const ENGINES = { '0.1.3': '07e2e038', '0.1.4': 'fa72ebe4', '0.1.5': 'b55bf43f', '0.1.6': '4fbf2b20' };

/**
 * Unpacks those files of the newest release into a folder that lasts as long as this process.
 * @returns {Promise<string>} the folder
 */
export async function releasedTree() {
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-released-'));
  process.on('exit', () => remove(folder));
  await unpack(RELEASED, ['www/src/embed', 'www/package', 'wasm/package'], folder);
  return folder;
}

/**
 * Writes these files and folders of a commit into `folder`.
 * @param {string} commit
 * @param {string[]} paths
 * @param {string} folder
 */
export async function unpack(commit, paths, folder) {
  if (ask('git', ['cat-file', '-t', commit]) !== 'commit') {
    throw new SetupError(`This copy lacks the released commit ${commit}. In a shallow clone: git fetch --unshallow`);
  }
  const archive = join(folder, 'files.tar');
  await must('git', ['archive', '--output', archive, commit, ...paths]);
  await must('tar', ['-xf', archive, '-C', folder]);
}
