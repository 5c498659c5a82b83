// Tells whether the sources of a build have changed.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @param {string[]} paths files and folders
 * @returns {string} a hash of their paths and contents
 */
export function digestOf(paths) {
  const hash = createHash('sha256');
  for (const path of paths) {
    hash.update(`\0${path}\0`);
    // An editor's temporary file can be gone, or be a link to nothing.
    const found = statSync(path, { throwIfNoEntry: false });
    if (found?.isDirectory()) hash.update(digestOf(readdirSync(path).map((name) => join(path, name))));
    if (found?.isFile()) hash.update(readFileSync(path));
  }
  return hash.digest('hex').slice(0, 16);
}
