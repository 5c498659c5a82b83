/** The height reserved for a figure before and after it is loaded, in px, depending on its views. Pure. */
import type { KvraftControls, KvraftView } from './api.ts';
import type { FigureOptions } from './attributes.ts';
import { factsOf, isOfRows, PANELS } from '../screen/panels.ts';

/** What a scenario's open row adds to a wide figure. */
export const OPEN_ROW = 150;
/** What the keys of the stores add to the logs. */
const KEYS = 30;

/** In a narrow figure with both, the ring leaves room for the labels between the rows. */
const SHARED: Partial<Record<KvraftView, number>> = { ring: 210, log: 270 };

const BARS: Readonly<Record<KvraftControls, { readonly narrow: number; readonly wide: number }>> = {
  full: { narrow: 88, wide: 84 },
  playback: { narrow: 84, wide: 52 },
  none: { narrow: 0, wide: 0 },
};
/** The height of the title and the headline. */
const HEAD = { narrow: 140, wide: 104 };
/** The height of the four actions. */
const TRY = 46;
/** What fits the window of a small phone, which is 664 px high, below a site's own header; and a laptop's, with a caption. */
const PHONE = 612;

export function heightOf(
  view: readonly KvraftView[],
  controls: KvraftControls,
  width: 'narrow' | 'wide',
): number {
  const views = rowsOf(view, width).reduce((sum, { height }) => sum + height, 0);
  const invites = controls === 'full' && view.includes('ring') ? TRY : 0;
  const height = HEAD[width] + views + invites + BARS[controls][width];
  // More than two pictures would be too low to read.
  const fitsPhone = width === 'narrow' && inRows(view).filter((each) => each !== 'form').length <= 2;
  return fitsPhone ? Math.min(PHONE, height) : height;
}

/** The same as `OPEN_ROW` for slides, which must fit a laptop with their caption. */
export const OPEN_ROW_AT_SLIDES = 116;
/** What Experiment adds to a wide figure with steps. */
export const EXPERIMENT = 130;
/** The sentence above steps and the buttons below them, and the rows of a story: each one, and their head. */
const STEPS = { narrow: 96 + 92, wide: 72 + 92 };
/** The sentence of a followed call. */
const FOLLOWED = 90;
const STORY = { row: 42, head: 76 };
const RING_LINE = /^\s*(at .*?:)?\s*(partition|bridge|oneway|isolate|timeout|cut +S?\d+ +S?\d|show .*(ring|server))/im;

/** The panel of a challenge. */
export const CHALLENGE = { narrow: 392, wide: 236 };

export function runHeightOf(options: FigureOptions, width: 'narrow' | 'wide'): number {
  const { view, controls, source, servers, follow } = options;
  const whole = heightOf(view, controls, width);
  if (source.kind === 'challenge') return view.length <= 3 && width === 'wide' ? LESSON_HEIGHT.wide : whole + CHALLENGE[width] - HEAD[width];
  if (!options.hasSteps || options.hasAllControls || controls === 'none') return whole;
  if (source.kind === 'story' && !options.hasView && !RING_LINE.test(source.text))
    return Math.min(whole, STEPS[width] + STORY.head + STORY.row * servers);
  // The stations of a call are a part of its view.
  const views = rowsOf(view, width).reduce((sum, { height }) => sum + height, 0);
  return width === 'narrow' ? whole : views + (follow === undefined ? STEPS.wide : FOLLOWED);
}

export const LESSON_HEIGHT = { narrow: PHONE, wide: 612 };

/** The height of a row in a plain figure, and of the rest of its picture. */
const PLAIN = { log: { row: 42, rest: 26 }, history: { row: 50, rest: 16 } };
const QUESTION = 40;

/** An estimate for a plain figure, from the rows that were typed. Once drawn, the figure is as high as its content. */
export function plainHeightOf(kind: 'log' | 'history', typed: string, questions: number): number {
  const rows = typed.split(/[;\n]/).filter((row) => row.trim() !== '').length;
  return PLAIN[kind].rest + (rows || 5) * PLAIN[kind].row + questions * QUESTION;
}

/** The rows of views, each with its last view. */
export function rowsOf(view: readonly KvraftView[], width: 'narrow' | 'wide'): readonly Row[] {
  const [left, right] = width === 'wide' ? sideBySide(view) : [];
  const heightAt = (each: KvraftView): number => {
    const shared = width === 'narrow' && view.includes('ring') && view.some(isOfRows) ? SHARED[each] : undefined;
    if (shared !== undefined) return shared;
    const own = PANELS[each].figure[width] + (each === 'log' && width === 'narrow' && view.includes('stores') ? KEYS : 0);
    return left !== undefined && each === right ? Math.max(PANELS[left].figure.wide, own) : own;
  };
  return inRows(view)
    .filter((each) => each !== left)
    .map((each) => ({ view: each, height: heightAt(each) }));
}

interface Row {
  readonly view: KvraftView;
  readonly height: number;
}

/** The views in their order on the page: small ones first, then the form. The servers' rows count as one view. */
export function inRows(view: readonly KvraftView[]): readonly KvraftView[] {
  const whole = (['server', 'log', 'stores'] as const).find((each) => view.includes(each));
  const merged = view.map((each) => (isOfRows(each) ? (whole ?? each) : each));
  return [...new Set([...merged.filter(isSmall), ...merged.filter((each) => each === 'form'), ...merged])];
}

/** The views at the left and at the right of a wide figure. */
export function sideBySide(view: readonly KvraftView[]): readonly KvraftView[] {
  const small = inRows(view).filter(isSmall);
  return small.length < 2 ? [] : small.slice(0, 2);
}

function isSmall(view: KvraftView): boolean {
  return factsOf(view).figure?.isSmall === true;
}
