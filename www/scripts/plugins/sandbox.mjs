// The script of the sandbox in which the reader's code runs. The sandbox can fetch nothing, so the page hands it one
// text with all imports inside, also in development.
import { join } from 'node:path';

import { rolldown } from 'rolldown';

import { CHECKS } from '../build/checks.mjs';
import { www } from '../run.mjs';

const ID = 'virtual:sandbox-script';
const input = join(www, 'src', 'own-raft', 'sandbox', 'inside', 'main.ts');

/** @returns {import('vite').Plugin} */
export function sandbox() {
  return {
    name: 'sandbox',
    resolveId: (id) => (id === ID ? `\0${ID}` : null),
    async load(id) {
      if (id !== `\0${ID}`) return null;
      // The glue of the tools asks for its own address only if it is given no module.
      const define = { 'import.meta.url': '""', 'import.meta.hot': 'undefined' };
      const bundle = await rolldown({ input, platform: 'browser', transform: { define }, checks: CHECKS });
      try {
        // In strict mode, a stack gives the reader's script no access to our functions.
        const { output } = await bundle.generate({ format: 'iife', strict: true, codeSplitting: false, minify: true });
        for (const file of await bundle.watchFiles) this.addWatchFile(file);
        return `export const script = ${JSON.stringify(output[0].code)};`;
      } finally {
        await bundle.close();
      }
    },
  };
}
