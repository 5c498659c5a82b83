// Makes the first core: the page's core without the code and the texts that first-visits.mjs does not reach. The page
// starts on it, and fetches the whole core meanwhile (src/engine/deferred-core.ts). A visit that needs other code only
// fetches the whole core sooner.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { firstVisits } from './first-visits.mjs';
import { root, www } from '../run.mjs';
import { isFrom, linkedFile, optimise, pkg, rewrite, stampOf, wasmFile } from './wasm.mjs';

const folder = join(pkg, 'first');
export const firstFile = join(folder, 'kvraft_first.wasm');
const rewriter = join(root, 'wasm', 'bind', 'src', 'rewrite');
/** The core must take the page's paths in Node too: it finds the global object by these names, and frees no session. */
const AS_IN_THE_PAGE = 'const self = globalThis, window = globalThis, global = undefined, FinalizationRegistry = undefined;';

/** Writes the first core, unless it is up to date. */
export async function buildFirstCore() {
  const isOptimised = existsSync(linkedFile);
  const whole = isOptimised ? linkedFile : wasmFile;
  const scripts = ['first-core.mjs', 'first-visits.mjs'].map((name) => join(www, 'scripts', 'build', name));
  const sources = [whole, ...scripts, ...readdirSync(rewriter).map((name) => join(rewriter, name))];
  const made = sources.reduce((hash, file) => hash.update(readFileSync(file)), createHash('sha256')).digest('hex');
  if (isFrom(folder, made)) return;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);

  const [probed, reached] = [join(folder, 'probed.wasm'), join(folder, 'reached')];
  must(await rewrite('probe', whole, probed));
  const wanted = await visit(probed);
  const words = Object.entries(wanted.exports).filter(([name]) => name.startsWith('reached '));
  const bits = Buffer.alloc(4 * words.length);
  for (const [name, { value }] of words) bits.writeInt32LE(value, 4 * Number(name.split(' ')[1]));
  writeFileSync(reached, bits);
  must(await rewrite('prune', whole, firstFile, reached));
  if (isOptimised) must(await optimise(firstFile));
  if ((await visit(firstFile)).answers !== wanted.answers) throw new Error('the first core answers differently');
  writeFileSync(stampOf(folder), made);
}

function must(succeed) {
  if (!succeed) throw new Error('the first core cannot be made: see above');
}

/** Plays the visits on a module. Returns its exports, and a hash of all that it has answered. */
async function visit(file) {
  // Each copy of the glue code holds one core.
  const glue = readFileSync(join(pkg, 'page', 'kvraft_wasm.js'), 'utf8');
  writeFileSync(`${file}.js`, `${AS_IN_THE_PAGE}\n${restartable(glue)}`);
  const wasm = await import(pathToFileURL(`${file}.js`).href);
  const exports = wasm.initSync({ module: readFileSync(file) });
  const hash = createHash('sha256');
  firstVisits(wasm, (answers) => hash.update(JSON.stringify(answers)));
  return { exports, answers: hash.digest('hex') };
}

/** The glue code, changed so that `initSync` replaces the module that is in use. */
function restartable(glue) {
  const guard = /(function initSync\(module\) \{)\s*if \(wasm !== undefined\) return wasm;/;
  if (!guard.test(glue)) throw new Error('wasm-bindgen writes another glue: mend scripts/build/first-core.mjs');
  return glue.replace(guard, '$1');
}

/**
 * Only the built page has a first core; the development server and the element do not.
 * @returns {import('vite').Plugin}
 */
export function firstCore() {
  return {
    name: 'first-core',
    apply: 'build',
    enforce: 'pre',
    async buildStart() {
      await buildFirstCore();
      this.emitFile({ type: 'asset', name: 'kvraft_first.wasm', source: readFileSync(firstFile) });
    },
    transform: (code, id) => (id.endsWith('/pkg/page/kvraft_wasm.js') ? { code: restartable(code), map: null } : null),
  };
}
