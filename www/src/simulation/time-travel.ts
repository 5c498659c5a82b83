/** Moves back in time and between branches. The core does the work; this module keeps what the page shows about it. */
import type { Engine, EventView, MarkView } from '../engine/engine.ts';
import type { Turn } from '../run/run.ts';

/** The kinds of turns that a reader can jump to, and their events. */
export const TURNS = {
  election: ['election-started', 'became-leader'],
  commit: ['committed'],
  crash: ['crashed', 'restarted', 'paused', 'resumed'],
  message: ['delivered', 'dropped'],
} as const;

/** Events read at a time. */
const PORTION = 512;
/** The limits for simulating ahead in search of an event: virtual ms, and real ms. */
const AHEAD = 10_000;
const PATIENCE = 250;

/** The run that moves through time. */
export interface TravellingRun {
  readonly engine: Engine | undefined;
  readonly playback: { pause(): void; hasStepped?: boolean; invalidate(): void };
  /** Calls the core, reports a failure, and then updates everything. */
  moved(go: (engine: Engine) => void): void;
}

export class Travel {
  /** The marks of this branch, which the scrubber shows. */
  marks: readonly MarkView[] = [];
  /** The tick up to which this branch has been simulated. */
  end = 0;
  /** Whether the current time is in the past, so that an action starts another branch. */
  inPast = false;
  branch = 0;
  branches = 1;

  readonly #run: TravellingRun;
  #wanted: number | undefined;

  constructor(who: TravellingRun) {
    this.#run = who;
  }

  /** Resets everything for another run. */
  forget(): void {
    this.marks = [];
    this.#wanted = undefined;
    this.branch = 0;
    this.branches = 1;
  }

  /** Call it once per frame: first follows a pending request, then reads the current state. */
  read(engine: Engine): void {
    if (this.#wanted !== undefined) {
      const tick = this.#wanted;
      this.#wanted = undefined;
      this.#run.moved(() => engine.seek(tick));
    }
    this.end = engine.end();
    this.inPast = engine.inPast();
    const branch = engine.branch();
    if (branch !== this.branch) {
      this.branch = branch;
      this.branches = engine.branches().length;
      this.marks = [];
    }
  }

  /** Reads the marks, which cost more and are therefore updated only a few times a second. */
  readMarks(engine: Engine): readonly MarkView[] {
    const fresh = engine.marks(this.marks.length);
    if (0 < fresh.length) this.marks = [...this.marks, ...fresh];
    return this.marks;
  }

  /** Requests a tick for the next frame. Of several requests only the last one counts. */
  seek(tick: number): void {
    this.#wanted = Math.max(0, Math.min(this.end, Math.round(tick)));
    this.#run.playback.invalidate();
  }

  stepBack(): boolean {
    let hasMoved = false;
    this.#run.playback.pause();
    this.#run.moved((engine) => (hasMoved = engine.stepBack()));
    this.#run.playback.hasStepped = true;
    return hasMoved;
  }

  /** Goes to the next or the previous mark; after the last one to the end, and before the first one to the start. */
  jump(way: 1 | -1): void {
    this.#run.playback.pause();
    this.#run.moved((engine) => {
      this.readMarks(engine);
      const mark = markFrom(this.marks, engine.now(), way);
      if (mark !== undefined) engine.seekEvent(mark.event + 1);
      else if (way < 0) engine.seek(0);
      else if (engine.now() < engine.end()) engine.seek(engine.end());
      else {
        const known = this.marks.length;
        this.#runAhead(engine, () => 0 < engine.marks(known).length);
        this.readMarks(engine);
        const next = this.marks[known];
        if (next !== undefined) engine.seekEvent(next.event + 1);
      }
    });
  }

  /**
   * Goes to the next or the previous turn of a kind. After the simulated part, simulates on until there is one, within
   * limits. Returns whether there was one.
   */
  turn(turn: Turn, way: 1 | -1): boolean {
    let found: number | undefined;
    this.#run.playback.pause();
    this.#run.moved((engine) => {
      const here = engine.view().eventCount;
      const places = turn === 'violation' ? this.#violations(engine) : undefined;
      const kinds: readonly string[] = turn === 'violation' ? [] : TURNS[turn];
      if (0 < way) {
        found = places === undefined ? this.#next(engine, here, kinds) : places.find((at) => here <= at);
        if (found !== undefined) engine.seekEvent(found + 1);
        return;
      }
      // Several events may share a moment, so a jump may end at the current position; then search before it.
      for (let to = here - 1; ; to = found) {
        found =
          places === undefined ? before(engine, to, kinds) : places.filter((at) => at < to).at(-1);
        engine.seekEvent(found === undefined ? here : found + 1);
        if (found === undefined || engine.view().eventCount < here) return;
      }
    });
    return found !== undefined;
  }

  #violations(engine: Engine): readonly number[] {
    this.readMarks(engine);
    return this.marks.filter(({ kind }) => kind === 'violation').map(({ event }) => event);
  }

  #next(engine: Engine, here: number, kinds: readonly string[]): number | undefined {
    const isOne = (event: EventView): boolean => kinds.includes(event.kind);
    let from = here;
    for (;;) {
      const events = engine.events(from, from + PORTION);
      const found = events.find(isOne);
      if (found !== undefined) return found.sequence;
      if (events.length === 0) break;
      from += events.length;
    }
    const now = engine.now();
    engine.seek(engine.end());
    let found: number | undefined;
    this.#runAhead(engine, () => {
      // Recent events are still remembered, so reading them is cheap.
      const events = engine.latest(from, PORTION);
      from = (events.at(-1)?.sequence ?? from - 1) + 1;
      found = events.find(isOne)?.sequence;
      return found !== undefined;
    });
    // Nothing was found, so return to where the search started.
    if (found === undefined) engine.seek(now);
    return found;
  }

  #runAhead(engine: Engine, isThere: () => boolean): void {
    const limit = engine.now() + AHEAD;
    const patience = performance.now() + PATIENCE;
    while (engine.now() < limit && performance.now() < patience && engine.step()) {
      if (isThere()) return;
    }
  }

  /** Goes to the latest moment of this branch. */
  toEnd(): void {
    this.#run.moved((engine) => engine.seek(engine.end()));
  }

  /** Goes to just after a violation. */
  toFinding(property: string, tick: number): void {
    this.#run.playback.pause();
    this.#run.moved((engine) => {
      this.readMarks(engine);
      const mark = this.marks.find((each) => each.property === property && each.tick === tick);
      if (mark === undefined) engine.seek(tick);
      else engine.seekEvent(mark.event + 1);
    });
  }

  toEvent(event: number): void {
    this.#run.playback.pause();
    this.#run.moved((engine) => engine.seekEvent(event));
  }

  switchTo(branch: number): void {
    this.#run.moved((engine) => engine.switchBranch(branch));
  }

  /** Goes to just before the last action; returns that action as a command. */
  undo(): string | undefined {
    let line: string | undefined;
    this.#run.playback.pause();
    this.#run.moved((engine) => {
      line = engine.undo();
    });
    return line;
  }
}

function before(engine: Engine, here: number, kinds: readonly string[]): number | undefined {
  for (let to = here; 0 < to; to -= PORTION) {
    const events = engine.events(Math.max(0, to - PORTION), to);
    const found = events.filter((event) => kinds.includes(event.kind)).at(-1);
    if (found !== undefined) return found.sequence;
  }
  return undefined;
}

/** The next mark after `now`, or the last one before it. */
export function markFrom(
  marks: readonly MarkView[],
  now: number,
  way: 1 | -1,
): MarkView | undefined {
  if (0 < way) return marks.find((mark) => now < mark.tick);
  return marks.filter((mark) => mark.tick < now).at(-1);
}
