/** Finds the next or the previous event of a kind in a trace. Pure. */
import type { MarkView } from '../../engine/engine.ts';
import type { Turn, Way } from '../../run/run.ts';
import type { Recording } from './recording.ts';

const MARKS: Partial<Record<Turn | 'mark', readonly string[]>> = {
  election: ['leader'],
  crash: ['crashed', 'restarted'],
  violation: ['violation'],
};
/** The turns that have no marks. Not every program traces its commit index, so a commit is found where it is applied. */
const LINES: Partial<Record<Turn | 'mark', readonly string[]>> = { commit: ['apply'], message: ['receive', 'back'] };
/** The most lines that are searched. */
const SEARCHED = 20_000;

/** The record of that event. After the last mark comes the end of the trace, and before the first its start. */
export function turnFrom(
  here: number,
  turn: Turn | 'mark',
  way: Way,
  { core, last }: Recording,
  marks: readonly MarkView[],
): number | undefined {
  const lines = LINES[turn];
  if (lines === undefined) {
    const ahead = marks.filter(({ kind, event }) => 0 < way * (event - here) && (MARKS[turn]?.includes(kind) ?? true));
    return ahead.at(way < 0 ? -1 : 0)?.event ?? (turn === 'mark' ? Math.max(0, way * last) : undefined);
  }
  for (let at = here + way; 0 <= at && at <= last && Math.abs(at - here) <= SEARCHED; at += way)
    if (lines.includes(core.line(at)?.kind ?? '')) return at;
  return undefined;
}
