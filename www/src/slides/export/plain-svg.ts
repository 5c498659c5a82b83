/** Draws laid-out views as plain SVG: HTML becomes shapes and text, and the views' own SVG is copied. */
import { groundOf, styledCopy } from '../../cluster/export-picture.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import { plainColor } from '../../ui/resolve-color.ts';
import type { KvraftLabels } from '../labels.ts';
import { boxShapes } from './box-shapes.ts';
import { replacePseudoElements } from './pseudo-elements.ts';
import { finishAnimations, unfold } from './still-views.ts';
import { numbers, overlap, shape, type Effects } from './svg-shapes.ts';
import { TextWriter } from './text-writer.ts';

/** Controls, warnings, what the pointer opens, and texts for screen readers. */
const LEFT_OUT =
  'select, input, .opener, .tools, .corner.end, .stop, .past, .faults, .menu, .tip, div.over, .notice, .hidden-text';

interface Context extends Effects {
  readonly writer: TextWriter;
  /** The groups for elements with a negative `z-index`, without one, and with a positive one. */
  readonly under: SVGElement;
  readonly into: SVGElement;
  readonly over: SVGElement;
}

/** `root` is a view, or contains views. The picture has its size, and is higher if a view in it scrolls. `margin` is added above and below. */
export function plainSvg(root: HTMLElement, margin = 0): SVGSVGElement {
  root.querySelector<KvraftRing>('kvraft-ring')?.rest();
  finishAnimations(root);
  const labels = root.querySelector<KvraftLabels>('kvraft-labels');
  const undos = [unfold(root), replacePseudoElements(root.shadowRoot ?? root)];
  try {
    labels?.place();
    const clip = root.getBoundingClientRect();
    const [x, y, width, height] = [clip.x, clip.y - margin, clip.width, clip.height + 2 * margin];
    const [under, into, over] = [shape('g'), shape('g'), shape('g')];
    // Presentation tools scale whole slides.
    const matrix = new DOMMatrix().scale(width / root.offsetWidth);
    const context = { matrix, opacity: 1, isGray: false, clip, writer: new TextWriter(), under, into, over };
    for (const child of (root.shadowRoot ?? root).children) draw(child, context);
    return shape(
      'svg',
      { width, height, viewBox: numbers(0, 0, width, height) },
      shape('rect', { width, height, fill: plainColor(groundOf(root)) }),
      shape('g', { transform: `translate(${numbers(-x, -y)})` }, under, into, over),
    );
  } finally {
    for (const undo of undos) undo();
    labels?.requestUpdate();
  }
}

function draw(element: Element, outer: Context): void {
  const style = getComputedStyle(element);
  const isHidden = style.display === 'none' || style.visibility === 'hidden' || style.clipPath === 'inset(50%)';
  if (isHidden || element.matches(LEFT_OUT)) return;
  const place = element.getBoundingClientRect();
  if (element instanceof SVGSVGElement) return outer.into.append(copyOf(element, place, outer));
  const [across = 1, down = across] = style.scale === 'none' ? [] : style.scale.split(' ').map(Number);
  const level = Number(style.zIndex);
  const context = {
    ...outer,
    matrix: outer.matrix.rotate(parseFloat(style.rotate) || 0).scale(across, down),
    opacity: outer.opacity * Number(style.opacity),
    isGray: outer.isGray || style.filter.includes('grayscale'),
    into: level < 0 ? outer.under : 0 < level ? outer.over : outer.into,
  };
  context.into.append(...boxShapes(place, style, context));
  if (style.isolation === 'isolate') context.under = context.into.appendChild(shape('g'));
  if (style.overflowX !== 'visible' && style.display !== 'inline') context.clip = overlap(outer.clip, place);
  for (const child of (element.shadowRoot ?? element).childNodes) {
    if (child instanceof Element) draw(child, context);
    else if (child instanceof Text) context.writer.write(child, style, context, context.into);
  }
}

function copyOf(drawing: SVGSVGElement, { x, y, width, height }: DOMRect, { matrix }: Effects): SVGElement {
  const copy = styledCopy(drawing);
  // A printed picture is in the page, whose styles and scripts must not take it for a view.
  for (const each of copy.querySelectorAll('*')) {
    if (each.matches('title, [visibility=hidden], [opacity="0"]')) each.remove();
    for (const name of each.getAttributeNames())
      if (/^(class|role|tabindex|data-|aria-)/.test(name)) each.removeAttribute(name);
  }
  const viewBox = drawing.getAttribute('viewBox') ?? numbers(0, 0, width / matrix.a, height / matrix.a);
  return shape('svg', { x, y, width, height, viewBox }, ...copy.children);
}
