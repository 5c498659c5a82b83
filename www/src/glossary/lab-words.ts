/** The fold below the plain words of a step, with the lab's names and the paper's rule. Once opened, it stays open. */
import { css, html, type TemplateResult } from 'lit';

import { labWords as english } from '../i18n/en/lab-words.ts';
import { texts } from '../i18n/texts.ts';
import { labWords as chinese } from '../i18n/zh-cn/lab-words.ts';
import { recall, remember } from '../storage/keeper.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';

const KEY = 'lab-words';
const PAPER = 'https://raft.github.io/raft.pdf';

const sayIn = texts(english, chinese);

const foldStyles = css`
  :host {
    display: block;
    color: var(--muted);
    font-size: var(--size-2);
  }
  summary {
    width: fit-content;
    padding-block: var(--gap-1);
    border-radius: var(--round-1);
    line-height: 1.5rem;
    cursor: pointer;
  }
  p {
    padding-inline-start: var(--gap-3);
    border-inline-start: 2px solid var(--hatch);
  }
  a {
    color: inherit;
    white-space: nowrap;
  }
`;

/** The reader's latest choice on this page. */
let isOpen: boolean | undefined;

export class KvraftLabWords extends Translated {
  static override styles = [shared, foldStyles];

  /** Only the page stores the choice. A figure leaves the storage of its host alone. */
  get #isStored(): boolean {
    return this.hasAttribute('stored');
  }

  override render(): TemplateResult {
    const say = sayIn(this);
    isOpen ??= this.#isStored && recall(KEY) === 'open';
    return html`<details ?open=${isOpen} @toggle=${this.#onToggle}>
      <summary data-testid="lab-words">${say('summary')}</summary>
      <p><slot></slot> <a href=${PAPER} target="_blank" rel="noopener">${say('paper')}</a></p>
    </details>`;
  }

  readonly #onToggle = ({ target }: Event): void => {
    const { open } = target as HTMLDetailsElement;
    if (open !== isOpen && this.#isStored) remember(KEY, open ? 'open' : 'closed');
    isOpen = open;
  };
}

customElements.define('kvraft-lab-words', KvraftLabWords);
