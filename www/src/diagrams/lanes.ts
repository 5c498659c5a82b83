/** The geometry of the space-time diagram: lanes from top to bottom, time from left to right. Pure. */
import { Folds, Ruler } from './folded-scale.ts';
import type { Span } from './viewport.ts';

/** More clients than this share one lane. */
export const CLIENT_LANES = 6;

export interface Lane {
  /** The party: a server is positive, a client negative; all clients together are `CROWD`. */
  readonly party: number;
  readonly y: number;
}

/** The lane that many clients share. */
export const CROWD = -1000;

/** The times of an axis that is in the order of a trace's lines, so that its ticks are not milliseconds. */
export interface AxisClock {
  timeAt(tick: number): string;
  lengthOf(span: Span): string;
}

export interface Plot {
  readonly width: number;
  readonly height: number;
  /** The left and right ends of the time axis. */
  readonly left: number;
  readonly right: number;
  /** The area of the lanes, below the marks and above the axis. */
  readonly top: number;
  readonly bottom: number;
  readonly lanes: readonly Lane[];
  readonly pitch: number;
  readonly span: Span;
  /** Converts time to positions. */
  readonly ruler: Ruler;
  readonly clock?: AxisClock | undefined;
}

/** The room for names on the left, marks at the top, and the axis at the bottom. */
const GUTTER = 40;
const MARGIN = 10;
const ROOF = 30;
const FLOOR = 26;
const PITCH_MAX = 96;

export interface Cast {
  readonly servers: number;
  readonly clients: number;
  /** The parties whose lanes are hidden. */
  readonly hidden?: ReadonlySet<number>;
  readonly clock?: AxisClock | undefined;
}

/** The lanes of a cluster in a box; `roof` is free room at the top. */
export function plotOf(cast: Cast, width: number, height: number, span: Span, roof = 0, folds = Folds.NONE): Plot {
  const shown = partiesOf(cast).filter((party) => cast.hidden?.has(party) !== true);
  return { ...plotted(shown, width, height, span, roof, folds), clock: cast.clock };
}

/** The same with a lane for each client, however many there are. `left` is the room for their names. */
export function rowsOf(clients: number, width: number, height: number, span: Span, roof = 0, folds = Folds.NONE, left = GUTTER): Plot {
  const parties = Array.from({ length: clients }, (_, i) => -(i + 1));
  return plotted(parties, width, height, span, roof, folds, left);
}

/** The width of a letter in a lane's name, at most. */
export const NAME_LETTER = 9;
/** The room beside a name. */
export const NAME_MARGIN = 14;

/** The room for these names in a box: a third of it at most. */
export function gutterFor(names: readonly string[], width: number): number {
  const longest = names.reduce((most, name) => Math.max(most, name.length), 0);
  return Math.max(GUTTER, Math.ceil(Math.min(width / 3, longest * NAME_LETTER + NAME_MARGIN)));
}

/** The least distance between lanes at which each has its name. */
export const NAMED_PITCH = 12;
/** A picture grows for this many lanes. With more, it would be too large for Safari's canvas. */
const GROWN_LANES = 220;

/** The height of a box in which each of so many lanes has its name. */
export const heightFor = (lanes: number): number => ROOF + FLOOR + NAMED_PITCH * Math.min(GROWN_LANES, lanes);

/** The left and right ends of the time axis in a box. */
export const sidesOf = (width: number): readonly [number, number] => [GUTTER, width - MARGIN];

function plotted(parties: readonly number[], width: number, height: number, span: Span, roof: number, folds: Folds, left = GUTTER): Plot {
  const [, right] = sidesOf(width);
  const top = roof + ROOF;
  const bottom = Math.max(top + 40, height - FLOOR);
  const pitch = Math.min(PITCH_MAX, (bottom - top) / Math.max(1, parties.length));
  const first = top + (bottom - top - pitch * parties.length) / 2 + pitch / 2;
  const lanes = parties.map((party, i): Lane => ({ party, y: Math.round(first + i * pitch) }));
  const ruler = Ruler.over(folds, span, right - left);
  return { width, height, left, right, top, bottom, lanes, pitch, span, ruler };
}

/** The parties of all lanes from top to bottom, including hidden ones. */
export function partiesOf({ servers, clients }: Cast): readonly number[] {
  const own = Array.from({ length: servers }, (_, i) => i + 1);
  if (CLIENT_LANES < clients) return [...own, CROWD];
  return [...own, ...Array.from({ length: clients }, (_, i) => -(i + 1))];
}

export function xOf(plot: Plot, tick: number): number {
  return plot.left + plot.ruler.x(tick);
}

export function tickAt(plot: Plot, x: number): number {
  return plot.ruler.at(x - plot.left);
}

/** Returns the vertical position of a party's lane; undefined if it has none. */
export function heights(plot: Plot): (party: number) => number | undefined {
  const byParty = new Map(plot.lanes.map((lane) => [lane.party, lane.y]));
  const crowd = byParty.get(CROWD);
  return (party) => byParty.get(party) ?? (party < 0 ? crowd : undefined);
}

/** The lane nearest to a vertical position, if it is near enough. */
export function laneAt(plot: Plot, y: number): Lane | undefined {
  const near = plot.lanes.find((lane) => Math.abs(lane.y - y) <= Math.min(16, plot.pitch / 2));
  return near;
}

export interface Line {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** The distance of a point from a line. */
export function distanceTo({ x1, y1, x2, y2 }: Line, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const square = dx * dx + dy * dy;
  const along = square === 0 ? 0 : Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / square));
  return Math.hypot(x - x1 - along * dx, y - y1 - along * dy);
}
