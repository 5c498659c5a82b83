/**
 * Moves a simulated run in time and between branches, and keeps what the page shows of its present moment. A long jump
 * takes several tasks, and the clock shows the moments on its way. Any other move, and any action, ends it there.
 */
import type { Spot } from '../engine/branch-record.ts';
import type { Engine, EngineReader, MarkView, TimeCursor } from '../engine/engine.ts';
import { EMPTY_VIEW, type ClusterView } from '../engine/frame.ts';
import { atOnce, inTasks, type Portions } from '../engine/portions.ts';
import type { ClusterRun } from '../run/cluster-run.ts';
import { after, type Soon, type Turn, type Way } from '../run/run.ts';
import { Feed } from './event-feed.ts';
import type { RunSlot } from './opened-run.ts';
import { AHEAD_MAX, momentOf, type Place } from './run-record.ts';
import { toMark, toTurn } from './turns.ts';

type TravellingRun = Pick<ClusterRun, 'playback' | 'transcript' | 'until' | 't'>;

/** What the page shows of the present moment. */
interface Present {
  view: ClusterView;
  feed: Feed;
  marks: readonly MarkView[];
  end: number;
  inPast: boolean;
  branch: number;
  branches: number;
}

export class Travel {
  /** A tick at which playing stops once, in place of the end of a scenario. */
  pausesAt: number | undefined;

  readonly #run: TravellingRun;
  readonly #slot: RunSlot;
  readonly #oncrash: (error: unknown) => void;
  readonly #now: Present = {
    view: EMPTY_VIEW,
    feed: new Feed(),
    marks: [],
    end: 0,
    inPast: false,
    branch: 0,
    branches: 1,
  };
  #jumps = 0;
  /** The jump that is under way, and the tick that the next frame goes to. */
  #jump: Portions<unknown> | undefined;
  #wanted: number | undefined;
  /** The jump of the latest Undo. */
  #undoJump: Portions<unknown> | undefined;
  #onstop: (() => void) | undefined;
  #hasToldCompaction = false;

  constructor(run: TravellingRun, slot: RunSlot, oncrash: (error: unknown) => void) {
    this.#run = run;
    this.#slot = slot;
    this.#oncrash = oncrash;
  }

  get #engine(): Engine | undefined {
    return this.#slot.opened()?.engine;
  }
  get view(): ClusterView {
    return this.#now.view;
  }
  get feed(): Feed {
    return this.#now.feed;
  }
  /** The marks of this branch as of the last `readMarks`. */
  get marks(): readonly MarkView[] {
    return this.#now.marks;
  }
  /** The tick up to which this branch had been simulated at the last frame. */
  get end(): number {
    return this.#now.end;
  }
  /** Whether an action starts another branch. */
  get inPast(): boolean {
    return this.#now.inPast;
  }
  get branch(): number {
    return this.#now.branch;
  }
  get branches(): number {
    return this.#now.branches;
  }
  /** Counts jumps in time and new runs. What was read before one is invalid after it. */
  get jumps(): number {
    return this.#jumps;
  }
  get isUnderWay(): boolean {
    return this.#jump !== undefined;
  }
  get isUndoing(): boolean {
    return this.isUnderWay && this.#jump === this.#undoJump;
  }

  /** Lets the playback drive the engine of another run. */
  attach(engine: Engine): void {
    this.stop();
    this.#wanted = this.#onstop = undefined;
    this.#hasToldCompaction = false;
    Object.assign(this.#now, { marks: [], branch: 0, branches: engine.branches().length });
    this.#run.playback.attach({
      advance: (ticks, milliseconds) => this.#watched(() => this.#advance(engine, ticks, milliseconds)) ?? ticks,
      step: () => {
        this.stop();
        return this.#watched(() => engine.step()) ?? false;
      },
      retreat: (ticks) => this.#retreat(engine, ticks),
    });
  }

  /** Shows the present moment as the beginning of a run. */
  begin(): void {
    this.#arrived(new Feed());
  }

  /** Ends the jump that is under way. */
  stop(): void {
    this.#jump = undefined;
  }

  readView(): ClusterView {
    this.#now.view = this.#engine?.view() ?? this.view;
    return this.view;
  }

  /** The marks cost more than the view, so the page reads them only a few times a second. */
  readMarks(): readonly MarkView[] {
    const engine = this.#engine;
    if (engine === undefined) return [];
    this.#readBranch(engine);
    const fresh = engine.marks(this.marks.length);
    if (0 < fresh.length) this.#now.marks = [...this.marks, ...fresh];
    return this.marks;
  }

  /** Follows a request of `seek`, reads the present moment, and calls `draw`. */
  frame(draw: (engine: EngineReader | undefined) => void): void {
    const tick = this.#wanted;
    this.#wanted = undefined;
    if (tick !== undefined) void this.#go((engine) => engine.toTick(tick));
    const engine = this.#engine;
    if (engine === undefined) return draw(engine);
    this.#watched(() => {
      this.#now.end = engine.end();
      this.#now.inPast = engine.inPast();
      this.#readBranch(engine);
      this.readView();
      draw(engine);
    });
  }

  /** Makes a short move at once. */
  moved(go: (cursor: TimeCursor) => void): void {
    this.stop();
    this.#move(go);
    this.#run.playback.moved();
  }

  /** Goes to the end of a nearby tick at once. */
  jumpTo(tick: number): void {
    this.moved((cursor) => cursor.seek(tick));
  }

  /** Requests a tick for the next frame. Of several requests only the last one counts. */
  seek(tick: number): void {
    this.#wanted = Math.max(0, Math.min(this.end, Math.round(tick)));
    this.#run.playback.invalidate();
  }

  /**
   * Pauses at a tick, and simulates up to it if necessary. That simulation ends early if time starts to run. It goes on
   * to `seen` first, so that the time line shows that part, too.
   */
  reach(tick: number, within?: Place['within'], seen?: Spot): Soon<void> {
    const { playback } = this.#run;
    playback.pause();
    return this.#go(function* (engine) {
      const { end = 0, events = 0 } = engine.branches()[engine.branch()] ?? {};
      const isNew = seen !== undefined && (end < seen.tick || events < (seen.events ?? 0));
      for (const spot of [...(isNew ? [seen] : []), { tick, ...within }]) {
        for (const _ of engine.toPlace(spot)) {
          yield;
          if (playback.playing && !engine.inPast()) return;
        }
      }
    });
  }

  /** Simulates the planned actions of a run that was opened at its start, unless that takes long, and stays at this moment. */
  lookAhead(): void {
    const end = this.#engine?.plannedEnd();
    if (end === undefined) return;
    this.#move((engine) => {
      const { at: tick = 0, within } = momentOf(engine);
      engine.seek(Math.min(end, tick + AHEAD_MAX));
      atOnce(engine.toPlace({ tick, ...within }));
    });
  }

  /** Goes to the latest moment of this branch. */
  toEnd(): void {
    void this.#go((engine) => engine.toTick(engine.end()));
  }

  /** Pauses at the moment at which this many events have happened. */
  toEvent(events: number): void {
    this.#run.playback.pause();
    void this.#go((engine) => engine.toEvent(events));
  }

  /** Pauses just after a violation. */
  toFinding(property: string, tick: number): void {
    const mark = this.readMarks().find((each) => each.property === property && each.tick === tick);
    if (mark === undefined) void this.reach(tick);
    else this.toEvent(mark.event + 1);
  }

  /** Returns false if there is no such turn. */
  turn(turn: Turn | 'mark', way: Way): Soon<boolean> {
    const marks = this.readMarks();
    this.#run.playback.pause();
    const isFound = this.#go((engine) =>
      turn === 'mark' ? toMark(engine, marks, way) : toTurn(engine, marks, turn, way),
    );
    // A search that the reader has ended knows nothing.
    return after(isFound, (found) => found ?? true);
  }

  stepBack(): boolean {
    let hasMoved = false;
    this.#run.playback.pause();
    this.moved((engine) => (hasMoved = engine.stepBack()));
    this.#run.playback.hasStepped = true;
    return hasMoved;
  }

  switchTo(branch: number): void {
    void this.#go((engine) => engine.toBranch(branch));
  }

  /**
   * Pauses just before the reader's last action. The result has its first line, or no line if there is no such action.
   * `linesOfActions` is that of `OpenedRun`.
   */
  undo(linesOfActions?: ReadonlyMap<string, number>): Soon<{ readonly line: string | undefined } | undefined> {
    this.#run.playback.pause();
    const undone = this.#go(function* (engine) {
      let line = yield* engine.toLastAction();
      for (let left = linesOfActions?.get(`${engine.now()} ${line}`) ?? 1; 1 < left; left--)
        line = engine.undo() ?? line;
      return { line };
    });
    this.#undoJump = this.#jump;
    return undone;
  }

  /** Makes playing stop as soon as a condition, as JSON, is true, and then calls `onstop`. */
  stopWhen(condition: string, onstop: () => void): void {
    this.#engine?.stopWhen(condition);
    this.#onstop = onstop;
  }

  /** Undefined if the jump has ended early. */
  #go<T>(plan: (engine: Engine) => Portions<T>): Soon<T | undefined> {
    const engine = this.#engine;
    if (engine === undefined) return undefined;
    const jump = plan(engine);
    this.#jump = jump;
    const result = inTasks(jump, (portion) => {
      if (this.#jump !== jump) return;
      this.#move(portion);
      this.#run.playback.moved();
    });
    return after(result, (value) => {
      if (this.#jump === jump) this.stop();
      return value;
    });
  }

  #move(go: (engine: Engine) => void): void {
    const engine = this.#engine;
    if (engine === undefined) return;
    this.#watched(() => {
      const branch = engine.branch();
      go(engine);
      if (engine.branch() !== branch) this.#run.transcript.abandon(engine.now());
      this.#arrived(new Feed(true));
    });
  }

  /** Everything must be read again after a jump in time. */
  #arrived(feed: Feed): void {
    this.#now.feed = feed;
    this.readView();
    this.#jumps += 1;
  }

  #readBranch(engine: Engine): void {
    const branch = engine.branch();
    if (branch === this.branch) return;
    Object.assign(this.#now, { branch, branches: engine.branches().length, marks: [] });
  }

  /** Time stops at the end of a scenario; playing on continues after it. */
  #advance(engine: Engine, ticks: number, milliseconds: number): number {
    if (this.isUnderWay) return ticks;
    const { playback, transcript, until, t } = this.#run;
    const now = engine.now();
    const end = this.pausesAt ?? until ?? 0;
    const left = now < end ? end - now : Infinity;
    const passed = engine.advance(Math.min(ticks, left), milliseconds);
    if (!this.#hasToldCompaction && engine.compacts()) {
      this.#hasToldCompaction = true;
      transcript.add({ kind: 'info', text: t('console.compacts') });
    }
    if (!engine.hasStopped() && passed < left) return passed;
    playback.pause();
    if (engine.hasStopped() && engine.fullAt() === undefined) {
      engine.stopWhen(undefined);
      this.#onstop?.();
    }
    return ticks;
  }

  /** Returns false at the beginning of the run. */
  #retreat(engine: Engine, ticks: number): boolean {
    if (this.isUnderWay) return true;
    const tick = Math.max(0, engine.now() - ticks);
    let isThere = false;
    // `playback.moved` would lose the fraction of a tick.
    this.#move(() => (isThere = engine.seekWithin(tick)));
    if (!isThere) void this.#go(() => engine.toTick(tick));
    return 0 < tick;
  }

  /** Runs a call of the core. If the core crashes, the page goes on, shows the failure and offers to start again. */
  #watched<T>(call: () => T): T | undefined {
    try {
      return call();
    } catch (error) {
      reportError(error);
      this.stop();
      this.#run.playback.pause();
      this.#oncrash(error);
      return undefined;
    }
  }
}
