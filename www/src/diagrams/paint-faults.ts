/** Paints faults of the cluster above the clients' history, to explain calls that took long or have no reply. */
import { named, type Naming } from '../i18n/server-names.ts';
import type { MarkView } from '../engine/engine.ts';
import { xOf, type Plot } from './lanes.ts';
import { termColor, type Palette } from './canvas-colors.ts';
import type { Pen, Stroke } from './canvas-and-svg-pen.ts';
import { BIG_CIRCLE, CIRCLE, CROSS, DIAMOND, STAR } from './symbols.ts';

/** The least distance between two signs, and the room that a name needs. */
const APART = 15;
const NAME_ROOM = 34;

/** A line through all lanes for each fault, with a sign at the top if there is room. */
export function paintFaults(pen: Pen, plot: Plot, palette: Palette, marks: readonly MarkView[], naming: Naming): void {
  const seen = marks.filter(({ tick }) => plot.span.from <= tick && tick <= plot.span.to);
  let [drawn, signed] = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const [i, mark] of seen.entries()) {
    const x = xOf(plot, mark.tick);
    // Draw only one line for several faults at the same position.
    if (drawn + 1 <= x) {
      if (mark.kind === 'cut') paintWall(pen, palette, x, plot.top - 4, plot.bottom - 4);
      else pen.line(x, plot.top - 4, x, plot.bottom - 4, strokeOf(mark, palette));
      drawn = x;
    }
    if (x < signed + APART || !hasSign(mark)) continue;
    signed = x;
    paintSign(pen, palette, mark.kind, mark.term ?? 0, x, plot.top - 12);
    const next = seen.slice(i + 1, i + 9).find(hasSign);
    const room = (next === undefined ? plot.right : xOf(plot, next.tick)) - x;
    if (mark.server === undefined || room < NAME_ROOM) continue;
    const style = { color: palette.colors.muted, size: 10.5, weight: 600, halo: palette.colors.surface };
    pen.text(named(`S${mark.server}`, naming), x + 9, plot.top - 8, style);
  }
}

/** A partition, as in the ring: one solid wall with two handles. */
export function paintWall(pen: Pen, { colors }: Palette, x: number, top: number, bottom: number): void {
  pen.line(x, top, x, bottom, { color: colors.ink, width: 2.5 });
  for (const y of [top, bottom]) pen.shape(CIRCLE, x, y, colors.ink);
}

const hasSign = ({ kind }: MarkView): boolean => kind !== 'cut' && kind !== 'healed';

function strokeOf({ kind, term }: MarkView, palette: Palette): Stroke {
  const { colors } = palette;
  switch (kind) {
    case 'healed':
      return { color: colors.faint, width: 1.25, dash: [2, 4] };
    case 'violation':
      return { color: colors.broken, width: 1.75 };
    case 'leader':
      return { color: termColor(palette, term ?? 0), width: 1, alpha: 0.55 };
    default:
      return { color: colors.muted, width: 1, alpha: 0.55 };
  }
}

/** The sign of a fault; a cut has only its line. */
export function paintSign(pen: Pen, palette: Palette, kind: string, term: number, x: number, y: number): void {
  const { colors } = palette;
  switch (kind) {
    case 'leader':
      pen.shape(BIG_CIRCLE, x, y, termColor(palette, term));
      pen.shape(STAR, x, y, colors['on-term']);
      break;
    case 'crashed':
      pen.shape(CROSS, x, y, undefined, { color: colors.ink, width: 2.25 });
      break;
    case 'restarted':
      pen.shape(CIRCLE, x, y, colors.surface, { color: colors.ink, width: 1.75 });
      break;
    case 'added':
    case 'removed':
      pen.line(x - 4, y, x + 4, y, { color: colors.ink, width: 1.75 });
      if (kind === 'added') pen.line(x, y - 4, x, y + 4, { color: colors.ink, width: 1.75 });
      break;
    case 'violation':
      pen.shape(DIAMOND, x, y, colors.broken);
      break;
    default:
      break;
  }
}
