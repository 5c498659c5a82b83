/** What the parts of the editor share. */
import { html, type TemplateResult } from 'lit';
import type { Draft } from './draft.ts';
import type { Say } from './texts.ts';

export interface Form {
  readonly draft: Draft;
  readonly say: Say;
  /** Runs a change, and shows the error if it is refused. Afterwards the element with the id `focus` has the focus. */
  attempt(change: () => void, focus?: string): void;
}

/** A listener that passes on the text of its field. An input method finishes its word first. */
export const typed =
  (form: Form, change: (text: string) => void) =>
  (event: Event): void => {
    const field = event.target as HTMLInputElement;
    if (!(event as InputEvent).isComposing && field.reportValidity()) form.attempt(() => change(field.value));
  };

export function crossButton(label: string, press: () => void): TemplateResult {
  return html`<button class="plain cross" aria-label=${label} title=${label} @click=${press}>
    <svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d="M3 3l10 10M13 3L3 13"></path></svg>
  </button>`;
}
