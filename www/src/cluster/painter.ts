/**
 * Paints everything that moves on a canvas. Its input contains only numbers and strings, no elements, so it can run in
 * a worker, which frees the page's thread: without a GPU, the canvas takes longer than the rest of a frame.
 */
import { FIELD, FIELDS } from './stamps.ts';

/** One shape, ready to be filled and stroked. */
export interface Stroke {
  /** SVG path data; undefined for a text. */
  readonly path: string | undefined;
  /** The rotation and translation of the path. */
  readonly turned: DOMMatrix2DInit | undefined;
  readonly text: string;
  /** The position of a text. */
  readonly at: readonly [number, number];
  readonly font: string;
  readonly fill: string;
  readonly stroke: string;
  readonly width: number;
  readonly dash: readonly number[];
  readonly cap: CanvasLineCap;
  readonly join: CanvasLineJoin;
  readonly alpha: number;
}

export type Sprite = readonly Stroke[];

/** One frame. */
export interface Picture {
  /** In device pixels. */
  readonly width: number;
  readonly height: number;
  /** Device pixels for each unit of the picture. */
  readonly scale: number;
  /** The stamps from bottom to top; see stamps.ts. */
  readonly stamps: Float32Array;
  /** New sprites, by number. */
  readonly fresh: readonly (readonly [number, Sprite])[];
  /** Whether all earlier sprites are invalid. */
  readonly anew: boolean;
}

/** Receives the pictures to paint. */
export interface PaintTarget {
  paint(picture: Picture): void;
  /** Whether the last picture, or a later one, is visible. */
  readonly shows: boolean;
}

type Pen = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** A stroke whose path is ready. */
interface Shape {
  readonly look: Stroke;
  readonly path: Path2D | undefined;
}

export class Painter implements PaintTarget {
  readonly shows = true;
  readonly #pen: Pen;
  readonly #sprites = new Map<number, readonly Shape[]>();

  constructor(pen: Pen) {
    this.#pen = pen;
  }

  /**
   * Stores the new sprites of a picture. Call it even for pictures that are skipped, because each sprite is sent only
   * once.
   */
  learn({ fresh, anew }: Picture): void {
    if (anew) this.#sprites.clear();
    for (const [number, sprite] of fresh) this.#sprites.set(number, sprite.map(shapeOf));
  }

  paint(picture: Picture): void {
    this.learn(picture);
    this.draw(picture);
  }

  draw({ width, height, scale, stamps }: Picture): void {
    const pen = this.#pen;
    const { canvas } = pen;
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.clearRect(0, 0, width, height);
    const read = (place: number): number => stamps[place] ?? 0;
    for (let at = 0; at < stamps.length; at += FIELDS) {
      const k = scale * read(at + FIELD.scale);
      pen.setTransform(k, 0, 0, k, scale * read(at + FIELD.x), scale * read(at + FIELD.y));
      const shapes = this.#sprites.get(read(at + FIELD.sprite)) ?? [];
      const radius = read(at + FIELD.radius);
      if (radius === 0) for (const shape of shapes) stamp(pen, shape, read(at + FIELD.offset));
      else for (const { look } of shapes) arc(pen, look, radius, read(at + FIELD.share));
    }
    pen.globalAlpha = 1;
  }
}

function shapeOf(look: Stroke): Shape {
  if (look.path === undefined) return { look, path: undefined };
  const path = new Path2D();
  path.addPath(new Path2D(look.path), look.turned);
  return { look, path };
}

function arc(pen: Pen, { stroke, width, alpha }: Stroke, radius: number, share: number): void {
  if (stroke === 'none' || share === 0) return;
  pen.beginPath();
  pen.arc(0, 0, radius, -Math.PI / 2, -Math.PI / 2 + 2 * Math.PI * share);
  pen.globalAlpha = alpha;
  pen.strokeStyle = stroke;
  pen.lineWidth = width;
  pen.lineCap = 'butt';
  pen.setLineDash([]);
  pen.stroke();
}

/** Draws a shape at the origin of the pen. */
function stamp(pen: Pen, { look, path }: Shape, offset: number): void {
  pen.globalAlpha = look.alpha;
  if (look.fill !== 'none') {
    pen.fillStyle = look.fill;
    if (path !== undefined) pen.fill(path);
    else {
      pen.font = look.font;
      pen.textAlign = 'center';
      pen.fillText(look.text, ...look.at);
    }
  }
  if (path === undefined || look.stroke === 'none' || look.width === 0) return;
  pen.strokeStyle = look.stroke;
  pen.lineWidth = look.width;
  pen.lineCap = look.cap;
  pen.lineJoin = look.join;
  pen.setLineDash(look.dash);
  pen.lineDashOffset = offset;
  pen.stroke(path);
}
