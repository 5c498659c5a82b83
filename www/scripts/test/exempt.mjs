// Says which scripts of the repository are checked: all but those in one list. That list holds files of the last
// release without these checks, and only shrinks.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { root } from '../run.mjs';

/** The list has this name so that the formatter leaves its files alone in editors, too. */
export const LIST = '.prettierignore';
const SCRIPTS = ['js', 'jsx', 'cjs', 'mjs', 'ts', 'tsx', 'cts', 'mts'].map((ending) => `*.${ending}`);

/** @typedef {{ folder: string, released: string }} Repository a clone, and the commit whose files may be exempt */

/** @type {Repository} */
export const OURS = { folder: root, released: 'e46bb78' };

/**
 * @typedef {object} Lineage
 * @property {Map<string, string>} origins for each present or former path of a released file, its path at the release
 * @property {Map<string, string>} places for each released file that still exists, its present path
 * @property {Set<string>} left the released files that a committed version of the list did not have
 */

/**
 * The paths of the scripts that are not exempt, committed or not.
 * @param {Repository} repository
 */
export function checkedFiles({ folder }) {
  const exempt = new Set(listed(folder));
  return scripts(folder).filter((path) => !exempt.has(path));
}

/**
 * Fails if a line of the list has no right to be there.
 * @param {Repository} repository
 * @returns {{ ok: boolean, output: string }}
 */
export function checkExempt(repository = OURS) {
  const { folder, released } = repository;
  if (spawnSync('git', ['merge-base', '--is-ancestor', released, 'HEAD'], { cwd: folder }).status !== 0) {
    const output = `This clone lacks the history since commit ${released}: run \`git fetch --unshallow\`.\n`;
    return { ok: false, output };
  }
  const { origins, places, left } = lineage(repository);
  const present = new Set(scripts(folder));
  const changed = new Set(lines(git(folder, 'diff', '--name-only', '--no-renames', released)));

  /** @param {string} path */
  const fault = (path) => {
    const origin = origins.get(path);
    const place = origin === undefined ? undefined : places.get(origin);
    if (place !== undefined && place !== path) return `has moved: change its line to ${place}`;
    if (!present.has(path)) return 'does not exist: remove its line, or tell git where it has moved';
    if (origin === undefined) return `does not descend from a file of ${released}: remove its line`;
    if (left.has(origin)) return 'has left the list before, and cannot return: remove its line';
    if (!changed.has(path)) return undefined;
    const [old, today] = [git(folder, 'show', `${released}:${origin}`), readFileSync(join(folder, path), 'utf8')];
    return isRewritten(old, today) ? `is rewritten since ${released}: remove its line` : undefined;
  };
  const faults = listed(folder).flatMap((path) => {
    const found = fault(path);
    return found === undefined ? [] : [`${LIST}: ${path} ${found}.\n`];
  });
  return { ok: faults.length === 0, output: faults.join('') };
}

/**
 * Follows the released files through each commit since, and through the changes that are not committed yet.
 * @param {Repository} repository
 * @returns {Lineage}
 */
function lineage({ folder, released }) {
  const all = lines(git(folder, 'ls-tree', '-r', '--name-only', released));
  const origins = new Map(all.map((path) => [path, path]));
  const places = new Map(origins);
  const left = new Set();

  /** @param {string} change a line of `git diff --name-status` */
  const follow = (change) => {
    const [status = '', path = '', to = ''] = change.split('\t');
    const origin = origins.get(path);
    if (status === 'A') origins.delete(path);
    if (status === 'D' && origin !== undefined) places.delete(origin);
    if (!status.startsWith('R')) return;
    origins.delete(to);
    if (origin === undefined) return;
    // The former path keeps its origin, because a later commit than the move may correct the list.
    origins.set(to, origin);
    places.set(origin, to);
  };

  const changes = ['--name-status', '--find-renames', '-l0'];
  const paths = ['--', LIST, ...SCRIPTS];
  const order = ['--reverse', '--topo-order', '--full-history', '--no-merges', '--format=%x00%H'];
  for (const entry of git(folder, 'log', ...order, ...changes, `${released}..HEAD`, ...paths).split('\0')) {
    const [commit, ...changed] = lines(entry);
    changed.forEach(follow);
    if (!changed.includes(`A\t${LIST}`) && !changed.includes(`M\t${LIST}`)) continue;
    const kept = new Set(lines(git(folder, 'show', `${commit}:${LIST}`)).map((path) => origins.get(path)));
    for (const origin of all) if (!kept.has(origin)) left.add(origin);
  }
  lines(git(folder, 'diff', ...changes, 'HEAD', ...paths)).forEach(follow);
  return { origins, places, left };
}

/**
 * Whether most lines of the old text are gone, and most lines of today's are new. So a file that only grows, or only
 * shrinks, is not rewritten.
 * @param {string} old
 * @param {string} today
 */
function isRewritten(old, today) {
  const worded = (/** @type {string} */ text) => new Set(lines(text).filter((line) => /\w/.test(line)));
  const [before, after] = [worded(old), worded(today)];
  const kept = [...before].filter((line) => after.has(line)).length;
  return kept < Math.min(before.size, after.size) / 2;
}

/** @param {string} folder */
function listed(folder) {
  return lines(readFileSync(join(folder, LIST), 'utf8')).filter((line) => !line.startsWith('#'));
}

/** @param {string} folder */
function scripts(folder) {
  const known = git(folder, 'ls-files', '--cached', '--others', '--exclude-standard', '--deduplicate', ...SCRIPTS);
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
