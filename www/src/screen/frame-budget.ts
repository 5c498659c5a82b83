/** Spreads the updates of texts and lists over the frames, so that moving things stay smooth. */
import { FLOWS_FROM, type Playback } from '../run/playback.ts';
import { Pace } from './refresh-pace.ts';

/** In real ms: between updates of the clock and of the lists, and the time in a frame after which other lists wait. */
const USUAL = { clock: 125, lists: 125, spent: 8 };
/**
 * A little less than two intervals of the clock, so that both change in the same frame. At this speed whole lists are
 * replaced, so each gets a frame of its own.
 */
const FAST = { clock: 250, lists: 480, spent: 0 };
/** Near top speed every update shows another minute. Each one leaves up to 2 MB of garbage from layout and painting. */
const TOP = { clock: 500, lists: 980, spent: 0 };
const TOP_FROM = 40;
/** Real ms in a frame after which other postponed updates wait. Their rendering and layout take several times as long. */
const CATCH_UP = 1;

export interface FrameWork {
  /** Called in every frame; the texts in the ring may have to wait. */
  readonly ring: (withTexts: boolean) => void;
  readonly clock: () => void;
  readonly lists: readonly (() => void)[];
}

export class FrameBudget {
  readonly #pace = new Pace();
  #waiting: (() => void)[] = [];
  readonly #postponed = new Set<() => void>();
  /** The real times of the last updates. */
  #clockAt = -Infinity;
  #ringAt = -Infinity;

  /** Does everything at once. */
  all(work: FrameWork, realTime: number): void {
    this.#pace.begin(realTime);
    [this.#clockAt, this.#ringAt, this.#waiting] = [realTime, realTime, []];
    work.ring(true);
    for (const show of [work.clock, ...work.lists]) show();
  }

  /** Makes these updates due, after those that still wait. */
  postpone(updates: readonly (() => void)[]): void {
    for (const show of updates) this.#postponed.add(show);
  }

  /** Does some of them, and returns whether there were any. */
  catchUp(): boolean {
    const begun = performance.now();
    const hasAny = 0 < this.#postponed.size;
    for (const show of this.#postponed) {
      this.#postponed.delete(show);
      show();
      if (CATCH_UP <= performance.now() - begun) break;
    }
    return hasAny;
  }

  /** Does this frame's share. Returns whether all views are up to date. */
  share(work: FrameWork, realTime: number, { playing, speed, isFast }: Playback): boolean {
    const { clock, lists, spent } = TOP_FROM <= speed ? TOP : FLOWS_FROM <= speed ? FAST : USUAL;
    const isDue = this.#pace.isDue(realTime, lists);
    const withClock = isDue || !playing || (!this.#pace.strained && clock <= realTime - this.#clockAt);
    const withTexts = isDue || !isFast || (withClock && lists <= realTime - this.#ringAt);
    if (withTexts) this.#ringAt = realTime;
    work.ring(withTexts);
    // If frames are rare, the lists that still wait from the last round are done now.
    if (isDue) for (const show of this.#waiting.splice(0, Infinity, ...work.lists)) show();
    if (withClock) {
      this.#clockAt = realTime;
      work.clock();
    }
    // The ring has had its turn in this frame.
    if (isDue && spent === 0 && playing) return false;
    const begun = performance.now();
    do this.#waiting.shift()?.();
    while (0 < this.#waiting.length && performance.now() - begun < spent);
    return isDue && this.#waiting.length === 0;
  }
}
