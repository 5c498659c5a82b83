/** The one interface of simulated, live and recorded runs. Times are in ms of the run. */
import type { MarkView } from '../engine/engine.ts';
import type { Playback } from './playback.ts';

/** The simulator answers at once; a reader's program and real servers answer later. */
export type Soon<T> = T | Promise<T>;

/** Goes on with a value: at once if it is there, because the element's methods return their results. */
export function after<T, U>(value: Soon<T>, use: (value: T) => Soon<U>): Soon<U> {
  return value instanceof Promise ? value.then(use) : use(value);
}

/** Forwards or backwards. */
export type Way = 1 | -1;

/** A kind of event that the reader can jump to. */
export type Turn = 'election' | 'commit' | 'crash' | 'violation' | 'message';

/** A run in which the reader can move. The player offers an optional member only where it exists. */
export interface Run {
  readonly playback: Playback;
  readonly isReady: boolean;
  readonly now: number;
  /** The time up to which the run is known, and its planned end. */
  readonly end: number;
  readonly until?: number | undefined;
  /** Whether nothing can follow this moment, so that Play begins again. */
  readonly isOver?: boolean;
  /** The turning points for the time line, oldest first. */
  readonly marks: readonly MarkView[];
  readonly captions?: RunCaptions | undefined;
  /** Writes a time, if the run has no exact clock. */
  readonly timeText?: (time: number) => string;
  /** Goes to a time up to `end`, by the next frame. */
  seek(time: number): void;
  /** Pauses at the next or the previous event. False if there is none. */
  step(way: Way): Soon<boolean>;
  /** Pauses at the next or the previous event of a kind, or at any mark. False if there is none. */
  turn?(turn: Turn | 'mark', way: Way): Soon<boolean>;
  /** Pauses just after an event, by its position in the run. */
  toEvent?(event: number): void;
}

/** The numbered steps of a scenario or of a finding. */
export interface RunCaptions {
  readonly list: readonly { readonly tick: number; readonly part?: string | undefined }[];
  /** The position of the current one; -1 before the first. */
  readonly index: number;
  /** Whether the reader went to the current one. That is the usual way to read, so it does not count as the past. */
  readonly isChosen?: boolean;
  textOf?(index: number): string;
  go(index: number): void;
  /** If it `plays`, the run may show how the next one comes about. */
  step(way: Way, plays?: boolean): void;
}
