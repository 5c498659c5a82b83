/** The texts that the reader has written. */
import type { Fields } from '../../storage/browser.ts';
import { forget, Keeper, newId, recall, remember, type Kept } from '../../storage/keeper.ts';

export interface NamedText {
  readonly name: string;
  readonly text: string;
  /**
   * What the page has begun the text with: `STARTER`, or our solution up to the stage with this id. A dropped file lacks
   * it, and so does a text of release 0.1.7 or earlier.
   */
  readonly from?: string;
}

export const STARTER = 'starter';

/** The fields that are stored. */
export const namedText = ({ name, text, from }: NamedText): NamedText => ({
  name,
  text,
  ...(from !== undefined && { from }),
});

export type Draft = Kept<NamedText>;

export function parseText({ name, text, from }: Fields): NamedText | undefined {
  if (typeof name !== 'string' || typeof text !== 'string') return undefined;
  return typeof from === 'string' ? { name, text, from } : { name, text };
}

export const drafts = new Keeper('draft', parseText);

/** A known text that is the same, or else a new one. That is kept from its first change on. */
export function draftOf(name: string, text: string, from?: string): Draft {
  const known = drafts.all().find((draft) => draft.name === name && draft.text === text);
  return known ?? { id: newId(), name, text, ...(from !== undefined && { from }), time: Date.now() };
}

/** When the reader last saved a text as a file, in ms since 1970. */
export const savedAt = (id: string): number | undefined => Number(recall(`draft-saved.${id}`)) || undefined;

export function noteSaved(id: string): void {
  remember(`draft-saved.${id}`, String(Date.now()));
}

export function deleteDraft(id: string): void {
  drafts.delete(id);
  forget(`draft-saved.${id}`);
}
