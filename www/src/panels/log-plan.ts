/** Chooses what the logs show in a box: the indexes, the label of a cell, and all sizes. Pure. */
import { isNoOp } from '../run/entry-fate.ts';
import { briefOf, columnFor } from './log-command.ts';
import type { LogReader, Range } from './log-reader.ts';

/** What a cell says. `command-only` is for readers who do not know terms yet. */
export type LogLabel = 'term' | 'command' | 'command-only';

/** The reader's choice: everything, or an index at the left (0), middle (0.5) or right (1) of the box. */
export type Place = 'whole' | { readonly index: number; readonly at: number };

export const NEWEST: Place = { index: Number.POSITIVE_INFINITY, at: 1 };

/** Sizes are in pixels at the usual size of text. */
export interface Wishes {
  readonly width: number;
  readonly height: number;
  readonly range?: Range | undefined;
  readonly label?: LogLabel | undefined;
  readonly place?: Place | undefined;
  /** An index that the host has marked. */
  readonly marked?: number | undefined;
  /** The indexes that a caption names. */
  readonly named?: readonly number[] | undefined;
  /** Whether entries arrive faster than anybody can read them. */
  readonly isRushing?: boolean | undefined;
  /** The width of the host's notes. */
  readonly notes?: number | undefined;
}

export interface Plan extends Range {
  readonly label: LogLabel;
  /** Whether cells are so narrow that neighbours join. */
  readonly isBars: boolean;
  /** A low cell drops its verb; a large one is for the back of a lecture hall. */
  readonly size: 'low' | 'usual' | 'large';
  /** The widths of the names, of one index and of the notes, and the height of a row. */
  readonly names: number;
  readonly column: number;
  readonly notes: number;
  readonly row: number;
}

/** The widths of a column: the least, the one that decides how many fit, and the most. */
const COMMAND = { least: 60, usual: 78, most: 132 };
const TERM = { least: 20, usual: 30, most: 72 };
/** The most width of a column if the host has chosen the indexes. */
const FIXED = { term: 100, command: 180 };
/** The heights of the indexes above the rows, and of a row. Below the least, the rows scroll. */
const HEAD = 22;
const ROW = { least: 17, verb: 39, large: 58, most: 78 };
const NOTES = 84;
const DIGIT = 8;
/** The scale of large cells. */
export const LARGE = 1.3;
/** Long commands make columns wider, but leave at least this many. */
const FEWEST = 3;

/** A narrower column shows the term, even if its host asks for the command. */
const UNREADABLE = 44;

export function planOf(logs: LogReader, wishes: Wishes): Plan {
  const { width, height } = wishes;
  const share = Math.floor((height - HEAD) / Math.max(1, logs.view.servers.length));
  const isLarge = ROW.large <= share && (wishes.range === undefined ? 640 : 380) <= width;
  const row = Math.max(ROW.least, Math.min(share, isLarge ? ROW.most : ROW.large - 8));
  const names = isLarge ? 72 : logs.view.servers.length < 10 ? 42 : 50;
  const room = Math.max(COMMAND.least, width - names - 6);
  const scale = isLarge ? LARGE : 1;

  const wanted = (wishes.notes ?? 0) * scale;
  const least = wishes.range === undefined ? 3 * COMMAND.least : countOf(wishes.range) * TERM.least;
  const given = least <= room - wanted ? wanted : 0;
  const { from, to, label } = choose(logs, wishes, (room - given) / scale);
  const count = to - from + 1;
  const isBars = (room - given) / count < TERM.least;
  let notes = given;
  if (wishes.notes === undefined && isBars) notes = (String(logs.last).length + 1) * DIGIT * scale;
  else if (wishes.notes === undefined && label === 'term') {
    notes = count * TERM.usual <= room - NOTES * scale ? NOTES * scale : 0;
  }
  // A host that fixes the indexes and the label needs no room for entries to come.
  const isFixed = wishes.range !== undefined && wishes.label !== undefined;
  const most = label === 'term' ? TERM.most : Math.max(COMMAND.most, widestOf(logs));
  const column = Math.min(
    (room - notes) / count,
    Math.max(most, isFixed ? FIXED[label === 'term' ? 'term' : 'command'] : 0) * scale,
  );
  const size = isLarge ? 'large' : row < ROW.verb ? 'low' : 'usual';
  return { from, to, label: isBars ? 'term' : label, isBars, size, names, column, notes, row };
}

export function countOf({ from, to }: Range): number {
  return to - from + 1;
}

export function indexesOf(range: Range): number[] {
  return Array.from({ length: countOf(range) }, (_, i) => range.from + i);
}

function choose(logs: LogReader, wishes: Wishes, room: number): Range & { label: LogLabel } {
  const { first, last } = logs;
  const { range, place, marked, named = [] } = wishes;
  const part = logs.parting();
  const label = wishes.label ?? (isAboutTerms(logs, part) ? 'term' : 'command');
  const fitted = ({ from, to }: Range): Range & { label: LogLabel } => {
    const isNarrow = room / (to - from + 1) < COMMAND.least;
    const isUnreadable = room / (to - from + 1) < UNREADABLE;
    return { from, to, label: isUnreadable ? 'term' : (wishes.label ?? (isNarrow ? 'term' : label)) };
  };
  if (range !== undefined) return fitted(range);

  const widths = label === 'term' ? TERM : COMMAND;
  const most = Math.max(1, Math.floor(room / widths.usual));
  const fits = label === 'term' ? most : Math.min(most, Math.max(FEWEST, Math.floor(room / widestOf(logs))));
  // Empty columns keep the cells from shrinking with every new entry.
  const columns = label === 'term' ? Math.floor(room / TERM.most) : fits;
  const start = last <= most ? 1 : first;
  if (last - start < (label === 'term' ? Math.floor(room / TERM.least) : most)) {
    return { from: start, to: Math.max(last, start + columns - 1), label };
  }
  if (place === 'whole') return fitted({ from: first, to: last });

  const window = (index: number, at: number): Range & { label: LogLabel } => {
    const from = Math.max(first, Math.min(last - fits + 1, Math.round(index - at * (fits - 1))));
    return { from, to: from + fits - 1, label };
  };
  if (place !== undefined) return window(place.index, place.at);
  if (0 < named.length) {
    const [from, to] = [Math.min(...named), Math.max(...named)];
    return to - from < fits ? window(from, 0) : fitted({ from, to });
  }
  if (wishes.isRushing === true) {
    // Twice as many indexes as there is room for as cells: they become bars, which are cheap to draw.
    const count = 2 * Math.ceil(room / TERM.least);
    const from = Math.max(first, last - count);
    return { from, to: from + count, label: 'term' };
  }
  if (marked !== undefined) return window(marked, 0.5);
  if (part === undefined || last - fits < part - 1) return window(last, 1);
  const shared = Math.max(first, part - 1);
  if (last - shared < room / TERM.least - 1) return fitted({ from: shared, to: last });
  // Bars have room for all that is not committed, and for the rest if that adds little.
  const committed = Math.max(first, ...logs.newest.servers.map((log) => log.commit_index));
  const from = Math.min(shared, committed);
  return fitted({ from: from - first < last - from ? first : from, to: last });
}

/** The width of a column for the longest of the clients' newest commands. */
function widestOf({ newest }: LogReader): number {
  const commands = newest.servers
    .flatMap(({ entries }) => entries.map(briefOf))
    .filter(({ verb }) => verb !== 'members');
  return Math.max(COMMAND.usual, ...commands.map(({ text }) => columnFor(text)));
}

/** Terms are the subject if no entry has a command, and either no client could add one or the logs part. */
function isAboutTerms({ newest, view }: LogReader, part: number | undefined): boolean {
  const hasCommands = newest.servers.some(({ entries }) =>
    entries.some((entry) => entry.text !== '' && !isNoOp(entry)),
  );
  return !hasCommands && (view.clients.length === 0 || part !== undefined);
}

/** The indexes that get a number above their column: all, or round ones that leave room for each other. */
export function ticksOf({ from, to, column }: Plan): number[] {
  const least = ((String(to).length + 0.4) * DIGIT) / column;
  const power = 10 ** Math.max(0, Math.floor(Math.log10(least)));
  const steps = [1, 2, 5, 10, 20].map((factor) => factor * power);
  const step = least <= 1 ? 1 : (steps.find((each) => 1.8 * least <= each) ?? 1);
  const ticks: number[] = [];
  for (let index = Math.ceil(from / step) * step; index <= to; index += step) ticks.push(index);
  return ticks;
}
