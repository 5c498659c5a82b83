/** The branches of a run as plain data, and the moves that lead to a place in them. */
import type { BranchView, PlannedView, Session } from '../../../wasm/pkg/page/kvraft_wasm.js';
import { PORTION_EVENTS, type Portions } from './portions.ts';

export type OwnStep = Omit<PlannedView, 'after'> & { readonly after?: number | undefined };

/** A moment of a branch. With the numbers of events and actions up to it, it may lie within its tick. */
export interface Spot {
  readonly tick: number;
  readonly events?: number | undefined;
  readonly actions?: number | undefined;
}

export interface BranchRecord {
  /** The position of the branch from which it starts, with its first step. The first branch has none. */
  readonly origin?: number | undefined;
  readonly name?: string | undefined;
  /** Its actions from its start on, without those of the scenario. */
  readonly steps: readonly OwnStep[];
  /** How far the reader has seen it. */
  readonly seen?: Spot | undefined;
  /** Its end, if that lies beyond. */
  readonly until?: number | undefined;
}

export function branchRecord(session: Session, { id, origin, name, end, events, actions }: BranchView): BranchRecord {
  const { until, steps } = session.plan_of(id, true);
  return { origin, name, steps, seen: { tick: end, events, actions }, until };
}

/** Gives a new session these branches. A single one is not simulated yet. */
export function* planIn(session: Session, branches: readonly BranchRecord[]): Portions {
  for (const [id, { origin = 0, name, steps, seen, until }] of branches.entries()) {
    const tick = steps[0]?.at ?? 0;
    if (0 < id) switchTo(session, origin);
    if (0 < id && 0 < tick) yield* toTick(session, tick - 1);
    for (const [i, { at, after, position, line }] of steps.entries())
      session.plan(at, position, line, 0 < id && i === 0, after);
    session.plan_end(until ?? seen?.tick ?? 0);
    session.name_branch(id, name);
    if (branches.length === 1) return;
    if (seen !== undefined) yield* goTo(session, seen);
    // Many short branches add up.
    if (id % 16 === 15) yield;
  }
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

/** Passing a spot within its tick would make it the past, where a line begins a branch. */
export function* goTo(session: Session, { tick, events, actions }: Spot): Portions {
  if (events === undefined) return yield* toTick(session, tick);
  if (session.now() !== tick || events < session.event_count() || (actions ?? Infinity) < session.action_count()) {
    if (tick === 0) toStart(session);
    else yield* toTick(session, tick - 1);
  }
  while (session.event_count() < events && session.now() <= tick) if (!session.step()) break;
  session.advance_to_action(actions ?? 0, tick);
  if (session.now() < tick) yield* toTick(session, tick);
}
