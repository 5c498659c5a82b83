// `kvraft-wasm/server` for Node, whose fetch reads no files: the WebAssembly is read from beside this module.
import { readFileSync } from 'node:fs';

import { initSync } from './server/kvraft_server.js';

export * from './server/kvraft_server.js';

/**
 * The same as in a browser: makes the module ready, once.
 * @param {{ module_or_path?: BufferSource | WebAssembly.Module }} options
 */
export default async function init({ module_or_path: module } = {}) {
  const file = new URL('server/kvraft_server_bg.wasm', import.meta.url);
  return initSync({ module: (await Promise.resolve(module)) ?? readFileSync(file) });
}
