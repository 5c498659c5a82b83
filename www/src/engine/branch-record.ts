/** All branches of a run as plain data, so that they outlast a reload. A link holds only the current branch. */
import type { BranchView, Session } from '../../../wasm/pkg/page/kvraft_wasm.js';

/** A line of the reader, with the branch, the tick and the number of events at which it was run. */
export interface PlacedLine {
  readonly line: string;
  readonly branch: number;
  readonly tick: number;
  readonly events: number;
  /** How far the branch had been simulated, if the line began another branch. */
  readonly end?: number | undefined;
}

export interface BranchRecord {
  readonly lines: readonly PlacedLine[];
  readonly branches: readonly BranchView[];
  readonly current: number;
}

/** Repeats a record in a session that began as the recorded one did. Throws if a line is refused. */
export function repeatIn(session: Session, { lines, branches, current }: BranchRecord): void {
  for (const { line, branch, tick, events, end } of lines) {
    if (branch !== session.branch()) session.switch_branch(branch);
    if (end !== undefined) session.seek(end);
    goTo(session, tick, events);
    session.run(line);
  }
  for (const { id, name, end, events } of branches) {
    session.switch_branch(id);
    session.name_branch(id, name);
    goTo(session, end, events);
  }
  session.switch_branch(current);
}

/** The place may be in the middle of its tick. Passing it would make it the past, where a line begins a branch. */
function goTo(session: Session, tick: number, events: number): void {
  if (session.now() !== tick || events < session.event_count()) {
    if (tick === 0) session.seek_event(0);
    else session.seek(tick - 1);
  }
  while (session.event_count() < events && session.now() <= tick) if (!session.step()) break;
  if (session.now() < tick) session.seek(tick);
}
