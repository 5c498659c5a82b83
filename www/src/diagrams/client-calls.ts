/** The clients' calls in columns, read from the core as they begin and return. Pure. */

import { foldable, isGap } from './quiet-stretches.ts';
import type { Span } from './viewport.ts';

/** The numbers per call, as written by the core; wasm/src/session/history.rs defines the columns. */
export const CALL = 7;

export const OUTCOME = { open: 0, done: 1, unknown: 2 } as const;
export const READ = 0;
/** The verdict on a key. */
export const RULING = { open: 0, linearizable: 1, illegal: 2, unknown: 3 } as const;

/** The source of the calls. */
export interface CallSource {
  /** Reads new calls; returns the first one that may have changed. */
  follow(): number;
  count(): number;
  calls(from: number, to: number): Float64Array;
}

/** The operations on a key that have no valid order. */
export interface Contradiction {
  readonly key: number;
  /** The call at whose return no valid order is left. */
  readonly stuck: number;
  readonly minimal: boolean;
  readonly culprits: readonly number[];
  /** The same calls. If they are not minimal, there may be thousands. */
  readonly marked: ReadonlySet<number>;
}

/** Reads a contradiction from the core's numbers; undefined if the key has a valid order. */
export function contradictionOf(key: number, words: Float64Array): Contradiction | undefined {
  const [stuck, minimal, ...culprits] = words;
  if (stuck === undefined) return undefined;
  return { key, stuck, minimal: minimal === 1, culprits, marked: new Set(culprits) };
}

export class CallStore {
  count = 0;
  /** Changes whenever a call changes. */
  version = 0;
  client = new Int32Array(256);
  number = new Int32Array(256);
  what = new Uint8Array(256);
  key = new Int32Array(256);
  call = new Float64Array(256);
  returned = new Float64Array(256);
  outcome = new Uint8Array(256);
  /** The calls of each client, oldest first. */
  readonly #rows = new Map<number, number[]>();
  /**
   * For each call, the time when it and all earlier ones have ended. The gaps between these times have no pending call.
   */
  #over = new Float64Array(256);
  readonly #gaps: (Span & { readonly at: number })[] = [];

  /** Reads what has changed. Returns whether anything has. */
  follow(source: CallSource): boolean {
    const from = source.follow();
    const count = source.count();
    if (from === count && count === this.count) return false;
    const words = source.calls(from, count);
    if (count < this.count || from === 0) this.#rows.clear();
    this.#makeRoom(count);
    for (let at = from, o = 0; at < count; at++, o += CALL) {
      const client = words[o] ?? 0;
      this.client[at] = client;
      this.number[at] = words[o + 1] ?? 0;
      this.what[at] = words[o + 2] ?? 0;
      this.key[at] = words[o + 3] ?? 0;
      this.call[at] = words[o + 4] ?? 0;
      this.returned[at] = words[o + 5] ?? -1;
      this.outcome[at] = words[o + 6] ?? 0;
      const row = this.#rows.get(client) ?? [];
      if (row.length === 0) this.#rows.set(client, row);
      if ((row.at(-1) ?? -1) < at) row.push(at);
    }
    this.#noteGaps(from, count);
    this.count = count;
    this.version += 1;
    return true;
  }

  clear(): void {
    this.count = 0;
    this.#rows.clear();
    this.#gaps.length = 0;
    this.version += 1;
  }

  #noteGaps(from: number, count: number): void {
    while (from <= (this.#gaps.at(-1)?.at ?? -1)) this.#gaps.pop();
    for (let at = from; at < count; at++) {
      const call = this.call[at] ?? 0;
      const over = at === 0 ? 0 : (this.#over[at - 1] ?? 0);
      if (isGap(over, call)) this.#gaps.push({ at, from: over, to: call });
      const end = this.outcome[at] === OUTCOME.open ? Number.POSITIVE_INFINITY : (this.returned[at] ?? 0);
      this.#over[at] = Math.max(over, end);
    }
  }

  /**
   * The times without a pending call up to a tick until which all is known. `others` are moments that must stay
   * visible.
   */
  quiet(until: number, others: readonly number[]): readonly Span[] {
    const last = this.count === 0 ? 0 : (this.#over[this.count - 1] ?? 0);
    return foldable(this.#gaps, last, 0, until, others);
  }

  row(client: number): readonly number[] {
    return this.#rows.get(client) ?? [];
  }

  /** The position of a client's last call at or before a tick; 0 if there is none. */
  placeAt(client: number, tick: number): number {
    const row = this.row(client);
    let [low, high] = [0, row.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.call[row[middle] ?? 0] ?? 0) <= tick) low = middle + 1;
      else high = middle;
    }
    return Math.max(0, low - 1);
  }

  /** The end of a call. A call with an unknown outcome may take effect at any later time. */
  endOf(at: number): number {
    return this.outcome[at] === OUTCOME.done ? (this.returned[at] ?? 0) : Number.POSITIVE_INFINITY;
  }

  /** The range of calls that may be visible: from the first one to after the last. */
  inSight(from: number, to: number): readonly [number, number] {
    let [first, last] = [this.count, 0];
    for (const [client, row] of this.#rows) {
      let place = this.placeAt(client, from);
      // The previous call may have no end.
      if (0 < place && this.outcome[row[place - 1] ?? 0] !== OUTCOME.done) place -= 1;
      const at = row[place] ?? this.count;
      if ((this.call[at] ?? 0) <= to) first = Math.min(first, at);
      const end = row[this.placeAt(client, to)] ?? 0;
      last = Math.max(last, end + 1);
    }
    return [Math.min(first, last), Math.min(this.count, last)];
  }

  #makeRoom(count: number): void {
    if (count <= this.call.length) return;
    const size = Math.max(count, 2 * this.call.length);
    const grown = <T extends { set(from: never): void }>(to: T, from: T): T => {
      to.set(from as never);
      return to;
    };
    this.client = grown(new Int32Array(size), this.client);
    this.number = grown(new Int32Array(size), this.number);
    this.what = grown(new Uint8Array(size), this.what);
    this.key = grown(new Int32Array(size), this.key);
    this.call = grown(new Float64Array(size), this.call);
    this.returned = grown(new Float64Array(size), this.returned);
    this.outcome = grown(new Uint8Array(size), this.outcome);
    this.#over = grown(new Float64Array(size), this.#over);
  }
}
