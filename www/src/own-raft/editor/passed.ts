/** The stages that have passed in this browser, each with the last text that passed it. */
import { isRefused, Keeper, recall } from '../../storage/keeper.ts';
import { namedText, parseText, type Draft, type NamedText } from './drafts.ts';
import { earns } from './given.ts';
import { STAGES, type Stage } from './stages.ts';

export type Passed = NamedText;

/** `draft` is the id of the text's file. A text of release 0.1.7 or earlier lacks it. */
type Stored = Passed & { readonly draft?: string };

const stages = new Keeper('stage', (fields): Stored | undefined => {
  const [text, { draft }] = [parseText(fields), fields];
  return text && typeof draft === 'string' ? { ...text, draft } : text;
});

/** What was last read for each stage. The bar of stages asks for all of them at each key. */
const parsed = new Map<string, { readonly value: string | undefined; readonly kept: Passed | undefined }>();

export function passed(stage: string): Passed | undefined {
  const value = recall(stages.keyOf(stage));
  if (parsed.get(stage)?.value !== value) {
    const kept = stages.get(stage);
    parsed.set(stage, { value, kept: kept && namedText(kept) });
  }
  return parsed.get(stage)?.kept;
}

/** Our solution leaves no record. */
export function notePassed(stage: Stage, text: Passed & { readonly id?: string }): void {
  if (earns(text, stage))
    stages.put(stage.id, { ...namedText(text), ...(text.id !== undefined && { draft: text.id }) });
}

/** Deletes the copies of a file. Returns a function that puts them back. */
export function deletePassed({ id, name, text }: Draft): () => void {
  const isCopy = (kept: Stored): boolean =>
    kept.text === text || (kept.draft === undefined ? kept.name === name : kept.draft === id);
  const copies = stages.all().filter(isCopy);
  for (const copy of copies) stages.delete(copy.id);
  return () => {
    for (const copy of copies) stages.put(copy.id, { ...namedText(copy), draft: id });
  };
}

/** Whether the browser has refused a text that has passed. */
export function isPassedRefused(): boolean {
  return STAGES.some(({ id }) => isRefused(stages.keyOf(id)));
}

/** The stage after the last one that has passed. */
export function stageToGoOn(): Stage {
  const last = STAGES.map(({ id }) => passed(id) !== undefined).lastIndexOf(true);
  return STAGES[Math.min(last + 1, STAGES.length - 1)] ?? STAGES[0];
}
