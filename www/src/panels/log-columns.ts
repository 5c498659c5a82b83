/** The columns of the logs: their widths if the room is short, and their places. Sizes are those of the plan. Pure. */
import type { Range } from './log-reader.ts';

/** The widths of a column with a command and of one with a term: the least, that of an empty one, and the most. */
export const COMMAND = { least: 60, usual: 78, most: 240 };
export const TERM = { least: 20, usual: 30, most: 72 };
/** A narrower column shows only the term. */
export const READABLE = 44;

export interface Columns extends Range {
  /** The mean width of a column. */
  readonly column: number;
  /** The width of each column; undefined if they are equal, as any number of bars are. */
  readonly widths?: readonly number[] | undefined;
}

export function countOf({ from, to }: Range): number {
  return to - from + 1;
}

export function indexesOf(range: Range): number[] {
  return Array.from({ length: countOf(range) }, (_, i) => range.from + i);
}

export const sum = (widths: readonly number[]): number => widths.reduce((all, width) => all + width, 0);

/** The width of some neighbouring columns. */
export function widthOf(range: Range, { from, column, widths }: Columns): number {
  return widths ? sum(widths.slice(range.from - from, range.to - from + 1)) : countOf(range) * column;
}

/** The style that gives an element the place of some columns. `--at` and `--n` count mean columns. */
export function placeOf(range: Range, columns: Columns): string {
  const left = widthOf({ from: columns.from, to: range.from - 1 }, columns);
  return `--at:${left / columns.column};--n:${widthOf(range, columns) / columns.column}`;
}

/**
 * Widths for indexes that must all be in view. The `kept` ones keep their commands, cut if need be. Of the others, the
 * oldest show only their terms. Undefined if that leaves no command.
 */
export function squeezed(
  range: Range,
  room: number,
  needOf: (index: number) => number,
  kept: readonly number[],
): number[] | undefined {
  let free = room - countOf(range) * TERM.least;
  if (free < READABLE - TERM.least) return undefined;
  const indexes = indexesOf(range);
  const widths = indexes.map(() => TERM.least);
  const widen = (index: number, most: number): void => {
    const width = Math.min(needOf(index), TERM.least + most);
    if (width < READABLE) return;
    widths[index - range.from] = width;
    free -= width - TERM.least;
  };
  const newest = indexes.filter((index) => 0 < needOf(index)).reverse();
  const named = newest.filter((index) => kept.includes(index));
  const first = (named.length === 0 ? newest.slice(0, 1) : named).sort((a, b) => needOf(a) - needOf(b));
  for (const [i, index] of first.entries()) widen(index, free / (first.length - i));
  for (const index of newest.filter((each) => !first.includes(each))) {
    if (TERM.least + free < needOf(index)) break;
    widen(index, free);
  }
  const spare = Math.min(free / widths.length, TERM.usual - TERM.least);
  return widths.some((width) => READABLE <= width) ? widths.map((width) => width + spare) : undefined;
}
