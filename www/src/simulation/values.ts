/** The values of a moment: in stores, in logs and in messages. No DOM. */
import type { Engine, LogsView, ServerView } from '../engine/engine.ts';
import type { ClusterView, MessageInFlight } from '../engine/frame.ts';
import { isCommittedIn, type EntryView } from './entry-fate.ts';

/** The number of latest log indexes that are read. */
const WINDOW = 16;

export interface Command {
  /** `x = 1` for a put, `x += "1"` for an append, otherwise the command itself. */
  readonly text: string;
  /** The key that it writes, if any. */
  readonly key: string | undefined;
}

export interface Entry extends Command {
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
}

export const NO_VALUES: Values = { servers: [], logs: [], window: { from: 1, to: 0, servers: [] }, requests: [] };

/** A long line may end anywhere, because the core cuts it. */
export function commandOf(line: string): Command {
  const [verb, key, value = '…'] = [...line.matchAll(/"((?:\\.|[^"\\])*)"?|\S+/g)].map(([word, inner]) => inner ?? word);
  if (verb === 'put') return { key, text: `${key} = ${quotedIfNeeded(value)}` };
  // Without quotes, readers expect 1 += 1 to be 2.
  if (verb === 'append') return { key, text: `${key} += "${value}"` };
  return { key: verb === 'cas' || verb === 'delete' ? key : undefined, text: line };
}

/** Quotes show where a value with spaces ends in a sentence. */
export function quotedIfNeeded(value: string): string {
  return /^\S+$/.test(value) ? value : `"${value}"`;
}

export function readValues(engine: Engine, view: ClusterView): Values {
  const last = Math.max(1, ...view.servers.map(({ lastIndex }) => lastIndex));
  const window = engine.logs(Math.max(1, last - WINDOW + 1), last);
  const { from, servers } = window;
  // Most entries are in every log.
  const commands = new Map<string, Command>();
  const entryOf = ({ text: line, term, client, number }: EntryView, index: number): Entry => {
    const command = commands.get(line) ?? commandOf(line);
    commands.set(line, command);
    return { text: command.text, key: command.key, index, term, client, number };
  };
  return {
    window,
    servers: view.servers.map(({ id }) => engine.inspect(id)),
    logs: servers.map(({ entries, first_index: first }) =>
      entries.map((entry, i) => entryOf(entry, Math.max(from, first) + i)),
    ),
    requests: view.clients.map(({ id, waiting }) => (waiting ? commandOf(engine.request(id) ?? '') : undefined)),
  };
}

export function entryAt({ logs }: Values, server: number, index: number): Entry | undefined {
  return logs[server - 1]?.find((entry) => entry.index === index);
}

export function isCommitted({ window }: Values, entry: Entry): boolean {
  return isCommittedIn(window, entry);
}

/** A server's latest write after one index, up to and including another. */
export function latestWrite({ logs }: Values, server: number, after: number, last: number): Entry | undefined {
  return logs[server - 1]?.filter(({ key, index }) => key !== undefined && after < index && index <= last).at(-1);
}

/** The latest pair in a server's store, with the term of its write if that is known, and the number of other keys. */
export function storedOn(values: Values, id: number): { text: string; term: number; others: number } | undefined {
  const server = values.servers[id - 1];
  if (server === undefined) return undefined;
  const write = latestWrite(values, id, 0, server.last_applied);
  const pair = server.store.find(({ key }) => key === write?.key) ?? server.store[0];
  if (pair === undefined) return undefined;
  return { text: `${pair.key} = ${pair.value}`, term: pair.key === write?.key ? write.term : 0, others: server.store_keys - 1 };
}

/** The value that a message carries. */
export function carriedBy({ kind, from, term, a, b }: MessageInFlight, view: ClusterView, values: Values): string | undefined {
  if (kind === 'client-request') return view.clients[-from - 1]?.number === a ? values.requests[-from - 1]?.text : undefined;
  // The sender's log may have changed in a later term.
  if (kind !== 'append-entries' || view.servers[from - 1]?.term !== term) return undefined;
  return latestWrite(values, from, b, b + a)?.text;
}
