/** Checks a history in a Web Worker, so that the page can show progress and take input meanwhile. */
import { loadTools, type HistoryFile } from '../engine/engine.ts';
import { compileTools } from '../engine/tools-module.ts';
import { isLossy, lossyText } from '../engine/file-text.ts';

export interface Order {
  readonly module: WebAssembly.Module;
  readonly text: string;
  readonly isLossy: boolean;
}

/** The part of the budget that is `used`, or the end: the result, if there is one. */
export type Report = { readonly used: number } | { readonly packed: Uint8Array | undefined };

/** Resolves to undefined if `signal` ends the check. Throws a `LabError` that names the line. */
export async function checkHistory(
  file: Blob,
  progress: (used: number) => void,
  signal: AbortSignal,
): Promise<HistoryFile | undefined> {
  const [module, tools, text] = await Promise.all([compileTools(), loadTools(), lossyText(file)]);
  const order = { module, text, isLossy: await isLossy(text, file) };
  const packed = await inWorker(order, progress, signal).catch(() => undefined);
  if (signal.aborted) return undefined;
  // The worker could not start, or has refused the file. Then this call gives the result, or the error with its facts.
  return packed === undefined ? tools.historyFile(text, order.isLossy) : tools.unpackHistory(packed);
}

async function inWorker(
  order: Order,
  progress: (used: number) => void,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  signal.throwIfAborted();
  const worker = new Worker(new URL('./history.worker.ts', import.meta.url), { type: 'module' });
  try {
    return await new Promise((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<Report>): void =>
        'used' in data ? progress(data.used) : resolve(data.packed);
      worker.onerror = reject;
      signal.addEventListener('abort', reject);
      worker.postMessage(order);
    });
  } finally {
    worker.terminate();
  }
}
