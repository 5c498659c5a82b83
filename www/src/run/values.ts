/** The values of a moment: in stores, in logs and in messages. No DOM. */
import type { EngineReader, LogsView, ServerView } from '../engine/engine.ts';
import type { ClusterView, MessageInFlight } from '../engine/frame.ts';
import { isWrite, shortSignsOf, callsIn, type Command, type Call, type CallId } from './command.ts';
import { isCommittedIn, type EntryView } from './entry-fate.ts';

/** The number of latest log indexes that are read. */
const WINDOW = 16;

export interface Entry {
  readonly command: Command | undefined;
  /** The key that it writes, if any. */
  readonly key: string | undefined;
  readonly index: number;
  readonly term: number;
  /** 0 for an entry of Raft itself, such as a no-op. */
  readonly client: number;
  readonly number: number;
}

export interface Values {
  readonly servers: readonly ServerView[];
  /** The latest entries of each server, oldest first. */
  readonly logs: readonly (readonly Entry[])[];
  /** The same entries as the core reports them. */
  readonly window: LogsView;
  /** The current request of each client. */
  readonly requests: readonly (Command | undefined)[];
  /** The key that the servers show; without one, each shows its latest write. */
  readonly key?: string | undefined;
}

/** A store, and the number of its keys. The core lists only the first 200. */
export type Store = Pick<ServerView, 'store' | 'store_keys' | 'asked'>;

export const NO_VALUES: Values = { servers: [], logs: [], window: { from: 1, to: 0, servers: [] }, requests: [] };

/** The value of `key` is read even in a store that is not listed whole. */
export function readValues(
  engine: Pick<EngineReader, 'logs' | 'inspect' | 'command'>,
  view: ClusterView,
  key?: string,
): Values {
  const last = Math.max(1, ...view.servers.map(({ lastIndex }) => lastIndex));
  const window = engine.logs(Math.max(1, last - WINDOW + 1), last);
  const { from, servers } = window;
  const entryOf = ({ command, term, client, number }: EntryView, index: number): Entry => {
    return { command, key: command && isWrite(command) ? command.key : undefined, index, term, client, number };
  };
  return {
    key,
    window,
    servers: view.servers.map(({ id }) => engine.inspect(id, key)),
    logs: servers.map(({ entries, first_index: first }) =>
      // The unknown entries of a recorded run are holes in the list.
      entries.flatMap((entry, i) => entryOf(entry, Math.max(from, first) + i)),
    ),
    requests: view.clients.map(({ id, waiting }) => (waiting ? engine.command(id) : undefined)),
  };
}

export function entryAt({ logs }: Values, server: number, index: number): Entry | undefined {
  return logs[server - 1]?.find((entry) => entry.index === index);
}

/** The index of a call's newest entry, if that is among the latest entries. */
export function indexOfCall({ client, number }: CallId, { logs }: Values): number | undefined {
  const own = logs.flat().filter((entry) => entry.client === client && entry.number === number);
  return own.sort((a, b) => a.term - b.term || a.index - b.index).at(-1)?.index;
}

/** The command of a call that waits and will need an entry, but has none yet. */
export function comingEntry(call: CallId, { clients }: ClusterView, values: Values): Command | undefined {
  const command = clients[call.client - 1]?.number === call.number ? values.requests[call.client - 1] : undefined;
  return command?.via === undefined && indexOfCall(call, values) === undefined ? command : undefined;
}

export function isCommitted({ window }: Values, entry: Entry): boolean {
  return isCommittedIn(window, entry);
}

/** Whether the last entry of an AppendEntries is committed. */
export function endsCommitted({ kind, from, a, b }: MessageInFlight, values: Values): boolean {
  const last = kind === 'append-entries' ? values.logs[from - 1]?.find(({ index }) => index === b + a) : undefined;
  return last !== undefined && isCommitted(values, last);
}

/** A server's latest write after one index, up to and including another. */
export function latestWrite({ logs }: Values, server: number, after: number, last: number): Entry | undefined {
  return logs[server - 1]?.filter(({ key, index }) => key !== undefined && after < index && index <= last).at(-1);
}

/**
 * The value of a key, without its middle if it is very long. Undefined if the store has none, and null if it may be among
 * the keys that are not listed.
 */
export function valueIn({ store, store_keys: count, asked }: Store, key: string): string | undefined | null {
  const pair = asked?.key === key ? asked.pair : store.find((each) => each.key === key);
  if (pair === undefined) return asked?.key !== key && store.length < count ? null : undefined;
  if (pair.end === undefined) return pair.value;
  return `${Array.from(pair.value)
    .slice(0, -1 - Array.from(pair.end).length)
    .join('')}…${pair.end}`;
}

/** A result of `valueIn` as it is shown. */
export function valueText(value: string | undefined | null): string {
  return value === null ? '?' : value === '' ? '""' : (value ?? '–');
}

/** The keys of any of these stores, sorted. */
export function keysIn(stores: readonly Store[]): readonly string[] {
  return [...new Set(stores.flatMap(({ store }) => store.map(({ key }) => key)))].sort();
}

export interface Stored {
  readonly key: string;
  readonly value: string;
  /** The value alone if the reader has chosen the key, otherwise `x = 1`. */
  readonly text: string;
  /** The term of its write; 0 if that is not known. */
  readonly term: number;
  /** The number of other keys, unless the reader has chosen one. */
  readonly others: number;
}

/** The pair that a server shows; undefined if its store is empty. */
export function storedOn(values: Values, id: number): Stored | undefined {
  const server = values.servers[id - 1];
  const first = server?.store[0];
  if (server === undefined || first === undefined) return undefined;
  const writes =
    values.logs[id - 1]?.filter(({ key, index }) => key !== undefined && index <= server.last_applied) ?? [];
  const key = values.key ?? server.store.find((pair) => pair.key === writes.at(-1)?.key)?.key ?? first.key;
  const value = valueText(valueIn(server, key));
  const term = writes.filter((write) => write.key === key).at(-1)?.term ?? 0;
  if (values.key !== undefined) return { key, value, term, text: value, others: 0 };
  return { key, value, term, text: `${key} = ${value}`, others: server.store_keys - 1 };
}

/** The value that a message carries. */
export function carriedBy(
  { kind, from, term, a, b }: MessageInFlight,
  view: ClusterView,
  values: Values,
): string | undefined {
  const textOf = (command: Command | undefined): string | undefined => command && shortSignsOf(command);
  if (kind === 'client-request')
    return view.clients[-from - 1]?.number === a ? textOf(values.requests[-from - 1]) : undefined;
  // The sender's log may have changed in a later term.
  if (kind !== 'append-entries' || view.servers[from - 1]?.term !== term) return undefined;
  return textOf(latestWrite(values, from, b, b + a)?.command);
}

/** The latest call of each client. A crowd has no room for answers, so its histories are not read. */
export function callsOf(engine: EngineReader, { clients }: ClusterView): readonly (Call | undefined)[] {
  return clients.map(({ id, waiting, number, since }) => {
    const command = waiting ? engine.command(id) : undefined;
    if (command !== undefined) return { client: id, command, call: since };
    return number === 0 || isCrowded(clients.length) ? undefined : callsIn(engine.client(id, 1).history).at(-1);
  });
}

/** Whether the clients are so many that each is only a small label. */
export function isCrowded(clients: number): boolean {
  return 8 < clients;
}
