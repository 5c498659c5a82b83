/** What the picture of a lesson has at a step, by the lines `show`, `reveal` and `hide` so far. Pure. */
import { DETAILS, type Detail, type Panel } from './lesson-block.ts';
import type { Lesson } from './lesson-file.ts';

/** The panels of a lesson that names none. */
const USUAL: readonly Panel[] = ['log', 'terms', 'stores', 'timers', 'calls'];

export interface Picture {
  readonly panels: ReadonlySet<Panel>;
  readonly hidden: ReadonlySet<Detail>;
}

/** The latest line that names a thing decides. So a step can hide a detail, and reveal it with the answer. */
export function pictureAt({ parts }: Lesson, step: number, isAnswered: boolean): Picture {
  const named = parts.flatMap(({ block }) => [...(block?.show ?? []), ...(block?.reveal ?? [])]);
  const namesPanels = named.some((name) => !DETAILS.some((detail) => detail === name));
  const isShown = new Map<Panel, boolean>(namesPanels ? [] : USUAL.map((name) => [name, true]));
  for (const [at, { block }] of parts.slice(0, step + 1).entries()) {
    const { show = [], hide = [], reveal = [] } = block ?? {};
    for (const name of show) isShown.set(name, true);
    for (const name of hide) isShown.set(name, false);
    if (at < step || isAnswered) for (const name of reveal) isShown.set(name, true);
  }
  return {
    panels: new Set([...isShown.keys()].filter((name) => isShown.get(name))),
    hidden: new Set(DETAILS.filter((name) => isShown.get(name) === false)),
  };
}
