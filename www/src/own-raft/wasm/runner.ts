/** Runs one test in a Worker of its own, so that its memory is given back, and ends it at the time limit. */
import type { Stop } from '../../engine/wasi.ts';
import { LIMITS } from './limits.ts';
import type { Order, Report } from './test.worker.ts';

/** Why a run has no result. */
export type Trouble = Stop | { readonly why: 'time' | 'stopped' | 'worker' | 'large' | 'tests' } | { readonly why: 'given-up'; readonly detail: string };

export interface Ended {
  /** The trace as far as it came. */
  readonly trace: Blob;
  readonly trouble: Trouble | undefined;
}

export function runInWorker(order: Order, signal: AbortSignal): Promise<Ended> {
  return new Promise((resolve) => {
    const pieces: string[] = [];
    const worker = new Worker(new URL('./test.worker.ts', import.meta.url), { type: 'module' });
    const abort = (): void => end({ why: 'stopped' });
    const timer = setTimeout(() => end({ why: 'time' }), LIMITS.time * 1000);
    function end(trouble: Trouble | undefined): void {
      clearTimeout(timer);
      signal.removeEventListener('abort', abort);
      worker.terminate();
      resolve({ trace: new Blob(pieces), trouble });
    }
    worker.onmessage = ({ data }: MessageEvent<Report>) => (typeof data === 'string' ? pieces.push(data) : end(data.stop));
    worker.onerror = () => end({ why: 'worker' });
    signal.addEventListener('abort', abort);
    if (signal.aborted) abort();
    else worker.postMessage(order);
  });
}
