/** Paints the clients' history: a lane for each client, a bar for each call. */
import type { Naming } from '../i18n/server-names.ts';
import { cutEnd, fitted } from '../run/letters.ts';
import { paintAxis, paintGrid } from './axis.ts';
import type { MarkView } from '../engine/engine.ts';
import { OUTCOME, READ, type CallStore, type Contradiction } from './client-calls.ts';
import { NAME_LETTER, NAME_MARGIN, NAMED_PITCH, xOf, type Plot } from './lanes.ts';
import { paintFaults } from './paint-faults.ts';
import { paintFolds } from './paint-folds.ts';
import type { Palette } from './canvas-colors.ts';
import type { Pen, Stroke } from './canvas-and-svg-pen.ts';
import type { Span } from './viewport.ts';

export interface HistoryPicture extends Naming {
  readonly store: CallStore;
  readonly plot: Plot;
  readonly palette: Palette;
  /** Only calls on this key are shown in full; undefined means all. */
  readonly key: number | undefined;
  readonly contradiction: Contradiction | undefined;
  /** The range of visible calls, and the time when each takes effect (-1 unknown). */
  readonly from: number;
  readonly to: number;
  readonly points: Float64Array;
  /** Crashes, cuts and elections during the calls. */
  readonly marks: readonly MarkView[];
  /** The names of the clients from 1 on, if they are not C1, C2 and so on. */
  readonly names?: readonly string[] | undefined;
  /** The label of a call; empty if there are too many calls to read, unless it contradicts others. */
  readonly text: (at: number) => string;
  /** The quiet stretches that the reader unfolded. */
  readonly opened?: readonly Span[];
  /** Whether the history comes from a file. Its moments have an order but no times, so the axis has no numbers. */
  readonly timeless: boolean;
}

/** The sign for the moment when a call takes effect. */
export const DOT = 'M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0';
/** With more points than this, no line connects them. */
const JOINED = 400;
/** The width of a character, approximately. */
const LETTER = 6.3;
/** The least distance between lanes with text: in a run, and in a file, where a line of text is enough. */
const TEXT_PITCH = 44;
const LINE = 10;
/** The least distance between lanes for text above its bar. In lower lanes, the text is on the bar. */
const ABOVE_PITCH = 26;
const TEXT_HEIGHT = 13;
/** The most contradicting calls in sight that get labels. */
const CULPRIT_TEXTS = 220;

export function barHeight(plot: Plot): number {
  return Math.max(4, Math.min(22, Math.round(plot.pitch * 0.4)));
}

export function paintHistory(pen: Pen, picture: HistoryPicture): void {
  const { plot, palette } = picture;
  const { colors } = palette;
  paintGrid(pen, plot, colors);
  pen.clip(plot.left - 6, 0, plot.right - plot.left + 12, plot.bottom);
  paintFolds(pen, plot, colors, picture.opened);
  paintFaults(pen, plot, palette, picture.marks, picture);
  for (const lane of plot.lanes) paintRow(pen, picture, -lane.party, lane.y);
  paintPoints(pen, picture);
  if (picture.timeless) paintCulpritTexts(pen, picture);
  pen.unclip();
  paintEdges(pen, picture);
}

function paintRow(pen: Pen, picture: HistoryPicture, client: number, y: number): void {
  const { store, plot, palette, key, contradiction } = picture;
  const row = store.row(client);
  let place = store.placeAt(client, plot.span.from);
  if (0 < place) place -= 1;
  const high = barHeight(plot);
  /** Bars too narrow to be told apart are merged. */
  let [start, end] = [Number.NaN, Number.NaN];
  const flush = (): void => {
    if (!Number.isNaN(start)) {
      pen.rect(start, y - high / 4, Math.max(1, end - start), high / 2, palette.colors.faint);
    }
    [start, end] = [Number.NaN, Number.NaN];
  };
  const culprits: number[] = [];
  for (; place < row.length; place++) {
    const at = row[place] ?? 0;
    const call = store.call[at] ?? 0;
    if (plot.span.to < call) break;
    if (contradiction?.marked.has(at) === true) {
      culprits.push(at);
      continue;
    }
    if (key !== undefined && store.key[at] !== key) continue;
    const x1 = Math.max(plot.left - 4, xOf(plot, call));
    const x2 = Math.min(plot.right + 4, xOf(plot, Math.min(plot.span.to + 1e6, store.endOf(at))));
    if (x2 < plot.left) continue;
    if (3 <= x2 - x1) {
      flush();
      paintBar(pen, picture, at, x1, limit(picture, row[place + 1], x1, x2), y);
      paintText(pen, picture, at, x1, roomUntil(picture, row[place + 1]), y);
    } else if (x1 - end < 2) end = x2;
    else {
      flush();
      [start, end] = [x1, x2];
    }
  }
  flush();
  for (const at of culprits) {
    const x1 = Math.max(plot.left - 4, xOf(plot, store.call[at] ?? 0));
    const x2 = Math.min(plot.right + 4, xOf(plot, Math.min(1e12, store.endOf(at))));
    if (x2 < plot.left) continue;
    paintBar(pen, picture, at, x1, Math.max(x1 + 5, x2), y);
    if (!picture.timeless) paintText(pen, picture, at, x1, roomUntil(picture, row[row.indexOf(at) + 1]), y);
  }
}

/**
 * Labels the contradicting calls of a file however narrow their bars are. A label that would cover another one moves to
 * the nearest free line, and a stroke leads to its bar.
 */
function paintCulpritTexts(pen: Pen, picture: HistoryPicture): void {
  const { store, plot, palette, contradiction } = picture;
  const { colors } = palette;
  const visible = (contradiction?.culprits ?? []).filter((at) => (store.call[at] ?? 0) <= plot.span.to && plot.span.from <= store.endOf(at));
  if (CULPRIT_TEXTS < visible.length) return;
  const taken: { left: number; right: number; base: number }[] = [];
  for (const at of visible) {
    const y = plot.lanes[(store.client[at] ?? 0) - 1]?.y ?? 0;
    const x = Math.max(plot.left + 2, xOf(plot, store.call[at] ?? 0));
    const { text, width } = fitted(picture.text(at), Math.min(48, (plot.right - plot.left) / LETTER));
    const left = Math.max(plot.left, Math.min(x, plot.right - width * LETTER));
    const right = left + width * LETTER + 6;
    const above = y - barHeight(plot) / 2 - 7;
    const isFree = (base: number): boolean =>
      plot.top - 16 <= base && base <= plot.bottom - 2 && !taken.some((other) => other.left < right && left < other.right && Math.abs(other.base - base) < TEXT_HEIGHT);
    const below = y + barHeight(plot) / 2 + TEXT_HEIGHT + 2;
    const base = [0, 1, 2, 3, 4, 5].flatMap((line) => [above - line * TEXT_HEIGHT, below + line * TEXT_HEIGHT]).find(isFree);
    if (base === undefined) continue;
    taken.push({ left, right, base });
    if (base !== above) pen.line(x, y, x, base < y ? base + 2 : base - TEXT_HEIGHT + 2, { color: colors.broken, width: 1 });
    pen.text(text, left, base, { color: colors.broken, size: 11.5, weight: 650, halo: colors.surface });
  }
}

/** The start of the next call's text. */
function roomUntil({ store, plot }: HistoryPicture, next: number | undefined): number {
  return next === undefined ? plot.right : Math.min(plot.right, xOf(plot, store.call[next] ?? 0));
}

/** The right end of a call without an end: the edge, or the start of the client's next call. */
function limit({ store, plot }: HistoryPicture, next: number | undefined, x1: number, x2: number): number {
  if (next === undefined) return x2;
  return Math.max(x1 + 3, Math.min(x2, xOf(plot, store.call[next] ?? 0) - 2));
}

function paintBar(pen: Pen, picture: HistoryPicture, at: number, x1: number, x2: number, y: number): void {
  const { store, plot, palette, contradiction } = picture;
  const { colors } = palette;
  const high = barHeight(plot);
  const top = y - high / 2;
  const width = x2 - x1;
  const guilty = contradiction?.marked.has(at) === true;
  const edge = guilty ? colors.broken : colors.muted;
  const reads = store.what[at] === READ;
  const open = store.outcome[at] !== OUTCOME.done;
  const stroke: Stroke = {
    color: edge,
    width: guilty ? 2.5 : 1.25,
    ...(open ? { dash: [4, 3] } : {}),
  };
  pen.rect(x1, top, width, high, reads || open ? colors.surface : colors.muted);
  if (guilty && !reads && !open) pen.rect(x1, top, width, high, colors.broken);
  pen.line(x1, top, x1, top + high, { color: edge, width: guilty ? 2.5 : 1.5 });
  pen.line(x1, top, x2, top, stroke);
  pen.line(x1, top + high, x2, top + high, stroke);
  if (!open) pen.line(x2, top, x2, top + high, { color: edge, width: guilty ? 2.5 : 1.5 });
  if (contradiction?.stuck === at) {
    pen.line(x2, top - 6, x2, top + high + 6, { color: colors.broken, width: 2.5 });
  }
}

/** The text above a call's bar, as far as there is room before the next one. */
function paintText(pen: Pen, picture: HistoryPicture, at: number, x1: number, room: number, y: number): void {
  const { plot, palette, contradiction, timeless } = picture;
  const { colors } = palette;
  const words = picture.text(at);
  const left = Math.max(plot.left + 2, x1);
  const letters = Math.floor((room - left - 6) / LETTER);
  const hasRoom = (timeless ? LINE : TEXT_PITCH) <= plot.pitch;
  if (words === '' || !hasRoom || letters < Math.min(7, words.length)) return;
  const guilty = contradiction?.marked.has(at) === true;
  const shown = fitted(words, 1.05 * letters).text;
  const isAbove = ABOVE_PITCH <= plot.pitch;
  const above = barHeight(plot) / 2 + (plot.pitch < TEXT_PITCH ? 4 : 7);
  pen.text(shown, left, isAbove ? y - above : y + 4, {
    color: guilty ? colors.broken : colors.ink,
    size: 11.5,
    weight: guilty ? 650 : 450,
    halo: colors.surface,
  });
}

/** The moments when calls take effect, connected in order if there are not too many. */
function paintPoints(pen: Pen, picture: HistoryPicture): void {
  const { store, plot, palette, points, from, to, key } = picture;
  const { colors } = palette;
  const high = new Map(plot.lanes.map((lane) => [-lane.party, lane.y]));
  const half = barHeight(plot) / 2;
  const seen: { x: number; y: number; at: number; tick: number }[] = [];
  for (let at = from; at < to; at++) {
    const tick = points[at - from] ?? -1;
    if (tick < 0 || (key !== undefined && store.key[at] !== key)) continue;
    const [x, y] = [xOf(plot, tick), high.get(store.client[at] ?? 0)];
    if (y !== undefined) seen.push({ x, y, at, tick });
  }
  const room = (plot.right - plot.left) / Math.max(1, seen.length);
  if (room < 3) return;
  seen.sort((a, b) => a.tick - b.tick || a.at - b.at);
  if (key !== undefined && seen.length < JOINED) {
    for (const [i, { x, y }] of seen.entries()) {
      const before = seen[i - 1];
      if (before === undefined) continue;
      pen.line(before.x, before.y, x, y, { color: colors.ink, width: 1, alpha: 0.35 });
    }
  }
  for (const { x, y } of seen) {
    pen.line(x, y - half - 3, x, y + half + 3, { color: colors.surface, width: 4.5 });
    pen.line(x, y - half - 3, x, y + half + 3, { color: colors.ink, width: 1.75 });
    if (8 < room) {
      pen.shape(DOT, x, y, colors.ink, { color: colors.surface, width: 1.5 });
    }
  }
}

/** The lane names and the axis. */
function paintEdges(pen: Pen, { store, plot, palette: { colors }, timeless, names, contradiction }: HistoryPicture): void {
  pen.rect(0, plot.top - 20, plot.left - 6, plot.bottom - plot.top + 20, colors.surface);
  const size = plot.pitch < 24 ? 10 : 13;
  const letters = Math.floor((plot.left - NAME_MARGIN) / NAME_LETTER);
  const style = { color: colors.ink, size, weight: 650, anchor: 'end' as const };
  // If not all names fit, those of the contradicting clients come first, and then every fifth.
  const isDense = plot.pitch < NAMED_PITCH - 1;
  const accused = new Set(isDense && timeless ? contradiction?.culprits.map((at) => -(store.client[at] ?? 0)) : []);
  const lanes = isDense ? [...plot.lanes.filter(({ party }) => accused.has(party)), ...plot.lanes.filter(({ party }) => party % 5 === 0)] : plot.lanes;
  const taken: number[] = [];
  for (const { party, y } of lanes) {
    if (isDense && taken.some((other) => Math.abs(other - y) < size)) continue;
    taken.push(y);
    pen.text(cutEnd(names?.[-party - 1] ?? `C${-party}`, names ? letters : Infinity), plot.left - 9, y + size * 0.36, style);
  }
  if (!timeless) paintAxis(pen, plot, colors);
}

/** An outline around the focused call. */
export function paintFocus(pen: Pen, { store, plot, palette }: HistoryPicture, at: number): void {
  const y = plot.lanes.find((lane) => -lane.party === store.client[at])?.y;
  if (y === undefined) return;
  const high = barHeight(plot);
  const x1 = Math.max(plot.left - 4, xOf(plot, store.call[at] ?? 0)) - 3;
  const x2 = Math.max(x1 + 8, Math.min(plot.right + 4, xOf(plot, Math.min(1e12, store.endOf(at)))) + 3);
  const stroke = { color: palette.colors.ink, width: 2 };
  pen.line(x1, y - high / 2 - 4, x2, y - high / 2 - 4, stroke);
  pen.line(x1, y + high / 2 + 4, x2, y + high / 2 + 4, stroke);
  pen.line(x1, y - high / 2 - 4, x1, y + high / 2 + 4, stroke);
  pen.line(x2, y - high / 2 - 4, x2, y + high / 2 + 4, stroke);
}

