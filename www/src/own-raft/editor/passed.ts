/** The stages that have passed in this browser, each with the last text that passed it. */
import { isRefused, Keeper, recall } from '../../storage/keeper.ts';
import { namedText, parseText, type NamedText } from './drafts.ts';
import { earns } from './given.ts';
import { STAGES, type Stage } from './stages.ts';

export type Passed = NamedText;

const stages = new Keeper('stage', parseText);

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
export function notePassed(stage: Stage, text: Passed): void {
  if (earns(text, stage)) stages.put(stage.id, namedText(text));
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
