// The files of the last release, from the git history.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { remove } from '../files.mjs';
import { ask, must, root, SetupError } from '../run.mjs';

/** The commit of the last release, 0.2.0. */
export const RELEASED = '121dccf3';
/** Where its files are unpacked. tests/upgrades names this folder, too. */
export const RELEASED_TREE = join(root, 'target', 'released', 'last');
const PATHS = ['Cargo.toml', 'README.md', 'core', 'wasm/package', 'www/package', 'www/docs/en'];

export async function unpackRelease() {
  if (ask('git', ['cat-file', '-t', RELEASED]) !== 'commit') {
    throw new SetupError(`This copy lacks the released commit ${RELEASED}. In a shallow clone: git fetch --unshallow`);
  }
  remove(RELEASED_TREE);
  mkdirSync(RELEASED_TREE, { recursive: true });
  const archive = join(RELEASED_TREE, 'files.tar');
  await must('git', ['archive', '--output', archive, RELEASED, ...PATHS]);
  await must('tar', ['-xf', archive, '-C', RELEASED_TREE]);
}
