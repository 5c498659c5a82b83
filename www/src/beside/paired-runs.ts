/** A scenario with a bug beside the same scenario without it: one seed, the same faults, one clock. No DOM. */
import type { Engine, EventView, ViolationView } from '../engine/engine.ts';
import { lostEntryOf, type LostEntry } from './lost-entry.ts';

/** The same scenario without its bugs. */
export function corrected(json: string): string {
  const { bugs: _, ...file } = JSON.parse(json) as Readonly<Record<string, unknown>>;
  return JSON.stringify(file);
}

/** The first difference between two runs, with each run's first event of that tick that the other lacks, if it has one. */
export interface Parting {
  readonly tick: number;
  readonly broken: EventView | undefined;
  readonly correct: EventView | undefined;
}

/** Events compared at a time. */
const PORTION = 256;

/** Two runs that stay in step. */
export class Pair {
  readonly broken: Engine;
  readonly correct: Engine;
  /** The tick at which the scenario ends. */
  readonly until: number;
  /** The first difference, the first violation and the first lost entry, known once both runs have been simulated. */
  parting: Parting | undefined;
  violation: ViolationView | undefined;
  lost: LostEntry | undefined;

  #compared = 0;
  #same = true;

  constructor(broken: Engine, correct: Engine, until: number) {
    this.broken = broken;
    this.correct = correct;
    this.until = until;
  }

  get runs(): readonly [Engine, Engine] {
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
    this.lost = lostEntryOf(this.broken, this.correct);
    this.seek(this.until);
    return false;
  }

  #compare(broken: readonly EventView[], correct: readonly EventView[]): void {
    const most = Math.max(broken.length, correct.length);
    this.#same = 0 < most;
    for (let i = 0; i < most; i++) {
      const [one, other] = [broken[i], correct[i]];
      if (one !== undefined && other !== undefined && one.tick === other.tick && one.text === other.text) continue;
      const ticks = [one, other].flatMap((event) => (event === undefined ? [] : [event.tick]));
      const tick = Math.min(...ticks);
      const [ours = [], theirs = []] = [broken, correct].map((events) => events.slice(i).filter((event) => event.tick === tick));
      this.parting = { tick, broken: firstOwn(ours, theirs), correct: firstOwn(theirs, ours) };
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

  free(): void {
    for (const run of this.runs) run.free();
  }
}

function firstOwn(events: readonly EventView[], others: readonly EventView[]): EventView | undefined {
  return events.find(({ text }) => others.every((other) => other.text !== text));
}
