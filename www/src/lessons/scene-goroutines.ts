/** Goroutines side by side: where each one is, which mutex it holds, and whether it is blocked. */
import { html, nothing, type TemplateResult } from 'lit';
import { isBlocked, type Goroutine } from './goroutines.ts';
import { sayIn } from './learn-texts.ts';
import type { Scene } from './scene.ts';

/** Undefined if the step has no goroutines. */
export function goroutines({ session, shot: { program: state }, t }: Scene): TemplateResult | undefined {
  const program = session.block?.goroutines ?? [];
  if (program.length === 0) return undefined;
  const say = sayIn(t);
  const card = ({ name, code }: Goroutine, who: number): TemplateResult => {
    const next = state?.next[who] ?? -1;
    const blocked = state !== undefined && isBlocked(program, state, who);
    const held = Object.entries(state?.holders ?? {}).filter(([, holder]) => holder === who);
    return html`<div class="card">
      <h3>
        ${name} ${held.map(([lock]) => html`<span class="said">${say('go.holds', { lock })}</span>`)}
        ${next === code.length ? html`<span class="muted">${say('go.done')}</span>` : nothing}
      </h3>
      <ol>
        ${code.map(
          (statement, at) => html`<li class=${at < next ? 'muted' : ''} aria-current=${at === next ? 'step' : nothing}>
            ${statement.replace('// ', '//\u00a0')}${at === next && blocked ? html`<span class="said" data-testid="blocked">${say('go.blocked')}</span>` : nothing}
          </li>`,
        )}
      </ol>
    </div>`;
  };
  return html`<div class="goroutines">
    <div class="cards">${program.map(card)}</div>
    <p><b>${say('go.received', { list: state?.received.join(', ') || '–' })}</b></p>
    <p class="muted">${say('go.note')}</p>
  </div>`;
}
