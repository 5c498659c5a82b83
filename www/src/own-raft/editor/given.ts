/** How much of a text is our solution. That part earns no progress, however the reader has edited it. */
import { drafts, type Draft, type NamedText } from './drafts.ts';
import { ourSolution } from './ours.ts';
import { numberOf, STAGES, type Stage } from './stages.ts';
import { starter } from './starter.ts';

const LAST = STAGES.at(-1) ?? STAGES[0];
/** The names that `ourText` gives, also as a browser changes them: `solution (1).mjs`. */
const OUR_NAME = /^(?:solution|after-([a-z]+))\b/;

/** Our solution up to a stage, as a text for the editor. */
export const ourText = (stage = LAST): NamedText => ({
  name: stage === LAST ? 'solution.mjs' : `after-${stage.id}.mjs`,
  text: ourSolution(stage),
  from: stage.id,
});

const linesOf = (text: string): Set<string> => new Set(text.split('\n').map((line) => line.trim()));

/**
 * The last stage that we have written in a text. A text that does not say so, such as a saved file, is ours if it has our
 * name and most of the lines that we add to the starter. A reader's own `solution.mjs` has only the name.
 */
export function givenUpTo({ name, text, from }: NamedText): Stage | undefined {
  if (from !== undefined) return STAGES.find(({ id }) => id === from);
  const [isNamed, named = LAST.id] = OUR_NAME.exec(name) ?? [];
  const stage = isNamed === undefined ? undefined : STAGES.find(({ id }) => id === named);
  if (stage === undefined) return undefined;
  const [own, common] = [linesOf(text), linesOf(starter('en'))];
  const ours = [...linesOf(ourSolution(stage))].filter((line) => !common.has(line));
  return 2 * ours.filter((line) => own.has(line)).length > ours.length ? stage : undefined;
}

export const isSolution = (text: NamedText): boolean => givenUpTo(text) === LAST;

export const isEditedSolution = (text: NamedText): boolean => isSolution(text) && text.text !== ourSolution(LAST);

/** Whether a stage that a text passes is the reader's own work. */
export function earns(text: NamedText, stage: Stage): boolean {
  const given = givenUpTo(text);
  return given === undefined || (numberOf(given) < numberOf(stage) && text.text !== ourSolution(given));
}

/** The text that this tab had open last, or else the newest; but never our solution. */
export function lastOwnDraft(): Draft | undefined {
  return [drafts.last(), ...drafts.all()].find((draft) => draft !== undefined && !isSolution(draft));
}
