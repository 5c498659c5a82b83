/** Runs tests away from the page, which can end this Worker whatever a module does. */
import type { Compiled, Stop } from '../../engine/wasi.ts';
import { runTest } from './test-run.ts';
import type { Ticket } from './ticket.ts';

export interface Order {
  readonly compiled: Compiled;
  readonly ticket: Ticket;
}

/** A piece of the trace, or the end. */
export type Report = string | { readonly stop: Stop | undefined };

const report = (message: Report): void => self.postMessage(message);

self.onmessage = ({ data }: MessageEvent<Order>) => {
  try {
    report({ stop: runTest(data.compiled, data.ticket, report) });
  } catch (error) {
    report({ stop: { why: 'invalid', detail: String(error) } });
  }
};
