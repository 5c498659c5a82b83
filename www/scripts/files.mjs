// Copies and removes files in the same way on every system and with every Node. Imports only node: modules, because it
// must work before `npm ci`.
//
// Node's own functions for this have faults in some versions of 22 and 24:
// - On Windows, `cpSync` and `rmSync` crash or do nothing if a path has a letter outside ASCII (nodejs/node#54476, #61067).
// - `rmSync` refuses a link to a folder.
import { copyFileSync, lstatSync, mkdirSync, readdirSync, rmdirSync, statSync, unlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Copies a file, or a folder with all that it contains. Files of the same name are replaced.
 * @param {string} from
 * @param {string} to
 */
export function copy(from, to) {
  if (statSync(from).isDirectory()) {
    mkdirSync(to, { recursive: true });
    for (const name of readdirSync(from)) copy(join(from, name), join(to, name));
  } else {
    mkdirSync(dirname(to), { recursive: true });
    copyFileSync(from, to);
  }
}

/**
 * Removes a file, a link, or a folder with all that it contains. The path may be missing. The target of a link stays.
 * @param {string} path
 */
export function remove(path) {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory()) {
    for (const name of readdirSync(path)) remove(join(path, name));
    rmdirSync(path);
  } else if (found !== undefined) {
    unlinkSync(path);
  }
}
