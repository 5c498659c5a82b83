/** A run that stands still: the place that holds a lock, and those that wait for it. */
import { html, type TemplateResult } from 'lit';
import type { DiagnosisView } from '../engine/evidence.ts';
import type { Speech } from './speech.ts';
import { groups } from './summary.ts';

export function stallPicture({ server, at, waiting = [] }: DiagnosisView, { say }: Speech): TemplateResult {
  return html`<div class="stall scroll" tabindex="0" data-testid="own-stall">
    <div class="box holder">
      <b>${server === undefined ? say('stall.holder') : say('stall.holds', { server: `S${server}` })}</b>
      <code>${at}</code>
    </div>
    <p class="arrow">${say('stall.arrow')}</p>
    <div class="box">
      <b>${say('stall.waiting')}</b>
      ${groups(waiting, (place) => place).map((same) => html`<code>${same[0]}${same.length === 1 ? '' : ` × ${same.length}`}</code>`)}
    </div>
  </div>`;
}
