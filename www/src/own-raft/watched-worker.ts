/**
 * A Worker that runs the reader's code. Code that is stuck can only be ended with its Worker, and the trace is lost
 * with it. But runs of nodes repeat: a second Worker finds the exact line, and a third stops before it, with the
 * server's name and the trace.
 */
import type { Position, Report, Unfinished } from './node/orders.ts';

const ATTEMPTS = 3;

export class WatchedWorker<Order, Ended extends { readonly kind: 'ended' }> {
  readonly #start: () => Worker;
  /** The silence after which the reader's code counts as stuck. */
  readonly #seconds: number;
  readonly #signal: AbortSignal;
  #worker: Worker | undefined;

  constructor(start: () => Worker, seconds: number, signal: AbortSignal) {
    this.#start = start;
    this.#seconds = seconds;
    this.#signal = signal;
  }

  /** One order at a time. The Worker gets it with `stuckAt`, the last position of a Worker that was stuck in it. */
  async ask(order: Order, onProgress?: (at: Position) => void): Promise<Ended | Unfinished> {
    let stuckAt: Position | undefined;
    const note = (at: Position): void => {
      stuckAt = at;
      onProgress?.(at);
    };
    for (let attempt = 1; ; attempt++) {
      const outcome = await this.#attempt({ ...order, stuckAt }, note);
      if (outcome.kind === 'ended') return outcome;
      this.close();
      const isStuck = outcome.kind === 'trouble' && outcome.why === 'stuck';
      if (!isStuck || stuckAt === undefined || attempt === ATTEMPTS) return outcome;
    }
  }

  close(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
  }

  #attempt(order: Order, onProgress: (at: Position) => void): Promise<Ended | Unfinished> {
    if (this.#signal.aborted) return Promise.resolve({ kind: 'stopped' });
    const worker = (this.#worker ??= this.#start());
    return new Promise((resolve) => {
      const listening = new AbortController();
      const { signal } = listening;
      let timer: ReturnType<typeof setTimeout> | undefined;
      const end = (outcome: Ended | Unfinished): void => {
        clearTimeout(timer);
        listening.abort();
        resolve(outcome);
      };
      // The reader's code may post messages, too.
      const hear = ({ data }: MessageEvent<Report<Ended> | null>): void => {
        if (data?.kind === 'ended' || data?.kind === 'trouble') end(data);
        else if (data?.kind === 'judging') clearTimeout(timer);
        else if (data?.kind === 'running') {
          clearTimeout(timer);
          timer = setTimeout(() => end({ kind: 'trouble', why: 'stuck', detail: '' }), this.#seconds * 1000);
          if (data.at !== undefined) onProgress(data.at);
        }
      };
      const fail = (event: ErrorEvent): void => {
        event.preventDefault();
        end({ kind: 'trouble', why: 'worker', detail: event.message || '' });
      };
      worker.addEventListener('message', hear, { signal });
      worker.addEventListener('error', fail, { signal });
      this.#signal.addEventListener('abort', () => end({ kind: 'stopped' }), { signal });
      worker.postMessage(order);
    });
  }
}
