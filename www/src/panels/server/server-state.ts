/** What is inside one server: at a moment of the run, or at a station in the middle of a step. No DOM. */
import type { Station } from '../../engine/decisions.ts';
import type { EngineReader, LogsView, ServerView, SnapshotView } from '../../engine/engine.ts';

/** The indexes around an entry that are kept for the stations in the middle of a step. */
const AROUND = 16;

export interface ServerState extends ServerView {
  /** The content of the snapshot on its disk. */
  readonly saved: SnapshotView | undefined;
}

export function readServer(engine: EngineReader, id: number): ServerState {
  const server = engine.inspect(id);
  const state = { ...server, saved: server.disk.snapshot && savedOn(server, engine) };
  // The core reports a crashed server as it will be after its restart.
  return server.status === 'crashed' ? { ...state, store: [], store_keys: 0, sessions: [] } : state;
}

/** Decoding a large snapshot takes too long for each update, so the latest one is kept. */
const decoded = new WeakMap<EngineReader, { readonly key: string; readonly content: SnapshotView | undefined }>();

function savedOn({ id, disk }: ServerView, engine: EngineReader): SnapshotView | undefined {
  const key = [engine.branch(), id, disk.snapshot].join();
  if (decoded.get(engine)?.key !== key) decoded.set(engine, { key, content: engine.snapshot(id) });
  return decoded.get(engine)?.content;
}

/** The fields that stations change. The tables of the KVServer change with every entry; see `readBefore`. */
const CHANGED: readonly (readonly [codes: readonly string[], fields: readonly (keyof ServerState)[]])[] = [
  [['persisted'], ['disk', 'saved']],
  [['committed', 'committed-jointly', 'learns-commit'], ['commit_index']],
  [
    ['applied', 'executed', 'executed-unchecked', 'duplicate', 'woken'],
    ['last_applied', 'store', 'store_keys', 'sessions', 'waiting'],
  ],
  [['displaced', 'released', 'timed-out'], ['waiting']],
  [['read-answered'], ['reads']],
];

/** A server before a step, and the logs around the index of a station. */
export interface Before {
  readonly server: ServerState;
  readonly logs: LogsView;
  /** The first index that it has taken from a leader in the step; Infinity if none. */
  readonly appended: number;
}

/**
 * Reads a server before a step, with its tables as at the last of the step's stations that are `done`. One step may
 * apply the entries of many clients: at the station of entry 7, entry 6 is executed and entry 8 is not.
 */
export function readBefore(engine: EngineReader, done: readonly Station[]): Before {
  const { party = 0, code } = done.at(-1) ?? {};
  const named = done.flatMap(({ facts }) => facts['index'] ?? []).at(-1) ?? 1;
  const server = readServer(engine, party);
  const logs = engine.logs(Math.max(1, named - AROUND), named + AROUND);
  const appended = done.find((each) => each.party === party && each.code === 'appended')?.facts['first'] ?? Infinity;
  const applied = done.filter((each) => each.party === party && each.code === 'applied').at(-1)?.facts['index'];
  if (applied === undefined) return { server, logs, appended };
  const waiting = server.waiting.filter(({ index }) => applied < index || (index === applied && code !== 'woken'));
  const tables = engine.snapshot(party, code === 'applied' ? applied - 1 : applied);
  return { server: { ...server, ...tables, waiting, last_applied: applied }, logs, appended };
}

/**
 * In the middle of a step, a field is as `before` while a station that changes it is still to come: at "commit",
 * commitIndex is new and the store is still old.
 */
export function stateBetween(before: ServerState, after: ServerState, coming: readonly Station[]): ServerState {
  const has = (codes: readonly string[]): boolean =>
    coming.some(({ party, code }) => party === after.id && codes.includes(code));
  const old = CHANGED.flatMap(([codes, fields]) => (has(codes) ? fields : []));
  // A snapshot is taken at the end of a step.
  if (before.first_index < after.first_index && old.includes('store'))
    old.push('first_index', 'snapshot', 'disk', 'saved');
  return { ...after, ...Object.fromEntries(old.map((field) => [field, before[field]])) };
}

/** The same for the logs. */
export function logsBetween(
  { server, logs: before, appended }: Before,
  after: LogsView,
  coming: readonly Station[],
): LogsView {
  const has = (code: RegExp): boolean => coming.some((each) => each.party === server.id && code.test(each.code));
  const old = before.servers[server.id - 1];
  const isUncommitted = has(/^committed|learns-commit/);
  const servers = after.servers.map((log) => {
    if (log.server !== server.id || old === undefined) return log;
    // A disk without delay writes in the same step.
    const durable_index = has(/^persisted/) ? Math.min(old.durable_index, appended - 1) : log.durable_index;
    if (!has(/^(committed|learns-commit|applied|executed|duplicate|woken)/)) return { ...log, durable_index };
    const first = Math.max(after.from, old.first_index);
    const known = Math.max(before.from, old.first_index);
    // The entries that this step's snapshot takes are still there.
    const taken = old.first_index < log.first_index && known <= first && appended === Infinity;
    const shown = taken ? { ...old, entries: old.entries.slice(first - known, after.to - known + 1) } : log;
    const start = Math.max(after.from, shown.first_index);
    const entries = shown.entries.map((entry, at) =>
      server.last_applied < start + at ? { ...entry, is_skipped: false } : entry,
    );
    return {
      ...shown,
      entries,
      durable_index,
      last_applied: server.last_applied,
      commit_index: (isUncommitted ? old : log).commit_index,
    };
  });
  if (!isUncommitted) return { ...after, servers };
  // An earlier leader may have committed the entry already.
  const committedTerms = after.committedTerms?.map((_, at) => before.committedTerms?.[after.from + at - before.from]);
  return { from: after.from, to: after.to, servers, committedTerms: committedTerms ?? [] };
}
