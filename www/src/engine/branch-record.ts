/** All branches of a run as plain data, so that they outlast a reload. A link holds only the current branch. */
import type { BranchView, Session } from '../../../wasm/pkg/page/kvraft_wasm.js';
import { PORTION_EVENTS, type Portions } from './portions.ts';

/** A line of the reader, with the branch, the tick and the numbers of events and actions at which it was run. */
export interface PlacedLine {
  readonly line: string;
  readonly branch: number;
  readonly tick: number;
  readonly events: number;
  /** An action may have no event, such as a request that is queued. */
  readonly actions: number;
  /** How far the branch had been simulated, if the line began another branch. */
  readonly seen?: BranchView | undefined;
}

export interface BranchRecord {
  readonly lines: readonly PlacedLine[];
  readonly branches: readonly BranchView[];
  readonly current: number;
}

/** Repeats a record in a session that began as the recorded one did. Throws if a line is refused. */
export function* repeatIn(session: Session, { lines, branches, current }: BranchRecord): Portions {
  let pausedAt = 0;
  for (const { line, branch, tick, seen, ...counts } of lines) {
    switchTo(session, branch);
    if (seen !== undefined) yield* goTo(session, seen.end, seen);
    yield* goTo(session, tick, counts);
    session.run(line);
    // Many short ways between lines add up.
    if (Math.abs(counts.events - pausedAt) < PORTION_EVENTS) continue;
    pausedAt = counts.events;
    yield;
  }
  const repeated = session.branches();
  for (const { id, name, end, ...counts } of branches) {
    session.name_branch(id, name);
    if (repeated[id]?.end === end && repeated[id].events === counts.events) continue;
    switchTo(session, id);
    yield* goTo(session, end, counts);
  }
  switchTo(session, current);
}

/** A switch completes the current tick in the other branch, which may end in the middle of that tick. */
export function switchTo(session: Session, branch: number): void {
  if (branch === session.branch()) return;
  toStart(session);
  session.switch_branch(branch);
}

/** Time may have passed without an event, and tick 0 may have events. */
function toStart(session: Session): void {
  if (session.now() > 0) session.seek(0);
  session.seek_event(0);
}

export function* toTick(session: Session, tick: number): Portions {
  while (!session.seek_within(tick, PORTION_EVENTS)) yield;
}

/** The place may be in the middle of its tick. Passing it would make it the past, where a line begins a branch. */
export function* goTo(
  session: Session,
  tick: number,
  { events, actions }: { events: number; actions?: number },
): Portions {
  if (session.now() !== tick || events < session.event_count() || (actions ?? Infinity) < session.action_count()) {
    if (tick === 0) toStart(session);
    else yield* toTick(session, tick - 1);
  }
  while (session.event_count() < events && session.now() <= tick) if (!session.step()) break;
  if (session.now() < tick || session.action_count() < (actions ?? 0)) session.seek(tick);
}
