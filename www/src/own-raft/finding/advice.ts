/** What to do with a finding: the usual mistakes that fit it, and its rule. */
import { html, nothing, type TemplateResult } from 'lit';

import type { ExplanationView } from '../../engine/evidence.ts';
import { stakesText } from '../../narration/why-it-matters.ts';
import { addressOfNamed } from '../../ui/copy.ts';
import type { Recording } from '../trace/recording.ts';
import { RULES, WITHOUT_GO } from './rules.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';

/** The shape of a mistake is invented code, so it is shown only where the reader's own is missing. */
export function suspects({ suspects: all }: ExplanationView, hasSource: boolean, { say, tell }: Speech): unknown {
  if (all.length === 0) return nothing;
  const hasShapes = !hasSource && all.some(({ shape }) => shape !== '');
  return html`<div class=${hasShapes ? 'shapes' : 'run-in'} data-testid="own-causes">
    <h3>${say('causes', { count: all.length })} ${hasShapes ? html`<span class="muted">${say('causes.invented')}</span>` : nothing}</h3>
    <ul>
      ${all.map(
        ({ title, shape }) => html`<li>
          <span>${withCode(tell(title))}</span>
          ${hasShapes && shape !== '' ? html`<div class="shape mono" lang="en">${shape.split('\n').map(codeLine)}</div>` : nothing}
        </li>`,
      )}
    </ul>
  </div>`;
}

/** A comment marks the line with the mistake. */
function codeLine(line: string): TemplateResult {
  const at = line.indexOf('//');
  return at < 0 ? html`<p>${line}</p>` : html`<p><b>${line.slice(0, at)}</b><i>${line.slice(at)}</i></p>`;
}

export function rule(explanation: ExplanationView, { run, hasSource }: Recording, speech: Speech): unknown {
  const { say, tell, lookUp, t, language } = speech;
  const { kind, finding, rule: broken } = explanation;
  const name = explanation.promise ?? kind;
  const [section = '', lesson = '', scenario = ''] = (Object.hasOwn(RULES, name) ? RULES[name] : undefined) ?? [];
  const text = broken === undefined ? lookUp(`rule.${name}`) : tell(broken);
  if (text === '') return nothing;
  // In another tab, because this one has the reader's file.
  const link = (of: 'lesson' | 'scenario', id: string): unknown =>
    id === ''
      ? nothing
      : html`<a href="${addressOfNamed(of, id)}&lang=${language}" target="_blank">${say(`explain.${of}`)}</a>`;
  const title = broken !== undefined || section === '' ? say('explain') : say('explain.paper', { section });
  // The source needs the room.
  const stakes = hasSource ? '' : stakesText(finding.property ?? '', t);
  return html`<p class="rule" data-testid="own-rule">
    <b>${title}</b> ${withCode(text)} ${stakes}
    ${link('lesson', run.is_of_nodes ? (WITHOUT_GO[lesson] ?? lesson) : lesson)} ${link('scenario', scenario)}
  </p>`;
}
