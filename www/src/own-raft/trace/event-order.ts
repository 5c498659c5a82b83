/**
 * The events of a recorded run along an axis in the order of its lines. A whole election takes less than a millisecond
 * in a lab, so an axis of time would show it as one line. Pure.
 */
import { RECORD, type Stretch } from '../../diagrams/event-store.ts';
import { ECHO } from '../../diagrams/quiet-stretches.ts';
import type { Span } from '../../diagrams/viewport.ts';
import type { MarkView } from '../../engine/engine.ts';
import { KIND } from '../../engine/event-codes.ts';
import { lastUpTo, type Recording } from './recording.ts';

/** Ticks before an event, before one of a heartbeat, and for a pause of at least `PAUSE_MS`. */
const STEP = 9;
const ROUTINE_STEP = 2;
const PAUSE = 10;
const PAUSE_MS = 5;
/** Ticks that stay visible before and after a step of a story. */
const BEFORE = 80;
const AFTER = 70;
/** The most marks of one kind on the time line. */
const MARKS_MAX = 600;

/** The columns are defined in wasm/src/tools/evidence/run.rs. */
const GUESS = 1000;
const MARKED = new Map([
  [KIND['became-leader'], 'leader'],
  [KIND.crashed, 'crashed'],
  [KIND.restarted, 'restarted'],
  [KIND.cut, 'cut'],
  [KIND.mended, 'healed'],
]);

export class EventOrder {
  /** The events, as the diagram's store reads them: one piece, and another each time that the run has grown. */
  readonly pieces: Float64Array[] = [];
  /** The record of each event. */
  readonly records: number[] = [];
  readonly guesses = new Set<number>();
  readonly lanes = new Map<number, Stretch[]>();
  /** The marks of the time line, in ms, as the run was at first. */
  readonly marks: readonly MarkView[];
  readonly #recording: Recording;
  readonly #ticks: number[] = [];
  /** The number of records that were read. */
  #read = 0;

  constructor(recording: Recording) {
    this.#recording = recording;
    const marks = this.grow();
    const violations = recording.run.findings
      .filter(({ property }) => property !== undefined)
      .map(({ record }) => ({ tick: Math.floor(recording.timeOf(record)), event: record, kind: 'violation' }));
    this.marks = [...marks, violations].flatMap(thinned).sort((a, b) => a.event - b.event);
  }

  /** Reads the new records; returns their marks, a list for each kind. */
  grow(): readonly (readonly MarkView[])[] {
    const [recording, from] = [this.#recording, this.#read];
    if (from === recording.run.records) return [];
    this.#read = recording.run.records;
    const events = recording.core.events(from);
    this.pieces.push(events);
    const marks = new Map([...MARKED.values()].map((kind) => [kind, [] as MarkView[]]));
    let [tick, before] = [this.#ticks.at(-1) ?? 2 * STEP, from === 0 ? 0 : recording.timeOf(this.records.at(-1) ?? 0)];
    for (let at = 0; at < events.length / RECORD; at++) {
      const column = (i: number): number => events[at * RECORD + i] ?? 0;
      const record = column(0);
      const time = recording.timeOf(record);
      const isRoutine = column(4) !== 0 && (column(6) === 0 || column(6) === ECHO);
      tick += (isRoutine || column(1) === KIND.other ? ROUTINE_STEP : STEP) + (PAUSE_MS <= time - before ? PAUSE : 0);
      before = time;
      if (GUESS <= column(7)) this.guesses.add(this.records.length);
      this.records.push(record);
      this.#ticks.push((events[at * RECORD] = tick));
      events[at * RECORD + 7] = column(7) % GUESS;
      const kind = MARKED.get(column(1));
      if (kind === undefined || (kind === 'leader' && column(5) <= 0)) continue;
      const server = column(2) === 0 ? {} : { server: column(2) + recording.run.first - 1 };
      marks.get(kind)?.push({ tick: Math.floor(time), event: record, kind, term: column(5), ...server });
    }
    for (const { id, record, ...phase } of recording.phases(from)) {
      const stretches = this.lanes.get(id) ?? [];
      this.lanes.set(id, stretches);
      stretches.push({ tick: this.tickOf(record), ...phase });
    }
    return [...marks.values()];
  }

  get end(): number {
    return this.#ticks.at(-1) ?? 0;
  }

  /** The place of a record on the axis: that of the last event up to it. */
  tickOf(record: number): number {
    return record < (this.records[0] ?? 0) ? 0 : (this.#ticks[lastUpTo(this.records, record)] ?? 0);
  }

  recordAt(tick: number): number {
    return this.records[lastUpTo(this.#ticks, tick)] ?? 0;
  }

  /** The parts of the axis around the steps of a story, in order, without overlaps. */
  scenes(steps: readonly { readonly record: number }[]): readonly Span[] {
    const scenes: Span[] = [];
    for (const tick of steps.map(({ record }) => this.tickOf(record)).sort((a, b) => a - b)) {
      const isNear = tick - BEFORE < (scenes.at(-1)?.to ?? Number.NEGATIVE_INFINITY) + AFTER;
      scenes.push({ from: (isNear ? scenes.pop()?.from : undefined) ?? Math.max(0, tick - BEFORE), to: tick + AFTER });
    }
    return scenes;
  }
}

function thinned(marks: readonly MarkView[]): readonly MarkView[] {
  const every = Math.ceil(marks.length / MARKS_MAX);
  return marks.filter((_, i) => i % every === 0);
}
