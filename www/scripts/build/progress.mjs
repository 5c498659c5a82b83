// Prints the progress of a build: a line for each step, and the output of a step only if it fails.
import { inspect } from 'node:util';

import { collecting, say, SetupError, spoken } from '../run.mjs';

/** @type {Set<string>} */
const running = new Set();
/** @type {NodeJS.Timeout | undefined} */
let beat;

/**
 * Runs a step. Several steps may run at once.
 * @param {string} name
 * @param {() => unknown} work fails if it throws or gives `false`
 * @returns {Promise<boolean>} whether it succeeded
 */
export async function step(name, work) {
  const began = Date.now();
  // A compiler can be silent for minutes.
  if (running.size === 0) beat = setInterval(() => say(`       … running: ${[...running].join(', ')}`), 60_000);
  running.add(name);
  let output = '';
  let ok = false;
  try {
    ok = (await collecting((text) => (output += text), work)) !== false;
  } catch (error) {
    output += `${error instanceof SetupError ? error.message : inspect(error)}\n`;
  }
  running.delete(name);
  if (running.size === 0) clearInterval(beat);
  else beat?.refresh();
  if (!ok) say(`\n=== ${name} ===\n${output}=== end of ${name} ===\n`);
  say(`${(ok ? 'ok' : 'FAILED').padEnd(6)} ${name.padEnd(18)}${spoken(Date.now() - began).padStart(14)}`);
  return ok;
}
