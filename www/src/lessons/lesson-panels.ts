/** What the picture of a lesson has at a step, by the lines `show`, `reveal` and `hide` so far. Pure. */
import type { Detail, Panel } from './lesson-block.ts';
import type { Lesson } from './lesson-file.ts';

/** The panels of a lesson that names none. */
const USUAL: readonly Panel[] = ['log', 'terms', 'stores', 'timers', 'calls'];

export function panelsAt({ parts }: Lesson, step: number, isAnswered: boolean): ReadonlySet<Panel> {
  const named = parts.flatMap(({ block }) => [block?.show ?? [], block?.reveal ?? []]);
  return new Set(named.flat().length === 0 ? USUAL : named.slice(0, 2 * step + (isAnswered ? 2 : 1)).flat());
}

/** A step can hide a detail and reveal it with the answer. */
export function hiddenAt({ parts }: Lesson, step: number, isAnswered: boolean): ReadonlySet<Detail> {
  let hidden: readonly Detail[] = [];
  for (const [at, { block }] of parts.slice(0, step + 1).entries()) {
    const { show = [], hide = [], reveal = [] } = block ?? {};
    hidden = [...hidden.filter((detail) => !show.includes(detail)), ...hide];
    if (at < step || isAnswered) hidden = hidden.filter((detail) => !reveal.includes(detail));
  }
  return new Set(hidden);
}
