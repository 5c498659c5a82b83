/** The actions below the cluster among all panels. Each button keeps its name, its place and its meaning. */
import { html, type TemplateResult } from 'lit';
import type { Translate } from '../i18n/translate.ts';
import type { Lab } from '../simulation/lab.ts';
import { repair, type Step } from './calm/situation.ts';
import { isPossible } from './calm/steps.ts';
import { calmTexts } from './calm/texts.ts';

export function steadyTryBar(lab: Lab, act: (step: Step) => void, t: Translate): TemplateResult {
  // A double click is one action.
  const press = (step: Step) => (event: MouseEvent) => event.detail < 2 && act(step);
  const button = (step: Step, text: string): TemplateResult => html`<button ?disabled=${!isPossible(step, lab)} @click=${press(step)}>${text}</button>`;
  const hasWritten = /\b(put|append) /.test(lab.engine?.recording() ?? '');
  const isWhole = repair(lab.view) === undefined && lab.loss === 0;
  return html`<div class="try" data-testid="try" ?hidden=${lab.load.kind === 'failed'}>
      <span class="heading">${t('try.label')}</span>
      ${button('crash', t('try.crash-leader'))} ${button('write', t('try.put'))} ${button('cut', t('try.cut'))}
      <button aria-pressed=${0 < lab.loss} aria-label=${t('try.lose.label')} title=${t('try.lose.label')} @click=${press('lose')}>${t('try.lose')}</button>
    </div>
    <button class="corner" ?hidden=${!hasWritten} @click=${press('read')}>${t('try.get')}</button>
    <button class="corner end" data-testid="act-repair" ?hidden=${isWhole} @click=${press('repair')}>${calmTexts(t)('step.repair')}</button>`;
}
