/** What is inside one server: at a moment of the run, or at a station in the middle of a step. No DOM. */
import type { Station } from '../../engine/decisions.ts';
import type { EngineReader, ServerView, SnapshotView } from '../../engine/engine.ts';
import { isCommittedIn, type EntryView } from '../../run/entry-fate.ts';

/** The number of entries that are drawn. */
const ENTRIES = 5;

export interface ServerState extends ServerView {
  /** As in the logs, an entry is committed even if this server does not know it. */
  readonly entries: readonly (EntryView & { readonly index: number; readonly isCommitted: boolean })[];
  /** The content of the snapshot on its disk. */
  readonly saved: SnapshotView | undefined;
}

/** Reads the latest entries, unless the entry at `index` would not be among them. */
export function readServer(engine: EngineReader, id: number, index = Infinity): ServerState {
  const server = engine.inspect(id);
  const last = index + ENTRIES <= server.last_index ? Math.max(index, server.first_index) : server.last_index;
  const first = Math.max(server.first_index, last - ENTRIES + 1);
  const logs = engine.logs(first, Math.max(first, last));
  const entries = (logs.servers[id - 1]?.entries ?? []).map((entry, at) => {
    return { ...entry, index: first + at, isCommitted: isCommittedIn(logs, { index: first + at, term: entry.term }) };
  });
  const saved = server.disk.snapshot && savedOn(server, engine);
  const state = { ...server, saved, entries };
  // The core reports a crashed server as it will be after its restart.
  return server.status === 'crashed' ? { ...state, entries: [], store: [], store_keys: 0, sessions: [] } : state;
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
  [['displaced', 'released'], ['waiting']],
  [['read-answered'], ['reads']],
];

/**
 * Reads a server before a step, with its tables as at the last of the step's stations that are `done`. One step may
 * apply the entries of many clients: at the station of entry 7, entry 6 is executed and entry 8 is not.
 */
export function readBefore(engine: EngineReader, done: readonly Station[]): ServerState {
  const { party = 0, code, facts } = done.at(-1) ?? {};
  const server = readServer(engine, party, facts?.['index']);
  const applied = done.filter((each) => each.party === party && each.code === 'applied').at(-1)?.facts['index'];
  if (applied === undefined) return server;
  const waiting = server.waiting.filter(({ index }) => applied < index || (index === applied && code !== 'woken'));
  return {
    ...server,
    ...engine.snapshot(party, code === 'applied' ? applied - 1 : applied),
    waiting,
    last_applied: applied,
  };
}

/**
 * In the middle of a step, a field is as `before` while a station that changes it is still to come: at "commit",
 * commitIndex is new and the store is still old.
 */
export function stateBetween(before: ServerState, after: ServerState, coming: readonly Station[]): ServerState {
  const has = (codes: readonly string[]): boolean =>
    coming.some(({ party, code }) => party === after.id && codes.includes(code));
  if (has(['crashed'])) return before;
  const old = CHANGED.flatMap(([codes, fields]) => (has(codes) ? fields : []));
  // A snapshot is taken at the end of a step.
  if (before.first_index < after.first_index && old.includes('store'))
    old.push('entries', 'first_index', 'snapshot', 'disk', 'saved');
  const skips = new Set(coming.flatMap(({ code, facts }) => (code === 'duplicate' ? facts['index'] : [])));
  const state: ServerState = { ...after, ...Object.fromEntries(old.map((field) => [field, before[field]])) };
  const entries = state.entries.map((entry) => ({
    ...entry,
    ...((skips.has(entry.index) || state.last_applied < entry.index) && { is_skipped: false }),
    ...(has(['committed', 'committed-jointly']) && { isCommitted: false }),
    ...(entry.index <= state.commit_index && { isCommitted: true }),
  }));
  return { ...state, entries };
}
