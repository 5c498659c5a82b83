/** The details of a message: its fields, its causes and its effects. */
import { html, nothing, type TemplateResult } from 'lit';
import type { EventView, MessageField, MessageStory } from '../engine/engine.ts';
import { timeText, type Translate } from '../i18n/translate.ts';
import { narrate } from '../narration/event-text.ts';
import { stepText, type ExplainedStep } from '../simulation/reason-text.ts';
import { link } from './entry-life.ts';
import { signal } from '../ui/view-events.ts';

/** The fields with the names in the paper; each entry has its own line. */
export function messageFields(
  fields: readonly MessageField[],
  t: Translate,
): TemplateResult | typeof nothing {
  if (fields.length === 0) return nothing;
  const entries = fields.filter(([name]) => name === 'entry');
  const plain = fields.filter(([name]) => name !== 'entry');
  return html`<section data-testid="fields">
    <h3>${t('story.fields')} <small>${t('story.fields.note')}</small></h3>
    <dl>
      ${plain.map(
        ([name, value]) =>
          html`<div>
            <dt class="mono">${name}</dt>
            <dd class="mono">${value}</dd>
          </div>`,
      )}
    </dl>
    ${entries.map(({ 1: text, entry: [index = 0, term = 0] = [] }) => html`<p class="carried">${link({ kind: 'entry', index, term }, text)}</p>`)}
  </section>`;
}

export function messageStory(
  story: MessageStory | undefined,
  message: number,
  steps: readonly (ExplainedStep | undefined)[],
  t: Translate,
): TemplateResult | typeof nothing {
  if (story === undefined) return nothing;
  const { cause, effects } = story;
  const [sent, arrived] = steps.map((step) => step && stepText(step, t)).map((said) => said && html`<p><b>${said.title}</b> ${said.more}</p>`);
  return html`<section data-testid="cause">
      <h3>${t('story.cause')}</h3>
      ${sent}
      ${cause.length === 0 ? html`<p class="note">${t('story.timer')}</p>` : cause.map((each) => line(each, t))}
    </section>
    <section data-testid="effects">
      <h3>${t('story.effects')}</h3>
      ${arrived}
      ${
        effects.length === 0
          ? html`<p class="note">${t('story.under-way')}</p>`
          : effects.map((each, i) => line(each, t, i === 0 ? message : undefined))
      }
    </section>`;
}

/** An event with a button that goes to its moment; for another message, the button selects that message. */
function line(event: EventView, t: Translate, own?: number): TemplateResult {
  const message = event.message ?? undefined;
  const travels = event.kind === 'delivered' || event.kind === 'sent';
  const go = (click: Event): void => {
    const from = click.currentTarget as EventTarget;
    if (!travels || message === undefined || message === own) {
      signal(from, 'lab-event', { event: event.sequence });
      return;
    }
    // A delivered message is in flight before the event, a sent one after it.
    const at = event.kind === 'delivered' ? event.sequence - 1 : event.sequence;
    signal(from, 'lab-message', { event: at, message });
  };
  return html`<p class="event">
    <button class="go" title=${t('life.go', { time: timeText(event.tick) })} @click=${go}>
      ${timeText(event.tick)}
    </button>
    <span>${narrate(event, { leads: true }, t).text}</span>
  </p>`;
}
