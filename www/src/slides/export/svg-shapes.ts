/** Makes SVG elements. They have attributes and no styles, so every SVG reader and every content security policy takes them. */
import { plainColor } from '../../ui/resolve-color.ts';

export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** What an element's ancestors, and the element itself, do to its look. */
export interface Effects {
  /** Scaling, and turns by right angles. */
  readonly matrix: DOMMatrix;
  readonly opacity: number;
  readonly isGray: boolean;
  /** The part of the window outside which nothing is drawn. */
  readonly clip: DOMRect;
}

export function shape<N extends keyof SVGElementTagNameMap>(
  name: N,
  attributes: Attributes = {},
  ...children: readonly (Node | string)[]
): SVGElementTagNameMap[N] {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(key, typeof value === 'number' ? numbers(value) : value);
  }
  element.append(...children);
  return element;
}

export function numbers(...values: readonly number[]): string {
  return values.map((value) => Number(value.toFixed(3))).join(' ');
}

export function transformOf({ a, b, c, d, e, f }: DOMMatrix): string {
  return `matrix(${numbers(a, b, c, d, e, f)})`;
}

export function isClear(color: string): boolean {
  return channelsOf(color)[3] === 0;
}

/** A CSS colour as a fill or a stroke. */
export function painted(part: 'fill' | 'stroke', color: string, { opacity, isGray }: Effects): Attributes {
  const [red = 0, green = 0, blue = 0, alpha = 1] = channelsOf(color);
  const gray = Math.round(0.2126 * red + 0.7152 * green + 0.0722 * blue);
  return {
    [part]: `rgb(${(isGray ? [gray, gray, gray] : [red, green, blue]).join()})`,
    [`${part}-opacity`]: alpha * opacity < 1 ? alpha * opacity : undefined,
  };
}

export function overlap(one: DOMRect, other: DOMRect): DOMRect {
  const [x, y] = [Math.max(one.left, other.left), Math.max(one.top, other.top)];
  const [right, bottom] = [Math.min(one.right, other.right), Math.min(one.bottom, other.bottom)];
  return new DOMRect(x, y, Math.max(0, right - x), Math.max(0, bottom - y));
}

function channelsOf(color: string): number[] {
  const plain = plainColor(color);
  if (plain.startsWith('#')) return [1, 3, 5].map((at) => parseInt(plain.slice(at, at + 2), 16));
  return (plain.match(/[\d.]+/g) ?? []).map(Number);
}
