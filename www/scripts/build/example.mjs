// Builds www/examples/tabs into www/dist, as a project of a user would: with Vite and the package `kvraft-wasm`.
import { join } from 'node:path';

import { www } from '../run.mjs';
import { CHECKS } from './checks.mjs';
import { buildQuickly, serverScript } from './wasm.mjs';

const FOLDER = join('examples', 'tabs');
const IMPORT = 'kvraft-wasm/server';

/** Build the module of the server and the page first; the page's build empties www/dist. */
export async function buildExample() {
  const { build } = await import('vite');
  await build({
    configFile: false,
    root: join(www, FOLDER),
    base: './',
    logLevel: 'warn',
    resolve: { alias: { [IMPORT]: serverScript } },
    worker: { format: 'es', rolldownOptions: { checks: CHECKS } },
    // Not minified, because people read it.
    build: {
      outDir: join(www, 'dist', FOLDER),
      emptyOutDir: true,
      minify: false,
      modulePreload: false,
      rolldownOptions: { checks: CHECKS },
    },
  });
}

/**
 * For `npm start`: builds the module of the server when somebody opens the example.
 * @returns {import('vite').Plugin}
 */
export function exampleOnDemand() {
  return {
    name: 'example-on-demand',
    resolveId: async (id) => (id === IMPORT && (await buildQuickly('server')) ? serverScript : undefined),
  };
}
