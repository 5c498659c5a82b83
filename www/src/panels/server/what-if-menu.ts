/** The menu "What if?" of a followed call. */
import { css, html, nothing, type TemplateResult } from 'lit';

import { onMenuKey } from '../../ui/menu-keys.ts';
import { menuStyles } from '../../ui/menu.styles.ts';
import { placeBeside } from '../../ui/place-beside.ts';
import { shared } from '../../ui/shared.styles.ts';
import { Translated } from '../../ui/translated.ts';
import { sayIn } from './texts.ts';

/** In rem. */
const MENU_WIDTH = 24;

export interface Choice {
  readonly id: string;
  readonly text: string;
  readonly choose: () => void;
}

const whatIfStyles = css`
  .what-if {
    min-height: var(--way, 44px);
    border-radius: var(--round-3);
    font-weight: 650;
  }
  .what-if::after {
    content: '▾';
    content: '▾' / '';
  }
  .choices {
    width: min(${MENU_WIDTH}rem, 100vw - 16px);
  }
  .choices[popover] > button.plain {
    text-align: start;
    white-space: normal;
  }
`;

export class KvraftWhatIf extends Translated {
  static override properties = { choices: { attribute: false } };
  static override styles = [shared, menuStyles, whatIfStyles];

  /** The items, in groups. */
  declare choices: readonly (readonly Choice[])[];

  override render(): TemplateResult {
    const name = sayIn(this)('what-if');
    const item = ({ id, text, choose }: Choice): TemplateResult => {
      const onClick = (): void => {
        this.#close();
        choose();
      };
      return html`<button class="plain" role="menuitem" data-testid="what-if-${id}" @click=${onClick}>${text}</button>`;
    };
    return html`<button class="what-if" popovertarget="choices" aria-haspopup="menu" data-testid="what-if">${name}</button>
      <div id="choices" class="choices" popover role="menu" aria-label=${name} @beforetoggle=${this.#place} @toggle=${this.#focusFirst} @keydown=${(event: KeyboardEvent) => onMenuKey(event, this.#close)}>
        ${this.choices.map((group, i) => [i === 0 ? nothing : html`<hr />`, group.map(item)])}
      </div>`;
  }

  get #button(): HTMLElement | null {
    return this.renderRoot.querySelector('.what-if');
  }

  get #choices(): HTMLElement | null {
    return this.renderRoot.querySelector('#choices');
  }

  readonly #focusFirst = ({ newState }: ToggleEvent): void => {
    if (newState === 'open') this.#choices?.querySelector('button')?.focus();
  };

  readonly #close = (): void => {
    this.#choices?.hidePopover();
    this.#button?.focus();
  };

  readonly #place = (): void => {
    if (this.#button && this.#choices) placeBeside(this.#choices, this.#button.getBoundingClientRect(), MENU_WIDTH);
  };
}

customElements.define('kvraft-what-if', KvraftWhatIf);
