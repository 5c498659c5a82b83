/** A term in a sentence. Pressing it shows its meaning from the glossary. */
import { css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';

import { isCommand } from '../ui/command-key.ts';
import { placeBeside } from '../ui/place-beside.ts';
import { Translated } from '../ui/translated.ts';
import type { GlossaryRow } from './rows.ts';
import { termsIn, type Term } from './terms.ts';

/** In rem. */
const WIDTH = 20;

const termStyles = css`
  span {
    border-radius: var(--round-1);
    text-decoration-line: underline;
    text-decoration-color: var(--hatch);
    text-decoration-thickness: 1px;
    text-underline-offset: 0.2em;
    cursor: help;
  }
  span:is(:hover, [aria-expanded='true']) {
    text-decoration-color: currentcolor;
  }
  :focus-visible {
    outline: 2px solid var(--ink);
  }
  [popover] {
    box-sizing: border-box;
    width: min(${WIDTH}rem, 100vw - 16px);
    padding: var(--gap-3);
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    outline: none;
    background: var(--raised);
    color: var(--ink);
    box-shadow: 0 0.5rem 1.75rem var(--shadow);
    font: 400 var(--size-3) / 1.4 var(--font);
    letter-spacing: normal;
    text-wrap: wrap;
  }
  b {
    display: block;
  }
  @media print {
    span {
      text-decoration: none;
    }
  }
`;

export class KvraftTerm extends Translated {
  static override properties = { term: {}, shown: { state: true } };
  static override styles = termStyles;

  declare term: Term;
  declare shown: GlossaryRow | undefined;

  /** Whether the meaning was open when the pointer went down. The browser closes it before the click. */
  #wasOpen = false;

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('term') || changed.has('t')) this.shown = undefined;
  }

  override render(): TemplateResult {
    const { shown } = this;
    const meaning =
      shown &&
      html`<div popover role="note" tabindex="-1" data-testid="meaning" @keydown=${this.#onKeyInside} @beforetoggle=${this.#onToggle}><b>${shown.term}</b> ${shown.meaning}</div>`;
    // A button cannot be broken across lines, and Chinese punctuation would not stay with it.
    return html`<span role="button" tabindex="0" aria-expanded=${shown !== undefined} @pointerdown=${() => (this.#wasOpen = shown !== undefined)} @click=${this.#open} @keydown=${this.#onKey}><slot></slot></span>${meaning ?? nothing}`;
  }

  readonly #open = async (): Promise<void> => {
    const wasOpen = this.#wasOpen;
    this.#wasOpen = false;
    if (wasOpen) return;
    // The page has a note for a part that cannot be fetched.
    const glossary = await import('./meanings.ts').catch(() => undefined);
    this.shown = glossary?.meaningOf(this.term, this.language);
    await this.updateComplete;
    const note = this.renderRoot.querySelector<HTMLElement>('[popover]');
    if (note === null || !this.isConnected) return;
    placeBeside(note, this.getBoundingClientRect(), WIDTH);
    note.togglePopover(true);
    note.focus();
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    if (!isCommand(event) || !['Enter', ' '].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    void this.#open();
  };

  /** The keys that open the meaning also close it. The page must not take them as commands. */
  readonly #onKeyInside = (event: KeyboardEvent): void => {
    if (!isCommand(event) || !['Enter', ' ', 'Escape'].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    this.renderRoot.querySelector('span')?.focus();
    this.shown = undefined;
  };

  readonly #onToggle = ({ newState }: ToggleEvent): void => {
    if (newState === 'closed') this.shown = undefined;
  };
}

customElements.define('kvraft-term', KvraftTerm);

/** Renders a piece of a step's text. A piece that `explains` its terms, such as a bold one, stays as it is. */
export type MarkTerms = (text: string, explains?: boolean) => unknown;

/** A renderer for the pieces of one step. It offers each term only once. */
export function termMarker(): MarkTerms {
  const seen = new Set<Term>();
  return (text, explains = false) => {
    let end = 0;
    const parts = termsIn(text).flatMap(({ term, text: form, at }) => {
      const isNew = !seen.has(term);
      seen.add(term);
      if (!isNew || explains) return [];
      const before = text.slice(end, at);
      end = at + form.length;
      return html`${before}<kvraft-term term=${term}>${form}</kvraft-term>`;
    });
    return end === 0 ? text : [parts, text.slice(end)];
  };
}
