// Reads commands from the README and the manual, so that tests run them as they are written.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { root } from '../run.mjs';

/**
 * The `sh` blocks of a chapter, each as its lines.
 * @param {string} file below the top of the repository
 * @param {string} title the beginning of a heading of the second level
 */
export function shellBlocks(file, title) {
  const chapters = readFileSync(join(root, file), 'utf8').replaceAll('\r\n', '\n').split('\n## ');
  const chapter = chapters.find((text) => text.startsWith(title)) ?? '';
  return [...chapter.matchAll(/^```sh\n(.*?)\n```$/gms)].map(([, block = '']) => block.split('\n'));
}
