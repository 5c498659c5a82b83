/** The stages that have passed in this browser, each with the last text that passed it. */
import * as v from 'valibot';

import { recall, remember } from '../../simulation/browser-storage.ts';
import { KEPT_MAX } from './drafts.ts';
import { STAGES, type Stage } from './stages.ts';

/** Another version is left alone. */
const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ version: v.literal(1), name: v.string(), text: v.string() }),
);

export interface Passed {
  readonly name: string;
  readonly text: string;
}

/** Those that the browser has refused. They last as long as the tab. */
const unkept = new Map<string, Passed>();

/** What was last read for each stage. The bar of stages asks for all of them at each key. */
const parsed = new Map<string, { readonly value: string | undefined; readonly kept: Passed | undefined }>();

export function passed(stage: string): Passed | undefined {
  const value = recall(`stage.${stage}`);
  if (parsed.get(stage)?.value !== value) {
    const found = v.safeParse(stored, value);
    parsed.set(stage, { value, kept: found.success ? found.output : undefined });
  }
  return unkept.get(stage) ?? parsed.get(stage)?.kept;
}

export function notePassed(stage: string, { name, text }: Passed): void {
  const value = JSON.stringify({ version: 1, name, text });
  if (text.length <= KEPT_MAX) remember(`stage.${stage}`, value);
  if (recall(`stage.${stage}`) === value) unkept.delete(stage);
  else unkept.set(stage, { name, text });
}

/** The stage after the last one that has passed. */
export function stageToGoOn(): Stage {
  const last = STAGES.map(({ id }) => passed(id) !== undefined).lastIndexOf(true);
  return STAGES[Math.min(last + 1, STAGES.length - 1)] ?? STAGES[0];
}
