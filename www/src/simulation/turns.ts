/** Finds the next or the previous event of a kind, and goes there. No DOM. */
import type { Engine, EventView, MarkView } from '../engine/engine.ts';
import type { Portions } from '../engine/portions.ts';
import type { Turn, Way } from '../run/run.ts';

/** The kinds of turns that a reader can jump to, and their events. */
export const TURNS = {
  election: ['election-started', 'became-leader'],
  commit: ['committed'],
  crash: ['crashed', 'restarted', 'paused', 'resumed'],
  message: ['delivered', 'dropped'],
} as const;

/** The events that are read at a time, and the events that are read or stepped through in one portion. */
const WINDOW = 512;
const PORTION = 8 * WINDOW;
/** The most virtual ms that are simulated ahead in search of an event. */
const AHEAD = 10_000;

/** The next mark after `now`, or the last one before it. */
export function markFrom(marks: readonly MarkView[], now: number, way: Way): MarkView | undefined {
  if (0 < way) return marks.find((mark) => now < mark.tick);
  return marks.filter((mark) => mark.tick < now).at(-1);
}

/** Goes to the next or the previous mark; after the last one to the end, and before the first one to the start. */
export function* toMark(engine: Engine, marks: readonly MarkView[], way: Way): Portions<boolean> {
  const mark = markFrom(marks, engine.now(), way);
  if (mark !== undefined) yield* engine.toEvent(mark.event + 1);
  else if (way < 0) engine.seek(0);
  else if (engine.now() < engine.end()) yield* engine.toTick(engine.end());
  else {
    const next = yield* runAhead(engine, () => engine.marks(marks.length)[0]?.event);
    if (next !== undefined) engine.seekEvent(next + 1);
  }
  return true;
}

/** Returns whether there is such a turn. If there is none, the run is where it was. */
export function* toTurn(engine: Engine, marks: readonly MarkView[], turn: Turn, way: Way): Portions<boolean> {
  const tick = engine.now();
  const here = engine.view().eventCount;
  const violations = marks.filter(({ kind }) => kind === 'violation').map(({ event }) => event);
  const kinds: readonly string[] = turn === 'violation' ? [] : TURNS[turn];
  const isTurn = ({ kind }: EventView): boolean => kinds.includes(kind);
  // Several events may share a moment, so a jump back may end at the present place. Then the search goes on before it.
  for (let to = here - 1; ;) {
    let found: number | undefined;
    if (turn === 'violation')
      found = 0 < way ? violations.find((at) => here <= at) : violations.filter((at) => at < to).at(-1);
    else found = yield* 0 < way ? next(engine, here, isTurn) : previous(engine, to, isTurn);
    if (found === undefined) break;
    yield* engine.toEvent(found + 1);
    if (0 < way || engine.view().eventCount < here) return true;
    to = found;
  }
  yield* engine.toPlace({ tick, events: here });
  return false;
}

/** After the simulated part, it simulates on. */
function* next(engine: Engine, here: number, isTurn: (event: EventView) => boolean): Portions<number> {
  let from = here;
  for (
    let events = engine.events(from, from + WINDOW);
    0 < events.length;
    events = engine.events(from, from + WINDOW)
  ) {
    const found = events.find(isTurn);
    if (found !== undefined) return found.sequence;
    from += events.length;
    // Events far from the present moment are expensive to read.
    if ((from - here) % PORTION !== 0) continue;
    yield;
    yield* engine.toEvent(from);
  }
  yield* engine.toTick(engine.end());
  return yield* runAhead(engine, () => {
    // Recent events are still remembered, so reading them is cheap.
    const events = engine.latest(from, WINDOW);
    from = (events.at(-1)?.sequence ?? from - 1) + 1;
    return events.find(isTurn)?.sequence;
  });
}

function* previous(engine: Engine, here: number, isTurn: (event: EventView) => boolean): Portions<number> {
  for (let to = here; 0 < to; to -= WINDOW) {
    if (to < here && (here - to) % PORTION === 0) {
      yield;
      yield* engine.toEvent(to);
    }
    const found = engine
      .events(Math.max(0, to - WINDOW), to)
      .filter(isTurn)
      .at(-1);
    if (found !== undefined) return found.sequence;
  }
  return undefined;
}

/** Steps on until `find` has the position of an event. */
function* runAhead(engine: Engine, find: () => number | undefined): Portions<number> {
  const limit = engine.now() + AHEAD;
  for (let steps = 1; engine.now() < limit && engine.step(); steps++) {
    const found = find();
    if (found !== undefined) return found;
    if (steps % PORTION === 0) yield;
  }
  return undefined;
}
