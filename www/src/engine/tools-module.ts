/** The core with its tools, fetched and compiled once. */
import wasm from '../../../wasm/pkg/tools/kvraft_tools_bg.wasm?url';
import { toolsGate } from './tools-gate.ts';

let fetched: Promise<ArrayBuffer> | undefined;
let compiled: Promise<WebAssembly.Module> | undefined;

/** The module's bytes, which are usually in the browser's cache already. */
export async function fetchTools(): Promise<ArrayBuffer> {
  if (import.meta.hot) await toolsGate.wait();
  fetched ??= fetch(wasm).then((answer) =>
    answer.ok ? answer.arrayBuffer() : Promise.reject(new Error(answer.statusText)),
  );
  fetched.catch(() => (fetched = undefined));
  return fetched;
}

export function compileTools(): Promise<WebAssembly.Module> {
  compiled ??= fetchTools().then((bytes) => WebAssembly.compile(bytes));
  compiled.catch(() => (compiled = fetched = undefined));
  return compiled;
}
