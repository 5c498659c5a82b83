/** A diagram as a picture for slides: title, visible part and legend, in SVG or PNG. */
import { CanvasPen, SvgPen, type Pen } from './canvas-and-svg-pen.ts';
import type { Palette } from './canvas-colors.ts';

/** The size of an exported picture: a 16:9 slide, and its pixel ratio. */
const SLIDE = { width: 1280, height: 720, scale: 2 };

/** A sign in the legend: its drawing around a point, and its meaning. */
export interface Sign {
  readonly draw: (pen: Pen, x: number, y: number, palette: Palette) => void;
  readonly means: string;
}

export interface Slide {
  readonly title: string;
  readonly subtitle: string;
  readonly signs: readonly Sign[];
  /** Paints the diagram into the box between title and legend. */
  readonly paint: (box: { top: number; width: number; height: number }) => void;
}

export function paintSlide(pen: Pen, palette: Palette, { title, subtitle, signs, paint }: Slide): void {
  const { colors } = palette;
  const { width, height } = SLIDE;
  pen.rect(0, 0, width, height, colors.surface);
  pen.text(title, 40, 50, { color: colors.ink, size: 24, weight: 700 });
  pen.text(subtitle, 40, 76, { color: colors.muted, size: 14 });
  const columns = 4;
  const rows = Math.ceil(signs.length / columns);
  const foot = height - 18 - rows * 23;
  paint({ top: 84, width, height: foot - 14 });
  for (const [i, sign] of signs.entries()) {
    const x = 40 + Math.floor(i / rows) * ((width - 80) / columns);
    const y = foot + (i % rows) * 23 + 8;
    sign.draw(pen, x + 16, y, palette);
    pen.text(sign.means, x + 42, y + 4, { color: colors.muted, size: 12 });
  }
}

export function slideAsSvg(paint: (pen: Pen) => void, title: string, description: string): string {
  const pen = new SvgPen();
  paint(pen);
  return pen.file(SLIDE.width, SLIDE.height, title, description);
}

export function slideAsPng(paint: (pen: Pen) => void): Promise<Blob | null> {
  const canvas = document.createElement('canvas');
  canvas.width = SLIDE.width * SLIDE.scale;
  canvas.height = SLIDE.height * SLIDE.scale;
  const on = canvas.getContext('2d');
  if (on === null) return Promise.resolve(null);
  on.scale(SLIDE.scale, SLIDE.scale);
  paint(new CanvasPen(on));
  return new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
}
