/** Plays a teacher's lesson in advance, to tell its author where the text and the run disagree. No DOM. */
import type { LabError } from '../engine/errors.ts';
import { record, type Script } from './lesson-run.ts';

/** `line` is that of the step's block. */
export type LessonMistake = { readonly line: number } & (
  | { readonly kind: 'refused'; readonly error: LabError }
  | { readonly kind: 'missed' }
  | { readonly kind: 'untrue'; readonly statement: string }
);

/** The first one, because the later steps continue its run. Without a seed, each reader has another run. */
export function firstMistake(script: Omit<Script, 'without' | 'acts'>): LessonMistake | undefined {
  let without: string | undefined;
  for (const [step, { block }] of script.lesson.parts.entries()) {
    if (block === undefined) break;
    without = block.bug ?? without;
    const { line } = block;
    const { error, reached, untrue } = record({ ...script, without }, step);
    if (error !== undefined) return { line, kind: 'refused', error };
    if (!script.lesson.seeded) continue;
    if (!reached) return { line, kind: 'missed' };
    if (untrue[0] !== undefined) return { line, kind: 'untrue', statement: untrue[0] };
  }
  return undefined;
}
