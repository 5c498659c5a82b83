/**
 * Decides how often texts are updated. An update triggers layout, which may delay its frame. If so, updates become less
 * frequent, so that only a small share of frames is late. Pure.
 */

/** The least number of frames per late frame; this keeps late frames below one in twenty. */
const FRAMES = 25;
/** A frame is late if it takes this many times as long as usual. */
const LATE = 1.5;
/** Real ms after which an update happens in any case. */
const LONGEST = 1000;
/** The number of frames needed to know how long one usually takes. */
const ENOUGH = 5;

export class Pace {
  #frame: number | undefined;
  #begun = Number.NEGATIVE_INFINITY;
  /** The durations of the frames since the last update, in real ms. */
  #spans: number[] = [];
  /** The usual duration before the last update, and the number of late frames. */
  #usual = 0;
  #late = 0;

  /** Whether to update in the frame at this real time, at least `least` ms after the last update. */
  isDue(realTime: number, least: number): boolean {
    if (this.#frame !== undefined) this.#spans.push(realTime - this.#frame);
    this.#frame = realTime;
    const waited = realTime - this.#begun;
    if (waited < least) return false;
    const usual = this.#most();
    // Wait until the late frames are a small enough share.
    if (waited < Math.min(LONGEST, this.#belated(usual) * FRAMES * usual)) return false;
    this.begin(realTime);
    return true;
  }

  /** Whether the last update delayed frames: then optional updates should wait for the next regular one. */
  get strained(): boolean {
    return 0 < this.#late;
  }

  /** Records an update that happened without asking `isDue`. */
  begin(realTime: number): void {
    this.#frame = realTime;
    this.#begun = realTime;
    this.#usual = this.#most();
    this.#late = this.#belated(this.#usual);
    this.#spans = [];
  }

  #belated(usual: number): number {
    return this.#spans.filter((span) => LATE * usual < span).length;
  }

  #most(): number {
    const sorted = [...this.#spans].sort((one, other) => one - other);
    return sorted.length < ENOUGH ? this.#usual || (sorted[0] ?? 0) : (sorted[sorted.length >> 1] ?? 0);
  }
}
