/** The core with its tools, fetched and compiled once. */
import wasm from '../../../wasm/pkg/tools/kvraft_tools_bg.wasm?url';
import { LabError } from './errors.ts';
import { toolsGate, type ToolsDownload } from './tools-gate.ts';

/** The module's size. A browser may not know it while the module arrives compressed. */
declare const KVRAFT_TOOLS_BYTES: number;

const NOT_LOADED = 'The tools for this could not be loaded. Check the connection, and try again.';

let download: ToolsDownload | undefined;
let compiled: Promise<WebAssembly.Module> | undefined;

/** Not by `fetch`: with its body read as a stream, a test saw Chromium report a finished request as failed. */
function startDownload(): ToolsDownload {
  let share = 0;
  const bytes = new Promise<ArrayBuffer>((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open('GET', wasm);
    request.responseType = 'arraybuffer';
    request.addEventListener('progress', ({ loaded, total }) => (share = loaded / (total || KVRAFT_TOOLS_BYTES || 1)));
    request.addEventListener('loadend', () => {
      const body: unknown = request.response;
      if (request.status === 200 && body instanceof ArrayBuffer) resolve(body);
      else reject(new LabError({ code: 'load' }, NOT_LOADED));
    });
    request.send();
  });
  bytes.catch(() => (download = undefined));
  return { bytes, share: () => Math.min(1, share) };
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
