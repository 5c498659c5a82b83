/** The content of the scrubber: its length, its marks, and the jumps between them. Pure. */
import type { MarkView } from '../engine/engine.ts';
import { hueOf } from '../ui/tokens.ts';

const SECOND = 1000;
/** The possible lengths of the scrubber. It grows in steps, so that marks do not move all the time. */
const LENGTHS = [2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600].map((s) => s * SECOND);

/** The length of the scrubber for a run that was simulated up to `end` and whose scenario ends at `until`. */
export function lengthFor(end: number, until: number | undefined): number {
  const least = Math.max(end, until ?? 0);
  if (0 < least && least === until) return least;
  const hour = LENGTHS.at(-1) ?? SECOND;
  return LENGTHS.find((length) => least <= length) ?? Math.ceil(least / hour) * hour;
}

/** A period with a leader in one term; its ends are fractions of the scrubber. */
export interface Reign {
  readonly from: number;
  readonly to: number;
  readonly term: number;
  readonly hue: number;
  readonly leader: number | undefined;
}

export function reignsOf(
  marks: readonly MarkView[],
  end: number,
  length: number,
): readonly Reign[] {
  const leaders = marks.filter((mark) => mark.kind === 'leader');
  const reigns: Reign[] = [];
  for (const [i, mark] of leaders.entries()) {
    const to = (leaders[i + 1]?.tick ?? end) / length;
    const from = mark.tick / length;
    const term = mark.term ?? 0;
    const before = reigns.at(-1);
    const crowded = before !== undefined && from - before.from < FINEST;
    // Of periods too close to be told apart, keep only the later one.
    if (crowded) reigns.pop();
    reigns.push({ from: crowded ? before.from : from, to, term, hue: hueOf(term), leader: mark.server });
  }
  return reigns;
}

/** The shortest visible distance between two periods, as a fraction of the scrubber. */
const FINEST = 1 / 300;

const KINDS = ['crashed', 'restarted', 'cut', 'healed', 'added', 'removed', 'violation', 'committed', 'stuck'] as const;
export type SignKind = (typeof KINDS)[number];

/** A sign on the scrubber. It represents one mark, or several of its kind that are too close for signs of their own. */
export interface Sign {
  readonly kind: SignKind;
  /** The position, as a fraction of the scrubber. */
  readonly at: number;
  /** The marks that it represents, in order. */
  readonly marks: readonly MarkView[];
}

/** Signs side by side at one place. Marks of the same tick always share a place. */
export type Spot = readonly Sign[];

/** The marks, by kind, of signs whose positions are not known yet; they come from this part of the scrubber. */
interface Crowd {
  readonly from: number;
  readonly to: number;
  readonly signs: Map<SignKind, MarkView[]>;
}

/**
 * All signs on the scrubber. `room` is the number of signs that fit side by side, which determines their least
 * distance. Violations are above the others, at places of their own.
 */
export function signsOf(marks: readonly MarkView[], length: number, room: number): readonly Spot[] {
  const isHigh = ({ kind }: MarkView): boolean => kind === 'violation';
  const low = marks.filter((mark) => !isHigh(mark));
  return [low, marks.filter(isHigh)].flatMap((lane) => crowdsOf(lane, length, room).map((crowd) => spread(crowd, room)));
}

/** The places of the numbers of captions, as fractions of the scrubber: at their ticks, but at least `gap` apart. */
export function placesOf(ticks: readonly number[], length: number, gap: number): readonly number[] {
  const least = Math.min(gap, 1 / ticks.length);
  let place = -Infinity;
  // Each moves right until it is clear of the one before, but leaves room for those after it.
  return ticks.map((tick, i) => (place = Math.min(Math.max(tick / length, place + least), 1 - (ticks.length - 1 - i) * least)));
}

/** A word beside a sign; its ends are fractions of the scrubber. */
export interface Caption {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

/** The width of a word, in signs. A Chinese character is as wide as two letters. */
export function widthOf(text: string): number {
  return 0.47 * text.replace(/[^ -~]/g, '..').length;
}

/** The words that have room to the right or to the left of their signs; later signs come first. */
export function captionsOf(signs: readonly Sign[], room: number, wordOf: (kind: SignKind) => string): readonly Caption[] {
  const taken = signs.map(({ at }): Caption => ({ text: '', from: at - 0.5 / room, to: at + 0.5 / room }));
  for (const { at, kind } of [...signs].reverse()) {
    const text = wordOf(kind);
    const width = widthOf(text) / room;
    const isFree = (from: number): boolean => 0 <= from && from + width <= 1 && taken.every((each) => each.to <= from || from + width <= each.from);
    const from = [at + 0.6 / room, at - 0.6 / room - width].find(isFree);
    if (from !== undefined) taken.push({ text, from, to: from + width });
  }
  return taken.slice(signs.length);
}

function crowdsOf(marks: readonly MarkView[], length: number, room: number): readonly Crowd[] {
  const crowds: Crowd[] = [];
  for (const mark of marks) {
    const { kind, tick } = mark;
    if (!isSign(kind)) continue;
    const at = tick / length;
    let last: Crowd = { from: at, to: at, signs: new Map([[kind, [mark]]]) };
    let before = crowds.at(-1);
    while (before !== undefined && collide(before, last, room)) {
      last = together(before, last);
      crowds.pop();
      before = crowds.at(-1);
    }
    crowds.push(last);
  }
  return crowds;
}

/** The middle of a group of signs, moved so that none is beyond the ends. */
function middleOf({ from, to, signs }: Crowd, room: number): number {
  const half = (signs.size - 1) / 2 / room;
  return Math.max(half, Math.min(1 - half, (from + to) / 2));
}

function collide(one: Crowd, other: Crowd, room: number): boolean {
  return room * (middleOf(other, room) - middleOf(one, room)) < (one.signs.size + other.signs.size) / 2;
}

/** Uses up both. Copying the first one for each new mark would take quadratic time in a long run. */
function together({ from, signs }: Crowd, other: Crowd): Crowd {
  for (const [kind, marks] of other.signs) {
    const all = signs.get(kind) ?? [];
    for (const mark of marks) all.push(mark);
    signs.set(kind, all);
  }
  return { from, to: other.to, signs };
}

/** Places the signs side by side, in the order of their first marks. */
function spread(crowd: Crowd, room: number): Spot {
  const first = middleOf(crowd, room) - (crowd.signs.size - 1) / 2 / room;
  return [...crowd.signs].map(([kind, marks], i) => ({ kind, marks, at: first + i / room }));
}

function isSign(kind: string): kind is SignKind {
  return KINDS.some((each) => each === kind);
}
