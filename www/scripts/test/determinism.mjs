// Compares the digests of a thousand seeds from the installed command, and from the published WebAssembly under Node,
// with the pinned ones. The tests in Rust do the same natively with debug assertions, and in Chromium.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { pkg, toolsFile } from '../build/wasm.mjs';
import { commandFile } from '../cargo.mjs';
import { must, root } from '../run.mjs';

const SEEDS = 1000;
const EACH = 50;
const FIRST_SEEDS = Array.from({ length: SEEDS / EACH }, (_, at) => at * EACH);

/** @returns {import('./runners.mjs').Result} one test for each digest and build */
export async function compareDigests() {
  const pinned = readFileSync(join(root, 'tests/engine/src/digests.txt'), 'utf8').split(/\r?\n/);
  const builds = Object.entries({
    'the command': await nativeDigests(),
    'WebAssembly under Node': await wasmDigests(),
  });
  const failures = builds.flatMap(([name, digests]) =>
    FIRST_SEEDS.flatMap((seed, at) => {
      const isEqual = pinned[at] !== undefined && digests[at] === pinned[at];
      return isEqual ? [] : [`seeds from ${seed} on: ${pinned[at]} is pinned, ${name} has ${digests[at]}`];
    }),
  );
  const failed = failures.length;
  return { ok: failed === 0, outcome: { passed: builds.length * FIRST_SEEDS.length - failed, failed, failures } };
}

/** @returns {Promise<string[]>} */
async function nativeDigests() {
  const program = commandFile('release');
  return JSON.parse(await must(program, ['digest', '--json', `--seeds=v1:0..${SEEDS}`, `--each=${EACH}`]));
}

/** @returns {Promise<string[]>} */
async function wasmDigests() {
  const module = await import(pathToFileURL(join(pkg, 'tools', 'kvraft_tools.js')).href);
  module.initSync({ module: readFileSync(toolsFile) });
  return FIRST_SEEDS.map((seed) => module.digest_of_seeds(String(seed), EACH));
}
