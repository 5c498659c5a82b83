/**
 * Turns a moment of a lesson into a run to experiment with. Lessons stop the election timers, so that nothing else
 * happens. An experiment is the same run up to that moment, and then starts the timers by actions. No DOM.
 */
import { atOnce } from '../engine/portions.ts';
import { LESSON_TIMERS, settingsOf, withRunningTimers } from '../engine/settings.ts';
import type { LessonStep } from '../simulation/origin.ts';
import { writeLink } from '../simulation/run-link.ts';
import { hashAt, momentOf } from '../simulation/run-record.ts';
import { scenarioOf, type Moment, type Script } from './lesson-run.ts';

/** Returns the text after `#r=` of a link. */
export function experimentAt(script: Script, { steps, spot }: Moment, lesson: LessonStep): string {
  const json = scenarioOf(script);
  const engine = script.play(json);
  try {
    atOnce(engine.plan([{ steps }], 0));
    atOnce(engine.toPlace(spot));
    const settings = settingsOf(json);
    if (withRunningTimers(settings) !== settings) {
      if (0 < engine.clients()) engine.run(`all retry ${LESSON_TIMERS.retryAfter}`);
      engine.run(`timers ${LESSON_TIMERS.least}`);
    }
    return writeLink(engine.link(), { ...momentOf(engine), of: { place: 'lesson', ...lesson }, hash: hashAt(engine) });
  } finally {
    engine.free();
  }
}
