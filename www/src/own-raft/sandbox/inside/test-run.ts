/** One run of a module of tests. `core/cli/src/command/program/module.rs` writes the same trace, to the byte. */
import { panicLines } from '../../../engine/live-module.ts';
import { Process, type Compiled, type Stop } from '../../../engine/wasi.ts';
import { HUNT } from '../../program/hunt-name.ts';
import { ticketText, type Ticket } from '../../program/ticket.ts';
import { LIMITS, MIB } from '../limits.ts';

/** The number of characters after which the trace so far is handed on. A run that is stopped from outside loses the rest. */
const BATCH = 32_768;

/** Runs a test and hands its trace on in pieces. Returns why the run has no result, if it has none. */
export function runTest(compiled: Compiled, ticket: Ticket, take: (piece: string) => void): Stop | undefined {
  const { test, seed, only } = ticket;
  const decoder = new TextDecoder();
  let [pending, hasResult] = ['', false];
  let isTrace: boolean | undefined;
  const write = (bytes: Uint8Array): void => {
    if (isTrace === false || bytes.length === 0) return;
    const text = decoder.decode(bytes, { stream: true });
    const isFirst = isTrace === undefined;
    isTrace ??= text.startsWith('{');
    if (!isTrace) return;
    // The tap writes whole lines.
    hasResult ||= text.includes('"e":"test"');
    pending += isFirst ? `{"wasm":"${ticketText(ticket)}",${text.slice(1)}` : text;
    if (pending.length < BATCH) return;
    take(pending);
    pending = '';
  };
  const process = new Process(compiled, {
    arguments: ['raft.test', `-test.run=^${test === HUNT ? 'TestKvrafttapHunt' : test}$`],
    environment: [`KVRAFT_SEED=${seed}`, `KVRAFT_OFF=${only === undefined ? '' : `!${only.join(',')}`}`],
    seed,
    outputMax: LIMITS.output * MIB,
    write,
  });
  const stop = process.call('_start') ?? { why: 'exited', detail: '0' };
  const panic = isTrace === true && !hasResult && stop.why === 'exited' ? panicLines(process.errors) : '';
  take(pending + panic);
  return hasResult || panic !== '' ? undefined : stop;
}
