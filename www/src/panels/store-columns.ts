/** Divides a row between its log and the keys of its store, and finds the servers that lag. Sizes are those of the plan. Pure. */
import type { ServerView } from '../engine/engine.ts';
import { sum } from './log-columns.ts';

export interface Stores {
  readonly servers: readonly ServerView[];
  /** The servers of another run. Values that differ from theirs are marked. */
  readonly other?: readonly ServerView[] | undefined;
  /** The servers whose values are hidden. */
  readonly covered?: readonly number[];
}

export interface KeyColumn {
  readonly key: string;
  readonly width: number;
}

export interface StoreWishes {
  /** The width that the log and the store share, and the store's part of it while both have enough. */
  readonly room: number;
  readonly usual: number;
  /** What the log needs for its most important entry, for two entries, and so on. Empty without a log. */
  readonly log: readonly number[];
  /** The keys with the widths that they need, the most important first, and the number of all keys. */
  readonly keys: readonly KeyColumn[];
  readonly count: number;
}

export interface StoreColumns {
  readonly width: number;
  /** Sorted by key. */
  readonly columns: readonly KeyColumn[];
  /** The number of keys without a column. */
  readonly more: number;
  /** What a last column says, if the keys leave room for it: each server's lastApplied, or only by how much a store is behind. */
  readonly progress: 'applied' | 'behind' | 'none';
}

/** What a key's column needs besides its text. */
export const PADDING = 15;
/** The width of a key's column: the least, that beside entries that must be cut anyway, the most while another column lacks room, and the most. */
const KEY = { least: 44, pressed: 78, fair: 150, most: 360 };
/** The widths of the line between log and store, of the list of other keys, and of the last column. */
const DIVIDER = 4;
export const OTHERS = 34;
const APPLIED = 104;
const BEHIND = 70;
/** A store has room for words such as "store lost". Without keys it has its usual width, so that a no-op moves nothing. */
const WORDS = 68;
const FAIR_TURNS = 3;

export function storeColumns(wishes: StoreWishes): StoreColumns {
  const { room, usual, log, count } = wishes;
  const whole = taking(wishes, room - DIVIDER);
  const { columns, free } = whole.columns.length === count ? whole : taking(wishes, room - DIVIDER - OTHERS);
  const more = count - columns.length;
  const needed = DIVIDER + sum(columns.map(({ width }) => width)) + (more === 0 ? 0 : OTHERS);
  const width = Math.max(needed, Math.min(usual, needed + free), Math.min(usual, count === 0 ? usual : WORDS));
  const spare = width - needed;
  const progress = log.length === 0 && APPLIED <= spare ? 'applied' : BEHIND <= spare ? 'behind' : 'none';
  return { width, columns: columns.sort((a, b) => (a.key < b.key ? -1 : 1)), more, progress };
}

/**
 * Keys and entries take their room in turns. The first key is always shown, and after three turns it gets all that it
 * needs. Other long values get what is left.
 */
function taking({ log, keys }: StoreWishes, room: number): { columns: KeyColumn[]; free: number } {
  const widths = new Map<string, number>();
  let ofLog = 0;
  const free = (): number => room - ofLog - sum([...widths.values()]);
  const widen = ({ key, width: need }: KeyColumn): void => {
    const width = widths.get(key);
    if (width !== undefined) widths.set(key, Math.max(width, Math.min(need, KEY.most, width + free())));
  };
  for (let turn = 0; turn < Math.max(keys.length, log.length); turn++) {
    const [next, entries = 0] = [keys[turn], log[turn]];
    if (turn === FAIR_TURNS && keys[0]) widen(keys[0]);
    if (next !== undefined) {
      const most = turn === 0 ? Math.max(room - entries, room < entries ? KEY.pressed : 0.45 * room) : KEY.fair;
      const width = Math.max(KEY.least, Math.min(next.width, KEY.fair, most));
      if (turn === 0 || width <= free()) widths.set(next.key, width);
    }
    if (turn === 0 || entries - ofLog <= free()) ofLog = Math.max(ofLog, entries);
  }
  keys.forEach(widen);
  return { columns: [...widths].map(([key, width]) => ({ key, width })), free: Math.max(0, free()) };
}

/** The server that has applied the most entries. */
export function mostAdvanced(servers: readonly ServerView[]): ServerView | undefined {
  return servers.reduce((a, b) => ((a?.last_applied ?? 0) < b.last_applied ? b : a), servers[0]);
}

/** The number of entries by which a server is behind the most advanced one; 0 if those entries changed nothing. */
export function lagOf(server: ServerView, servers: readonly ServerView[]): number {
  const ahead = mostAdvanced(servers) ?? server;
  const isSame =
    server.store_keys === ahead.store_keys &&
    server.store.every(({ key, value }, i) => key === ahead.store[i]?.key && value === ahead.store[i].value);
  // A longer value or store may differ in the part that the core does not list.
  const isWhole = server.store.length === server.store_keys && !server.store.some(({ value }) => value.endsWith('…'));
  return server.status === 'crashed' || (isSame && isWhole) ? 0 : ahead.last_applied - server.last_applied;
}
