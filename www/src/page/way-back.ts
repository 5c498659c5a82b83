/** The strip above an experiment, which leads back to the lesson, the slide or the followed call. */
import { html, nothing, type TemplateResult } from 'lit';

import type { TextKey } from '../i18n/translate.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { historyEntry } from './screen-history.ts';

type StripText = Extract<TextKey, `experiment.${string}`>;

export function wayBack(run: SimulatedRun): TemplateResult | typeof nothing {
  const texts = textsOf(run);
  if (texts === undefined) return nothing;
  return html`<div class="notice way-back" data-testid="way-back">
    <p role="status">${run.t(texts.about)}</p>
    <button data-testid="back-to-steps" @click=${() => history.back()}>${run.t(texts.back)}</button>
  </div>`;
}

/** Undefined if this run has not come from steps, or another run has taken its place. */
function textsOf({ origin, engine }: SimulatedRun): Readonly<Record<'about' | 'back', StripText>> | undefined {
  const { experiment, left } = historyEntry();
  if (left === 'slides') return { about: 'experiment.slides', back: 'experiment.back.slides' };
  if (left !== undefined) {
    const hasCall = engine?.operation(left.client, left.number) !== undefined;
    return hasCall ? { about: 'experiment.request', back: 'experiment.back.request' } : undefined;
  }
  if (experiment === undefined || origin.kind !== 'file' || origin.id !== undefined) return undefined;
  // Other bugs, settings or files make another run, of which the lesson knows nothing.
  const kind = origin.link === experiment.link ? experiment.kind : 'changed';
  return { about: `experiment.${kind}`, back: 'experiment.back' };
}
