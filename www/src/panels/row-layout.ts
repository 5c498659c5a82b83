/** Divides the box of the servers' rows among their parts. The logs get the rest. Sizes are in px at the usual size of text. Pure. */

/** What the rows show. `server` has the log and the store, and keeps one row open. */
export type RowPart = 'log' | 'stores' | 'server';

export interface RowNeeds {
  readonly width: number;
  readonly height: number;
  readonly servers: number;
  readonly hasLog: boolean;
  readonly hasStore: boolean;
  readonly opens: boolean;
  readonly isOpen: boolean;
  readonly isTouched: boolean;
  /** Whether the host has chosen the indexes. */
  readonly hasRange: boolean;
  /** The number of Clerks, if they and the messages are drawn at the left of the rows. */
  readonly clerks: number | undefined;
  /** `short` labels have two or three words, and always stand beside the entries. */
  readonly labels: 'none' | 'short' | 'long';
  /** Whether a followed call has two entries. In narrow rows, their commands take the room of the labels. */
  readonly hasRetry?: boolean;
  /** The width of each label's text. */
  readonly texts: readonly number[];
}

export interface RowLayout {
  /** Whether each row has a border. Low rows have less space around it, and the lowest have none. */
  readonly isFramed: boolean;
  readonly isCompact: boolean;
  /** Whether the text is for the back of a lecture hall. */
  readonly isLarge: boolean;
  /** Whether the tables of an open row have a line of their own. */
  readonly isNarrow: boolean;
  /** Whether the Clerks fit into the gutter. Otherwise they are above the rows. */
  readonly hasWideGutter: boolean;
  /** Whether the words "Log" and "Store" stand above the rows. Low rows need that room. */
  readonly hasTitles: boolean;
  /** Whether each row has a button that opens it. In a narrow row, it lies on the server's name. */
  readonly hasOpener: boolean;
  /** Widths. Without room for `labels`, a label is below its server's entries. */
  readonly gutter: number;
  readonly labels: number;
  readonly store: number;
  readonly opener: number;
  /** The heights of an open row's KVServer and Persister, each with its arrows. */
  readonly above: number;
  readonly below: number;
  /** The number of rows that each table of the KVServer can show. */
  readonly lines: number;
  /** Whether the store is one of these tables, because some of its keys have no column. */
  readonly hasStoreTable: boolean;
  /** Whether these tables are higher than their room. */
  readonly scrollsTables: boolean;
  /** The room for the indexes, the names and the entries. */
  readonly logs: { readonly width: number; readonly height: number };
}

/** What a border takes of a row's height and width, and the least height of a row with one. */
const FRAME = { height: 6, width: 10, least: 38 };
const COMPACT = { height: 4, least: 26 };
/** The least height of a row with large text, and the least width of its log, with and without given indexes. */
const LARGE_TEXT = { row: 62, given: 380, log: 640 };
/** The line with the words "Log" and "Store", the line of the indexes, and the line of each Clerk. */
const TITLES = 12;
const INDEXES = 22;
const CLERKS = 30;
/** With large text, these lines are so much higher. */
const LARGE_HEAD = 6;
/** A line of a label below its server's entries. */
const LABEL = 21;
/** The rows in a table of an open row, and the height of each. Large text needs more. */
const LINES = { usual: 2, tall: 3, height: 16 };
export const ROWS_MAX = 5;
/** The name and the border of a table, in rows. */
const STORE_HEAD = 1.7;
const LARGE_LINE = 1.25;
const NAMES = 48;
const OPENER = 24;
/** The least height of a row for which its button is large enough to be pressed. */
const PRESSABLE = { mouse: 24, finger: 48 };
/** A box below this width has no room for borders. */
const TINY = 320;
const NARROW = 540;
const LARGE = 900;

const clamp = (least: number, value: number, most: number): number =>
  Math.round(Math.max(least, Math.min(value, most)));

export function layoutOf(needs: RowNeeds): RowLayout {
  const { servers, hasLog, hasStore, isOpen, clerks } = needs;
  const hasGutter = clerks !== undefined;
  const hasWideGutter = hasGutter && LARGE <= needs.width;
  const gutter = hasWideGutter ? 196 : hasGutter ? (needs.width < NARROW ? 20 : 30) : 0;
  const inner = needs.width - gutter;
  const isNarrow = inner < NARROW;
  const above = !isOpen ? 0 : isNarrow ? 116 : LARGE <= inner ? 104 : 88;
  const below = !isOpen ? 0 : LARGE <= inner ? 60 : 54;
  const free = needs.height - (hasGutter && !hasWideGutter ? CLERKS * Math.max(1, clerks) : 0) - above - below;
  const hasTitles = hasStore && hasLog && PRESSABLE.mouse * servers <= free - TITLES - INDEXES;
  const height = free - (hasTitles ? TITLES : 0);
  const share = (height - INDEXES) / Math.max(1, servers);
  const isFramed = COMPACT.least <= share && TINY <= needs.width;
  const isCompact = share < FRAME.least;
  const isPressable = needs.isTouched ? PRESSABLE.finger <= share : isOpen || PRESSABLE.mouse <= share;
  const hasOpener = needs.opens && isPressable;
  const opener = needs.opens && (isPressable || isOpen) && !isNarrow ? OPENER : 0;
  const width = inner - opener - (isFramed || isOpen ? FRAME.width : 0);
  const store = !hasStore
    ? 0
    : hasLog
      ? clamp(92, (hasWideGutter ? 0.3 : 0.25) * width, 280)
      : Math.max(0, width - NAMES);
  const rest = width - store;
  const long = rest < 420 ? 0 : clamp(150, 0.36 * rest, 360);
  const short = isNarrow && needs.hasRetry ? 0 : clamp(66, 0.24 * rest, 200);
  const labels = { none: 0, short, long }[needs.labels];
  const lines = needs.texts.reduce((sum, text) => sum + Math.ceil(text / Math.max(NAMES, width - NAMES)), 0);
  // An open row always has a border.
  const borders = isFramed ? servers * (isCompact ? COMPACT : FRAME).height : isOpen ? FRAME.height : 0;
  const taken = borders + (labels === 0 ? lines * LABEL : 0);
  const logs = { width: rest - labels, height: height - taken };
  const isHigh = LARGE_TEXT.row * Math.max(1, servers) <= logs.height - INDEXES;
  const isLarge = isHigh && (needs.hasRange ? LARGE_TEXT.given : LARGE_TEXT.log) <= logs.width;
  const looks = { isFramed, isCompact, isLarge, isNarrow, hasWideGutter, hasTitles, hasOpener };
  return {
    ...looks,
    gutter,
    labels,
    store,
    opener,
    above,
    below,
    lines: LARGE <= inner && !isLarge ? LINES.tall : LINES.usual,
    hasStoreTable: false,
    scrollsTables: false,
    logs: isLarge && (hasGutter || needs.hasRange) ? { ...logs, height: logs.height - LARGE_HEAD } : logs,
  };
}

/** The numbers of servers and clients, and whether a call is followed. An open row has a line for each client. */
export interface Occupants {
  readonly servers: number;
  readonly clients: number;
  readonly isFollowed: boolean;
  /** Whether the host has chosen what the rows show, so that other keys matter less than legible entries. */
  readonly isPlain?: boolean;
}

/** The layout with room for up to five rows in each table of an open row. A narrow row has the store below the other tables. */
export function withLines(layout: RowLayout, size: Occupants, keys: number): RowLayout {
  if (layout.above === 0) return layout;
  const [{ isNarrow, lines: usual }, { servers, clients, isFollowed, isPlain }] = [layout, size];
  const lines = Math.max(usual, Math.min(ROWS_MAX, Math.max(clients, isNarrow ? 0 : keys)));
  const wanted = lines - usual + (isNarrow && 0 < keys ? STORE_HEAD + Math.min(ROWS_MAX, keys) : 0);
  // More rows would push the Clerk of a followed call off a phone's screen.
  const spare = Math.floor((layout.logs.height - INDEXES - COMPACT.least * servers) / LINES.height);
  if (isNarrow && isPlain && !isFollowed && 0 < keys && spare < wanted) return withLines(layout, size, 0);
  const added = isNarrow && isFollowed ? Math.max(0, Math.min(wanted, spare)) : wanted;
  const height = added * LINES.height * (layout.isLarge ? LARGE_LINE : 1);
  const logs = { ...layout.logs, height: layout.logs.height - height };
  const tables = { lines, hasStoreTable: 0 < keys, scrollsTables: added < wanted };
  return { ...layout, ...tables, above: layout.above + height, logs };
}
