/** The arithmetic of charts over time. Times are in ms, and places are fractions of a chart. Pure. */
import { lastUpTo } from '../trace/recording.ts';

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** A value from one time on. */
export interface Step {
  readonly time: number;
  readonly value: number;
}

const within = (part: number): number => Math.max(0, Math.min(1, part));

export const placeOf = (time: number, { from, to }: Period): number =>
  from < to ? within((time - from) / (to - from)) : 1;

export const timeAt = (place: number, { from, to }: Period): number => from + within(place) * (to - from);

export const percent = (place: number): string => `${(100 * place).toFixed(2)}%`;

/** The value at a time; undefined before the first step. */
export function valueAt(steps: readonly Step[], time: number): number | undefined {
  const times = steps.map((step) => step.time);
  const step = steps[lastUpTo(times, time)];
  return step !== undefined && step.time <= time ? step.value : undefined;
}

/** At most `most` round times in a period: multiples of 1, 2 or 5 times a power of ten, and whole. */
export function ticksOf({ from, to }: Period, most: number): readonly number[] {
  const least = Math.max(1, (to - from) / Math.max(1, most - 1));
  const power = 10 ** Math.floor(Math.log10(least));
  const step = ([1, 2, 5].find((factor) => least <= factor * power) ?? 10) * power;
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.min(most, Math.floor(to / step) - first + 1) }, (_, i) => (first + i) * step);
}

/** The distance of a value from the top of a chart that reaches from `low` to `high`. */
export const depthOf = (value: number, low: number, high: number): number =>
  low < high ? 1 - within((value - low) / (high - low)) : 1;

/** The path of some steps up to a time, in a box of 100 by 100. */
export function stairs(
  steps: readonly Step[],
  until: number,
  period: Period,
  depth: (value: number) => number,
): string {
  const x = (time: number): string => (100 * placeOf(time, period)).toFixed(2);
  const y = (value: number): string => (100 * depth(value)).toFixed(2);
  const moves = steps.map(({ time, value }, i) => (i === 0 ? `M${x(time)} ${y(value)}` : `H${x(time)}V${y(value)}`));
  return moves.length === 0 ? '' : `${moves.join('')}H${x(until)}`;
}

/** The items whose labels do not overlap. Later ones come first, because the end of a run matters most. */
export function labelled<T>(
  items: readonly T[],
  placeOfItem: (item: T) => number,
  widthOf: (item: T) => number,
): readonly T[] {
  let free = Number.POSITIVE_INFINITY;
  return [...items]
    .reverse()
    .filter((item) => {
      const fits = placeOfItem(item) + widthOf(item) <= free;
      if (fits) free = placeOfItem(item);
      return fits;
    })
    .reverse();
}

/** `5.2 s`; `180 ms` in a chart whose length, `scale`, is under a second. */
export function secondsText(time: number, scale: number): string {
  return scale < 1000 ? `${Math.round(time)} ms` : `${(time / 1000).toFixed(1)} s`;
}

/** A round time on an axis: `0 s`, `5 s`, `0.25 s`. */
export const tickText = (time: number): string => `${time / 1000} s`;
