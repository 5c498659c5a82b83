/** A pair as one run for the player. Its captions are the moments that explain the bug. No DOM. */
import { Playback } from '../run/playback.ts';
import type { Run, RunCaptions, Way } from '../run/run.ts';
import type { PairMoment } from './pair-moments.ts';
import type { Pair } from './paired-runs.ts';

export class PairRun implements Run {
  readonly playback = new Playback();
  readonly isReady = true;
  readonly marks = [];
  readonly end: number;
  readonly until: number;
  moments: readonly PairMoment[] = [];

  readonly #pair: Pair;

  constructor(pair: Pair) {
    [this.#pair, this.end, this.until] = [pair, pair.until, pair.until];
    this.playback.attach({
      advance: (ticks) => {
        pair.seek(pair.now + ticks);
        if (this.isOver) this.playback.pause();
        return ticks;
      },
      retreat: (ticks) => {
        pair.seek(pair.now - ticks);
        return 0 < pair.now;
      },
    });
  }

  get now(): number {
    return this.#pair.now;
  }
  get isOver(): boolean {
    return this.end <= this.now;
  }

  get captions(): RunCaptions {
    const { moments: list, now } = this;
    const [index, before] = [now, now - 1].map((time) => list.filter(({ tick }) => tick <= time).length - 1) as [
      number,
      number,
    ];
    const go = (at: number): void => {
      this.playback.pause();
      this.seek(at < 0 ? 0 : (list[at]?.tick ?? now));
    };
    return { list, index, go, step: (way) => go(way < 0 ? before : index + 1) };
  }

  seek(tick: number): void {
    this.#pair.seek(tick);
    this.playback.moved();
  }

  step(way: Way): boolean {
    this.playback.pause();
    const hasMoved = this.#pair.step(way);
    this.seek(this.now);
    return hasMoved;
  }
}
