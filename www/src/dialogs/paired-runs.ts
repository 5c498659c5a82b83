/** A scenario with a bug beside the same scenario without it: one seed, the same faults, one clock. No DOM. */
import type { Engine, EventView, ServerView, ViolationView } from '../engine/engine.ts';

/** The same scenario without its bugs. */
export function corrected(json: string): string {
  const { bugs: _, ...file } = JSON.parse(json) as Readonly<Record<string, unknown>>;
  return JSON.stringify(file);
}

/** The first difference between two runs, with the event of each; undefined if a run has no more events. */
export interface Parting {
  readonly tick: number;
  readonly broken: EventView | undefined;
  readonly correct: EventView | undefined;
}

/** Events compared at a time. */
const PORTION = 256;

type Run = Pick<
  Engine,
  'now' | 'end' | 'advance' | 'seek' | 'step' | 'stepBack' | 'events' | 'latestExcept' | 'view' | 'violations' | 'client' | 'inspect' | 'free'
>;

/** Two runs that stay in step. */
export class Pair {
  readonly broken: Run;
  readonly correct: Run;
  /** The tick at which the scenario ends. */
  readonly until: number;
  /** The first difference and the first violation, known once both runs have been simulated. */
  parting: Parting | undefined;
  violation: ViolationView | undefined;

  #compared = 0;
  #same = true;

  constructor(broken: Run, correct: Run, until: number) {
    this.broken = broken;
    this.correct = correct;
    this.until = until;
  }

  get runs(): readonly [Run, Run] {
    return [this.broken, this.correct];
  }

  get now(): number {
    return Math.max(this.broken.now(), this.correct.now());
  }

  /** The fraction of the scenario that both runs have simulated. */
  get progress(): number {
    return this.until === 0 ? 1 : Math.min(...this.runs.map((run) => run.end() / this.until));
  }

  /**
   * Simulates both runs to the end and compares them, for about `milliseconds` at a time. Returns whether there is more
   * to do.
   */
  prepare(milliseconds: number, now = () => performance.now()): boolean {
    const deadline = now() + milliseconds;
    for (const run of this.runs) {
      while (run.now() < this.until) {
        // If no more events are scheduled, time does not advance.
        if (run.advance(this.until - run.now(), Math.max(1, deadline - now())) === 0) break;
        if (deadline <= now()) return true;
      }
    }
    while (this.#same && this.parting === undefined) {
      const [ours, theirs] = this.runs.map((run) => run.events(this.#compared, this.#compared + PORTION));
      this.#compare(ours ?? [], theirs ?? []);
      if (deadline <= now()) return true;
    }
    [this.violation] = this.broken.violations();
    return false;
  }

  #compare(broken: readonly EventView[], correct: readonly EventView[]): void {
    const most = Math.max(broken.length, correct.length);
    this.#same = 0 < most;
    for (let i = 0; i < most; i++) {
      const [one, other] = [broken[i], correct[i]];
      if (one !== undefined && other !== undefined && one.tick === other.tick && one.text === other.text) continue;
      const ticks = [one, other].flatMap((event) => (event === undefined ? [] : [event.tick]));
      this.parting = { tick: Math.min(...ticks), broken: one, correct: other };
      return;
    }
    this.#compared += most;
  }

  /** Moves both runs to the end of a tick. */
  seek(tick: number): void {
    const to = Math.max(0, Math.min(this.until, Math.round(tick)));
    for (const run of this.runs) run.seek(to);
  }

  /** Goes to the next or the previous tick with an event in either run. Returns whether there is one. */
  step(way: 1 | -1): boolean {
    const { now } = this;
    const ticks = this.runs.flatMap((run) => {
      const moved = way < 0 ? run.stepBack() : run.now() < this.until && run.step();
      const tick = run.now();
      run.seek(now);
      return moved && tick !== now ? [tick] : [];
    });
    if (ticks.length === 0) return false;
    this.seek(way < 0 ? Math.max(...ticks) : Math.min(...ticks));
    return true;
  }

  /** Whether the runs already differ at the current time. */
  get differs(): boolean {
    const ticks = [this.parting, this.violation].flatMap((each) => (each === undefined ? [] : [each.tick]));
    return ticks.some((tick) => tick <= this.now);
  }

  /** The servers of both runs at the current time. */
  servers(): readonly (readonly ServerView[])[] {
    return this.runs.map((run) => run.view().servers.map(({ id }) => run.inspect(id)));
  }

  free(): void {
    for (const run of this.runs) run.free();
  }
}
