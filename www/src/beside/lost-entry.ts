/** The entries that a violation is about, as marks in the logs. No DOM. */
import type { Engine, ViolationView } from '../engine/engine.ts';
import type { LogMark } from '../panels/log-row.ts';
import { isCommittedIn, type EntryView } from '../run/entry-fate.ts';

/** The codes of violations in which a log lacks an entry that it must have. */
const LOSSES: ReadonlySet<string> = new Set(['committed-missing', 'committed-removed', 'leader-removed']);

export interface LostEntry {
  /** The violation that first reports it, and the one in which a server removes it, which may be the same. */
  readonly missed: ViolationView;
  readonly removed: ViolationView | undefined;
  readonly index: number;
  readonly entry: EntryView;
  /** The servers that had it, and the one that should have. */
  readonly servers: readonly number[];
  /** Those of them that had it. */
  readonly holders: readonly number[];
  /** Whether the correct run has committed the same entry at that moment; undefined if a snapshot hides that. */
  readonly isSafe: boolean | undefined;
}

/** Finds the first lost entry of a run that is at its end. It moves both runs in time. */
export function lostEntryOf(broken: Engine, correct: Engine): LostEntry | undefined {
  const losses = broken.violations().filter(({ code }) => LOSSES.has(code));
  const [missed] = losses;
  if (missed === undefined) return undefined;
  const { index: from = 0, term } = missed;
  const [culprit = 1] = missed.servers ?? [];
  const termsAt = (tick: number): readonly number[] => {
    broken.seek(tick);
    return (
      broken.logs(from, Number(missed.facts['last'] ?? from)).servers[culprit - 1]?.entries.map((each) => each.term) ??
      []
    );
  };
  // A server may get the first of the removed entries again in the same step.
  const [after, before] = [termsAt(missed.tick), termsAt(missed.tick - 1)];
  const index =
    from +
    Math.max(
      0,
      before.findIndex((each, i) => each !== after[i]),
    );
  const held = entriesAt(broken, index);
  const entry = term === undefined ? held[culprit - 1] : held.find((each) => each?.term === term);
  if (entry === undefined) return undefined;
  correct.seek(missed.tick);
  const logs = correct.logs(index, index);
  const isSafe = isCommittedIn(logs, { index, term: entry.term });
  return {
    missed,
    removed: losses.find((each) => each.code !== 'committed-missing' && each.index === from),
    index,
    entry,
    servers: held.flatMap((each, i) => (each?.term === entry.term || i + 1 === culprit ? [i + 1] : [])),
    holders: held.flatMap((each, i) => (each?.term === entry.term ? [i + 1] : [])),
    isSafe: isSafe || logs.servers.every((log) => log.first_index <= index) ? isSafe : undefined,
  };
}

/**
 * The marks in the run with the bug, at its current moment. A lost entry is struck out where a server had it and has
 * nothing in its place. Any other entry at that index is drawn as it is.
 */
export function marksOf(run: Engine, violation: ViolationView | undefined, lost: LostEntry | undefined): LogMark[] {
  if (lost !== undefined && lost.missed.tick <= run.now()) {
    const { index, entry } = lost;
    const held = entriesAt(run, index);
    return lost.servers.map((server) => {
      const isKept = held[server - 1]?.term === entry.term || index < run.inspect(server).first_index;
      if (isKept) return { kind: 'broken', server, index };
      const isStruck = held[server - 1] === undefined && lost.holders.includes(server);
      return { kind: isStruck ? 'lost' : 'lacks', server, index, entry };
    });
  }
  if (violation === undefined || run.now() < violation.tick) return [];
  const { index } = violation;
  if (index === undefined || 'candidate' in violation.facts) return [];
  const holders = entriesAt(run, index).flatMap((entry, i) => (entry === undefined ? [] : [i + 1]));
  const named = holders.filter((server) => (violation.servers ?? []).includes(server));
  return (named.length === 0 ? holders : named).map((server) => ({ kind: 'broken', server, index }));
}

function entriesAt(run: Engine, index: number): readonly (EntryView | undefined)[] {
  const logs = run.logs(index, index);
  return logs.servers.map((log) => (logs.from === index && log.first_index <= index ? log.entries[0] : undefined));
}
