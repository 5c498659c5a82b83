/** The introduction: a real run in which a leader is elected, a value is written, and the leader crashes. No DOM. */
import { LATEST_REVISION } from '../engine/settings.ts';
import { runLine } from '../player/console.ts';
import type { Simulation } from './simulation.ts';
import type { Situation, SituationName } from './situation.ts';

/** With this seed each election has one candidate. A test checks the ticks below against the core. */
export const INTRODUCTION_START = { seed: '12', revision: LATEST_REVISION };

interface Beat {
  readonly tick: number;
  /** Real ms until the next beat. */
  readonly lasts: number;
  readonly line?: string;
  readonly says: SituationName;
}

/** page/first-picture.css plays the first beat, too. */
const BEATS: readonly Beat[] = [
  { tick: 0, lasts: 3500, says: 'intro' },
  { tick: 169, lasts: 2800, says: 'intro' },
  { tick: 197, lasts: 3000, says: 'intro.leader' },
  { tick: 225, lasts: 3800, says: 'intro.write', line: 'put x 1' },
  { tick: 265, lasts: 1200, says: 'intro.write' },
  { tick: 305, lasts: 1000, says: 'intro.write' },
  { tick: 320, lasts: 2200, says: 'intro.crash', line: 'crash leader' },
  { tick: 474, lasts: 1800, says: 'intro.crash' },
  { tick: 509, lasts: 2200, says: 'survived' },
  { tick: 540, lasts: 2200, says: 'survived', line: 'restart 1' },
  { tick: 620, lasts: 0, says: 'turn' },
];

export class Introduction {
  readonly #run: Simulation;
  #beat = 0;
  /** The number of actions and jumps after the last own one. Any other ends the introduction. */
  #own: number;
  /** The real time from which the first picture has played the first beat; undefined once the run has caught up. */
  #since: number | undefined;

  constructor(run: Simulation, since?: number) {
    this.#run = run;
    this.#since = since;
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
    const real = this.#since === undefined ? elapsed : performance.now() - this.#since;
    this.#since = undefined;
    return Math.max(0, Math.min(left, (real * (next.tick - beat.tick)) / beat.lasts));
  }

  /** Starts the next beat if it is due. */
  follow(): void {
    const next = BEATS[this.#beat + 1];
    if (next?.tick !== this.#run.view.now) return;
    const { key } = this.#run;
    if (next.line !== undefined) void runLine(this.#run, next.line);
    // Only the reader chooses a key.
    this.#run.key = key;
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
