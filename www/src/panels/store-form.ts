/** The form with which a client puts, appends or gets. It only collects the request; its host sends it. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { FIRST_FORM, type CallId, type Command, type FormValues } from '../run/command.ts';
import { isCommand } from '../ui/command-key.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { signal } from '../ui/view-events.ts';
import { storeFormStyles } from './store-form.styles.ts';

export const VERBS = ['put', 'append', 'get'] as const;
export type Verb = (typeof VERBS)[number];

/** More clients than this are chosen from a list. */
const SIDE_BY_SIDE = 2;

export class KvraftStoreForm extends Translated {
  static override properties = {
    clients: { attribute: false },
    key: { attribute: false },
    note: { attribute: false },
    calls: { attribute: false },
    values: { attribute: false },
    allows: { attribute: false },
    client: { state: true },
  };
  static override styles = [shared, storeFormStyles];

  /** The number of clients. */
  declare clients: number;
  /** A key that was chosen elsewhere; it replaces the typed one when it changes. */
  declare key: string | undefined;
  /** The reason why the latest request waits or was refused. */
  declare note: string | undefined;
  declare allows: ((verb: Verb) => boolean) | undefined;
  declare send: (client: number, command: Command) => unknown;
  /** A run whose calls can be followed. */
  declare calls: { callToFollow(): CallId | undefined; unusedKey(wanted: string): string } | undefined;
  /** The values of a run that keeps them. */
  declare values: FormValues | undefined;
  declare choose: (key: string) => void;
  declare client: number;

  constructor() {
    super();
    this.client = 1;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('values')) this.client = this.values?.client ?? this.client;
    if (this.clients < this.client) this.client = 1;
    if (this.values === undefined || this.values.client === this.client) return;
    this.values.client = this.client;
    signal(this, 'lab-form', null);
  }

  override render(): TemplateResult {
    const { t } = this;
    const field = (name: 'key' | 'value'): TemplateResult =>
      html`<label class="field">
        <span>${t(`form.${name}`)}</span>
        <input
          name=${name}
          value=${FIRST_FORM[name]}
          autocomplete="off"
          autocapitalize="off"
          autocorrect="off"
          spellcheck="false"
          enterkeyhint=${name === 'key' ? 'next' : 'send'}
          @input=${() => this.values && (this.values[name] = this.#field(name).value)}
          @keydown=${this.#onKey}
          @change=${() => this.#onTyped(name)}
        />
      </label>`;
    return html`<div class="form" role="group" aria-label=${t('form.label')}>
      ${this.#clients()} ${field('key')} ${field('value')}
      ${VERBS.map(
        (verb) =>
          html`<button
            data-testid="store-${verb}"
            title=${t(`form.${verb}.hint`)}
            aria-disabled=${this.allows?.(verb) === false}
            @click=${(event: MouseEvent) => event.detail < 2 && this.#send(verb)}
          >
            ${t(`form.${verb}`)}
          </button>`,
      )}
      ${this.calls && html`<button class="follow" data-testid="store-follow" title=${t('form.follow.hint')} @click=${this.#follow}>${t('form.follow')}</button>`}
      <p role="status">${this.note === undefined ? nothing : html`<span>${this.note}</span>`}</p>
    </div>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('key') && this.key !== undefined) this.#field('key').value = this.values?.key ?? this.key;
    if (!changed.has('values') || this.values === undefined) return;
    for (const name of ['key', 'value'] as const) this.#field(name).value = this.values[name];
  }

  #clients(): TemplateResult {
    const name = this.t('form.client');
    const ids = Array.from({ length: this.clients }, (_, i) => i + 1);
    if (SIDE_BY_SIDE < ids.length) {
      const onChange = ({ target }: Event): number => (this.client = (target as HTMLSelectElement).selectedIndex + 1);
      return html`<select class="clients" aria-label=${name} @change=${onChange}>
        ${ids.map((id) => html`<option .selected=${id === this.client}>C${id}</option>`)}
      </select>`;
    }
    return html`<div class="clients" role="group" aria-label=${name}>
      ${ids.map((id) => html`<button aria-pressed=${id === this.client} @click=${() => (this.client = id)}>C${id}</button>`)}
    </div>`;
  }

  #field(name: 'key' | 'value'): HTMLInputElement {
    return this.renderRoot.querySelector(`[name=${name}]`) as HTMLInputElement;
  }

  /** A space around a key is a slip, and nobody could see it in the table. */
  get #typedKey(): string {
    const { value } = this.#field('key');
    return value === this.key ? value : value.trim();
  }

  #onTyped(name: 'key' | 'value'): void {
    if (name === 'key' && this.#typedKey !== '') this.choose(this.#typedKey);
    signal(this, 'lab-form', null);
  }

  /** Enter in Key goes on to Value, and there it puts. */
  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.repeat || !isCommand(event, { allowsCtrl: true })) return;
    const value = this.#field('value');
    if (event.target === value) this.#send('put');
    value.focus();
    value.select();
  };

  override focus(options?: FocusOptions): void {
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.follow')?.focus(options));
  }

  /** Sends a Put first if there is no call yet. That must overwrite nothing. */
  readonly #follow = (): void => {
    const { calls } = this;
    if (calls?.callToFollow() === undefined) this.#send('put', calls?.unusedKey(this.#typedKey || FIRST_FORM.key));
    const call = calls?.callToFollow();
    if (call !== undefined) signal(this, 'lab-follow', call);
  };

  #send(verb: Verb, key = this.#typedKey): void {
    if (key === '') this.#field('key').focus();
    this.send(this.client, verb === 'get' ? { verb, key } : { verb, key, value: this.#field('value').value });
  }
}

customElements.define('kvraft-store-form', KvraftStoreForm);
