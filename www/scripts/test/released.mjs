// The declarations that the last release has as source files, for the checks of the promise that programs keep working.
// Those that only a compiler knows are stored in tests/released.
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { ask, must, root, SetupError } from '../run.mjs';

/** The newest commit that counts as released. It kept all that the earlier ones had. */
export const RELEASED = '6809d73f';

/** @type {Promise<string> | undefined} */
let unpacking;

/**
 * A folder with those files of that commit. It is below `target`, and stays for the next run.
 * @returns {Promise<string>}
 */
export function releasedTree() {
  unpacking ??= unpack(join(root, 'target', 'released', RELEASED));
  return unpacking;
}

/**
 * @param {string} folder
 * @returns {Promise<string>} the folder
 */
async function unpack(folder) {
  if (existsSync(folder)) return folder;
  if (ask('git', ['cat-file', '-t', RELEASED]) !== 'commit') {
    throw new SetupError(`This clone lacks the released commit ${RELEASED}. Fetch it: git fetch --unshallow`);
  }
  // Under another name first, so that an interrupted run leaves no half of a tree.
  const partial = `${folder}.partial`;
  rmSync(partial, { recursive: true, force: true });
  mkdirSync(partial, { recursive: true });
  const archive = `${partial}.tar`;
  await must('git', ['archive', '--output', archive, RELEASED, 'www/src/embed', 'www/package', 'wasm/package']);
  await must('tar', ['-xf', archive, '-C', partial]);
  rmSync(archive);
  renameSync(partial, folder);
  return folder;
}
