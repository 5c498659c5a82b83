/** The row of all stages. Any can be opened. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Language } from '../../i18n/language.ts';
import { passed } from './passed.ts';
import { numberOf, STAGES, type Stage } from './stages.ts';
import { sayIn } from './texts.ts';

/** `failing` is a stage that has passed before, and fails now. */
export function stageBar(
  current: Stage,
  failing: Stage | undefined,
  open: (stage: Stage) => void,
  language: Language,
): TemplateResult {
  const say = sayIn({ language });
  const item = (stage: Stage, at: number): TemplateResult => {
    const hasPassed = stage !== failing && passed(stage.id) !== undefined;
    const isFirst = stage.part !== STAGES[at - 1]?.part;
    return html`<li class=${isFirst ? 'first' : ''}>
      ${isFirst && stage.part !== 'hunt' ? html`<small aria-hidden="true">${say(`stages.${stage.part}`)}</small>` : nothing}
      <button class="plain ${hasPassed ? 'passed' : ''}" data-testid="stage-${stage.id}" aria-current=${stage === current ? 'step' : nothing} @click=${() => open(stage)}>
        ${hasPassed ? html`<span role="img" aria-label=${say('stages.passed', { number: numberOf(stage) })}>✓</span>` : numberOf(stage)}
        ${stage.name[language]}
      </button>
    </li>`;
  };
  return html`<nav class="stages" aria-label=${say('stages.title')}><ol>${STAGES.map(item)}</ol></nav>`;
}
