// Says which scripts of the repository are checked: all but those in one list. That list holds files of the last
// release without these checks, and only shrinks.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { root } from '../run.mjs';

/** The list has this name so that the formatter leaves its files alone in editors, too. */
export const LIST = '.prettierignore';
const SCRIPTS = ['js', 'jsx', 'cjs', 'mjs', 'ts', 'tsx', 'cts', 'mts'].map((ending) => `*.${ending}`);

/** @typedef {{ folder: string }} Repository a clone */

/** @type {Repository} */
export const OURS = { folder: root };

/**
 * The paths of the scripts that are not exempt, committed or not.
 * @param {Repository} repository
 */
export function checkedFiles({ folder }) {
  const exempt = new Set(listed(folder));
  return filesOf(folder, SCRIPTS).filter((path) => !exempt.has(path));
}

/**
 * Fails if a line of the list names no script.
 * @param {Repository} repository
 * @returns {{ ok: boolean, output: string }}
 */
export function checkExempt({ folder } = OURS) {
  const present = new Set(filesOf(folder, SCRIPTS));
  const missing = listed(folder).filter((path) => !present.has(path));
  const faults = missing.map((path) => `${LIST}: ${path} does not exist. Remove its line, or give it the new path.\n`);
  return { ok: faults.length === 0, output: faults.join('') };
}

/** @param {string} folder */
function listed(folder) {
  return lines(readFileSync(join(folder, LIST), 'utf8')).filter((line) => !line.startsWith('#'));
}

/**
 * The paths of the files that match git's patterns, committed or not.
 * @param {string} folder
 * @param {string[]} patterns
 */
export function filesOf(folder, patterns) {
  const known = git(folder, 'ls-files', '--cached', '--others', '--exclude-standard', '--deduplicate', ...patterns);
  return lines(known).filter((path) => existsSync(join(folder, path)));
}

/**
 * The lines that are not empty, trimmed.
 * @param {string} text
 */
function lines(text) {
  return text.split('\n').flatMap((line) => line.trim() || []);
}

/**
 * @param {string} cwd
 * @param {string[]} args
 */
function git(cwd, ...args) {
  const settings = { cwd, maxBuffer: Infinity };
  return execFileSync('git', ['-c', 'core.quotePath=false', ...args], { ...settings, encoding: 'utf8', stdio: 'pipe' });
}
