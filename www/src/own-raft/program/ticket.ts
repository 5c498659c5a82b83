/**
 * The name of one run of a module, as links and traces carry it: `TEST.SEED.MODULE[.FAULTS]`.
 * `core/cli/src/command/program/ticket.rs` reads the same.
 */
export interface Ticket {
  readonly test: string;
  readonly seed: number;
  /** The hash of the module. */
  readonly module: string;
  /** The faults that stay on in a shrunk run: their numbers, and `tester` for all cuts and crashes. */
  readonly only?: readonly string[];
}

/** The bytes of a trace in which its ticket is looked for. */
const FIRST_LINE = 1 << 16;
const hashes = new WeakMap<Uint8Array, number>();

/** FNV-1a, once for each array. It tells one build from another, and is no protection against forgery. */
export function hashOf(bytes: Uint8Array): string {
  let hash = hashes.get(bytes);
  if (hash === undefined) {
    hash = 0x811c9dc5;
    for (let at = 0; at < bytes.length; at++) hash = Math.imul(hash ^ (bytes[at] ?? 0), 0x01000193);
    hashes.set(bytes, hash);
  }
  return (hash >>> 0).toString(16).padStart(8, '0');
}

export const isTest = (name: unknown): name is string => typeof name === 'string' && /^[\p{L}\p{N}_]+$/u.test(name);

export function ticketText({ test, seed, module, only }: Ticket): string {
  return `${test}.${seed}.${module}${only === undefined ? '' : `.${only.join('-') || 'none'}`}`;
}

/** The ticket at the end of an address: `#own-raft&wasm=…`. */
export function ticketIn(hash: string): Ticket | 'damaged' | undefined {
  const text = new URLSearchParams(hash).get('wasm');
  return text === null ? undefined : ticketOf(text);
}

/** The ticket with which the trace of a module's run begins. */
export async function ticketOfTrace(trace: Blob): Promise<Ticket | undefined> {
  const [, text = ''] = /^\{"wasm":"([^"]*)"/.exec(await trace.slice(0, FIRST_LINE).text()) ?? [];
  const ticket = ticketOf(text);
  return ticket === 'damaged' ? undefined : ticket;
}

function ticketOf(text: string): Ticket | 'damaged' {
  const [, test, digits, module = '', only] = /^([^.]+)\.(\d+)\.([\da-f]{8})(?:\.(none|(?:tester|\d+)(?:-\d+)*))?$/.exec(text) ?? [];
  const seed = Number(digits);
  if (!isTest(test) || !Number.isSafeInteger(seed)) return 'damaged';
  return { test, seed, module, ...(only === undefined ? {} : { only: only === 'none' ? [] : only.split('-') }) };
}
