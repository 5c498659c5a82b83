/** The four large buttons below the cluster. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Translate } from '../i18n/translate.ts';
import type { Step } from '../run/step.ts';

const ACTIONS = [
  ['crash', 'M8 1.5a6.5 6.5 0 1 0 .01 0zM5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6'],
  ['write', 'M2 14l1-3.8L11.2 2L14 4.8L5.8 13zM9.5 4l2.5 2.5'],
  ['cut', 'M10 1.5L6 14.5M1 8h3M12 8h3'],
  ['lose', 'M1 8h5M9 8h.1M12 8h.1M15 8h.1'],
] as const;

export interface ActionBar {
  /** The actions that wait for a leader. */
  readonly pending: readonly Step[];
  readonly isLossy: boolean;
  /** Whether an action has a button, and whether that is disabled. */
  readonly has: (step: Step) => boolean;
  readonly isOff: (step: Step) => boolean;
  readonly act: (step: Step) => void;
}

export function actionBar({ pending, isLossy, has, isOff, act }: ActionBar, t: Translate): TemplateResult {
  // A double click is one action.
  const button = ([step, icon]: (typeof ACTIONS)[number]): TemplateResult =>
    html`<button
      data-testid="act-${step}"
      class=${pending.includes(step) ? 'pending' : ''}
      aria-pressed=${step === 'lose' ? isLossy : nothing}
      ?disabled=${isOff(step)}
      @click=${(event: MouseEvent) => event.detail < 2 && act(step)}
    >
      <svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d=${icon}></path></svg>${t(`step.${step}`)}
    </button>`;
  return html`<div class="actions">${ACTIONS.filter(([step]) => has(step)).map(button)}</div>`;
}
