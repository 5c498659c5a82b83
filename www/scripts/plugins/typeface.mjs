// Publishes the licence of the page's typeface with the page, as that licence asks.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { www } from '../run.mjs';

/** @returns {import('vite').Plugin} */
export function typeface() {
  return {
    name: 'typeface',
    generateBundle() {
      const source = readFileSync(join(www, 'node_modules', '@fontsource-variable', 'inter', 'LICENSE'));
      this.emitFile({ type: 'asset', fileName: 'assets/inter-licence.txt', source });
    },
  };
}
