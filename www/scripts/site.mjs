// node scripts/site.mjs --out FOLDER [--release] [--limit-mb=950]
// Writes the published site from www/dist into FOLDER, which contains the previous site:
//
//   index.html …   the newest build, at the known address
//   latest/        the same, for notes that want to follow it
//   v0.1.0/ …      each release: never changed, never removed
//   versions.json  all versions, each with a fingerprint of its files
//   replaced.json  files of earlier builds that are still there, and since when no build uses them
//
// --release adds the version in www/package.json. Published versions are immutable: publishing other files under the
// same number is an error.
import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { copy, remove } from './files.mjs';
import { filesBelow, sha256 } from './plugins/offline.mjs';
import { options, say, www } from './run.mjs';

const VERSION_FOLDER = /^v\d+\.\d+\.\d+(-[0-9a-z.]+)?$/;
/** Other files that stay in the folder: the repository, and a custom domain. */
const KEPT = new Set(['.git', 'CNAME']);

/** Files whose names contain a hash of their content. */
const HASHED = /(^|\/)assets\//;
/** Pages are cached for minutes and stay open for days; meanwhile they need the files of their own build. */
const DAYS_KEPT = 30;
const DAY = 24 * 60 * 60 * 1000;
/** The most bytes of the whole site, and of the files of earlier builds in it. GitHub Pages serves at most 1 GB. */
const LIMITS = { site: 950e6, replaced: 200e6 };

/** @param {string} folder */
function bytesIn(folder) {
  return filesBelow(folder).reduce((sum, path) => sum + statSync(join(folder, path)).size, 0);
}

/** A fingerprint of the names and contents of all files in a folder. */
export function fingerprint(folder) {
  const list = filesBelow(folder).map((path) => `${path} ${sha256(readFileSync(join(folder, path)))}`);
  return sha256(list.join('\n'));
}

/**
 * @param {{ dist: string, out: string, release?: string, isNewest?: boolean, now?: number, limits?: typeof LIMITS }} what
 *   `release` is a version such as "0.1.0". A build that is not the newest adds only its release
 */
export function layOut({ dist, out, release, isNewest = true, now = Date.now(), limits = LIMITS }) {
  mkdirSync(out, { recursive: true });
  const released = verified(out);
  // The build is at the top and in latest/, and perhaps in a new release.
  const copies = release === undefined || released.has(`v${release}`) ? 2 : 3;
  const needed = [...released.keys()].reduce((sum, name) => sum + bytesIn(join(out, name)), copies * bytesIn(dist));
  if (needed > limits.site) {
    const [size, limit] = [needed, limits.site].map((bytes) => Math.round(bytes / 1e6));
    throw new Error(`The site would have ${size} MB with its releases; the limit is ${limit} MB, because GitHub Pages serves at most 1 GB. For a host with more space, run site.mjs with --limit-mb.`);
  }
  if (release !== undefined) {
    const name = `v${release}`;
    if (!VERSION_FOLDER.test(name)) throw new Error(`${release} is no version such as 0.1.0`);
    const mark = fingerprint(dist);
    if (released.has(name) && released.get(name) !== mark) {
      throw new Error(`${name} is published already, with other files: give the release another number`);
    }
    if (!released.has(name)) copy(dist, join(out, name));
    released.set(name, mark);
  }
  if (isNewest) replaceNewest(dist, out, now, Math.min(limits.replaced, limits.site - needed));
  const versions = [...released].sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  writeFileSync(join(out, 'versions.json'), `${JSON.stringify(Object.fromEntries(versions), undefined, 2)}\n`);
  // Without this file, GitHub omits files whose names begin with an underscore, which releases up to 0.1.5 have.
  writeFileSync(join(out, '.nojekyll'), '');
}

/**
 * @param {string} dist
 * @param {string} out
 * @param {number} now
 * @param {number} room the most bytes of files of earlier builds
 */
function replaceNewest(dist, out, now, room) {
  const earlier = hashedFiles(out);
  for (const name of readdirSync(out)) {
    if (!KEPT.has(name) && !VERSION_FOLDER.test(name)) remove(join(out, name));
  }
  copy(dist, out);
  copy(dist, join(out, 'latest'));
  bringBack(out, earlier, now, room);
}

/** The hashed files outside releases; for replaced ones, the time since which no build uses them. */
function hashedFiles(out) {
  const list = join(out, 'replaced.json');
  const replaced = existsSync(list) ? JSON.parse(readFileSync(list, 'utf8')) : {};
  return filesBelow(out)
    .filter((path) => HASHED.test(path) && !VERSION_FOLDER.test(path.split('/')[0]))
    .map((path) => ({ path, content: readFileSync(join(out, path)), since: replaced[path] }));
}

/** Keeps the files of the latest builds, as far as they fit. A build is kept whole or not at all. */
function bringBack(out, earlier, now, room) {
  const gone = earlier
    .filter(({ path }) => !existsSync(join(out, path)))
    .map((file) => ({ ...file, since: file.since ?? new Date(now).toISOString() }));
  const bytesSince = (time) => gone.reduce((sum, { content, since }) => sum + (since >= time ? content.length : 0), 0);
  const fits = (since) => now - Date.parse(since) <= DAYS_KEPT * DAY && bytesSince(since) <= room;
  const kept = new Set([...new Set(gone.map(({ since }) => since))].filter(fits));
  const replaced = {};
  for (const { path, content, since } of gone.filter(({ since }) => kept.has(since))) {
    mkdirSync(dirname(join(out, path)), { recursive: true });
    writeFileSync(join(out, path), content);
    replaced[path] = since;
  }
  writeFileSync(join(out, 'replaced.json'), `${JSON.stringify(replaced, undefined, 2)}\n`);
}

/** The versions in the folder with their fingerprints. Throws if a version has changed. */
function verified(out) {
  const file = join(out, 'versions.json');
  const listed = new Map(existsSync(file) ? Object.entries(JSON.parse(readFileSync(file, 'utf8'))) : []);
  for (const [name, mark] of listed) {
    if (!existsSync(join(out, name))) throw new Error(`${name} is listed in versions.json, and not there`);
    if (fingerprint(join(out, name)) !== mark) throw new Error(`${name} is not what was published`);
  }
  for (const name of readdirSync(out).filter((each) => VERSION_FOLDER.test(each))) {
    if (!listed.has(name)) throw new Error(`${name} is there, and not listed in versions.json`);
  }
  return listed;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { out, release, 'limit-mb': megabytes } = options({
    out: { type: 'string' },
    release: { type: 'boolean', default: false },
    'limit-mb': { type: 'string', default: String(LIMITS.site / 1e6) },
  });
  const limits = { ...LIMITS, site: Number(megabytes) * 1e6 };
  const dist = join(www, 'dist');
  if (out === undefined || !(limits.site > 0) || !existsSync(join(dist, 'index.html'))) {
    console.error('site.mjs needs --out FOLDER, a number if you give --limit-mb, and a build (npm run build) in www/dist');
    process.exit(2);
  }
  const { version } = JSON.parse(readFileSync(join(www, 'package.json'), 'utf8'));
  try {
    layOut({ dist, out, limits, ...(release ? { release: version } : {}) });
  } catch (error) {
    console.error(error.message);
    process.exit(1);
  }
  say(`${out}: the newest build, latest/ and ${Object.keys(JSON.parse(readFileSync(join(out, 'versions.json'), 'utf8'))).join(', ') || 'no release'}`);
}
