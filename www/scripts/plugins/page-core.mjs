// Loads the page's own core at build time, so that what the build draws is what the page plays.
import { readFileSync } from 'node:fs';

const folder = new URL('../../../wasm/pkg/page/', import.meta.url);

/** @returns {Promise<typeof import('../../../wasm/pkg/page/kvraft_wasm.js')>} */
export async function pageCore() {
  const wasm = await import(new URL('kvraft_wasm.js', folder).href);
  wasm.initSync({ module: readFileSync(new URL('kvraft_wasm_bg.wasm', folder)) });
  return wasm;
}
