/** Cuts one log into the pieces of its row, cells or bars, and compares it with the leader's. Pure. */
import { entryLookOf, type EntryLook, type EntryView, type LogView } from '../run/entry-fate.ts';
import { countOf, indexesOf } from './log-columns.ts';
import type { LogReader, Range } from './log-reader.ts';

export interface Piece extends Range {
  readonly kind: 'committed' | 'open' | 'snapshot' | 'unknown' | 'none';
  /** 0 without an entry, and for a committed bar of several terms. */
  readonly term: number;
  /** Of a single entry. */
  readonly entry?: EntryView | undefined;
  readonly look?: EntryLook | undefined;
}

/** Up to this many indexes of a recorded run are looked at one by one, to find every unknown entry. */
const SEARCHED = 2000;

/** The pieces of every log, in the order of the servers. `breaks` has for each an index at which a new bar begins. */
export function piecesOf(logs: LogReader, range: Range, isBars: boolean, breaks: readonly number[] = []): Piece[][] {
  const { from, to } = range;
  const { servers } = logs.newest;
  const isEach = !isBars || (logs.isPartial && countOf(range) <= SEARCHED);
  if (isEach) logs.load(range);
  const edges = isEach
    ? indexesOf(range)
    : servers.flatMap((log) => [log.first_index, log.commit_index + 1, logs.lastOf(log) + 1]);
  const starts = [...new Set([from, ...edges, ...breaks])]
    .filter((index) => from <= index && index <= to)
    .sort((a, b) => a - b);
  return servers.map((log) => {
    const pieces: Piece[] = [];
    const add = (piece: Piece): void => {
      const before = pieces.at(-1);
      const joins = before !== undefined && isAlike(before, piece) && piece.from !== breaks[log.server - 1];
      if (!joins || !(isBars || piece.kind === 'snapshot')) pieces.push(piece);
      else pieces[pieces.length - 1] = joined(before, piece);
    };
    // Terms never fall along a log, so what lies between two alike entries need not be read.
    const fill = (low: number, high: number): void => {
      const [left, right] = [pieceAt(logs, log, low), pieceAt(logs, log, high)];
      if (isAlike(left, right)) return add(low === high ? left : joined(left, right));
      const middle = Math.floor((low + high) / 2);
      fill(low, middle);
      fill(middle + 1, high);
    };
    for (const [i, start] of starts.entries()) fill(start, (starts[i + 1] ?? to + 1) - 1);
    return pieces;
  });
}

function pieceAt(logs: LogReader, log: LogView, index: number): Piece {
  const place = { from: index, to: index, term: 0 };
  if (index < log.first_index) return { ...place, kind: 'snapshot' };
  if (Math.min(logs.last, log.last_index) < index) return { ...place, kind: 'none' };
  const row = logs.row(index);
  const entry = row.entries[log.server - 1];
  if (entry === undefined) return { ...place, kind: 'unknown' };
  const look = entryLookOf(row, log, entry);
  const kind = look === 'pending' || look === 'doomed' ? 'open' : 'committed';
  return { ...place, kind, term: entry.term, entry, look };
}

function isAlike(one: Piece, other: Piece): boolean {
  return one.kind === other.kind && (one.kind !== 'open' || one.term === other.term);
}

function joined({ kind, from, term }: Piece, right: Piece): Piece {
  return { kind, from, to: right.to, term: term === right.term ? term : 0 };
}

/** How a log differs from the leader's. */
export interface Difference {
  readonly kind: 'short' | 'long' | 'conflicts';
  /** The first entry that the leader does not have. */
  readonly from?: number;
}

export function differenceOf(logs: LogReader, log: LogView, led: LogView): Difference | undefined {
  const [last, leaderLast] = [logs.lastOf(log), logs.lastOf(led)];
  const term = logs.view.servers[led.server - 1]?.term ?? 0;
  const termAt = ({ server }: LogView, index: number): number => logs.row(index).entries[server - 1]?.term ?? term;
  const from = logs.partOf(log, led) ?? (leaderLast < last ? leaderLast + 1 : undefined);
  if (from === undefined) return last < leaderLast ? { kind: 'short' } : undefined;
  // Entries of the leader's term or a later one prove only that what is known of the leader is old.
  if (term <= termAt(log, from)) return undefined;
  // As in Figure 7: it had all that the leader had when it was elected, and more.
  const isLong = leaderLast <= last && termAt(led, from) === term;
  return { kind: isLong ? 'long' : 'conflicts', from };
}
