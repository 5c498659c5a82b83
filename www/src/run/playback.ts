/**
 * The clock of the run. The only module that uses animation frames: it converts real time to virtual time, and limits
 * the core's time per frame. If the core cannot keep up, virtual time slows down, but frames stay on time.
 */
import { noteFrame } from './poll.ts';

/** The simulation that playback drives. */
export interface Timeline {
  /** Simulates at most `ticks`, for at most `milliseconds` of real time; returns the number of ticks simulated. */
  advance(ticks: number, milliseconds: number): number;
  step?(): boolean;
  /** Goes back by `ticks`; returns false at the beginning. */
  retreat?(ticks: number): boolean;
}

/** The browser's clock and frames, replaceable in tests. */
export interface Clock {
  now(): number;
  request(callback: (time: number) => void): number;
  cancel(handle: number): void;
}

export const browserClock: Clock = {
  now: () => performance.now(),
  request: (callback) => requestAnimationFrame(callback),
  cancel: (handle) => cancelAnimationFrame(handle),
};

/** Virtual ms per real ms. */
export const SPEED_MIN = 0.01;
export const SPEED_MAX = 100;
/** Messages take 10 to 30 virtual ms, which is about half a second on the screen at this speed. */
export const SPEED_DEFAULT = 1 / 20;
/** From this speed on, in virtual ms per real ms, a message of 20 ms is visible for less than three frames. */
export const FLOWS_FROM = 0.6;

/** Milliseconds per frame for the simulation. */
const BUDGET = 4;
/** After a longer gap (a background tab, a debugger) the rest of the time is skipped. */
const LONGEST_GAP = 100;
/** The limit of `#lateness`; the reader is told after half as many late frames in a row. */
const LATE = 30;
/** The number of frame durations kept for `frameTimes`. */
const REMEMBERED = 240;

/** The time shown by a frame. */
export interface Moment {
  /** The elapsed fraction of the next tick, 0 to 1, for smooth slow motion. */
  readonly fraction: number;
  /** The real time of the frame, to limit how often things happen. */
  readonly realTime: number;
  readonly playing: boolean;
  /** Whether the run was `moved` since the frame before. */
  readonly hasJumped?: boolean;
}

export class Playback {
  /** Called once per frame, after time has advanced. */
  onframe: (moment: Moment) => void = () => {};
  /** Called when playback starts or stops, when the speed changes, when `late` changes, and by `changed`. */
  onchange: () => void = () => {};
  /** Whether the core cannot keep up with the chosen speed. */
  late = false;
  /** Varies the speed: the virtual ms for `elapsed` real ms from this fraction of a tick, or undefined for `speed`. */
  pacer: ((elapsed: number, fraction: number) => number | undefined) | undefined;

  /** The speed until the reader chooses one. */
  usualSpeed = SPEED_DEFAULT;
  /** Whether the last change of time was a single step. */
  hasStepped = false;

  readonly #clock: Clock;
  readonly #costs: number[] = [];
  #timeline: Timeline | undefined;
  #playing = false;
  #backwards = false;
  #chosen: number | undefined;
  #fraction = 0;
  #hasJumped = false;
  #last: number | undefined;
  #handle: number | undefined;
  /** Rises with late frames and falls with others, so that a single slow frame does not count. */
  #lateness = 0;

  constructor(clock: Clock = browserClock) {
    this.#clock = clock;
  }

  get playing(): boolean {
    return this.#playing;
  }
  get backwards(): boolean {
    return this.#playing && this.#backwards;
  }
  get speed(): number {
    return this.#chosen ?? this.usualSpeed;
  }
  /** Without a speed, the pace follows the events again. */
  set speed(value: number | undefined) {
    this.#chosen = value === undefined ? value : Math.min(SPEED_MAX, Math.max(SPEED_MIN, value));
    this.onchange();
  }
  get isPaced(): boolean {
    return this.#chosen === undefined;
  }
  readonly togglePace = (): void => {
    this.speed = this.isPaced ? this.usualSpeed : undefined;
  };
  /** Whether time runs too fast to see single messages. */
  get isFast(): boolean {
    return this.#playing && FLOWS_FROM <= this.speed;
  }
  /** Main-thread milliseconds of the latest frames, oldest first. */
  get frameTimes(): readonly number[] {
    return this.#costs;
  }

  attach(timeline: Timeline | undefined): void {
    this.#timeline = timeline;
    this.hasStepped = false;
    this.#fraction = 0;
    this.invalidate();
  }

  /** Starts playback in either direction. */
  play(backwards = false): void {
    if (this.#playing && this.#backwards === backwards) return;
    this.#playing = true;
    this.hasStepped = false;
    this.#backwards = backwards;
    this.late = false;
    this.#last = undefined;
    this.invalidate();
    this.onchange();
  }

  pause(): void {
    if (!this.#playing) return;
    this.#playing = false;
    this.late = false;
    this.onchange();
    this.invalidate();
  }

  /** Pauses if time runs, or if it runs backwards when that is asked for; otherwise plays. */
  toggle(backwards = false): void {
    if (backwards ? this.backwards : this.#playing) this.pause();
    else this.play(backwards);
  }

  /** Tells the screen of a change outside the frames, such as an action or another run. */
  changed(): void {
    this.onchange();
    this.invalidate();
  }

  /** Pauses, then goes to the next moment with an event. */
  step(): boolean {
    this.pause();
    this.#fraction = 0;
    const moved = this.#timeline?.step?.() ?? false;
    this.hasStepped = true;
    this.invalidate();
    return moved;
  }

  /** Requests one frame because something has changed, even while paused. */
  invalidate(): void {
    this.#handle ??= this.#clock.request((time) => this.#frame(time));
  }

  /** Forgets the elapsed fraction of a tick after a jump in time. */
  moved(): void {
    this.#hasJumped = true;
    this.hasStepped = false;
    this.#fraction = 0;
    this.#last = undefined;
    this.invalidate();
  }

  stop(): void {
    if (this.#handle !== undefined) this.#clock.cancel(this.#handle);
    this.#handle = undefined;
    this.#playing = false;
  }

  #frame(time: number): void {
    this.#handle = undefined;
    const start = this.#clock.now();
    if (this.#playing) this.#advance(time);
    const hasJumped = this.#hasJumped;
    this.#hasJumped = false;
    this.onframe({ fraction: this.#fraction, realTime: time, playing: this.#playing, hasJumped });
    noteFrame();
    this.#costs.push(this.#clock.now() - start);
    if (REMEMBERED < this.#costs.length) this.#costs.shift();
    if (this.#playing) this.invalidate();
  }

  #retreat(span: number): void {
    const left = this.#fraction - span;
    const ticks = Math.max(0, Math.ceil(-left));
    this.#fraction = left + ticks;
    if (ticks === 0 || (this.#timeline?.retreat?.(ticks) ?? false)) return;
    // At the beginning of the run.
    this.#fraction = 0;
    this.pause();
  }

  #advance(time: number): void {
    const elapsed = Math.min(LONGEST_GAP, Math.max(0, time - (this.#last ?? time)));
    this.#last = time;
    if (this.#backwards) {
      this.#retreat(elapsed * this.speed);
      return;
    }
    const wanted = this.#fraction + (this.pacer?.(elapsed, this.#fraction) ?? elapsed * this.speed);
    const ticks = Math.floor(wanted);
    const late = 0 < ticks && (this.#timeline?.advance(ticks, BUDGET) ?? ticks) < ticks;
    // Skip the time that could not be simulated: catching up would only cause more delay.
    this.#fraction = late ? 0 : wanted - Math.floor(wanted);
    this.#lateness = Math.max(0, Math.min(LATE, this.#lateness + (late ? 2 : -1)));
    const reported = this.late ? 0 < this.#lateness : this.#lateness === LATE;
    if (reported !== this.late) {
      this.late = reported;
      this.onchange();
    }
  }
}

/** The slider is logarithmic: 0 is 1/100×, 1 is 100×. */
export function speedAt(position: number): number {
  return SPEED_MIN * (SPEED_MAX / SPEED_MIN) ** position;
}

export function positionOf(speed: number): number {
  return Math.log(speed / SPEED_MIN) / Math.log(SPEED_MAX / SPEED_MIN);
}

/** `1/20×` below one, `2.5×` otherwise. */
export function speedText(speed: number): string {
  if (speed < 1) {
    const divisor = Number((1 / speed).toPrecision(2));
    if (1 < divisor && Number.isInteger(divisor)) return `1/${divisor}×`;
  }
  return `${Number(speed.toPrecision(2))}×`;
}
