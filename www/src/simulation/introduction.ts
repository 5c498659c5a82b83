/** The introduction: a real run in which a write reaches a store with three keys, and the leader crashes. No DOM. */
import { runLine } from '../player/console.ts';
import { BEATS, EARLIER_LINES, FIRST_TICK, INTRODUCTION_FORM } from './introduction-script.ts';
import type { Simulation } from './simulation.ts';
import type { Situation } from './situation.ts';

export class Introduction {
  readonly #run: Simulation;
  #beat = 0;
  /** The number of actions and jumps after the last own one. Any other ends the introduction. */
  #own: number;

  /** Brings a new run to the moment of the first picture. */
  constructor(run: Simulation) {
    this.#run = run;
    for (const [tick, line] of EARLIER_LINES) {
      run.travel.jumpTo(tick);
      void runLine(run, line);
    }
    run.travel.jumpTo(FIRST_TICK);
    // Only the reader chooses a key.
    run.key = undefined;
    run.fillForm(INTRODUCTION_FORM);
    this.#own = this.#counts();
  }

  get isPlaying(): boolean {
    return this.#beat < BEATS.length - 1;
  }

  get isInterrupted(): boolean {
    return this.#own !== this.#counts() || (BEATS[this.#beat + 1]?.tick ?? Infinity) < this.#run.view.now;
  }

  /** The virtual ms that pass in `elapsed` real ms; never beyond the tick of the next beat. */
  span(elapsed: number, fraction: number): number | undefined {
    const [beat, next] = BEATS.slice(this.#beat);
    if (beat === undefined || next === undefined) return undefined;
    const left = next.tick + 0.5 - this.#run.view.now - fraction;
    return Math.max(0, Math.min(left, (elapsed * (next.tick - beat.tick)) / beat.lasts));
  }

  /** Starts the next beat if it is due. */
  follow(): void {
    const next = BEATS[this.#beat + 1];
    if (next?.tick !== this.#run.view.now) return;
    if (next.line !== undefined) void runLine(this.#run, next.line);
    this.#beat++;
    this.#own = this.#counts();
  }

  /** Runs the remaining beats at once. */
  finish(): void {
    for (const { tick } of BEATS.slice(this.#beat + 1)) {
      this.#run.travel.jumpTo(tick);
      this.follow();
    }
  }

  retell(usual: Situation): Situation {
    const name = BEATS[this.#beat]?.says ?? 'turn';
    return { ...usual, name, more: undefined, next: 'begin', aside: this.isPlaying ? 'skip' : 'follow' };
  }

  #counts(): number {
    return this.#run.acted + this.#run.jumps;
  }
}
