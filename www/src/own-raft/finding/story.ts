/** The steps that lead to a finding. Each goes to its moment. */
import { html, nothing, type TemplateResult } from 'lit';

import type { ExplainedStepView, ExplanationView } from '../../engine/evidence.ts';
import type { Screen } from '../trace/screen.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { headlineOf } from './verdict.ts';

/** The kinds of lines whose fields are shown below their step. The story of a hunt is too long for that. */
const OF_MESSAGES = new Set(['send', 'receive', 'answer', 'back']);

function stepText(explanation: ExplanationView, { text }: ExplainedStepView, speech: Speech): string {
  const sentence = text.text === explanation.headline.text ? headlineOf(explanation, speech) : speech.tell(text);
  return sentence.replaceAll(/(?<=\d) (?=m?s\b)/g, '\u00a0');
}

export function storyList(explanation: ExplanationView, { visit, speech }: Screen): TemplateResult {
  const { recording, step: current, firstStep } = visit;
  const row = (step: ExplainedStepView, at: number): TemplateResult => {
    const words = recording.words(step.record, speech);
    const hasFields = explanation.caught === undefined && OF_MESSAGES.has(words?.line.kind ?? '');
    const evidence = recording.isText || hasFields ? words?.whole : undefined;
    const looks = `${at === current ? 'open' : at > current ? 'later' : ''} ${at === firstStep && explanation.class !== 'stall' ? explanation.class : ''}`;
    return html`<li class=${looks}>
      <button aria-current=${at === current ? 'step' : 'false'} @click=${() => visit.goToStep(at)}>
        <i>${at + 1}</i>
        <span class="name">
          <span class="sentence">${withCode(stepText(explanation, step, speech))}</span>
          ${evidence === undefined ? nothing : html`<small class="mono">${evidence}</small>`}
          ${step.is_cause && explanation.steps.length > 1 ? html`<small class="cause">${speech.say('story.cause')}</small>` : nothing}
        </span>
      </button>
    </li>`;
  };
  const { steps } = explanation;
  // The button disappears, so it hands the focus to the story.
  const showAll = ({ currentTarget }: Event): void => {
    if (currentTarget instanceof Element) currentTarget.closest('ol')?.querySelector('button')?.focus();
    visit.showAllSteps();
  };
  const all = html`<li><button class="muted" @click=${showAll}>${speech.say('story.all', { steps: steps.length })}</button></li>`;
  return html`<ol class="story scroll" data-testid="own-story">${visit.steps.map(row)}${visit.steps.length < steps.length ? all : nothing}</ol>`;
}

/** The current step for a screen reader, and for a phone whose tab does not show the story. */
export function currentStep(explanation: ExplanationView, { visit, speech, shown }: Screen): TemplateResult {
  const step = visit.steps[visit.step];
  const isSeen = shown.isTabbed && (shown.tab === 'source' || shown.tab === 'cluster');
  return html`<p class=${isSeen ? 'current-step' : 'hidden-text'} aria-live="polite" data-testid="own-step">
    ${step && html`<b>${visit.step + 1}.</b> ${withCode(stepText(explanation, step, speech))}`}
  </p>`;
}
