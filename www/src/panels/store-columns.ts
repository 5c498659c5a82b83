/** Chooses the keys that the table of stores has room for, and finds the servers that lag. Pure. */
import type { ServerView } from '../engine/engine.ts';
import { keysIn, valueIn } from '../run/values.ts';

/** At most `room` keys, sorted: the chosen one, then those whose values differ in another run. */
export function columnsOf(
  own: readonly ServerView[],
  other: readonly ServerView[],
  chosen: string | undefined,
  room: number,
): readonly string[] {
  const keys = keysIn([...own, ...other]);
  const isChanged = (key: string): boolean =>
    own.some((server, i) => other[i] !== undefined && valueIn(server, key) !== valueIn(other[i], key));
  const first = [...(chosen === undefined ? [] : [chosen]), ...keys.filter(isChanged)];
  return [...new Set([...first, ...keys])].slice(0, room).sort();
}

/** The number of entries by which a server is behind the most advanced one; 0 if those entries changed nothing. */
export function lagOf(server: ServerView, servers: readonly ServerView[]): number {
  const ahead = servers.reduce((a, b) => (a.last_applied < b.last_applied ? b : a), server);
  const isSame =
    server.store_keys === ahead.store_keys &&
    server.store.every(({ key, value }, i) => key === ahead.store[i]?.key && value === ahead.store[i].value);
  // A longer value or store may differ in the part that the core does not list.
  const isWhole = server.store.length === server.store_keys && !server.store.some(({ value }) => value.endsWith('…'));
  return server.status === 'crashed' || (isSame && isWhole) ? 0 : ahead.last_applied - server.last_applied;
}
