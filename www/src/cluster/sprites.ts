/**
 * The looks of shapes for the canvas. SVG and the style sheet define each look; it is read from there once and then
 * painted in every frame.
 */

import type { Sprite, Stroke } from './painter.ts';

type Name = string | number;
/** The style of each shape of an element; undefined for a hidden one. */
type Paints = readonly (Omit<Stroke, 'path' | 'turned' | 'text' | 'at'> | undefined)[];

/** Caches looks by name, until the styles change. */
export class Sprites {
  readonly #probe: SVGElement;
  readonly #known = new Map<Name, Sprite>();
  readonly #paints = new Map<Name, Paints>();

  /** `probe` is an invisible group with the same styles as the drawing. */
  constructor(probe: SVGElement) {
    this.#probe = probe;
  }

  /** The sprite with this name, if it has been drawn. */
  known(name: Name): Sprite | undefined {
    return this.#known.get(name);
  }

  /**
   * The sprite with this name; `draw` creates its element, and is called once. Sprites with the same `style` may differ
   * only in their geometry, so that the browser computes their styles once.
   */
  of(name: Name, draw: () => SVGElement | undefined, style = name): Sprite {
    return this.#once(name, () => {
      const element = draw();
      if (element === undefined) return [];
      const paints = this.#paints.get(style) ?? this.#probed(element);
      this.#paints.set(style, paints);
      return spriteOf(element, paints);
    });
  }

  #probed(element: SVGElement): Paints {
    this.#probe.append(element);
    const paints = shapesOf(element).map(paintOf);
    element.remove();
    return paints;
  }

  /** The same for an existing element. */
  seen(name: Name, find: () => Element | null): Sprite {
    return this.#once(name, () => {
      const element = find();
      return element === null ? [] : spriteOf(element, shapesOf(element).map(paintOf));
    });
  }

  #once(name: Name, look: () => Sprite): Sprite {
    const known = this.#known.get(name) ?? look();
    this.#known.set(name, known);
    return known;
  }

  /** Forgets the sprites but not their styles. */
  forgetGeometry(): void {
    this.#known.clear();
  }

  forget(): void {
    this.#known.clear();
    this.#paints.clear();
  }
}

function shapesOf(element: Element): readonly Element[] {
  return element instanceof SVGGElement ? [...element.children].flatMap(shapesOf) : [element];
}

function spriteOf(element: Element, paints: Paints): Sprite {
  return shapesOf(element).flatMap((shape, i): Sprite => {
    const paint = paints[i];
    if (paint === undefined) return [];
    const isText = shape instanceof SVGTextElement;
    const at = [numberOf(shape, 'x'), numberOf(shape, 'y')] as const;
    return [{ ...paint, path: isText ? undefined : pathOf(shape), turned: turnOf(shape), text: isText ? (shape.textContent ?? '') : '', at }];
  });
}

/** The computed style of a shape in the document. */
function paintOf(shape: Element): Paints[number] {
  const style = getComputedStyle(shape);
  if (style.display === 'none') return undefined;
  return {
    font: `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`,
    fill: style.fill,
    stroke: style.stroke,
    width: parseFloat(style.strokeWidth) || 0,
    dash: style.strokeDasharray === 'none' ? [] : style.strokeDasharray.split(',').map(parseFloat),
    cap: style.strokeLinecap as CanvasLineCap,
    join: style.strokeLinejoin as CanvasLineJoin,
    alpha: Number(style.opacity),
  };
}

/** Any shape as path data, with SVG's start and direction, so that dashes are at the same places. */
function pathOf(element: Element): string {
  const number = (name: string): number => numberOf(element, name);
  if (element instanceof SVGCircleElement) {
    const [x, y, r] = [number('cx'), number('cy'), number('r')];
    return `M${x + r} ${y}a${r} ${r} 0 1 1 ${-2 * r} 0a${r} ${r} 0 1 1 ${2 * r} 0Z`;
  }
  if (element instanceof SVGRectElement) {
    const [x, y, w, h, r] = [number('x'), number('y'), number('width'), number('height'), number('rx')];
    const corner = (dx: number, dy: number): string => `a${r} ${r} 0 0 1 ${dx} ${dy}`;
    return `M${x + r} ${y}h${w - 2 * r}${corner(r, r)}v${h - 2 * r}${corner(-r, r)}h${2 * r - w}${corner(-r, -r)}v${2 * r - h}${corner(r, -r)}Z`;
  }
  return element.getAttribute('d') ?? '';
}

function turnOf(element: Element): DOMMatrix2DInit | undefined {
  const matrix = (element as SVGGraphicsElement).transform.baseVal.consolidate()?.matrix;
  if (matrix === undefined) return undefined;
  const { a, b, c, d, e, f } = matrix;
  return { a, b, c, d, e, f };
}

function numberOf(element: Element, name: string): number {
  return Number(element.getAttribute(name) ?? 0);
}
