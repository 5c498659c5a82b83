// node www/scripts/test/determinism.mjs
// Compares the digests of a thousand seeds from a native build with debug assertions, a native build without them, and
// the WebAssembly under Node: they must be equal. (The tests of `wasm` in Chromium and the native tests compare theirs
// with stored digests.)
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { join } from 'node:path';

import { builtCommand } from './go.mjs';
import { root, run, say } from '../run.mjs';
import { buildWasm, toolsFile } from '../build/wasm.mjs';

const SEEDS = 1000;
const EACH = 50;

/** @returns {Promise<{ passed: number, failed: number }>} one test for each digest and build compared */
export async function compareDigests() {
  const native = await nativeDigests(await builtCommand(), []);
  const others = [
    ['the build without assertions', await nativeDigests('cargo', ['run', '-q', '--profile', 'serve', '-p', 'kvraft-lab', '--'])],
    ['WebAssembly under Node', await wasmDigests()],
  ];
  let [passed, failed] = [0, 0];
  for (const [name, digests] of others) {
    for (let at = 0; at < SEEDS / EACH; at++) {
      const equal = native[at] !== undefined && digests[at] === native[at];
      if (equal) passed++;
      else failed++;
      if (!equal) say(`seeds from ${at * EACH} on: ${native[at]} natively, ${digests[at]} by ${name}`);
    }
    say(`${name}: ${digests.length} digests of ${EACH} seeds`);
  }
  return { passed, failed };
}

async function nativeDigests(program, first) {
  const command = ['digest', '--json', `--seeds=0..${SEEDS}`, `--each=${EACH}`];
  const { ok, output } = await run(program, [...first, ...command], { quiet: true });
  if (!ok) say(output);
  return ok ? JSON.parse(output.slice(output.indexOf('['))) : [];
}

async function wasmDigests() {
  const module = await import(pathToFileURL(join(root, 'wasm', 'pkg', 'tools', 'kvraft_tools.js')).href);
  module.initSync({ module: readFileSync(toolsFile) });
  const digests = [];
  for (let seed = 0; seed < SEEDS; seed += EACH) digests.push(module.digest_of_seeds(String(seed), EACH));
  return digests;
}

if (process.argv[1] === import.meta.filename) {
  if (!(await buildWasm())) process.exit(1);
  const { passed, failed } = await compareDigests();
  say(`${passed} passed, ${failed} failed`);
  process.exitCode = failed === 0 ? 0 : 1;
}
