/** Chooses what the logs show in a box: the indexes, the label of a cell, and all sizes. Pure. */
import { isNoOp } from '../run/entry-fate.ts';
import type { EntryNeeds } from './column-needs.ts';
import { COMMAND, READABLE, TERM, countOf, indexesOf, squeezed, sum, type Columns } from './log-columns.ts';
import { SPACE } from './log-command.ts';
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
  readonly needs: EntryNeeds;
  readonly isLarge?: boolean | undefined;
  readonly range?: Range | undefined;
  readonly label?: LogLabel | undefined;
  readonly place?: Place | undefined;
  /** An index that the host has marked. */
  readonly marked?: number | undefined;
  /** The indexes that a caption names. They keep their commands. */
  readonly named?: readonly number[] | undefined;
  /** The index of the call that the headline speaks of. It keeps its command too. */
  readonly spoken?: number | undefined;
  /** Whether entries arrive faster than anybody can read them. */
  readonly isRushing?: boolean | undefined;
  /** The width of the host's notes. */
  readonly notes?: number | undefined;
}

export interface Plan extends Columns {
  readonly label: LogLabel;
  /** Whether a cell has only the value of its Put. */
  readonly hidesKey?: boolean;
  /** Whether cells are so narrow that neighbours join. */
  readonly isBars: boolean;
  /** A low cell drops its verb; a large one is for the back of a lecture hall. */
  readonly size: 'low' | 'usual' | 'large';
  /** The widths of the names and of the notes, and the height of a row. */
  readonly names: number;
  readonly notes: number;
  readonly row: number;
}

/** The most width of a column if the host has chosen the indexes. */
const FIXED = { term: 100, command: 180 };
/** The heights of the indexes above the rows, and of a row. Below the least, the rows scroll. */
const HEAD = 22;
const ROW = { least: 17, verb: 45, usual: 54, most: 82 };
const NOTES = 84;
const DIGIT = 8;
/** The scale of large cells. */
export const LARGE = 1.3;
/** The least width of logs that show more than their newest entries. */
const OVERVIEW = 200;

type Choice = Range & Pick<Plan, 'label' | 'hidesKey' | 'widths'>;

const namesOf = ({ view }: LogReader, isLarge = false): number => (isLarge ? 76 : view.servers.length < 10 ? 46 : 54);

/** The width that is left for the entries. */
export function roomIn(logs: LogReader, { width, isLarge }: Wishes): number {
  return width - namesOf(logs, isLarge) - 2;
}

export function planOf(logs: LogReader, wishes: Wishes): Plan {
  const { height, isLarge = false } = wishes;
  const share = Math.floor((height - HEAD) / Math.max(1, logs.view.servers.length));
  const row = Math.max(ROW.least, Math.min(share, isLarge ? ROW.most : ROW.usual));
  const room = Math.max(COMMAND.least, roomIn(logs, wishes));
  const scale = isLarge ? LARGE : 1;
  const size = isLarge ? 'large' : row < ROW.verb ? 'low' : 'usual';

  const wanted = (wishes.notes ?? 0) * scale;
  const least = wishes.range === undefined ? 3 * COMMAND.least : countOf(wishes.range) * TERM.least;
  const given = least <= room - wanted ? wanted : 0;
  // The store has left the room for some entries exactly, which rounding must not take away.
  const choice = choose(logs, wishes, (room - given) / scale + 0.01);
  const count = countOf(choice);
  const plan = { ...choice, size, names: namesOf(logs, isLarge), row } as const;
  const widths = choice.widths?.map((width) => width * scale);
  if (widths !== undefined) return { ...plan, widths, column: sum(widths) / count, isBars: false, notes: given };

  const isBars = (room - given) / count < TERM.least;
  let notes = given;
  if (wishes.notes === undefined && isBars) notes = (String(logs.last).length + 1) * DIGIT * scale;
  else if (wishes.notes === undefined) notes = count * TERM.usual <= room - NOTES * scale ? NOTES * scale : 0;
  // A host that fixes the indexes and the label needs no room for entries to come.
  const most = wishes.range !== undefined && wishes.label !== undefined ? FIXED.term : TERM.most;
  return { ...plan, column: Math.min((room - notes) / count, most * scale), isBars, notes };
}

/** What the logs ask of the `room` that they share with the stores: for their most important entry, for two, and so on. */
export function claimsOf(logs: LogReader, wishes: Wishes, room: number): number[] {
  const { range, needs, notes = 0 } = wishes;
  const named = keptOf(wishes);
  const hasTerms = labelOf(logs, wishes) === 'term';
  if (range !== undefined) {
    if (hasTerms || room < countOf(range) * TERM.least) return [notes + countOf(range) * TERM.usual];
    const claim = (isWhole: (index: number) => boolean): number =>
      notes + sum(indexesOf(range).map((index) => Math.max(TERM.least, isWhole(index) ? needs.of(index) : 0)));
    return [claim((index) => (named.length === 0 ? index === logs.last : named.includes(index))), claim(() => true)];
  }
  const isOverview = hasTerms || wishes.place === 'whole' || logs.parting() !== undefined;
  const indexes = new Set([...named.slice(-3), needs.end, needs.end - 1, needs.end - 2]);
  const widths = [...indexes].slice(0, 3).map((index) => (index < 1 ? COMMAND.usual : columnAt(index, needs)));
  const least = isOverview ? Math.min(OVERVIEW, 0.6 * room) : 0;
  return [...widths.map((_, i) => Math.max(least, sum(widths.slice(0, i + 1)))), 0.4 * room];
}

const keptOf = ({ named = [], spoken }: Wishes): readonly number[] =>
  named.length === 0 && spoken !== undefined ? [spoken] : named;

function columnAt(index: number, needs: EntryNeeds): number {
  return Math.max(COMMAND.least, needs.of(index) || COMMAND.usual);
}

function labelOf(logs: LogReader, { label }: Wishes): LogLabel {
  return label ?? (isAboutTerms(logs) ? 'term' : 'command');
}

function choose(logs: LogReader, wishes: Wishes, room: number): Choice {
  const { first, last } = logs;
  const { range, place, marked, needs, named = [], spoken = Infinity } = wishes;
  const label = labelOf(logs, wishes);
  const fitted = (all: Range): Choice => {
    const [indexes, even] = [indexesOf(all), room / countOf(all)];
    // If the commands do not fit, the values of all say more than some commands beside dots.
    const isShort = label === 'command-only' && room < sum(indexes.map(needs.of));
    if (isShort && (needs.ofValues?.(indexes) ?? Infinity) <= even) {
      return { from: all.from, to: all.to, label, hidesKey: true, widths: indexes.map(() => even) };
    }
    const widths = label === 'term' ? undefined : widthsOfAll(all, wishes, room);
    return { from: all.from, to: all.to, label: widths ? label : 'term', widths };
  };
  if (range !== undefined) return fitted(range);

  const widthAt = (index: number): number => Math.min(room, label === 'term' ? TERM.usual : columnAt(index, needs));
  const window = (index: number, at: number, within = { from: first, to: Math.max(1, needs.end) }): Choice => {
    const shown = around(index, at, within, room, widthAt);
    return { ...shown, label, widths: label === 'term' ? undefined : indexesOf(shown).map(widthAt) };
  };
  if (label === 'term') {
    const from = last <= room / TERM.usual ? 1 : first;
    // Empty columns keep the cells from shrinking with every new entry.
    const to = Math.max(last, from + Math.floor(room / TERM.most) - 1);
    if (last - from < Math.floor(room / TERM.least)) return { from, to, label };
  } else {
    for (const from of [1, first].filter((each) => last - each < room / COMMAND.least)) {
      const all = window(from, 0, { from, to: Infinity });
      if (needs.end <= all.to) return all;
    }
  }
  if (place === 'whole') return fitted({ from: first, to: last });
  if (place !== undefined) return window(place.index, place.at);
  const newest = window(Infinity, 1);
  if (0 < named.length) {
    const [from, to] = [Math.min(...named), Math.max(...named)];
    const shown = newest.from <= from ? newest : window(from, 0);
    return to <= shown.to ? shown : fitted({ from, to });
  }
  if (wishes.isRushing === true) {
    // Twice as many indexes as there is room for as cells: they become bars, which are cheap to draw.
    const count = 2 * Math.ceil(room / TERM.least);
    const from = Math.max(first, last - count);
    return { from, to: from + count, label: 'term' };
  }
  if (marked !== undefined) return window(marked, 0.5);
  const part = logs.parting();
  if (part === undefined || newest.from < part) return spoken < newest.from ? window(spoken, 0) : newest;
  const shared = Math.max(first, Math.min(spoken, part - 1));
  // In a narrow row, that entry matters more than a long conflict.
  if (spoken <= last && room < (last - shared) * TERM.least + widthAt(spoken)) return window(spoken, 1);
  if (last - shared < room / TERM.least - 1) return fitted({ from: shared, to: needs.end });
  // Bars have room for all that is not committed, and for the rest if that adds little.
  const committed = Math.max(first, ...logs.newest.servers.map((log) => log.commit_index));
  const from = Math.min(shared, committed);
  return fitted({ from: from - first < last - from ? first : from, to: last });
}

/** The widths of commands that must all be in view. Equal widths come first, because they stay through a scenario's steps. */
function widthsOfAll(range: Range, wishes: Wishes, room: number): number[] | undefined {
  const { needs, spoken } = wishes;
  const even = Math.min(room / countOf(range), FIXED.command);
  if (READABLE <= even && indexesOf(range).every((index) => needs.of(index) <= even))
    return indexesOf(range).map(() => even);
  const kept = keptOf(wishes);
  const shared = squeezed(range, room, needs.of, kept);
  if (spoken === undefined || !kept.includes(spoken)) return shared;
  // Two commands that are cut to a few letters say less than one that can be read.
  const isCut = (shared?.[spoken - range.from] ?? 0) < Math.min(needs.of(spoken) - SPACE, COMMAND.usual);
  return isCut ? squeezed(range, room, needs.of, [spoken]) : shared;
}

/** As many whole columns as fit, with `index` at the left (0), in the middle (0.5) or at the right (1). */
function around(index: number, at: number, within: Range, room: number, widthAt: (index: number) => number): Range {
  let from = Math.max(within.from, Math.min(within.to, Math.round(index)));
  let to = from;
  let free = room - widthAt(from);
  const growLeft = (spared: number): void => {
    while (within.from < from && widthAt(from - 1) <= free - spared) free -= widthAt(--from);
  };
  growLeft((1 - at) * free);
  while (to < within.to && widthAt(to + 1) <= free) free -= widthAt(++to);
  if (0 < at || to === within.to) growLeft(0);
  return { from, to };
}

/** Terms are the subject if no entry has a command, and either no client could add one or the logs part. */
function isAboutTerms(logs: LogReader): boolean {
  const { newest, view } = logs;
  const hasCommands = newest.servers.some(({ entries }) =>
    entries.some((entry) => entry.text !== '' && !isNoOp(entry)),
  );
  return !hasCommands && (view.clients.length === 0 || logs.parting() !== undefined);
}

/** The indexes that get a number above their column: all, or round ones that leave room for each other. */
export function ticksOf({ from, to, column, widths }: Plan): number[] {
  const least = ((String(to).length + 0.4) * DIGIT) / Math.min(column, ...(widths ?? []));
  const power = 10 ** Math.max(0, Math.floor(Math.log10(least)));
  const steps = [1, 2, 5, 10, 20].map((factor) => factor * power);
  const step = least <= 1 ? 1 : (steps.find((each) => 1.8 * least <= each) ?? 1);
  if (widths !== undefined) {
    return indexesOf({ from, to }).filter((index, i) => index % step === 0 || READABLE <= (widths[i] ?? 0));
  }
  const ticks: number[] = [];
  for (let index = Math.ceil(from / step) * step; index <= to; index += step) ticks.push(index);
  return ticks;
}
