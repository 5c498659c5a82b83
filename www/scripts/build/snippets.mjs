// Puts the JavaScript files that the crate `wasm` imports into the script of a module, so that a module is two files.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { remove } from '../files.mjs';

/** How wasm-bindgen imports such a file. Each file exports one constant, and imports nothing. */
const IMPORT = /^import \{ (\w+) \} from '(\.\/snippets\/[^']+)';$/gm;

/** @param {string} script the path of the script that wasm-bindgen has written */
export function inlineSnippets(script) {
  const folder = dirname(script);
  const text = readFileSync(script, 'utf8').replaceAll(IMPORT, (_, name, path) => {
    const source = readFileSync(join(folder, path), 'utf8').replace(`export const ${name} =`, 'return');
    return `const ${name} = (() => {\n${source}})();`;
  });
  if (text.includes('./snippets/')) throw new Error(`${script} imports a snippet in an unknown form.`);
  writeFileSync(script, text);
  remove(join(folder, 'snippets'));
}
