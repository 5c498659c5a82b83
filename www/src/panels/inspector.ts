/** Shows everything about one server, client, entry or message. */
import { html, nothing, type TemplateResult } from 'lit';
import { named, type Naming } from '../i18n/server-names.ts';
import type { ClientView } from '../engine/engine.ts';
import type { MessageInFlight, Party } from '../engine/frame.ts';
import { timeText } from '../i18n/translate.ts';
import { messageItems } from '../cluster/menu-items.ts';
import { describe, fieldsOf, messageName, partyName } from '../narration/message-text.ts';
import { Translated } from '../ui/translated.ts';
import { inspectorStyles } from './inspector.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { hueOf } from '../ui/tokens.ts';
import { entryPage, link, tickLink } from './entry-life.ts';
import { messageFields, messageStory } from './message-story.ts';
import { fieldStyles } from './server/fields.styles.ts';
import { serverFields } from './server/fields.ts';
import type { ServerState } from './server/server-state.ts';
import { sayIn } from './server/texts.ts';
import type { CallId } from '../run/command.ts';
import { Inspection, type Subject } from './inspector-data.ts';
import { signal } from '../ui/view-events.ts';

/** Virtual ms during which a changed value stays highlighted. */
const FRESH = 60;

/** `value` is compared as text to detect changes; `shown` may be a link instead. */
type Row = readonly [label: string, value: string | TemplateResult, shown?: TemplateResult | string];

export class KvraftInspector extends Translated {
  static override properties = {
    subject: { attribute: false },
    flight: { attribute: false },
    now: { attribute: false },
  };
  static override styles = [shared, inspectorStyles, fieldStyles];

  declare subject: Subject;
  /** The messages in flight, as text for readers who do not see the ring. */
  declare flight: readonly MessageInFlight[];
  declare now: number;

  /** Reads the subject. It belongs to this view, so that both are fetched together. */
  readonly inspection = new Inspection();

  #shown = '';
  #values = new Map<string, { value: string; tick: number }>();

  constructor() {
    super();
    this.subject = { kind: 'none' };
    this.flight = [];
    this.now = 0;
  }

  override render(): TemplateResult {
    const { subject, t } = this;
    switch (subject.kind) {
      case 'none':
        return html`<p class="auto">${t('inspect.auto.none')}</p>
          ${this.#flight()}`;
      case 'server':
        this.#remember(`S${subject.server.id}`);
        return this.#server(subject.server, subject.chosen);
      case 'client':
        this.#remember(`C${subject.client.id}`);
        return this.#client(subject.client);
      case 'message':
        this.#remember('message');
        return this.#message(subject);
      case 'entry':
        this.#remember('entry');
        return html`${entryPage(subject, this.#followButton(), t)}
          ${subject.fate?.entry.number ? this.#callLink(subject.fate.entry, sayIn(t)('follow')) : nothing} ${this.#flight()}`;
      default:
        return subject satisfies never;
    }
  }

  /** After another selection, no value counts as changed. */
  #remember(subject: string): void {
    if (subject !== this.#shown) this.forget();
    this.#shown = subject;
  }

  /** After a jump in time, no value counts as just changed. */
  forget(): void {
    this.#values.clear();
  }

  /** Whether a value has just changed. */
  #changed(label: string, value: string): boolean {
    const before = this.#values.get(label);
    if (before === undefined || this.now < before.tick) {
      this.#values.set(label, { value, tick: -FRESH });
      return false;
    }
    if (before.value !== value) this.#values.set(label, { value, tick: this.now });
    return this.now - (this.#values.get(label)?.tick ?? 0) < FRESH;
  }

  readonly #fresh = (name: string, value: unknown): string => (this.#changed(name, String(value)) ? 'changed' : '');

  /** A button that follows a call, where the host can open a server. */
  #callLink({ client, number }: CallId, text: string): TemplateResult | undefined {
    if (!this.hasAttribute('opens')) return undefined;
    return html`<button class="go" data-testid="follow-call" title=${sayIn(this)('follow')} @click=${() => signal(this, 'lab-follow', { client, number })}>${text}</button>`;
  }

  #server(server: ServerState, chosen: boolean): TemplateResult {
    const { t } = this;
    return html`
      <div class="title" data-hue=${hueOf(server.current_term)}>
        ${named(`S${server.id}`, t)}
        <span class="role"
          >${t(server.status === 'up' ? `role.${server.role}` : `status.${server.status}`)}</span
        >
        <span class="term">${t('ring.term', { term: server.current_term })}</span>
        ${chosen ? this.#followButton() : nothing}
      </div>
      ${chosen ? nothing : html`<p class="auto">${t('inspect.auto')}</p>`}
      ${serverFields(server, { t, link, fresh: this.#fresh })}
      ${this.#flight()}
    `;
  }

  #followButton(): TemplateResult {
    if (this.hasAttribute('closable')) return html``;
    const follow = (): void => signal(this, 'lab-select', { selection: undefined });
    return html`<button class="plain" @click=${follow}>${this.t('inspect.follow')}</button>`;
  }

  #facts(title: string, note: string | undefined, rows: readonly Row[]): TemplateResult {
    return html`<section>
      <h3>${title} ${note === undefined ? nothing : html`<small>${note}</small>`}</h3>
      <dl>
        ${rows.map(([label, value, shown]) => {
          const changed = typeof value === 'string' && this.#changed(`${title} ${label}`, value);
          return html`<div class=${changed ? 'changed' : ''}>
            <dt>${label}</dt>
            <dd>${shown ?? value}</dd>
          </div>`;
        })}
      </dl>
    </section>`;
  }

  #client(client: ClientView): TemplateResult {
    const { t } = this;
    const rows: readonly Row[] = [
      [t('inspect.target'), `S${client.target}`, partyLink(client.target, t)],
      [t('inspect.request'), client.request ?? t('inspect.none')],
      ...(client.request == null
        ? []
        : ([
            [t('inspect.number'), String(client.number)],
            [t('inspect.since'), timeText(client.since), tickLink(client.since, t)],
            [t('inspect.attempts'), String(client.attempts)],
          ] as const)),
      [t('inspect.queued'), String(client.queued)],
    ];
    return html`
      <div class="title">
        C${client.id} <span class="role">${t('ring.client')}</span>${this.#followButton()}
      </div>
      ${this.#facts(t('inspect.client'), undefined, rows)}
      <section>
        <h3>${t('inspect.history')}</h3>
        ${
          client.history.length === 0
            ? html`<p class="note">${t('inspect.history.empty')}</p>`
            : html`<table>
                <thead>
                  <tr>
                    <th scope="col" class="number">#</th>
                    <th scope="col">${t('inspect.command')}</th>
                    <th scope="col">${t('inspect.result')}</th>
                    <th scope="col" class="number">${t('inspect.called')}</th>
                    <th scope="col" class="number">${t('inspect.took')}</th>
                  </tr>
                </thead>
                <tbody>
                  ${[...client.history].reverse().map(
                    (each) =>
                      html`<tr>
                        <td class="number">${this.#callLink(each, String(each.number)) ?? each.number}</td>
                        <td class="mono">${each.command}</td>
                        <td class="mono">${each.outcome === 'pending' ? '…' : each.result}</td>
                        <td class="number">${tickLink(each.call, t)}</td>
                        <td class="number">
                          ${each.returned == null ? '' : timeText(each.returned - each.call)}
                        </td>
                      </tr>`,
                  )}
                </tbody>
              </table>`
        }
      </section>
      ${this.#flight()}
    `;
  }

  #message({ message, underWay, fields, story, reasons }: Subject & { kind: 'message' }): TemplateResult {
    const { t } = this;
    const due = t(message.lost ? 'inspect.dies' : 'inspect.due');
    const about = message.held
      ? t('inspect.held')
      : message.duplicate
        ? t('inspect.duplicate')
        : undefined;
    return html`
      <div class="title" data-hue=${hueOf(message.term)}>
        ${t(messageName(message))}
        <span class="role">${named(`${partyName(message.from)} → ${partyName(message.to)}`, t)}</span>
        ${this.#followButton()}
      </div>
      ${this.#facts(`m${message.id}`, about, [
        [t('inspect.from'), partyLink(message.from, t)],
        [t('inspect.to'), partyLink(message.to, t)],
        // After its arrival only the data from the ring are left.
        ...(fields.length === 0 ? fieldsOf(message, t) : []),
        [t('inspect.sent'), timeText(message.sent)],
        [due, timeText(message.due)],
      ])}
      ${
        underWay
          ? this.#deeds(message)
          : html`<p class="note">${t(message.lost ? 'inspect.was-lost' : 'inspect.arrived')}</p>`
      }
      ${messageFields(fields, t)} ${messageStory(story, message.id, reasons, t)} ${this.#flight()}
    `;
  }

  /** The actions on the selected message, as buttons for keyboard users. */
  #deeds(message: MessageInFlight): TemplateResult {
    return html`<div class="deeds">
      ${messageItems(message).map((item) =>
        item.kind === 'action'
          ? html`<button data-line=${item.lines.join('; ')} @click=${() => signal(this, 'lab-run', { lines: item.lines })}>
              ${this.t(item.label)}
            </button>`
          : nothing,
      )}
    </div>`;
  }

  #flight(): TemplateResult | typeof nothing {
    if (this.flight.length === 0) return nothing;
    return html`<section class="flight">
      <h3>${this.t('inspect.flight')} <small>${this.flight.length}</small></h3>
      ${this.flight.slice(0, 20).map((message) => {
        const choose = (): void =>
          signal(this, 'lab-select', { selection: { kind: 'message', message } });
        return html`<button class="plain" @click=${choose}>${describe(message, this.t)}</button>`;
      })}
    </section>`;
  }
}

/** A button that selects a server or client. */
function partyLink(party: Party, t: Naming): TemplateResult {
  const selection =
    party < 0 ? ({ kind: 'client', id: -party } as const) : ({ kind: 'server', id: party } as const);
  return link(selection, named(partyName(party), t));
}

customElements.define('kvraft-inspector', KvraftInspector);
