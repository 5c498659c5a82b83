/** The fate of an entry, derived from all logs. Pure. */
import type { LogsView } from '../engine/engine.ts';

export type LogView = LogsView['servers'][number];
/** `isOpaque`: a reader's program has written it, and only its text is known. */
export type EntryView = LogView['entries'][number] & { readonly isOpaque?: boolean };

/** Identifies an entry: different logs may have entries of different terms at the same index. */
export interface EntryRef {
  readonly index: number;
  readonly term: number;
}

/** The entries of all logs at one index. */
export interface Row {
  readonly index: number;
  /** The entry in each log, by position; undefined if the log does not contain it. */
  readonly entries: readonly (EntryView | undefined)[];
  /** The committed entry, if any server knows of it, or knew before a crash. */
  readonly settled: EntryView | undefined;
  /** The terms of the entries here that were ever committed: at most one in a correct run. */
  readonly committed: readonly number[];
  /** The entry to show if there is room for only one: the committed one, or else the one with the highest term. */
  readonly best: EntryView | undefined;
  /** Whether logs differ at this index. */
  readonly splits: boolean;
  /** Whether two different entries are committed here, which violates Raft's safety. */
  readonly broken: boolean;
}

/** The state of an entry in one log. */
export type EntryLook =
  /** In the log, and not committed as far as any server knows. */
  | 'pending'
  /** Committed, but this server does not know it yet. */
  | 'unaware'
  /** Committed, and this server knows it but has not applied it. */
  | 'known'
  | 'applied'
  /** Another entry is committed at this index, so this one will be overwritten. */
  | 'doomed';

export interface Fate {
  readonly entry: EntryView;
  /** Committed; to be overwritten; still open; or in conflict with another committed entry. */
  readonly state: 'committed' | 'pending' | 'doomed' | 'broken';
  /** The servers that have it in their logs, have it on disk, know that it is committed, and have applied it. */
  readonly copies: readonly number[];
  readonly durable: readonly number[];
  readonly known: readonly number[];
  readonly applied: readonly number[];
  /** The servers that have applied it without executing it, as a duplicate. */
  readonly skipped: readonly number[];
  /** The servers whose snapshots include this index. */
  readonly gone: readonly number[];
  /** Other entries at this index. */
  readonly rivals: readonly { readonly term: number; readonly servers: readonly number[] }[];
}

/** The entry at an index of a log, of which only the part from `from` on was read. */
export function entryAt(log: LogView, index: number, from: number): EntryView | undefined {
  return log.entries[index - Math.max(from, log.first_index)];
}

/** Whether an entry is committed, even if its server does not know. */
export function isCommittedIn(logs: LogsView, { index, term }: EntryRef): boolean {
  return rowOf(logs, index).committed.includes(term);
}

export function rowOf(logs: LogsView, index: number): Row {
  const entries = logs.servers.map((log) => entryAt(log, index, logs.from));
  let settled: EntryView | undefined;
  let best: EntryView | undefined;
  let splits = false;
  const committed: number[] = [];
  const at = index - logs.from;
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i];
    if (entry === undefined) continue;
    if (best !== undefined && best.term !== entry.term) splits = true;
    if (best === undefined || best.term < entry.term) best = entry;
    const wasCommitted = entry.term === logs.committedTerms?.[at] || logs.rivalTerms?.[at]?.includes(entry.term) === true;
    if (wasCommitted || index <= (logs.servers[i]?.commit_index ?? 0)) {
      if (!committed.includes(entry.term)) committed.push(entry.term);
      settled ??= entry;
    }
  }
  return { index, entries, settled, committed, best: settled ?? best, splits, broken: 1 < committed.length };
}

export function entryLookOf(row: Row, log: LogView, entry: EntryView): EntryLook {
  if (row.index <= log.last_applied) return 'applied';
  if (row.index <= log.commit_index) return 'known';
  if (row.settled === undefined) return 'pending';
  return row.committed.includes(entry.term) ? 'unaware' : 'doomed';
}

/** The fate of the entry with this term in a row; undefined if no log has it. */
export function fateOf(logs: LogsView, row: Row, term: number): Fate | undefined {
  const { index } = row;
  const entry = row.entries.find((each) => each?.term === term);
  if (entry === undefined) return undefined;
  const holders = logs.servers.filter((_, i) => row.entries[i]?.term === term);
  const where = (is: (log: LogView) => boolean): readonly number[] =>
    holders.filter(is).map((log) => log.server);
  const rivals = new Map<number, number[]>();
  for (const [i, other] of row.entries.entries()) {
    const server = logs.servers[i]?.server;
    if (other === undefined || other.term === term || server === undefined) continue;
    rivals.set(other.term, [...(rivals.get(other.term) ?? []), server]);
  }
  const known = where((log) => index <= log.commit_index);
  return {
    entry,
    state: row.broken
      ? 'broken'
      : row.settled === undefined
        ? 'pending'
        : row.settled.term === term
          ? 'committed'
          : 'doomed',
    copies: where(() => true),
    durable: where((log) => index <= log.durable_index),
    known,
    applied: where((log) => index <= log.last_applied),
    skipped: where((log) => row.entries[log.server - 1]?.is_skipped === true),
    gone: logs.servers.filter((log) => index < log.first_index).map((log) => log.server),
    rivals: [...rivals].map(([at, servers]) => ({ term: at, servers })),
  };
}

/** Whether the entry changes the membership. The leader creates such entries; they belong to no client. */
export function changesMembers(entry: EntryView): boolean {
  return entry.members !== undefined;
}

export function isNoOp({ command, members, isOpaque }: EntryView): boolean {
  return !command && !members && !isOpaque;
}
