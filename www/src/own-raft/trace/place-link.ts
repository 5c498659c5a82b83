/** A `file:line` as a button that opens the reader's source there. */
import { html, type TemplateResult } from 'lit';

import { withCode } from '../../ui/with-code.ts';

/** Opens a place. With a record, the cursor goes there, too. */
export type OpenPlace = (at: string, record?: number) => void;

/** A place in a sentence, with its backticks. A match begins only where a name does, so the search is linear. */
const PLACE = /`?(?<![\w./-])([\w./-]{1,200}\.[A-Za-z]\w{0,3}:\d{1,9})(?!\w)`?/;

export function placeLink(at: string, open: (at: string) => void): TemplateResult {
  const click = (event: Event): void => {
    // The row around it may go somewhere else.
    event.stopPropagation();
    open(at);
  };
  return html`<button class="place" @click=${click}>${at}</button>`;
}

/** The parts of a text; every second one is a place. */
export const aroundPlaces = (text: string): readonly string[] => text.split(PLACE);

/** A sentence with its code, and its places as buttons. */
export function withPlaces(text: string, open: (at: string) => void): readonly unknown[] {
  return aroundPlaces(text).map((part, i) => (i % 2 === 0 ? withCode(part) : placeLink(part, open)));
}

/** The places that a text names, in its order. */
export function placesIn(text: string): readonly string[] {
  return aroundPlaces(text).filter((_, i) => i % 2 === 1);
}
