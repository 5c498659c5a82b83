/** A diagram as a picture for slides: title, visible part and legend, in SVG or PNG. */
import { fitted } from '../run/letters.ts';
import { CanvasPen, SvgPen, type Pen } from './canvas-and-svg-pen.ts';
import type { Palette } from './canvas-colors.ts';

/** The size of a picture unless its content needs more height, and the columns of its legend. A 16:9 slide's texts would be too small on paper. */
const FORMATS = { slide: { width: 1280, height: 720, columns: 4 }, paper: { width: 760, height: 560, columns: 2 } };
export type Format = keyof typeof FORMATS;
/** The pixel ratio of a PNG file. */
const SCALE = 2;
/** The height of a note, and the letters that fit into its line. */
const NOTE = { height: 20, letters: 165 };

/** A sign in the legend: its drawing around a point, and its meaning. */
export interface Sign {
  readonly draw: (pen: Pen, x: number, y: number, palette: Palette) => void;
  readonly means: string;
}

export interface Heading {
  readonly title: string;
  readonly subtitle: string;
  /** Lines below the subtitle. */
  readonly notes?: readonly string[];
}

export interface Slide extends Heading {
  readonly format: Format;
  /** The least height of the diagram. */
  readonly needs?: number;
  readonly signs: readonly Sign[];
  /** Paints the diagram into the box between title and legend. */
  readonly paint: (pen: Pen, box: { top: number; width: number; height: number }) => void;
}

/** The heights of the words above the diagram, of the legend below it, and of the whole picture. */
function heightsOf({ notes = [], signs, needs = 0, format }: Slide): { top: number; legend: number; height: number } {
  const { columns, height } = FORMATS[format];
  const top = 84 + notes.length * NOTE.height;
  const legend = 32 + Math.ceil(signs.length / columns) * 23;
  return { top, legend, height: Math.max(height, top + needs + legend) };
}

function paintSlide(pen: Pen, palette: Palette, slide: Slide): void {
  const { title, subtitle, notes = [], signs, paint } = slide;
  const { colors } = palette;
  const { width, columns } = FORMATS[slide.format];
  const { top, legend, height } = heightsOf(slide);
  pen.rect(0, 0, width, height, colors.surface);
  pen.text(title, 40, 50, { color: colors.ink, size: 24, weight: 700 });
  pen.text(subtitle, 40, 76, { color: colors.muted, size: 14 });
  for (const [i, note] of notes.entries()) {
    pen.text(fitted(note, NOTE.letters).text, 40, 100 + i * NOTE.height, { color: colors.ink, size: 14 });
  }
  const rows = Math.ceil(signs.length / columns);
  const foot = height - legend + 14;
  paint(pen, { top, width, height: height - legend });
  for (const [i, sign] of signs.entries()) {
    const x = 40 + Math.floor(i / rows) * ((width - 80) / columns);
    const y = foot + (i % rows) * 23 + 8;
    sign.draw(pen, x + 16, y, palette);
    pen.text(sign.means, x + 42, y + 4, { color: colors.muted, size: 12 });
  }
}

export function slideAsSvg(slide: Slide, palette: Palette, title: string, description: string): string {
  const pen = new SvgPen();
  paintSlide(pen, palette, slide);
  return pen.file(FORMATS[slide.format].width, heightsOf(slide).height, title, description);
}

export function slideAsPng(slide: Slide, palette: Palette): Promise<Blob | null> {
  const canvas = document.createElement('canvas');
  canvas.width = FORMATS[slide.format].width * SCALE;
  canvas.height = heightsOf(slide).height * SCALE;
  const on = canvas.getContext('2d');
  if (on === null) return Promise.resolve(null);
  on.scale(SCALE, SCALE);
  paintSlide(new CanvasPen(on), palette, slide);
  return new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
}
