// npm --prefix www run bindings
// Builds wasm/pkg, the npm package `kvraft-wasm`: the core for JavaScript programs. Its archive goes to www/dist.
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { copy } from '../files.mjs';
import { root, say, www } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { describe, pack } from './archive.mjs';
import { buildServer, buildTools, pkg, toolsFile } from './wasm.mjs';

export const ARCHIVE = join(www, 'dist', 'kvraft-wasm.tgz');

/** The classes have `[Symbol.dispose]`, which a project for an earlier standard does not know. */
const LIBRARY = '/// <reference lib="esnext.disposable" />\n';

/** wasm-bindgen passes every string through this function. Without a check, a number makes the module trap. */
const PASSES_STRING = /^function passStringToWasm0\(arg,.*\n/m;
const CHECKS_STRING = `    if (typeof arg?.valueOf() !== 'string') throw new TypeError('An argument must be a string, not ' + typeof arg + '.');\n`;

/** Makes wasm/pkg the package. The modules of the tools and of the server must be built. */
export function layOutBindings() {
  const source = join(root, 'wasm', 'package');
  copy(source, pkg);
  describe(pkg, join(source, 'package.json'));
  // The main module is that of the tools, under the names that programs know.
  const read = (/** @type {string} */ path) => readFileSync(join(pkg, path), 'utf8');
  copyFileSync(toolsFile, join(pkg, 'kvraft_wasm_bg.wasm'));
  const script = read('tools/kvraft_tools.js').replaceAll(/kvraft_tools(?=_bg\.wasm|\.d\.ts)/g, 'kvraft_wasm');
  writeFileSync(join(pkg, 'kvraft_wasm.js'), script.replace(PASSES_STRING, `$&${CHECKS_STRING}`));
  writeFileSync(join(pkg, 'kvraft_wasm.d.ts'), LIBRARY + read('tools/kvraft_tools.d.ts'));
  const types = 'server/kvraft_server.d.ts';
  writeFileSync(join(pkg, types), LIBRARY + read(types).replace(LIBRARY, ''));
}

/** Packs wasm/pkg as `layOutBindings` has left it. */
export async function packBindings(archive = ARCHIVE) {
  mkdirSync(dirname(archive), { recursive: true });
  await pack(pkg, archive);
}

if (process.argv[1] === import.meta.filename) {
  await setUpOrExit(FOR_PAGE);
  if ((await Promise.all([buildTools(), buildServer()])).includes(false)) process.exit(1);
  layOutBindings();
  await packBindings();
  say(`${ARCHIVE}: the package kvraft-wasm; its README.md has a program to begin with`);
}
