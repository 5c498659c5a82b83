/** Exports the cluster as shown on the screen, as a self-contained picture with its computed styles. */

import { plainColor } from '../ui/resolve-color.ts';

/** The CSS properties of shapes, and those of groups. */
const OF_SHAPES = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'paint-order',
  'opacity',
  'visibility',
] as const;
const OF_TEXTS = [
  'font-family',
  'font-size',
  'font-weight',
  'letter-spacing',
  'text-anchor',
  'dominant-baseline',
] as const;
const OF_GROUPS = ['opacity', 'visibility'] as const;

/** Pixels per CSS pixel of the drawing, so that a projector shows it sharply. */
export const SCALE = 2;
/** The height of the caption's strip below the drawing, in CSS pixels. */
const STRIP = 44;
const MARGIN = 16;
/** The caption's font sizes. It shrinks to fit, and is squeezed only below the smallest size. */
const [LARGEST, SMALLEST] = [15, 10];

/** The layers of the drawing from bottom to top, all of one size. */
export type Drawing = readonly [SVGSVGElement, ...SVGSVGElement[]];

/** The drawing as an SVG file, with this background colour. `rows` is a finished picture, which goes to its right. */
export function standing(drawing: Drawing, ground: string, rows?: SVGSVGElement): string {
  const { width, height } = sizeOf(drawing, rows);
  const [copy, ...above] = drawing.map(styledCopy) as [SVGSVGElement, ...SVGSVGElement[]];
  for (const layer of above) copy.append(...layer.childNodes);
  if (rows !== undefined) {
    const group = copy.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'g'));
    group.setAttribute('transform', `translate(${sizeOf(drawing).width} 0)`);
    // Its first shape is its own background.
    group.append(...[...rows.children].slice(1));
    copy.setAttribute('viewBox', `0 0 ${width} ${height}`);
  }
  copy.setAttribute('xmlns', 'http://www.w3.org/2000/svg');
  copy.setAttribute('width', String(width));
  copy.setAttribute('height', String(height));
  const sheet = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
  sheet.setAttribute('width', '100%');
  sheet.setAttribute('height', '100%');
  sheet.setAttribute('fill', plainColor(ground));
  copy.prepend(sheet);
  return svgText(copy);
}

/** A copy that needs no style sheet. */
export function styledCopy(drawing: SVGSVGElement): SVGSVGElement {
  const copy = drawing.cloneNode(true) as SVGSVGElement;
  inline(drawing, copy);
  return copy;
}

/** The text of an SVG file. XML forbids most control characters, so each becomes its symbol, such as ␇. */
export function svgText(picture: SVGSVGElement): string {
  return new XMLSerializer()
    .serializeToString(picture)
    .replace(/[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, (sign) => (sign < ' ' ? String.fromCharCode(0x2400 + sign.charCodeAt(0)) : '\uFFFD'));
}

/** Paints the drawing, and the caption below it, on a canvas, which is resized to fit. */
export async function paint(
  canvas: HTMLCanvasElement,
  drawing: Drawing,
  told: string,
  rows?: SVGSVGElement,
): Promise<void> {
  const ground = groundOf(drawing[0]);
  const { color, fontFamily } = getComputedStyle(drawing[0]);
  const { width, height } = sizeOf(drawing, rows);
  const image = await imageOf(standing(drawing, ground, rows));
  // Video encoders need even numbers.
  const [w, h] = [width, height + STRIP].map((each) => 2 * Math.round((each * SCALE) / 2)) as [number, number];
  // Setting a canvas's size clears it and restarts its recording, so do it only when the size changes.
  if (canvas.width !== w || canvas.height !== h) Object.assign(canvas, { width: w, height: h });
  const pen = canvas.getContext('2d');
  if (pen === null) throw new Error('no canvas');
  pen.setTransform(SCALE, 0, 0, SCALE, 0, 0);
  pen.fillStyle = ground;
  pen.fillRect(0, 0, w, h);
  pen.drawImage(image, 0, 0, width, height);
  pen.fillStyle = color;
  pen.textBaseline = 'middle';
  const room = width - 2 * MARGIN;
  pen.font = `${LARGEST}px ${fontFamily}`;
  const size = Math.max(SMALLEST, Math.min(LARGEST, (LARGEST * room) / pen.measureText(told).width));
  pen.font = `${size}px ${fontFamily}`;
  pen.fillText(told, MARGIN, height + STRIP / 2, room);
}

/** The background of the drawing: the first one that is not transparent. */
export function groundOf(drawing: Element): string {
  let at: Element | null = drawing;
  while (at !== null) {
    const { backgroundColor } = getComputedStyle(at);
    if (backgroundColor !== 'rgba(0, 0, 0, 0)' && backgroundColor !== 'transparent') return backgroundColor;
    const root: Node = at.getRootNode();
    at = at.parentElement ?? (root instanceof ShadowRoot ? root.host : null);
  }
  return '#fff';
}

function sizeOf([lowest]: Drawing, rows?: SVGSVGElement): { readonly width: number; readonly height: number } {
  const { width, height } = lowest.viewBox.baseVal;
  const more = rows?.viewBox.baseVal;
  return more ? { width: width + more.width + MARGIN, height: Math.max(height, more.height) } : { width, height };
}

function inline(shown: Element, copy: Element): void {
  const style = getComputedStyle(shown);
  if (style.display === 'none') {
    copy.remove();
    return;
  }
  const isGroup = shown instanceof SVGGElement || shown instanceof SVGSVGElement;
  const isText = shown instanceof SVGTextContentElement;
  const names = isGroup ? OF_GROUPS : isText ? [...OF_SHAPES, ...OF_TEXTS] : OF_SHAPES;
  copy.removeAttribute('style');
  for (const name of names) copy.setAttribute(name, plainValue(name, style.getPropertyValue(name)));
  // A file is shown in the reader's fonts, which may be wider. A text of several lines has no single length.
  if (shown instanceof SVGTextElement && shown.querySelector('[x]') === null) {
    copy.setAttribute('textLength', shown.getComputedTextLength().toFixed(2));
    copy.setAttribute('lengthAdjust', 'spacingAndGlyphs');
  }
  // librsvg ignores `pathLength`, which is the unit of a timer's dashes.
  if (shown instanceof SVGGeometryElement && shown.hasAttribute('pathLength')) {
    const unit = shown.getTotalLength() / shown.pathLength.baseVal;
    copy.setAttribute('stroke-dasharray', style.strokeDasharray.replace(/[\d.]+/g, (dash) => (Number(dash) * unit).toFixed(2)));
    copy.removeAttribute('pathLength');
  }
  // The transform comes from a style, not from an attribute.
  if (!shown.hasAttribute('transform') && style.transform !== 'none') copy.setAttribute('transform', style.transform);
  // Remove Lit's marker comments.
  for (const node of [...copy.childNodes]) if (node.nodeType === Node.COMMENT_NODE) node.remove();
  const copies = [...copy.children];
  [...shown.children].forEach((child, i) => {
    const twin = copies[i];
    if (twin !== undefined) inline(child, twin);
  });
}

/** A computed value in the terms of SVG 1.1. */
function plainValue(name: string, value: string): string {
  if (name === 'font-weight') return String(Math.round(Number(value) / 100) * 100);
  if (name !== 'fill' && name !== 'stroke') return value.replace(/calc\(([\d.]+px)\)/g, '$1');
  return value === 'rgba(0, 0, 0, 0)' ? 'none' : plainColor(value);
}

export async function imageOf(text: string): Promise<HTMLImageElement> {
  const url = URL.createObjectURL(new Blob([text], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    return image;
  } finally {
    URL.revokeObjectURL(url);
  }
}
