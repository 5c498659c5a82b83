// Chooses the steps of a test run, and decides when each starts.

/** @typedef {import('./steps.mjs').Step} Step */

/** Most steps keep only one core busy for a part of their time, so two run at once. */
const SLOTS = 2;

/**
 * The wanted steps with all that they need, in the order of `all`.
 * @param {Step[]} all
 * @param {(step: Step) => boolean} isWanted
 */
export function withNeeded(all, isWanted) {
  const chosen = new Set(all.filter(isWanted));
  for (const { needs = [] } of chosen) {
    for (const step of all) if (needs.includes(step.name)) chosen.add(step);
  }
  return all.filter((step) => chosen.has(step));
}

/**
 * Runs each step once. A free slot takes the first step that can start; one that runs alone waits for all before it.
 * @param {Step[]} steps each after those that it needs
 * @param {(step: Step) => Promise<void>} runStep
 */
export async function runQueue(steps, runStep) {
  const waiting = [...steps];
  /** @type {Map<Step, Promise<unknown>>} */
  const running = new Map();
  /** @param {Step} step */
  const canStart = ({ needs = [], locks, isAlone }) => {
    const others = [...running.keys()];
    if (others.length >= (isAlone ? 1 : SLOTS)) return false;
    if (others.some((other) => other.isAlone || (locks !== undefined && other.locks === locks))) return false;
    return ![...waiting, ...others].some(({ name }) => needs.includes(name));
  };
  while (waiting.length + running.size > 0) {
    const next = waiting.find(canStart);
    if (next === undefined) {
      await Promise.race(running.values());
    } else {
      waiting.splice(waiting.indexOf(next), 1);
      running.set(
        next,
        runStep(next).finally(() => running.delete(next)),
      );
    }
  }
}
