/** The choice of the key that the servers show. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Translate } from '../i18n/translate.ts';
import { keysIn, type Store, type Values } from '../run/values.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';

/** A label of the class `choice` shows a text of its own, and its `select` lies invisibly on top. */
export const choiceStyles = css`
  .choice {
    position: relative;
    display: inline-flex;
    align-items: center;
    gap: var(--gap-1);
    max-width: 100%;
    color: var(--muted);
    white-space: nowrap;
  }
  .choice::after {
    content: '▾';
    content: '▾' / '';
  }
  .choice:has(:focus-visible) {
    outline: 2px solid var(--ink);
  }
  .choice select {
    position: absolute;
    inset: 50% 0 auto;
    width: 100%;
    min-width: var(--target-row);
    min-height: var(--target-small);
    translate: 0 -50%;
    opacity: 0;
    cursor: pointer;
  }
`;

/** A list of all keys. Without a chosen one, it begins with its name. */
export function keySelect(
  name: string,
  stores: readonly Store[],
  chosen: string | undefined,
  choose: (key: string) => void,
  t: Translate,
): TemplateResult {
  const keys = [...new Set([...keysIn(stores), ...(chosen === undefined ? [] : [chosen])])];
  const cut = stores.find(({ store, store_keys: count }) => store.length < count);
  return html`<select aria-label=${name} @change=${({ target }: Event) => choose((target as HTMLSelectElement).value)}>
    ${chosen === undefined ? html`<option disabled .selected=${live(true)}>${name}</option>` : nothing}
    ${keys.map((key) => html`<option value=${key} .selected=${live(key === chosen)}>${key}</option>`)}
    ${cut === undefined ? nothing : html`<option disabled>${t('stores.unlisted', { count: cut.store.length })}</option>`}
  </select>`;
}

export class KvraftKeyChoice extends Translated {
  static override properties = { values: { attribute: false } };
  static override styles = [
    shared,
    choiceStyles,
    css`
      :host {
        display: block;
        max-width: min(14rem, 38%);
      }
      .choice {
        height: 1.875rem;
        padding: 0 var(--gap-3);
        border: 1px solid var(--line);
        border-radius: var(--round-pill);
        background: var(--paper);
      }
      b {
        overflow: hidden;
        text-overflow: ellipsis;
        color: var(--ink);
      }
      /* The corner of a narrow picture has room only for the key. */
      @container (width < 480px) {
        span {
          display: none;
        }
      }
    `,
  ];

  declare values: Values | undefined;
  declare choose: (key: string) => void;

  override render(): TemplateResult | typeof nothing {
    const { t } = this;
    const { servers = [], key } = this.values ?? {};
    if (key === undefined && servers.every((each) => each.store_keys < 2)) return nothing;
    return html`<label class="choice">
      <span>${t('stores.shown')}</span><b>${key ?? t('stores.latest')}</b>
      ${keySelect(t('stores.shown'), servers, key, this.choose, t)}
    </label>`;
  }
}

customElements.define('kvraft-key-choice', KvraftKeyChoice);
