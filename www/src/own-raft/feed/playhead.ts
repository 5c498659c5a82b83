/** The moment that the live screen shows, and its way through time. It keeps the feed a little ahead. No DOM. */
import { Playback, FLOWS_FROM, type Clock } from '../../run/playback.ts';
import type { Feed } from './feed.ts';

/**
 * The real ms by which the feed runs ahead. An action happens at the feed's time, so the picture jumps by that much.
 * Where single messages cannot be seen, nobody sees that jump, and the lead outlasts a late frame or a busy module.
 */
const LEAD = { slow: 50, fast: 200 };
/** The most ms that one order asks for, because an action waits for the order under way. */
const LEAD_MAX = 250;
/** The ms that a step waits for an event. */
const STEP_MAX = 5000;

/** A part of a replay: the time of its end, and the ms of the run for each real ms. */
export interface Stretch {
  readonly until: number;
  readonly pace: number;
}

export class Playhead {
  readonly playback: Playback;
  /** The time of the picture, in whole ms. Never after the end of the feed. */
  now = 0;
  /** Counts the jumps in time. */
  jumps = 0;
  /** The automatic speed at this moment. */
  pace = 1;

  readonly #feed: Feed;
  /** Whether the reader has chosen the time, so that the picture stays there if the feed goes on. */
  #isChosen = false;
  /** A record that was chosen among those of one ms. */
  #record: number | undefined;
  /** The replay under way; empty if there is none. */
  #stretches: readonly Stretch[] = [];

  constructor(feed: Feed, clock?: Clock) {
    this.#feed = feed;
    this.playback = new Playback(clock);
    if (feed.steering === undefined) this.playback.speed = 1;
    this.playback.pacer = (elapsed, fraction) =>
      this.playback.isPaced ? this.#paced(elapsed, this.now + fraction) : undefined;
    this.playback.attach({
      advance: (ticks) => this.#advance(ticks),
      step: () => this.#step(),
      retreat: (ticks) => {
        this.#put(this.now - ticks);
        return this.#begin < this.now;
      },
    });
  }

  get end(): number {
    return Math.floor(this.#feed.end);
  }

  /** Whether the reader has gone back. Otherwise an action happens in the present, even if the picture is a little behind. */
  get isBack(): boolean {
    return this.#isChosen && this.now < this.end;
  }

  /** A long run forgets its beginning. */
  get #begin(): number {
    return Math.floor(this.#feed.recording?.timeOf(0) ?? 0);
  }

  /** The last record that the picture includes. */
  get record(): number {
    const { recording } = this.#feed;
    return Math.min(recording?.last ?? 0, this.#record ?? recording?.recordAt(this.now) ?? 0);
  }

  /** The time of an action in the past: after everything that the picture shows. */
  get past(): number | undefined {
    return this.isBack ? Math.max(this.now, Math.ceil(this.#feed.recording?.timeOf(this.record) ?? 0)) : undefined;
  }

  #paced(elapsed: number, time: number): number {
    const { until = Infinity, pace = this.pace } = this.#stretches.find((each) => time < each.until) ?? {};
    // A frame ends just after its stretch, because the next one may be far slower.
    return Math.min(elapsed * pace, until - time + 1e-4);
  }

  /** Plays a part of the past of real servers, and pauses. Its end, or a jump, brings real-time speed back. */
  replay(from: number, stretches: readonly Stretch[]): void {
    this.seek(from);
    [this.#stretches, this.playback.speed] = [stretches, undefined];
    this.playback.play();
  }

  #endReplay(): void {
    this.#stretches = [];
    this.playback.speed = 1;
  }

  seek(time: number): void {
    this.#put(time);
    this.playback.moved();
  }

  /** Pauses at a record. */
  goTo(record: number): void {
    const { recording } = this.#feed;
    this.playback.pause();
    this.seek(recording?.timeOf(record) ?? 0);
    this.#record = record;
  }

  toEnd(): void {
    this.seek(this.end);
    this.#isChosen = false;
  }

  stepBack(): void {
    const { recording } = this.#feed;
    this.playback.pause();
    this.seek(recording?.timeOf(recording.recordAt(this.now - 1)) ?? 0);
  }

  /** Call it before each frame is drawn, with the elapsed fraction of the ms. */
  follow(fraction = 0): void {
    if (!this.playback.isPaced) this.#stretches = [];
    if (this.#stretches.length > 0) this.#followReplay(fraction);
    const { steering, recording, trouble } = this.#feed;
    const { playback, end } = this;
    this.now = Math.min(end, Math.max(this.#begin, this.now));
    if (playback.playing) this.#isChosen = this.isBack;
    else if (steering === undefined) this.#isChosen = true;
    if (steering === undefined || recording === undefined || this.isBack) return;
    if (!playback.playing) {
      if (this.now < end) [this.now, this.#record] = [end, undefined];
    } else if (trouble !== undefined) {
      if (this.now === end) playback.pause();
    } else if (!steering.isBusy) {
      // What comes next may slow the pace down, so the feed stops at it.
      const isStep = playback.isPaced;
      if (isStep && this.record < recording.last) return;
      const speed = playback.isPaced ? this.pace : playback.speed;
      const isFast = !playback.isPaced && FLOWS_FROM <= speed;
      const lead = Math.min(LEAD_MAX, Math.ceil(speed * (isFast ? LEAD.fast : LEAD.slow)));
      // Each order has a fixed cost, so a long lead is renewed only when a third of it is used up.
      if (isFast && 2 * lead < 3 * (end - this.now) && lead < LEAD_MAX) return;
      steering.reach(this.now + 1 + lead, isStep);
    }
  }

  #followReplay(fraction: number): void {
    const { recording } = this.#feed;
    if (recording === undefined || this.#stretches.every(({ until }) => until <= this.now) || !this.isBack) {
      this.#endReplay();
      return this.playback.pause();
    }
    // Real messages take less than a ms.
    this.#record = recording.recordAt(this.now);
    while (0 < this.#record && this.now + fraction < recording.timeOf(this.#record)) this.#record--;
  }

  #put(time: number): void {
    if (this.#stretches.length > 0) this.#endReplay();
    this.now = Math.min(this.end, Math.max(this.#begin, Math.floor(time)));
    this.#isChosen = true;
    this.#record = undefined;
    this.jumps++;
  }

  #advance(ticks: number): number {
    const left = this.end - this.now;
    const isReal = this.#feed.steering === undefined && !this.isBack;
    const passed = isReal ? left : Math.min(ticks, left);
    this.now += passed;
    this.#record = undefined;
    if (passed === left) this.#isChosen = false;
    return isReal ? ticks : passed;
  }

  #step(): boolean {
    const { recording, steering } = this.#feed;
    if (recording === undefined) return false;
    const next = recording.recordAt(this.now) + 1;
    if (next <= recording.last) this.#put(recording.timeOf(next));
    else if (steering?.isBusy === false) {
      this.toEnd();
      steering.reach(this.end + STEP_MAX, true);
    }
    return true;
  }
}
