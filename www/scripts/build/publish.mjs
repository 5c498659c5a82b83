// node scripts/build/publish.mjs [--release]
// Adds the build in www/dist to the site that the branch gh-pages of `origin` keeps, and pushes that branch. Several
// runs may do so at once and in any order: none loses a release, or puts an older build in the place of a newer one.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { remove } from '../files.mjs';
import { options, root, say, www } from '../run.mjs';
import { layOut } from '../site.mjs';

const BRANCH = 'refs/heads/gh-pages';
/** The file of the site that names the commit of its newest build. */
const SOURCE = 'commit.txt';
const TRIES = 5;
const SETTINGS = [
  'core.autocrlf=false',
  'user.name=github-actions[bot]',
  'user.email=41898282+github-actions[bot]@users.noreply.github.com',
].flatMap((setting) => ['-c', setting]);

/**
 * @typedef {object} Build
 * @property {string} clone the repository, with its whole history, at the commit that was built
 * @property {string} dist
 * @property {string} [release] a version such as "1.2.3"
 */

/** @param {Build} build */
export function publish(build) {
  for (let left = TRIES; ; left -= 1) {
    const commit = commitOfSite(build);
    try {
      // Never by force: if another run has pushed meanwhile, this fails, and the site is laid out again on its work.
      git(build.clone, ['push', '--quiet', 'origin', `${commit}:${BRANCH}`]);
      return;
    } catch (error) {
      if (left === 1) throw error;
    }
  }
}

/**
 * A commit of the published site with the build added. The clone's own files and index stay as they are.
 * @param {Build} build
 */
function commitOfSite({ clone, dist, release }) {
  const scratch = mkdtempSync(join(tmpdir(), 'kvraft-publish-'));
  const out = join(scratch, 'site');
  const env = { GIT_WORK_TREE: out, GIT_INDEX_FILE: join(scratch, 'index') };
  try {
    mkdirSync(out);
    const [source, parent] = [git(clone, ['rev-parse', 'HEAD']), published(clone)];
    if (parent !== undefined) git(clone, ['read-tree', '--reset', '-u', parent], env);
    const isNewest = replacesNewest(clone, join(out, SOURCE), release);
    layOut({ dist, out, isNewest, ...(release === undefined ? {} : { release }) });
    if (isNewest) writeFileSync(join(out, SOURCE), `${source}\n`);
    git(clone, ['add', '--all', '--force'], env);
    const tree = git(clone, ['write-tree'], env);
    if (parent !== undefined && tree === git(clone, ['rev-parse', `${parent}^{tree}`])) return parent;
    const message = `Publish ${release === undefined ? '' : `v${release} at `}${source.slice(0, 12)}`;
    return git(clone, ['commit-tree', tree, '-m', message, ...(parent === undefined ? [] : ['-p', parent])]);
  } finally {
    remove(scratch);
  }
}

/**
 * The last commit of the branch; undefined if there is no such branch. Throws if `origin` does not answer.
 * @param {string} clone
 */
function published(clone) {
  if (git(clone, ['ls-remote', 'origin', BRANCH]) === '') return undefined;
  git(clone, ['fetch', '--quiet', 'origin', BRANCH]);
  return git(clone, ['rev-parse', 'FETCH_HEAD']);
}

/**
 * Whether the build becomes the site's newest. A release does if it contains that one's commit; its guides name it. A
 * build of main does unless that one's commit contains it.
 * @param {string} clone
 * @param {string} file names the commit of the site's newest build
 * @param {string | undefined} release
 */
function replacesNewest(clone, file, release) {
  if (!existsSync(file)) return true;
  const newest = readFileSync(file, 'utf8').trim();
  // That commit may have been pushed after the clone was made. If main was rewritten, it may be gone.
  spawnSync('git', ['fetch', '--quiet', 'origin', newest], { cwd: clone });
  const isAncestor = (/** @type {string[]} */ ...pair) =>
    spawnSync('git', ['merge-base', '--is-ancestor', ...pair], { cwd: clone }).status === 0;
  return release === undefined ? !isAncestor('HEAD', newest) : isAncestor(newest, 'HEAD');
}

/**
 * @param {string} cwd
 * @param {string[]} args
 * @param {Record<string, string>} env
 */
function git(cwd, args, env = {}) {
  const settings = { cwd, env: { ...process.env, ...env } };
  return execFileSync('git', [...SETTINGS, ...args], { ...settings, encoding: 'utf8', stdio: 'pipe' }).trim();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { release } = /** @type {{ release?: boolean }} */ (options({ release: { type: 'boolean' } }));
  const dist = join(www, 'dist');
  const { version } = JSON.parse(readFileSync(join(www, 'package.json'), 'utf8'));
  try {
    if (!existsSync(join(dist, 'index.html'))) throw new Error('publish.mjs needs a build (npm run build) in www/dist');
    publish({ clone: root, dist, ...(release ? { release: version } : {}) });
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exit(1);
  }
  say(`Pushed the site to gh-pages${release ? `, with v${version}` : ''}.`);
}
