/** Work that may take long, such as a jump in a run of ten hours, done in portions so that it does not block the page. */
import { nextTask } from './next-task.ts';

/** It yields after each portion but the last. */
export type Portions<T = void> = Generator<void, T | undefined, void>;

/** The events that are simulated in one portion: 15 ms on a laptop, and a little more than lie between two keyframes. */
export const PORTION_EVENTS = 12_500;

/** Does all portions now. */
export function atOnce<T>(work: Portions<T>): T | undefined {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}

/**
 * Does the first portion now, and each other one in a task of its own. `around` is called with each portion. If it does
 * not call the portion, the work ends with undefined.
 */
export function inTasks<T>(
  work: Portions<T>,
  around: (portion: () => void) => void,
): T | undefined | Promise<T | undefined> {
  let result: IteratorResult<void, T | undefined> | undefined;
  around(() => (result = work.next()));
  const { done, value } = result ?? work.return(undefined);
  return done === true ? value : nextTask().then(() => inTasks(work, around));
}
