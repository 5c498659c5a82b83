/** Where an entry is at one moment: on which servers, and in which messages. No DOM. */
import type { EngineReader, LogsView, ServerView } from '../../engine/engine.ts';
import { bitsOf, type ClusterView, type MessageInFlight } from '../../engine/frame.ts';
import { rowOf, type EntryRef, type EntryView } from '../../run/entry-fate.ts';
import { countOf, inRole, type Count } from '../../run/majority.ts';

/** How far the entry has come on one server. `confirmed`: on its disk, and its leader knows that. */
export type Progress = 'none' | 'coming' | 'memory' | 'disk' | 'confirmed' | 'applied';

export interface Whereabouts extends EntryRef {
  /** Undefined if no log has it. */
  readonly content: EntryView | undefined;
  readonly isCommitted: boolean;
  /** Whether another entry is committed at its index. */
  readonly isReplaced: boolean;
  /** For each server. */
  readonly progress: readonly Progress[];
  /** The AppendEntries that carry it to a server that lacks it, and the responses that confirm a new copy. */
  readonly carriers: readonly MessageInFlight[];
  readonly responses: readonly MessageInFlight[];
  /** The newest leader that has it, and the disks that this leader has counted. Only for an entry of its own term. */
  readonly counted: (Count & { readonly leader: number }) | undefined;
  /** That leader, if the entry is of an earlier term. No number of copies commits such an entry (§5.4.2). */
  readonly heir: number | undefined;
}

/** Reads the whereabouts from the core. `logs` may be those of a moment in the middle of a step. */
export function readWhereabouts(
  entry: EntryRef,
  engine: EngineReader,
  view: ClusterView,
  logs: LogsView = engine.logs(entry.index, entry.index),
): Whereabouts {
  const servers = view.servers.map(({ id, role }) => (role === 'leader' ? engine.inspect(id) : { peers: [] }));
  return whereaboutsOf(entry, view, logs, servers);
}

/** `logs` must include the entry's index. */
function whereaboutsOf(
  { index, term }: EntryRef,
  view: ClusterView,
  logs: LogsView,
  servers: readonly Pick<ServerView, 'peers'>[],
): Whereabouts {
  const row = rowOf(logs, index);
  const isCommitted = row.committed.includes(term) || logs.committedTerms?.[index - logs.from] === term;
  const isReplaced = !isCommitted && (row.committed[0] ?? logs.committedTerms?.[index - logs.from]) !== undefined;
  const isInSnapshot = (id: number): boolean => isCommitted && index < (logs.servers[id - 1]?.first_index ?? 0);
  const has = (id: number): boolean => row.entries[id - 1]?.term === term || isInSnapshot(id);
  const isOnDisk = (id: number): boolean => has(id) && index <= (logs.servers[id - 1]?.durable_index ?? 0);
  const leader = inRole(view, 'leader').find(({ id }) => has(id));
  const peers = servers[(leader?.id ?? 0) - 1]?.peers ?? [];
  const confirmed = peers.filter((peer) => index <= peer.match_index).map(({ server }) => server);

  const carries = ({ kind, from, to, a: count, b: previous, term: own }: MessageInFlight): boolean =>
    kind === 'append-entries' &&
    previous < index &&
    index <= previous + count &&
    // The leader of the entry's term never has another entry at its index.
    (own === term || (has(from) && own === view.servers[from - 1]?.term)) &&
    !has(to);
  const confirms = ({ kind, from, to, a: isAccepted, b: matched }: MessageInFlight): boolean =>
    kind === 'append-response' &&
    isAccepted === 1 &&
    index <= matched &&
    to === leader?.id &&
    has(from) &&
    !confirmed.includes(from);
  const carriers = view.messages.filter(carries);

  const progress = view.servers.map(({ id, status }): Progress => {
    const arrives = ({ from, to, lost }: MessageInFlight): boolean =>
      to === id && !lost && status !== 'crashed' && !view.cuts.some((cut) => cut.from === from && cut.to === to);
    if (!has(id)) return carriers.some(arrives) ? 'coming' : 'none';
    if (status !== 'crashed' && index <= (logs.servers[id - 1]?.last_applied ?? 0)) return 'applied';
    if (!isOnDisk(id)) return 'memory';
    return confirmed.includes(id) ? 'confirmed' : 'disk';
  });
  const counted = leader && {
    leader: leader.id,
    ...countOf(leader, bitsOf(isOnDisk(leader.id) ? [leader.id, ...confirmed] : confirmed)),
  };
  const content = row.entries.find((entry) => entry?.term === term);
  return {
    index,
    term,
    content,
    isCommitted,
    isReplaced,
    progress,
    carriers,
    responses: view.messages.filter(confirms),
    counted: leader?.term === term ? counted : undefined,
    heir: leader?.term === term ? undefined : leader?.id,
  };
}
