// Files that take long to build, and that several processes need.
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { digestOf } from '../digest.mjs';

/** The ms between two renewals of a claim, and those after which its process counts as dead. */
const [RENEWAL, EXPIRY] = [1000, 15_000];
/** The ms after which the files of other inputs are removed. Until then, another run may be using them. */
const OUTDATED = 24 * 60 * 60_000;

/**
 * Builds a file, unless one from the same inputs exists or another process is building it.
 * @param {{ folder: string, name: string, inputs: string[] }} file `inputs` are the files and folders that it depends on
 * @param {(path: string) => unknown} write builds the file at this path; may be asynchronous
 * @returns {Promise<string>} its path, below `folder`
 */
export async function keptFile({ folder, name, inputs }, write) {
  const digest = digestOf(inputs);
  const path = join(folder, digest, name);
  const [claim, partial] = [`${path}.claim`, `${path}.${randomUUID()}`];
  mkdirSync(join(folder, digest), { recursive: true });
  // A claim only saves work. If two processes build at once, each renames a whole file.
  while (ageOf(claim) < EXPIRY) await pause(100);
  if (existsSync(path)) return path;
  writeFileSync(claim, '');
  const renewing = setInterval(() => writeFileSync(claim, ''), RENEWAL);
  try {
    await write(partial);
    if (digestOf(inputs) !== digest) throw new Error(`The sources of ${name} changed during its build; run again.`);
    renameSync(partial, path);
  } finally {
    clearInterval(renewing);
    for (const file of [partial, claim]) rmSync(file, { force: true });
  }
  for (const other of readdirSync(folder)) {
    if (OUTDATED < ageOf(join(folder, other))) rmSync(join(folder, other), { recursive: true, force: true });
  }
  return path;
}

/**
 * @param {string} path
 * @returns {number} the ms since its last change; infinite if it is missing
 */
function ageOf(path) {
  return Date.now() - (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? -Infinity);
}
