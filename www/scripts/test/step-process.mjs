// Runs one step in a process of its own, so that it has its own output and its own processor time.
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { remove } from '../files.mjs';
import { sayOutput } from '../progress.mjs';
import { plain, run, say, SetupError } from '../run.mjs';
import { ending } from './outcome.mjs';
import { machineTime, sumOfTimes, timed } from './processor-time.mjs';
import { STEPS } from './steps.mjs';

/** @typedef {import('./outcome.mjs').Outcome} Outcome */
/** @typedef {Outcome & { name: string, took: number, processor: number | undefined }} Row times in milliseconds */

/**
 * @param {import('./steps.mjs').Step} step
 * @param {string[]} groups all that were chosen
 * @param {boolean} isVerbose whether its output is printed as it arrives. Otherwise it is printed only after a failure
 * @returns {Promise<Row>}
 */
export async function runInProcess({ name, isAlone }, groups, isVerbose) {
  const quiet = !isVerbose;
  const folder = mkdtempSync(join(tmpdir(), 'kvraft-step-'));
  const [report, times] = [join(folder, 'outcome.json'), join(folder, 'times')];
  const args = [import.meta.filename, name, groups.join(), report];
  const [began, busy] = [Date.now(), machineTime()];
  if (isVerbose) say(`\n=== ${name} ===`);
  const { ok, output } = await (process.platform === 'win32'
    ? run(process.execPath, args, { quiet })
    : run('sh', timed([process.execPath, ...args], times), { quiet }));

  const own = existsSync(times) ? sumOfTimes(readFileSync(times, 'utf8')) : undefined;
  // A browser does not wait for all of its processes, so the shell's times lack them.
  const processor = isAlone ? machineTime() - busy : own;
  const counts = counted(ok, existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : undefined);
  if (counts.failed > 0 && counts.failures.length === 0) counts.failures.push(ending(name, plain(output)));
  if (quiet && counts.failed > 0) sayOutput(name, output);
  remove(folder);
  return { name, ...counts, took: Date.now() - began, processor };
}

/**
 * A runner that failed without naming a failed test (a compile error, a crash) counts as one failure. So does one that
 * succeeded without any test, and a process that ended without a report.
 * @param {boolean} ok
 * @param {Outcome} outcome
 * @returns {Outcome}
 */
export function counted(ok, outcome = { passed: 0, failed: 0, failures: [] }) {
  const hasResult = outcome.passed + (outcome.skipped?.length ?? 0) > 0;
  return ok && hasResult ? outcome : { ...outcome, failed: Math.max(outcome.failed, 1) };
}

if (process.argv[1] === import.meta.filename) {
  const [name, groups = '', report = ''] = process.argv.slice(2);
  const step = STEPS.find((each) => each.name === name);
  if (step === undefined) throw new Error(`Unknown step: ${name}`);
  try {
    const { ok, outcome = { passed: Number(ok), failed: 0, failures: [] } } = await step.run(groups.split(','));
    writeFileSync(report, JSON.stringify(outcome));
    process.exitCode = ok ? 0 : 1;
  } catch (error) {
    // An error that a person can fix needs no stack trace.
    if (!(error instanceof SetupError)) throw error;
    say(error.message);
    process.exitCode = 1;
  }
}
