// Writes our files into a folder of someone else. A list in that folder says which files are ours, so that a later
// version can replace them. No other file is ever changed, and neither is one of ours that someone has edited.
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** It has the SHA-256 of each file that was written, by its path. */
export const LIST = 'kvraft-files.json';

/** @typedef {ReadonlyMap<string, string | Uint8Array>} Files by their paths in the folder, with `/` */

/** @param {string | Uint8Array} content */
const digestOf = (content) => createHash('sha256').update(content).digest('hex');

/**
 * The digest of a file; undefined if nothing is there, and empty for anything but an ordinary file.
 * @param {string} path
 */
function digestAt(path) {
  try {
    const found = lstatSync(path, { throwIfNoEntry: false });
    return found && (found.isFile() ? digestOf(readFileSync(path)) : '');
  } catch {
    return '';
  }
}

/**
 * What was written last time. Undefined if another file has the list's name.
 * @param {string} folder
 * @returns {Map<string, unknown> | undefined}
 */
function listIn(folder) {
  const path = join(folder, LIST);
  const digest = digestAt(path);
  if (digest === undefined) return new Map();
  try {
    const { format, files } = JSON.parse(readFileSync(path, 'utf8'));
    const isInside = (/** @type {string} */ name) => name.split(/[\\/]/).every((part) => /^\w[\w.-]*$/.test(part));
    return format === 1 && digest !== ''
      ? new Map(Object.entries(files).filter(([name]) => isInside(name)))
      : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The names under which the folder has something that is not ours.
 * @param {string} folder
 * @param {Files} files
 * @returns {string[]}
 */
export function takenNames(folder, files) {
  const list = listIn(folder);
  const isTaken = (/** @type {[string, string | Uint8Array]} */ [name, content]) =>
    ![undefined, list?.get(name), digestOf(content)].includes(digestAt(join(folder, name)));
  return [...(list === undefined ? [LIST] : []), ...[...files].filter(isTaken).map(([name]) => name)];
}

/**
 * Writes the files, and removes those of an earlier version. None of their names may be taken.
 * @param {string} folder
 * @param {Files} files
 */
export function writeOwnFiles(folder, files) {
  const earlier = listIn(folder) ?? new Map();
  for (const [name, content] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  for (const [name, digest] of earlier) {
    if (!files.has(name) && digest !== '' && digestAt(join(folder, name)) === digest) unlinkSync(join(folder, name));
  }
  const digests = Object.fromEntries([...files].map(([name, content]) => [name, digestOf(content)]));
  writeFileSync(join(folder, LIST), `${JSON.stringify({ format: 1, files: digests }, null, 2)}\n`);
}
