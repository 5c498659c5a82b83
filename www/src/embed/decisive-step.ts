/** The step of a scenario that an untouched figure prints. Pure. */
import type { Caption } from '../simulation/captions.ts';
import type { Show } from '../slides/step-picture.ts';

/**
 * The position of the step that is marked as decisive, or else of the last one. No step after `until` counts. A question
 * about given logs or a history does not print its answer.
 */
export function decisiveStep(captions: readonly Caption[], until = Infinity): number {
  const shows = captions.filter(({ tick }) => tick <= until).map(({ show }) => JSON.parse(show ?? '{}') as Show);
  const marked = shows.findIndex(({ decisive }) => decisive === true);
  const question = shows.findIndex(
    ({ violations, history }) => violations === false || (history !== undefined && !violations),
  );
  return [marked, question].find((at) => 0 <= at) ?? shows.length - 1;
}
