// The editor begins with the same JavaScript starter as `kvraft-lab node --starter javascript`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { root } from '../run.mjs';

const ID = 'virtual:javascript-starter';
const file = join(root, 'core', 'cli', 'starters', 'raft.mjs');

/** @returns {import('vite').Plugin} */
export function starter() {
  return {
    name: 'starter',
    resolveId: (id) => (id === ID ? `\0${ID}` : null),
    load(id) {
      if (id !== `\0${ID}`) return null;
      this.addWatchFile(file);
      return `export const starter = ${JSON.stringify(readFileSync(file, 'utf8').replaceAll('\r\n', '\n'))};`;
    },
  };
}
