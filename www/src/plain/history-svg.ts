/** A typed history as a lecture draws it: a row for each client, and a labelled bar for each call. Pure. */
import type { HistoryAnswerView } from '../engine/answers.ts';
import { sayIn } from './answer-texts.ts';
import { INK, MARGIN, MONO, pictureOf, tag, text, widthOf, type Look, type Picture } from './svg-text.ts';

type Bar = HistoryAnswerView['bars'][number];

/** `answer` adds the points of a legal order, or marks the bars that contradict each other. */
export type Showing = 'question' | 'answer';

/** The colour of a violated property. */
const BROKEN = '#c42f14';
/** In px: the size of a label and of a name, the height of a row, and the least width of a column. */
const SIZE = { label: 14, name: 15 };
const ROW = 50;
const COLUMN = 12;
const GAP = 10;

/** A bar with its ends in px. */
interface Placed {
  readonly bar: Bar;
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

export function historySvg(history: HistoryAnswerView, showing: Showing, look: Look): Picture {
  const { clients, bars } = history;
  const say = sayIn(look);
  const xOf = scaleOf(history);
  const last = Math.max(0, ...bars.map(({ call, returned = call, point = call }) => Math.max(returned, point)));
  const placed = bars.map((bar) => ({
    bar,
    from: xOf(bar.call),
    to: xOf(bar.returned ?? nextCall(bar, bars) ?? last + 4),
    y: lineOf(bar.client),
  }));
  const culprits = showing === 'answer' ? history.culprits.flatMap(({ bar }) => placed[bar] ?? []) : [];
  const order = showing === 'answer' ? history.order.flatMap((bar) => placed[bar] ?? []) : [];
  const ends = placed.map(({ bar, from, to }) => Math.max(to, from + widthOf(bar.label, SIZE.label)));
  const shapes = [
    ...clients.map((name, row) => text(name, MARGIN, lineOf(row) + 5, SIZE.name, { 'font-weight': 'bold' })),
    ...placed.flatMap((each) => barShapes(each, culprits.includes(each) ? BROKEN : INK)),
    ...culprits.map(cross),
    ...order.flatMap(({ bar, y }, place) => (bar.point === undefined ? [] : point(xOf(bar.point), y, place + 1))),
  ];
  const drawing = {
    title: say('history.title', { clients: clients.length }),
    description: descriptionOf(history, look),
    width: Math.max(2 * MARGIN, ...ends) + MARGIN,
    height: 2 * MARGIN + clients.length * ROW,
    shapes,
  };
  return pictureOf(drawing, look);
}

const lineOf = (row: number): number => MARGIN + row * ROW + 26;

function nextCall({ client, call }: Bar, bars: readonly Bar[]): number | undefined {
  const later = bars.filter((bar) => bar.client === client && bar.call > call);
  return later.length === 0 ? undefined : Math.min(...later.map((bar) => bar.call));
}

/** All columns are equally wide, and so wide that each label ends before the client's next call. */
function scaleOf({ clients, bars }: HistoryAnswerView): (column: number) => number {
  const left = MARGIN + Math.max(0, ...clients.map((name) => widthOf(name, SIZE.name + 1))) + GAP;
  const first = Math.min(...bars.map(({ call }) => call));
  const needs = bars.map(
    (bar) => (widthOf(bar.label, SIZE.label) + GAP) / ((nextCall(bar, bars) ?? Infinity) - bar.call),
  );
  const width = Math.max(COLUMN, ...needs);
  return (column) => Math.round(left + (column - first) * width);
}

/** A call that never returned is dashed, and has no right end. A label that is wider than its bar begins with the bar. */
function barShapes({ bar, from, to, y }: Placed, colour: string): string[] {
  const stroke = { fill: 'none', stroke: colour, 'stroke-width': colour === INK ? 1.5 : 3 };
  const fill = colour === INK ? undefined : colour;
  const isOpen = bar.returned === undefined;
  const ends = (isOpen ? [from] : [from, to]).map((x) => `M${x} ${y - 6}v12`);
  const centre = from + Math.max(to - from, widthOf(bar.label, SIZE.label)) / 2;
  return [
    tag('path', { d: `M${from} ${y}H${to}`, ...stroke, 'stroke-dasharray': isOpen ? '5 4' : undefined }),
    tag('path', { d: ends.join(''), ...stroke }),
    text(bar.label, centre, y - 10, SIZE.label, { 'text-anchor': 'middle', 'font-family': MONO, fill }),
  ];
}

/** Marks a contradicting bar also without colour. */
function cross({ from, to, y }: Placed): string {
  return tag('path', { d: `M${(from + to) / 2 - 4} ${y + 7}l8 8m0 -8l-8 8`, stroke: BROKEN, 'stroke-width': 2 });
}

/** The moment at which a call takes effect, with its place in the order. */
function point(x: number, y: number, place: number): string[] {
  return [
    tag('circle', { cx: x, cy: y, r: 4 }),
    text(`${place}`, x, y + 19, 12, { 'text-anchor': 'middle', 'font-weight': 'bold' }),
  ];
}

function descriptionOf({ clients, bars }: HistoryAnswerView, look: Look): string {
  const say = sayIn(look);
  const told = bars.map(({ client, label, call, returned }) => {
    const name = `${clients[client]} ${label}`;
    return returned === undefined ? say('history.open', { name, call }) : say('history.bar', { name, call, returned });
  });
  return told.join('; ');
}
