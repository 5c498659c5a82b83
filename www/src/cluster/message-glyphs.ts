/** The drawings of messages: built once per message, then only moved. */
import type { Glyph } from '../narration/message-text.ts';
import { fitted } from '../run/letters.ts';

const SVG = 'http://www.w3.org/2000/svg';

type Attributes = Readonly<Record<string, string | number>>;

export function svgElement(name: string, attributes: Attributes = {}): SVGElement {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  return element;
}

/** The drawing of a message: its shape, a pointer for the direction when nothing moves, and a cross for a loss. */
export function drawGlyph(glyph: Glyph, value?: string): readonly SVGElement[] {
  return [
    svgElement('circle', { class: 'hit', r: 16 }),
    svgElement('path', { class: 'pointer', d: `M${reachOf(glyph)} -4l5 4l-5 4` }),
    ...(value === undefined ? shapeOf(glyph) : parcel(value)),
    svgElement('path', { class: 'cross', d: 'M-5 -5L5 5M5 -5L-5 5' }),
  ];
}

/** Half the height of a parcel. */
export const PARCEL = 11;

/** The text on a parcel, and half the parcel's width. */
export function parcelOf(label: string): { readonly text: string; readonly half: number } {
  const { text, width } = fitted(label, 20);
  return { text, half: 3.4 * width + 6 };
}

/** Entries or a request: the value if it is known, else the number of entries. */
function parcel(label: string): readonly SVGElement[] {
  const { text, half } = parcelOf(label);
  return [svgElement('rect', { class: 'open parcel', x: -half, y: -PARCEL, width: 2 * half, height: 21, rx: 5 }), letter(text, 'value')];
}

/** Turns the pointer of a drawn message, and moves it out of a wide parcel. */
export function aim(message: SVGElement, heading: number): void {
  const half = Number(message.querySelector('.parcel')?.getAttribute('width') ?? 0) / 2;
  const edge = Math.min(half / Math.abs(Math.cos(heading)), PARCEL / Math.abs(Math.sin(heading)));
  const turn = ((heading * 180) / Math.PI).toFixed(1);
  message.querySelector('.pointer')?.setAttribute('transform', `rotate(${turn}) translate(${Math.max(0, edge - 9).toFixed(1)})`);
}

const HEXAGON = 'M-10 0L-5 -8.7H5L10 0L5 8.7H-5Z';

function reachOf(glyph: Glyph): number {
  if (glyph.kind === 'heartbeat' || glyph.kind === 'echo') return 7;
  return glyph.kind === 'snapshot' || glyph.kind === 'snapshot-ack' ? 19 : 13;
}

function shapeOf(glyph: Glyph): readonly SVGElement[] {
  switch (glyph.kind) {
    case 'vote-request':
      // The outline is dashed because a pre-vote does not bind the voter.
      return glyph.pre
        ? [svgElement('circle', { class: 'open pre', r: 8 }), letter('?', 'off')]
        : [svgElement('circle', { class: 'solid', r: 9 }), letter('?', 'on')];
    case 'vote-reply':
      return [
        svgElement('circle', { class: glyph.pre ? 'open pre' : 'open', r: 8 }),
        sign(glyph.yes),
      ];
    case 'heartbeat':
      return [svgElement('circle', { class: 'solid quiet', r: 3.5 })];
    case 'echo':
      return [svgElement('circle', { class: 'open quiet', r: 3.5 })];
    case 'entries':
      // A bare number would look like the term in a cell of a log.
      return parcel(`+${glyph.count}`);
    case 'ack':
      return [svgElement('rect', { class: 'open', x: -8, y: -8, width: 16, height: 16, rx: 4 }), sign(glyph.yes)];
    case 'client-request':
      return [svgElement('path', { class: 'solid client', d: 'M0 -10L10 0L0 10L-10 0Z' })];
    case 'client-reply':
      return [
        svgElement('path', { class: 'open client', d: 'M0 -10L10 0L0 10L-10 0Z' }),
        glyph.yes
          ? svgElement('path', { class: 'sign', d: 'M-3.5 0L-1 3L4 -3' })
          : svgElement('path', { class: 'sign', d: 'M-3.5 0H3.5' }),
      ];
    case 'stand-now':
      return [svgElement('circle', { class: 'solid', r: 9 }), letter('!', 'on')];
    case 'snapshot':
      // Larger than any other message, because it contains a whole store.
      return [
        svgElement('rect', { class: 'solid', x: -15, y: -11, width: 30, height: 22, rx: 3 }),
        svgElement('path', { class: 'strap', d: 'M-15 -3.5H15M-15 3.5H15' }),
      ];
    case 'snapshot-ack':
      return [
        svgElement('rect', { class: 'open', x: -12, y: -9, width: 24, height: 18, rx: 3 }),
        svgElement('path', { class: 'sign', d: 'M-12 0H12' }),
      ];
    case 'read':
      return [svgElement('path', { class: 'solid', d: HEXAGON }), letter('r', 'on')];
    case 'read-reply':
      return [
        svgElement('path', { class: 'open', d: HEXAGON }),
        svgElement('path', { class: 'sign', d: 'M-3.5 0L-1 3L4 -3' }),
      ];
    default:
      return glyph satisfies never;
  }
}

function sign(yes: boolean): SVGElement {
  return svgElement('path', { class: 'sign', d: yes ? 'M-4 0H4M0 -4V4' : 'M-4 0H4' });
}

function letter(text: string, className: string): SVGElement {
  const element = svgElement('text', { class: className, y: 4 });
  element.textContent = text;
  return element;
}
