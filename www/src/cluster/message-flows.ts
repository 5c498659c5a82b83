/**
 * Shows traffic as flows. At high speed a message is visible for only a frame or two, so drawing each one would be
 * noise. The average number of messages seen on a link at once measures its traffic (Little's law: rate times delay).
 * Pure.
 */
import type { ClusterView, MessageInFlight, Party } from '../engine/frame.ts';


/** Real ms in which a flow without new messages fades to a third. */
const MEMORY = 450;
/** An average below this counts as no flow. */
const LEAST = 0.02;
/** Smaller averages are kept down to this, because on a fast display one frame adds less than `LEAST`. */
const FORGOTTEN = 0.001;

/** The traffic in one direction of a link. */
export interface Flow {
  readonly from: Party;
  readonly to: Party;
  /** The average number of messages in flight at once. */
  readonly amount: number;
  /** The share of messages with content: entries, votes, requests; not heartbeats and their responses. */
  readonly weighty: number;
  /** The share of messages that will be lost. */
  readonly lost: number;
  /** The highest term of its messages; 0 between clients and servers. */
  readonly term: number;
}

type Average = { -readonly [Field in keyof Flow]: Flow[Field] };

/** A number for each direction of a link. */
export function keyOfLink(from: Party, to: Party): number {
  return 4096 * from + to;
}

export class Flows {
  readonly #averages = new Map<number, Average>();
  readonly #current: Flow[] = [];
  #at: number | undefined;

  clear(): void {
    if (this.#at === undefined) return;
    this.#averages.clear();
    this.#current.length = 0;
    this.#at = undefined;
  }

  /** Records the messages in flight at a real time. */
  see(view: ClusterView, realTime: number): void {
    const passed = realTime - (this.#at ?? realTime - MEMORY);
    this.#at = realTime;
    const keep = Math.exp(-passed / MEMORY);
    if (1 <= keep) return;
    this.#averages.forEach((average) => void (average.amount *= keep));
    for (const message of view.messages) if (!message.held) this.#add(message, 1 - keep);
    let count = 0;
    this.#averages.forEach((average, key) => {
      if (LEAST <= average.amount) this.#current[count++] = average;
      else if (average.amount < FORGOTTEN) this.#averages.delete(key);
    });
    this.#current.length = count;
  }

  #add({ from, to, kind, a, lost, term }: MessageInFlight, amount: number): void {
    const key = keyOfLink(from, to);
    const average = this.#averages.get(key) ?? { from, to, amount: 0, weighty: 0, lost: 0, term: 0 };
    const isIdle = (kind === 'append-entries' && a === 0) || kind === 'append-response';
    average.amount += amount;
    const share = amount / average.amount;
    average.weighty += share * ((isIdle ? 0 : 1) - average.weighty);
    average.lost += share * ((lost ? 1 : 0) - average.lost);
    average.term = from < 0 || to < 0 ? 0 : Math.max(average.term, term);
    this.#averages.set(key, average);
  }

  /** All current flows, in a stable order. The next call of `see` changes them in place. */
  get all(): readonly Flow[] {
    return this.#current;
  }
}

/** The width of a flow in pixels: four times the traffic is twice as wide. */
export function widthOf({ amount }: Flow): number {
  return Math.max(1.25, Math.min(9, 3 * Math.sqrt(amount)));
}
