/** The core with its tools, fetched and compiled once. */
import wasm from '../../../wasm/pkg/tools/kvraft_tools_bg.wasm?url';
import { toolsGate, type ToolsDownload } from './tools-gate.ts';

/** The module's size. The header `Content-Length` has the compressed size, if any. */
declare const KVRAFT_TOOLS_BYTES: number;

let download: ToolsDownload | undefined;
let compiled: Promise<WebAssembly.Module> | undefined;

function startDownload(): ToolsDownload {
  let arrived = 0;
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, next): void {
      arrived += chunk.length;
      next.enqueue(chunk);
    },
  });
  const bytes = fetch(wasm).then(({ ok, body, statusText }) =>
    ok ? new Response(body?.pipeThrough(counter)).arrayBuffer() : Promise.reject(new Error(statusText)),
  );
  bytes.catch(() => (download = undefined));
  return { bytes, share: () => Math.min(1, arrived / Math.max(1, KVRAFT_TOOLS_BYTES)) };
}

/** Starts the download before anybody waits for it. After a failure, `fetchTools` tries again. */
export function prefetchTools(): void {
  if (!import.meta.hot) download ??= startDownload();
}

/** The module's bytes, which are usually in the browser's cache already. */
export async function fetchTools(): Promise<ArrayBuffer> {
  if (import.meta.hot) await toolsGate.wait();
  download ??= startDownload();
  toolsGate.watch?.(download);
  return download.bytes;
}

export function compileTools(): Promise<WebAssembly.Module> {
  compiled ??= fetchTools().then((bytes) => WebAssembly.compile(bytes));
  compiled.catch(() => (compiled = download = undefined));
  return compiled;
}
