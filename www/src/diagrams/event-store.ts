/**
 * The events of a branch in columns, up to hundreds of thousands: the data of the space-time diagram. Read from the
 * core in portions; the store grows with the run and forgets the oldest events. Pure.
 */

import { GRANTED, KIND, MESSAGE, RECORD } from '../engine/event-codes.ts';
import { Quiet, isQuiet } from './quiet-stretches.ts';

export { GRANTED, KIND, KINDS, MESSAGE, RECORD } from '../engine/event-codes.ts';

/** Servers are 1, 2, …, clients -1, -2, …. Tables by party have this many places for either. */
export const PARTIES = 64;

/** The state of a lane during a period. */
export type LaneState =
  | 'follower'
  | 'candidate'
  | 'leader'
  | 'crashed'
  | 'paused'
  /** A server of a recorded run whose role is not known. */
  | 'unknown'
  /** A client without a pending call, and with one. */
  | 'idle'
  | 'busy';

export interface Stretch {
  readonly tick: number;
  readonly term: number;
  readonly doing: LaneState;
  /** In a recorded run: whether the server can reach no other, and whether its role is a guess. */
  readonly isIsolated?: boolean;
  readonly isGuess?: boolean;
}

/** The source of the events: the core's chronicle of the current branch. */
export interface Source {
  /** Switches to the current branch. Returns the position up to which events read earlier are still valid. */
  turn(): number;
  /** The number of events in the branch. */
  end(): number;
  /** The position of an event at or before a tick from which reading is cheap. */
  before(tick: number): number;
  /** The result is valid until the next call. */
  read(from: number, limit: number): Float64Array;
}

/** The largest number of events kept. */
export const CAPACITY = 262_144;
/** Events read at a time; small enough to keep a time budget. */
const PIECE = 1024;
const NO_STRETCHES: readonly Stretch[] = [];

export class Store {
  /** The position in the run of the first stored event. */
  first = 0;
  count = 0;
  /** Changes whenever anything other than the end changes. */
  version = 0;
  tick = new Float64Array(4096);
  kind = new Uint8Array(4096);
  /** The party where it happened, and the other party. */
  lane = new Int8Array(4096);
  peer = new Int8Array(4096);
  /** Ids of messages and positions of events exceed 32 bits within a day at top speed. */
  message = new Float64Array(4096);
  term = new Int32Array(4096);
  index = new Float64Array(4096);
  more = new Uint8Array(4096);
  /** Whether heartbeats and their responses are hidden. */
  plain = false;
  #hidden: ReadonlySet<number> = new Set();
  /** The stretches with only routine events on the visible lanes. */
  readonly quiet = new Quiet();

  /** For each message, from id `firstMessage` on: the positions of its sending and its end; -1 none. */
  firstMessage = 0;
  messages = 0;
  sentAt = new Float64Array(2048);
  endedAt = new Float64Array(2048);

  readonly #stretches = new Map<number, Stretch[]>();
  readonly #capacity: number;
  /** Whether the reader chose where the stored events begin. */
  #chosen = false;

  constructor(capacity = CAPACITY) {
    this.#capacity = capacity;
  }

  /** The parties whose lanes are hidden, with their messages; `CROWD` stands for all clients. */
  get hidden(): ReadonlySet<number> {
    return this.#hidden;
  }
  set hidden(parties: ReadonlySet<number>) {
    this.#hidden = parties;
    this.quiet.clear();
    for (let at = 0; at < this.count; at++) this.#noteQuiet(at);
  }

  /** The position after the last stored event. */
  get end(): number {
    return this.first + this.count;
  }
  get firstTick(): number {
    return 0 < this.count && 0 < this.first ? (this.tick[0] ?? 0) : 0;
  }
  get lastTick(): number {
    return this.count === 0 ? 0 : (this.tick[this.count - 1] ?? 0);
  }

  /** In a recorded run: whether an event was concluded from text that may mean something else. */
  isGuess?(at: number): boolean;

  /** The states of a lane, oldest first. */
  stretches(lane: number): readonly Stretch[] {
    return this.#stretches.get(lane) ?? NO_STRETCHES;
  }

  clear(first = 0): void {
    this.first = first;
    this.count = 0;
    this.messages = 0;
    this.firstMessage = 0;
    this.#stretches.clear();
    this.quiet.clear();
    this.#chosen = false;
    this.version += 1;
  }

  /** Forgets all events, and gives their memory back. */
  release(): void {
    this.clear();
    this.#resize(0);
    this.sentAt = resized(this.sentAt, 0);
    this.endedAt = resized(this.endedAt, 0);
  }

  /**
   * Reads new events, within `milliseconds`. Forgets the oldest ones if necessary, but none from tick `keep` on.
   * Returns whether anything changed.
   */
  follow(source: Source, milliseconds: number, keep: number, now = () => performance.now()): boolean {
    const deadline = now() + milliseconds;
    const shared = source.turn();
    const end = source.end();
    const before = this.version + this.end;
    if (shared < this.end) this.#cut(shared);
    if (this.count === 0 && !this.#chosen && this.first < end - this.#capacity) {
      this.clear(Math.max(0, end - this.#capacity / 2));
    }
    while (this.end < end) {
      const room = this.#capacity - this.count;
      if (room < PIECE && !this.#forget(keep)) break;
      const words = source.read(this.end, Math.min(PIECE, end - this.end));
      if (words.length === 0) break;
      this.append(words);
      if (deadline <= now()) break;
    }
    return before !== this.version + this.end;
  }

  /** Whether the branch continues after the stored events. */
  isBehind(source: Source): boolean {
    return this.end < source.end();
  }

  /** Starts again at an earlier position, so that a tick before the first stored event is included. */
  reachBack(source: Source, tick: number): void {
    this.clear(source.before(tick));
    this.#chosen = true;
  }

  /** Starts again shortly before a tick of the past, if that is before the stored events or far after them. */
  reachPast(source: Source, tick: number): void {
    if (0 < this.count && this.firstTick <= tick && tick <= this.lastTick) return;
    const position = source.before(tick);
    const isEarlier = position < this.first && (this.count === 0 || tick < this.firstTick);
    if (isEarlier || this.#capacity / 2 < position - this.end) this.reachBack(source, tick);
    this.#chosen = true;
  }

  /** Starts again near the end, if that is more than `lag` events away. */
  reachTail(source: Source, lag = this.#capacity): void {
    const end = source.end();
    if (lag < end - this.end) this.clear(Math.max(0, end - lag / 2));
  }

  append(words: Float64Array): void {
    const fresh = words.length / RECORD;
    if (this.tick.length < this.count + fresh) this.#resize(roomFor(this.count + fresh));
    for (let i = 0, o = 0; i < fresh; i++, o += RECORD) {
      const at = this.count;
      const kind = words[o + 1] ?? 0;
      const lane = words[o + 2] ?? 0;
      const message = words[o + 4] ?? 0;
      this.tick[at] = words[o] ?? 0;
      this.kind[at] = kind;
      this.lane[at] = lane;
      this.peer[at] = words[o + 3] ?? 0;
      this.message[at] = message;
      this.term[at] = words[o + 5] ?? 0;
      this.index[at] = words[o + 6] ?? 0;
      this.more[at] = words[o + 7] ?? 0;
      this.count += 1;
      if (0 < message) this.#noteMessage(at, kind, message);
      if (lane !== 0) this.#noteLane(at, kind, lane);
      this.#noteQuiet(at);
    }
  }

  /** The first stored event counts as news, because the ones before it are unknown. */
  #noteQuiet(at: number): void {
    const tick = this.tick[at] ?? 0;
    if (at === 0) this.quiet.note(this.first === 0 ? 0 : tick);
    if (!isQuiet(this, at)) this.quiet.note(tick);
  }

  /** The first event at or after a tick, as an index into the columns. */
  indexAt(tick: number): number {
    let [low, high] = [0, this.count];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.tick[middle] ?? 0) < tick) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The column index of a message's sending, -1 if it is not stored; and of its end, -1 if it is in flight. */
  sending(message: number): number {
    return this.#place(this.sentAt, message);
  }
  ending(message: number): number {
    return this.#place(this.endedAt, message);
  }

  #place(table: Float64Array, message: number): number {
    const at = message - this.firstMessage;
    if (at < 0 || this.messages <= at) return -1;
    return Math.max(-1, (table[at] ?? -1) - this.first);
  }

  #noteMessage(at: number, kind: number, message: number): void {
    const position = this.first + at;
    if (kind === KIND.sent) {
      const place = this.#messagePlace(message);
      this.sentAt[place] = position;
      this.endedAt[place] = -1;
    } else if (kind === KIND.duplicated) {
      const original = this.#place(this.sentAt, message);
      const place = this.#messagePlace(this.index[at] ?? 0);
      // A copy starts at the place and time of its original.
      this.sentAt[place] = original < 0 ? -1 : original + this.first;
      this.endedAt[place] = -1;
    } else if (kind === KIND.delivered || kind === KIND.dropped) {
      const place = message - this.firstMessage;
      if (0 <= place && place < this.messages) this.endedAt[place] = position;
    }
  }

  /** Messages are numbered in the order of their creation. */
  #messagePlace(message: number): number {
    if (this.messages === 0) this.firstMessage = message;
    const place = message - this.firstMessage;
    if (this.sentAt.length <= place) {
      this.sentAt = resized(this.sentAt, roomFor(place + 1));
      this.endedAt = resized(this.endedAt, roomFor(place + 1));
    }
    for (let skipped = this.messages; skipped < place; skipped++) {
      this.sentAt[skipped] = -1;
      this.endedAt[skipped] = -1;
    }
    this.messages = Math.max(this.messages, place + 1);
    return place;
  }

  /** Updates the state of a lane from an event. The term of a server is taken from its messages. */
  #noteLane(at: number, kind: number, lane: number): void {
    const stretches = this.#stretches.get(lane) ?? [];
    const last = stretches.at(-1);
    const next = nextStretch(last, kind, this.more[at] ?? 0, this.term[at] ?? 0, lane);
    if (next === undefined) return;
    if (last?.doing === next.doing && last.term === next.term) return;
    if (stretches.length === 0) this.#stretches.set(lane, stretches);
    const tick = this.tick[at] ?? 0;
    stretches.push({ tick, doing: next.doing, term: next.term });
  }

  /** Drops all events from a position on. */
  #cut(position: number): void {
    const count = Math.max(0, position - this.first);
    if (count === 0) {
      this.clear(Math.max(0, position));
      return;
    }
    this.count = count;
    const tick = this.tick[count] ?? 0;
    for (const [lane, stretches] of this.#stretches) {
      this.#stretches.set(lane, stretches.filter((each) => each.tick < tick));
    }
    while (0 < this.messages && position <= (this.sentAt[this.messages - 1] ?? -1)) this.messages -= 1;
    for (let i = 0; i < this.messages; i++) {
      if (position <= (this.endedAt[i] ?? -1)) this.endedAt[i] = -1;
    }
    let last = count - 1;
    while (0 < last && isQuiet(this, last)) last -= 1;
    this.quiet.cut(last === 0 && this.first === 0 && isQuiet(this, 0) ? 0 : (this.tick[last] ?? 0));
    // Repeat the earlier events of the same tick, because one of them may have started a period.
    for (let at = this.indexAt(tick); at < count; at++) {
      const lane = this.lane[at] ?? 0;
      if (lane !== 0) this.#noteLane(at, this.kind[at] ?? 0, lane);
    }
    this.version += 1;
  }

  /** Forgets the oldest quarter, if all of it is before tick `keep`. */
  #forget(keep: number): boolean {
    const gone = Math.floor(this.count / 4);
    if (gone === 0 || keep < (this.tick[gone] ?? 0)) return false;
    for (const column of this.#columns()) column.copyWithin(0, gone, this.count);
    this.first += gone;
    this.count -= gone;
    let old = 0;
    while (old < this.messages && (this.sentAt[old] ?? -1) < this.first) old += 1;
    this.sentAt.copyWithin(0, old, this.messages);
    this.endedAt.copyWithin(0, old, this.messages);
    this.firstMessage += old;
    this.messages -= old;
    const tick = this.tick[0] ?? 0;
    this.quiet.forget(tick);
    for (const [lane, stretches] of this.#stretches) {
      const later = stretches.findIndex((each) => tick < each.tick);
      const kept = later < 0 ? stretches.slice(-1) : stretches.slice(Math.max(0, later - 1));
      this.#stretches.set(lane, kept);
    }
    this.version += 1;
    return true;
  }

  #columns() {
    const { tick, kind, lane, peer, message, term, index, more } = this;
    return [tick, kind, lane, peer, message, term, index, more];
  }

  #resize(count: number): void {
    this.tick = resized(this.tick, count);
    this.kind = resized(this.kind, count);
    this.lane = resized(this.lane, count);
    this.peer = resized(this.peer, count);
    this.message = resized(this.message, count);
    this.term = resized(this.term, count);
    this.index = resized(this.index, count);
    this.more = resized(this.more, count);
  }
}

type Column = Float64Array<ArrayBuffer> | Int32Array<ArrayBuffer> | Uint8Array<ArrayBuffer> | Int8Array<ArrayBuffer>;

const roomFor = (count: number): number => 2 ** Math.ceil(Math.log2(count));

function resized<T extends Column>(column: T, length: number): T {
  const make = column.constructor as new (length: number) => T;
  const other = new make(length);
  other.set(column.subarray(0, length) as never);
  return other;
}

type Change = Omit<Stretch, 'tick'> | undefined;

const BUSY: Change = { doing: 'busy', term: 0 };
const IDLE: Change = { doing: 'idle', term: 0 };

function nextStretch(
  last: Stretch | undefined,
  kind: number,
  more: number,
  term: number,
  lane: number,
): Change {
  const known = last?.term ?? 0;
  if (lane < 0) {
    if (kind === KIND.called) return BUSY;
    if (kind === KIND.returned || kind === KIND['gave-up']) return IDLE;
    return last === undefined ? IDLE : undefined;
  }
  switch (kind) {
    case KIND['election-started']:
      return { doing: 'candidate', term };
    case KIND['pre-vote-started']:
      return { doing: 'candidate', term: known };
    case KIND['became-leader']:
      return { doing: 'leader', term };
    case KIND['stepped-down']:
      return { doing: 'follower', term };
    case KIND['vote-granted']:
      return last?.doing === 'follower' ? { doing: 'follower', term } : undefined;
    case KIND.crashed:
      return { doing: 'crashed', term: known };
    case KIND.restarted:
    case KIND.resumed:
      return { doing: 'follower', term: known };
    case KIND.paused:
      return { doing: 'paused', term: known };
    case KIND.sent:
      return afterSending(last, more % GRANTED, term);
    default:
      return undefined;
  }
}

/** Every Raft message carries its sender's term, except the two of a pre-vote. Only leaders send entries. */
function afterSending(last: Stretch | undefined, message: number, term: number): Change {
  if (term <= 0 || MESSAGE.preVoteRequest <= message) return undefined;
  if (message === MESSAGE.appendEntries || message === MESSAGE.installSnapshot) {
    return last?.doing === 'leader' && last.term === term ? undefined : { doing: 'leader', term };
  }
  if (last !== undefined && term <= last.term) return undefined;
  return { doing: last?.doing === 'candidate' ? 'candidate' : 'follower', term };
}
