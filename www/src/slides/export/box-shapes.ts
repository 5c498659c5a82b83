/** Draws the background, borders and outline of an HTML box. It knows only the CSS that the views of a step use. */
import { isClear, numbers, overlap, painted, shape, transformOf, type Attributes, type Effects } from './svg-shapes.ts';

/** A box before it is scaled or turned, with its corner at (0, 0). */
interface Box {
  readonly width: number;
  readonly height: number;
  readonly style: CSSStyleDeclaration;
  readonly effects: Effects;
}

const LENGTH = /calc\([^)]*\)|-?[\d.]+(?:px|%)/g;
/** A computed colour and the lengths after it: a stop of a gradient, or a shadow. */
const COLORED = /((?:rgba?|oklch|oklab|color)\([^)]*\)|currentcolor)([^,]*)/gi;

export function boxShapes(place: DOMRect, style: CSSStyleDeclaration, effects: Effects): SVGElement[] {
  const seen = overlap(place, effects.clip);
  if (seen.width === 0 || seen.height === 0) return [];
  const size = effects.matrix.inverse().transformPoint({ x: seen.width, y: seen.height });
  const box = { width: Math.abs(size.x), height: Math.abs(size.y), style, effects };
  const shapes = [shadows, background, gradient, borders, outline].flatMap((draw) => draw(box));
  if (shapes.length === 0) return [];
  const matrix = new DOMMatrix()
    .translate(seen.x + seen.width / 2, seen.y + seen.height / 2)
    .multiply(effects.matrix)
    .translate(-box.width / 2, -box.height / 2);
  return [shape('g', { transform: transformOf(matrix) }, ...shapes)];
}

/** Only shadows without blur, which mark a box with a ring. */
function shadows(box: Box): SVGElement[] {
  return [...box.style.boxShadow.matchAll(COLORED)].reverse().flatMap(([, color = '', lengths = '']) => {
    const spread = Number(/^ 0px 0px 0px ([\d.]+)px$/.exec(lengths)?.[1] ?? 0);
    return spread === 0 ? [] : rectangle(box, spread / 2, stroke(box, color, spread, 'solid'));
  });
}

/** Arrowheads and the sign of the commit index are backgrounds with a `clip-path`. */
function background(box: Box): SVGElement[] {
  const { width, height, style, effects } = box;
  if (isClear(style.backgroundColor)) return [];
  const [fill, lengths] = [painted('fill', style.backgroundColor, effects), style.clipPath.match(LENGTH)];
  if (lengths === null) return [rectangle(box, 0, fill)];
  if (style.clipPath.startsWith('inset')) {
    const y = pixels(lengths[0], height);
    return [shape('rect', { y, width, height: height - y, ...fill })];
  }
  const points = numbers(...lengths.map((length, i) => pixels(length, i % 2 === 0 ? width : height)));
  return [shape('polygon', { points, ...fill })];
}

/** Each gradient is one band of one colour: level, or along the diagonal of a removed entry. */
function gradient(box: Box): SVGElement[] {
  const { style, effects } = box;
  if (style.backgroundImage.lastIndexOf('linear-gradient') !== 0) return [];
  const stops = [...style.backgroundImage.matchAll(COLORED)].map(([, color = '', at = '']) => ({
    color: color.replace(/currentcolor/i, style.color),
    at: at.match(LENGTH)?.at(-1) ?? '',
  }));
  const band = stops.filter(({ color }) => !isClear(color));
  const [first, last] = [band[0], band.at(-1)];
  if (first === undefined || last === undefined) return [];
  if (style.backgroundImage.includes('(to ')) {
    return [
      shape('line', { x1: 2, y1: box.height - 2, x2: box.width - 2, y2: 2, ...stroke(box, first.color, 1.2, 'solid') }),
    ];
  }
  const [across = '100%', down = '100%'] = style.backgroundSize.match(LENGTH) ?? [];
  const [width, height] = [pixels(across, box.width), pixels(down, box.height)];
  const from = pixels(stops[stops.indexOf(first) - 1]?.at ?? '', height);
  const to = last === stops.at(-1) ? height : pixels(last.at, height);
  const x = pixels(style.backgroundPositionX, box.width - width);
  const y = pixels(style.backgroundPositionY, box.height - height) + from;
  return [shape('rect', { x, y, width, height: Math.max(0, to - from), ...painted('fill', first.color, effects) })];
}

function borders(box: Box): SVGElement[] {
  const { width, height, style } = box;
  const sides = (['Top', 'Right', 'Bottom', 'Left'] as const).flatMap((side) => {
    const half = parseFloat(style[`border${side}Width`]) / 2;
    if (half === 0 || isClear(style[`border${side}Color`])) return [];
    return { side, half, look: stroke(box, style[`border${side}Color`], 2 * half, style[`border${side}Style`]) };
  });
  if (sides[3] !== undefined) return [rectangle(box, -sides[3].half, sides[3].look)];
  return sides.map(({ side, half, look }) => {
    const at = { Top: half, Right: width - half, Bottom: height - half, Left: half }[side];
    const isLevel = side === 'Top' || side === 'Bottom';
    return shape('line', { ...(isLevel ? { y1: at, y2: at, x2: width } : { x1: at, x2: at, y2: height }), ...look });
  });
}

function outline(box: Box): SVGElement[] {
  if (box.style.outlineStyle !== 'solid') return [];
  const { outlineWidth, outlineOffset, outlineColor } = box.style;
  const width = parseFloat(outlineWidth);
  return [rectangle(box, parseFloat(outlineOffset) + width / 2, stroke(box, outlineColor, width, 'solid'))];
}

/** The box, larger by `margin` on each side. */
function rectangle(box: Box, margin: number, look: Attributes): SVGElement {
  const [width, height] = [Math.max(0, box.width + 2 * margin), Math.max(0, box.height + 2 * margin)];
  const radius = Math.min(pixels(box.style.borderBottomLeftRadius, box.width) + margin, width / 2, height / 2);
  return shape('rect', { x: -margin, y: -margin, width, height, rx: Math.max(0, radius), ...look });
}

function stroke({ effects }: Box, color: string, width: number, kind: string): Attributes {
  const dashes = { dashed: numbers(3 * width, 2 * width), dotted: numbers(width, width) }[kind];
  return { fill: 'none', ...painted('stroke', color, effects), 'stroke-width': width, 'stroke-dasharray': dashes };
}

/** A computed length, such as `3px` or `calc(100% - 7px)`. */
function pixels(length: string, whole: number): number {
  const terms = length.replaceAll(' ', '').match(/-?[\d.]+(?:px|%)/g) ?? [];
  return terms.reduce((sum, term) => sum + parseFloat(term) * (term.endsWith('%') ? whole / 100 : 1), 0);
}
