/**
 * Finds quiet stretches, with only routine events: heartbeats, successful responses to them, and heartbeats lost
 * because the receiver is down or cut off. Every other event is news, even a heartbeat lost by chance. Pure.
 */
import { CROWD } from './lanes.ts';
import { GRANTED, KIND, MESSAGE } from '../engine/event-codes.ts';
import type { Span } from './viewport.ts';

/** The columns of the store that tell whether an event is routine, and the hidden lanes. */
export interface Events {
  readonly tick: ArrayLike<number>;
  readonly kind: ArrayLike<number>;
  readonly lane: ArrayLike<number>;
  readonly peer: ArrayLike<number>;
  readonly index: ArrayLike<number>;
  readonly message: ArrayLike<number>;
  readonly more: ArrayLike<number>;
  readonly hidden: ReadonlySet<number>;
  /** The index where a message was sent, -1 if it is not stored. */
  sending(message: number): number;
}

/** Virtual ms that stay visible before and after each other event, to show its causes and effects. */
export const BESIDE = 100;
/** The least length of a stretch worth folding, in virtual ms. */
export const LEAST = 400;

/** The number of events after a message's arrival in which to look for its response. */
const ANSWERED = 24;

/** The index of a response to a heartbeat in a recorded run, where it may leave much later. */
export const ECHO = -2;

const sendingOf = (store: Events, ended: number): number => store.sending(store.message[ended] ?? 0);

/** Whether the message sent at an index is a heartbeat or the response to one. */
export function isRoutine(store: Events, sent: number): boolean {
  const what = (store.more[sent] ?? 0) % GRANTED;
  if (what === MESSAGE.appendEntries) return store.index[sent] === 0;
  if (what !== MESSAGE.appendResponse) return false;
  if (store.index[sent] === ECHO) return true;
  for (let i = sent - 1; Math.max(0, sent - ANSWERED) <= i && store.tick[i] === store.tick[sent]; i--) {
    if (store.kind[i] !== KIND.delivered || store.lane[i] !== store.lane[sent]) continue;
    const asked = sendingOf(store, i);
    return 0 <= asked && (store.more[asked] ?? 0) % GRANTED === MESSAGE.appendEntries && store.index[asked] === 0;
  }
  return false;
}

/** Whether a party's lane is hidden. */
export function isHidden({ hidden }: Pick<Events, 'hidden'>, party: number): boolean {
  return hidden.has(party) || (party < 0 && hidden.has(CROWD));
}

/** The reasons why a message was dropped: a cut is in its way, or the receiver is down. */
const CUT = 1;
const DOWN = 2;

/** Whether an event is routine, or on a hidden lane. */
export function isQuiet(store: Events, at: number): boolean {
  const kind = store.kind[at] ?? 0;
  const lane = store.lane[at] ?? 0;
  const isWay = kind === KIND.sent || kind === KIND.delivered || kind === KIND.dropped;
  if (0 < store.hidden.size && lane !== 0) {
    if (isHidden(store, lane) || (isWay && isHidden(store, store.peer[at] ?? 0))) return true;
  }
  if (!isWay) return false;
  const why = store.more[at];
  if (kind === KIND.dropped && why !== CUT && why !== DOWN) return false;
  const sent = kind === KIND.sent ? at : sendingOf(store, at);
  if (sent < 0 || !isRoutine(store, sent)) return false;
  const what = store.more[sent] ?? 0;
  // A rejection by a follower is news.
  return what % GRANTED !== MESSAGE.appendResponse || GRANTED <= what;
}

/** Whether the time between two events is long enough to fold a part of it. */
export const isGap = (from: number, to: number): boolean => LEAST + 2 * BESIDE <= to - from;

/** Collects the gaps between events as they are noted. */
export class Quiet {
  readonly #gaps: Span[] = [];
  /** The tick of the last event; undefined before the first. */
  #last: number | undefined;

  clear(): void {
    this.#gaps.length = 0;
    this.#last = undefined;
  }

  /** Notes an event at a tick, which must not be before the last one. */
  note(tick: number): void {
    const last = this.#last;
    if (last !== undefined && isGap(last, tick)) this.#gaps.push({ from: last, to: tick });
    this.#last = tick;
  }

  /** Forgets the gaps that end before a tick. */
  forget(tick: number): void {
    const kept = this.#gaps.findIndex((gap) => tick <= gap.to);
    this.#gaps.splice(0, kept < 0 ? this.#gaps.length : kept);
  }

  /** Forgets everything noted after a tick, which must be that of an event. */
  cut(tick: number): void {
    while (tick < (this.#gaps.at(-1)?.to ?? Number.NEGATIVE_INFINITY)) this.#gaps.pop();
    this.#last = tick;
  }

  /** The stretches that can be folded; see `foldable`. */
  stretches(from: number, until: number, others: readonly number[]): readonly Span[] {
    return this.#last === undefined ? [] : foldable(this.#gaps, this.#last, from, until, others);
  }
}

/**
 * The stretches that can be folded between `from` and `until`, in order. After `last` there has been no event up to
 * `until`. `others` are more moments, in any order, that must stay visible.
 */
export function foldable(gaps: readonly Span[], last: number, from: number, until: number, others: readonly number[]): readonly Span[] {
  const found: Span[] = [];
  const noted = [...others].sort((a, b) => a - b);
  let next = 0;
  const add = (start: number, end: number): void => {
    const span = { from: Math.max(from, start + BESIDE), to: Math.min(until, end) };
    if (LEAST <= span.to - span.from) found.push(span);
  };
  const split = (gap: Span, after: number): void => {
    let start = gap.from;
    while (next < noted.length && (noted[next] ?? 0) <= start) next += 1;
    for (; next < noted.length && (noted[next] ?? 0) < gap.to; next++) {
      const tick = noted[next] ?? 0;
      add(start, tick - BESIDE);
      start = tick;
    }
    add(start, gap.to - after);
  };
  for (const gap of gaps) split(gap, BESIDE);
  if (last < until) split({ from: last, to: until }, 0);
  return found;
}
