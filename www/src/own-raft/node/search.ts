/**
 * Tests a node in a Worker. A node that is stuck can only be ended with its Worker, and the trace is lost with it. But
 * runs repeat: a second Worker finds the exact line, and a third stops before it, with the server's name and the trace.
 */
import { compileTools } from '../../engine/tools-module.ts';
import { WAIT, type Order, type Outcome, type Position, type Report, type Search } from './orders.ts';

export async function search(wanted: Search, signal: AbortSignal, onProgress: (at: Position) => void): Promise<Outcome> {
  try {
    const tools = await compileTools();
    let stuckAt: Position | undefined;
    for (let attempt = 1; ; attempt++) {
      const outcome = await inWorker({ ...wanted, tools, stuckAt }, signal, (at) => onProgress((stuckAt = at)));
      if (outcome.kind !== 'trouble' || outcome.why !== 'stuck' || attempt === 3) return outcome;
    }
  } catch (error) {
    return { kind: 'trouble', why: 'worker', detail: String(error) };
  }
}

function inWorker(order: Order, signal: AbortSignal, onProgress: (at: Position) => void): Promise<Outcome> {
  return new Promise((resolve) => {
    const worker = new Worker(new URL('./node.worker.ts', import.meta.url), { type: 'module' });
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = (): void => end({ kind: 'stopped' });
    function end(outcome: Outcome): void {
      clearTimeout(timer);
      signal.removeEventListener('abort', stop);
      worker.onmessage = null;
      worker.terminate();
      resolve(outcome);
    }
    // The reader's code may post messages, too.
    worker.onmessage = ({ data }: MessageEvent<Report | null>) => {
      if (data?.kind === 'ended' || data?.kind === 'trouble') end(data);
      else if (data?.kind === 'judging') clearTimeout(timer);
      else if (data?.kind === 'running') {
        clearTimeout(timer);
        timer = setTimeout(() => end({ kind: 'trouble', why: 'stuck', detail: '' }), WAIT * 1000);
        if (data.at !== undefined) onProgress(data.at);
      }
    };
    worker.onerror = (event) => {
      event.preventDefault();
      end({ kind: 'trouble', why: 'worker', detail: event.message ?? '' });
    };
    signal.addEventListener('abort', stop);
    if (signal.aborted) stop();
    else worker.postMessage(order);
  });
}
