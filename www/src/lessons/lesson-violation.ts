/** The violation that a lesson shows, and its words. Pure. */
import type { ViolationView } from '../engine/engine.ts';
import { isTextKey, type Translate } from '../i18n/translate.ts';
import { promiseName } from '../narration/violation-text.ts';
import { sayIn } from './learn-texts.ts';

/** A picture shows these directly: a client's reply beside the stores, and two stars. */
const VISIBLE = ['exactly-once', 'election-safety'];
/** The checkers' notes on these properties use words that the course does not have, or cover only some violations. */
const REWORDED = ['exactly-once', 'majority-elects', 'state-order'] as const;

export function shownViolation(all: readonly ViolationView[]): ViolationView | undefined {
  return all.find(({ judge }) => VISIBLE.includes(judge)) ?? all[0];
}

/**
 * The name of the property, and what it demands. The checker's own sentence is left out: it has the notation of experts,
 * and describes the moment of the violation, which may be several steps before the picture.
 */
export function violationWords({ judge }: ViolationView, t: Translate): readonly [string, string] {
  const say = sayIn(t);
  const [reworded, note] = [REWORDED.find((each) => each === judge), `judge.${judge}.note`];
  const demand = reworded ? say(`property.${reworded}`) : isTextKey(note) ? t(note) : '';
  return [say('violation', { name: promiseName(judge, t) }), demand && say('violation.demand', { demand })];
}
