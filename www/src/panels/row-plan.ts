/** All columns of the servers' rows: what the store takes, and the plan of the logs in the rest. Pure. */
import type { FollowedCall, KeyNeeds } from './column-needs.ts';
import { LARGE, claimsOf, planOf, roomIn, type Plan, type Wishes } from './log-plan.ts';
import type { LogReader, Range } from './log-reader.ts';
import { withLines, type Occupants, type RowLayout } from './row-layout.ts';
import { storeColumns, type StoreColumns } from './store-columns.ts';

export interface RowPlan {
  /** With the width that the store has taken. */
  readonly layout: RowLayout;
  readonly plan: Plan;
  readonly store: StoreColumns | undefined;
}

export interface RowWishes extends Omit<Wishes, 'width' | 'height' | 'isLarge'> {
  readonly hasLog: boolean;
  /** Undefined without a store. */
  readonly keys: KeyNeeds | undefined;
  readonly size?: Occupants;
}

/** While a call is followed: the width for each column, and the most columns. */
const FOLLOWED = { column: 150, most: 5 };
/** The width of an open row's tables, which are above its log. A narrow row has only the name of its service there. */
const TABLES = { wide: 440, narrow: 150 };

export function planRows(logs: LogReader, usual: RowLayout, { hasLog, keys, size, ...others }: RowWishes): RowPlan {
  const wishes = { ...others, ...usual.logs, isLarge: usual.isLarge };
  if (keys === undefined) return { layout: usual, plan: planOf(logs, wishes), store: undefined };
  const scale = usual.isLarge ? LARGE : 1;
  const room = ((hasLog ? roomIn(logs, wishes) : 0) + usual.store) / scale;
  const least = 0 < usual.above ? Math.min(TABLES[usual.isNarrow ? 'narrow' : 'wide'], room - usual.store / scale) : 0;
  const log = hasLog ? claimsOf(logs, wishes, room).map((claim) => Math.max(claim, least)) : [];
  const store = storeColumns({ ...keys, room, usual: usual.store / scale, log });
  const width = usual.logs.width + usual.store - store.width * scale;
  const layout = withLines(
    { ...usual, store: store.width * scale, logs: { ...usual.logs, width } },
    size ?? { servers: 0, clients: 0, isFollowed: false },
    store.columns.length < keys.stored ? keys.stored : 0,
  );
  return { layout, plan: planOf(logs, { ...wishes, ...layout.logs }), store };
}

/** The indexes of a followed call, with as many earlier ones as fit. */
export function rangeAround({ indexes, through = 0 }: FollowedCall, width: number): Range {
  const [from, to] = [Math.min(...indexes), Math.max(...indexes, through)];
  const fits = Math.max(1, Math.min(FOLLOWED.most, Math.floor(width / FOLLOWED.column)));
  const first = Math.max(1, Math.min(from, to - fits + 1));
  return { from: first, to: Math.max(to, first + Math.min(fits, 3) - 1) };
}
