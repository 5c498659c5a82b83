/** The strip above an experiment, which leads back to the lesson, the slide or the followed call. */
import { html, nothing, type TemplateResult } from 'lit';

import type { LessonStep } from '../simulation/origin.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { historyEntry } from './screen-history.ts';

/** An experiment that was passed on has no entry of its lesson before it, so `openLesson` is its way there. */
export function wayBack(
  { lesson, t }: SimulatedRun,
  openLesson: (step: LessonStep) => void,
): TemplateResult | typeof nothing {
  const { left } = historyEntry();
  const steps = lesson ? 'lesson' : left === 'slides' || left === 'request' ? left : undefined;
  if (steps === undefined) return nothing;
  const back = (): void => (lesson === undefined || left === 'lesson' ? history.back() : openLesson(lesson));
  return html`<div class="notice way-back" data-testid="way-back">
    <p role="status">${t(`experiment.${steps}`)}</p>
    <button data-testid="back-to-steps" @click=${back}>${t(`experiment.back.${steps}`)}</button>
  </div>`;
}
