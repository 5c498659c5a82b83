/** The time axis and the grid, shared by the space-time diagram and the history. */
import { xOf, type Plot } from './lanes.ts';
import type { Folds } from './folded-scale.ts';
import type { Palette } from './canvas-colors.ts';
import type { Pen } from './canvas-and-svg-pen.ts';
import { lengthOf, tickText, type Span } from './viewport.ts';

type Colors = Palette['colors'];

/** The least distance between two numbers, in pixels. */
const APART = 92;
/** Half the width of a character, approximately. */
const HALF_LETTER = 3.4;

export interface Axis {
  readonly step: number;
  readonly ticks: readonly number[];
  /** Short marks between the numbers. */
  readonly minor: readonly number[];
}

/** Round numbers at least `least` virtual ms apart, outside folded stretches. */
export function axisOf(span: Span, folds: Folds, least: number): Axis {
  const step = niceStep(least);
  const parts = folds.between(span);
  const minor = step / (String(step)[0] === '2' ? 4 : 5);
  return {
    step,
    ticks: parts.flatMap((part) => numbersIn(part, step, least / 4)),
    minor: parts.flatMap((part) => multiples(part, minor)),
  };
}

/** The numbers between two breaks: at least one if there is room, even if it is less round. */
function numbersIn(part: Span, step: number, room: number): readonly number[] {
  for (const finer of room <= lengthOf(part) ? [step, step / 2, step / 5, step / 10] : [step]) {
    const all = Number.isInteger(finer) ? multiples(part, finer) : [];
    if (all.length === 0) continue;
    const middle = all[all.length >> 1];
    return finer === step || middle === undefined ? all : [middle];
  }
  return [];
}

function niceStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  const factor = [1, 2, 5, 10].find((each) => least <= each * power * (1 + 1e-9)) ?? 10;
  return factor * power;
}

function multiples(span: Span, step: number): readonly number[] {
  const first = Math.ceil(span.from / step);
  const last = Math.floor(span.to / step);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => (first + i) * step);
}

const axisAlong = ({ span, ruler }: Plot): Axis => axisOf(span, ruler.folds, APART / ruler.pace);

/** The lines of the grid, and a thin line for each lane. */
export function paintGrid(pen: Pen, plot: Plot, colors: Colors): void {
  for (const tick of axisAlong(plot).ticks) {
    const x = Math.round(xOf(plot, tick)) + 0.5;
    pen.line(x, plot.top - 6, x, plot.bottom, { color: colors.hair, width: 1 });
  }
  for (const { y } of plot.lanes) {
    pen.line(plot.left, y, plot.right, y, { color: colors.line, width: 1 });
  }
}

export function paintAxis(pen: Pen, plot: Plot, colors: Colors): void {
  const y = plot.bottom;
  pen.line(plot.left, y + 0.5, plot.right, y + 0.5, { color: colors.faint, width: 1 });
  const axis = axisAlong(plot);
  paintGaps(pen, plot, colors);
  for (const tick of axis.minor) {
    const x = Math.round(xOf(plot, tick)) + 0.5;
    pen.line(x, y, x, y + 3, { color: colors.faint, width: 1 });
  }
  for (const tick of axis.ticks) {
    const x = Math.round(xOf(plot, tick)) + 0.5;
    pen.line(x, y, x, y + 6, { color: colors.muted, width: 1 });
  }
  paintNumbers(pen, plot, colors, numbersOf(plot));
}

/** A time below the axis: its middle, and half its width. */
export interface AxisNumber {
  readonly text: string;
  readonly x: number;
  readonly reach: number;
}

/** The distance from the axis at which the row of its numbers begins. */
export const NUMBERS_FROM = 8;

export function numbersOf(plot: Plot): readonly AxisNumber[] {
  const { ticks, step } = axisAlong(plot);
  const numbers: AxisNumber[] = [];
  for (const tick of ticks) {
    const text = plot.clock?.timeAt(tick) ?? tickText(tick, stepOf(tick, step));
    const reach = text.length * HALF_LETTER;
    const x = Math.max(plot.left + reach - 8, Math.min(plot.right - reach, Math.round(xOf(plot, tick)) + 0.5));
    const last = numbers.at(-1);
    // Skip numbers that would overlap, which happens beside breaks.
    if (last === undefined || (last.x + last.reach + 6 <= x - reach && text !== last.text)) numbers.push({ text, x, reach });
  }
  return numbers;
}

export function paintNumbers(pen: Pen, plot: Plot, colors: Colors, numbers: readonly AxisNumber[]): void {
  for (const { text, x } of numbers) pen.text(text, x, plot.bottom + 19, { color: colors.muted, size: 11, anchor: 'middle' });
}

/** The precision with which a less round number is written. */
function stepOf(tick: number, step: number): number {
  return tick % step === 0 ? step : [step / 2, step / 5, step / 10].find((finer) => tick % finer === 0) ?? 1;
}

/** Interrupts the axis where time is folded. */
function paintGaps(pen: Pen, plot: Plot, colors: Colors): void {
  const y = plot.bottom;
  const { folds, breadth } = plot.ruler;
  for (const fold of folds.within(plot.span)) {
    const x = xOf(plot, fold.from);
    const [from, to] = [Math.max(plot.left, x), Math.min(plot.right, x + breadth)];
    if (breadth < 3) continue;
    pen.rect(from, y - 1, to - from, 3, colors.surface);
    for (const edge of breadth < 8 ? [x + breadth / 2] : [x, x + breadth]) {
      if (edge < plot.left || plot.right < edge) continue;
      pen.line(edge - 2.5, y + 5, edge + 2.5, y - 4, { color: colors.muted, width: 1.25 });
    }
  }
}
