/** The height reserved for a figure before and after it is loaded, in px, depending on its views. Pure. */
import type { KvraftControls, KvraftView } from './api.ts';

/** The views that fit side by side. */
const SMALL: readonly KvraftView[] = ['ring', 'stores', 'log', 'inspector'];

const HEIGHTS: Readonly<Record<KvraftView, { readonly narrow: number; readonly wide: number }>> = {
  ring: { narrow: 300, wide: 330 },
  stores: { narrow: 160, wide: 210 },
  form: { narrow: 104, wide: 56 },
  log: { narrow: 200, wide: 330 },
  server: { narrow: 760, wide: 520 },
  inspector: { narrow: 240, wide: 330 },
  spacetime: { narrow: 260, wide: 280 },
  history: { narrow: 240, wide: 240 },
  console: { narrow: 170, wide: 170 },
};
const BARS: Readonly<Record<KvraftControls, { readonly narrow: number; readonly wide: number }>> = {
  full: { narrow: 88, wide: 84 },
  playback: { narrow: 84, wide: 52 },
  none: { narrow: 0, wide: 0 },
};
/** The height of the title and the headline. */
const HEAD = { narrow: 140, wide: 104 };
/** The height of the four actions. */
const TRY = 46;

export function heightOf(
  view: readonly KvraftView[],
  controls: KvraftControls,
  width: 'narrow' | 'wide',
): number {
  const views = rowsOf(view, width).reduce((sum, { height }) => sum + height, 0);
  const invites = controls === 'full' && view.includes('ring') ? TRY : 0;
  return HEAD[width] + views + invites + BARS[controls][width];
}

/** The rows of views, each with its last view. */
export function rowsOf(view: readonly KvraftView[], width: 'narrow' | 'wide'): readonly Row[] {
  const [left, ...right] = width === 'wide' ? sideBySide(view) : [];
  const heightAt = (each: KvraftView): number => {
    if (left === undefined || !right.includes(each)) return HEIGHTS[each][width];
    return right.length === 1 ? Math.max(HEIGHTS[left].wide, HEIGHTS[each].wide) : HEIGHTS[each].narrow;
  };
  return inRows(view)
    .filter((each) => each !== left)
    .map((each) => ({ view: each, height: heightAt(each) }));
}

interface Row {
  readonly view: KvraftView;
  readonly height: number;
}

/** The views in their order on the page: small ones first, then the form. */
export function inRows(view: readonly KvraftView[]): readonly KvraftView[] {
  return [...new Set([...view.filter(isSmall), ...view.filter((each) => each === 'form'), ...view])];
}

/** The view at the left of a wide figure, and those at its right: one, or two if one of them is the low table of stores. */
export function sideBySide(view: readonly KvraftView[]): readonly KvraftView[] {
  const small = view.filter(isSmall);
  return small.length < 2 ? [] : small.slice(0, small.slice(1, 3).includes('stores') ? 3 : 2);
}

function isSmall(view: KvraftView): boolean {
  return SMALL.includes(view);
}
