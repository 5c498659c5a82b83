// Prints the progress of a build or a test run: a line for each step, and the output of a step only if it fails.
import { inspect } from 'node:util';

import { collecting, say, SetupError, spoken } from './run.mjs';

/** @type {Set<string>} */
const running = new Set();
/** @type {NodeJS.Timeout | undefined} */
let beat;

/**
 * Runs a step of a build. Several steps may run at once.
 * @param {string} name
 * @param {() => unknown} work fails if it throws or gives `false`
 * @returns {Promise<boolean>} whether it succeeded
 */
export async function step(name, work) {
  const began = Date.now();
  let output = '';
  let ok = false;
  try {
    ok = (await whileRunning(name, () => collecting((text) => (output += text), work))) !== false;
  } catch (error) {
    output += `${error instanceof SetupError ? error.message : inspect(error)}\n`;
  }
  if (!ok) sayOutput(name, output);
  sayLine(ok ? 'ok' : 'FAILED', name, spoken(Date.now() - began).padStart(14));
  return ok;
}

/**
 * Calls `work`. After a minute in which no step has ended, a line names all running steps, because a compiler can be
 * silent for minutes.
 * @template Result
 * @param {string} name
 * @param {() => Result} work
 * @returns {Promise<Awaited<Result>>}
 */
export async function whileRunning(name, work) {
  if (running.size === 0) beat = setInterval(() => say(`       … running: ${[...running].join(', ')}`), 60_000);
  running.add(name);
  try {
    return await work();
  } finally {
    running.delete(name);
    if (running.size === 0) clearInterval(beat);
    else beat?.refresh();
  }
}

/**
 * @param {string} mark such as `ok`
 * @param {string} name of the step
 * @param {string} figures
 */
export function sayLine(mark, name, figures) {
  say(`${mark.padEnd(6)} ${name.padEnd(18)}${figures}`);
}

/**
 * @param {string} name of a step that has failed
 * @param {string} output
 */
export function sayOutput(name, output) {
  say(`\n=== ${name} ===\n${output}=== end of ${name} ===\n`);
}
