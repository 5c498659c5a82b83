/** A sample for a legend: signs of the ring, drawn by its own code and styles, so that the two cannot differ. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import type { Glyph } from '../narration/message-text.ts';
import { shared } from '../ui/shared.styles.ts';
import { drawGlyph, svgElement } from './message-glyphs.ts';
import { ringStyles } from './ring.styles.ts';

class KvraftSample extends LitElement {
  static override properties = { drawing: { attribute: false }, box: {} };
  static override styles = [
    shared,
    ringStyles,
    css`
      :host {
        flex: none;
        pointer-events: none;
      }
    `,
  ];

  declare drawing: unknown;
  /** The view box. */
  declare box: string;

  override render(): TemplateResult {
    return html`<svg viewBox=${this.box} aria-hidden="true" data-hue="0">${this.drawing}</svg>`;
  }
}

/** A message at this distance from the origin. `state` is one of the classes of a message in flight. */
export function sampleMessage(glyph: Glyph, x = 0, state = '', value?: string): SVGElement {
  const element = svgElement('g', {
    class: `message ${state}`,
    transform: `translate(${x})`,
    'data-hue': glyph.kind.startsWith('client') ? -1 : 0,
  });
  element.append(...drawGlyph(glyph, value));
  return element;
}

customElements.define('kvraft-sample', KvraftSample);
