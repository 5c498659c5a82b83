// Adds to a built folder: the service worker with the list of files that it caches, and the files that search engines
// and hosts look for. Runs again after the element and the guides are added.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';

import { ADDRESSES, put } from '../build/site-url.mjs';

const source = new URL('./service-worker.js', import.meta.url);

/** Files that the service worker does not cache: they are read online, or not by the page. */
const ONLINE = [/^docs\//, /^embed\/(?!kvraft-lab\.standalone\.js$)/, /^examples\//, /^sw\.js$/, /^404\.html$/, /^robots\.txt$/, /^sitemap\.xml$/, /^og\.png$/, /\.tgz$/];

/** Files that are cached at their first use: the tools, the answers, the lab's tests, the editor, the tap, the search's texts, the samples, the icons for installing, and the script of Share's HTML file. */
const ON_DEMAND = /^assets\/(kvraft_tools|kvraft_tools_bg|kvraft_answers_bg|kvraft_course|kvraft_course_bg|(course|history)\.worker|tests-host|tests-figure|editor|sandbox-script)-|^embed\/|\.go$|^search\.json$|^(sample|icon)-/;

/** The files that the service worker caches at a first visit. */
export function cachedAtOnce(folder) {
  return cached(folder).filter((path) => !ON_DEMAND.test(path));
}

function cached(folder) {
  return filesBelow(folder).filter((path) => !ONLINE.some((pattern) => pattern.test(path)));
}

/** Files below a folder, with forward slashes, in a fixed order. */
export function filesBelow(folder) {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isFile())
    .map((name) => name.split(sep).join('/'))
    .sort();
}

export function sha256(bytes) {
  return createHash('sha256').update(bytes).digest('hex');
}

/** Writes sw.js for the current files of the folder. */
export function writeWorker(folder) {
  const kept = cached(folder);
  const files = Object.fromEntries(kept.map((path) => [path, sha256(readFileSync(join(folder, path)))]));
  const version = sha256(JSON.stringify(files)).slice(0, 16);
  const head = `const VERSION = '${version}';\nconst FILES = ${JSON.stringify(files, undefined, 1)};\nconst ON_DEMAND = ${ON_DEMAND};\n`;
  writeFileSync(join(folder, 'sw.js'), head + readFileSync(source, 'utf8'));
}

/** Writes robots.txt, 404.html and, if the site's address is known, sitemap.xml with the page and each guide. */
export function writeMaps(folder, addresses = ADDRESSES) {
  const lost = readFileSync(new URL('./404.html', import.meta.url), 'utf8');
  writeFileSync(join(folder, '404.html'), put(lost, addresses));
  writeFileSync(join(folder, 'robots.txt'), put('User-agent: *\nAllow: /\nSitemap: %SITE%sitemap.xml\n', addresses));
  if (addresses.site === '') return;
  const pages = filesBelow(folder).filter((path) => path === 'index.html' || isGuide(path));
  const address = (path) => addresses.site + path.replace(/(^|\/)index\.html$/, '$1');
  const urls = pages.map((path) => `  <url><loc>${address(path)}</loc></url>\n`);
  const map = '<?xml version="1.0" encoding="UTF-8"?>\n'
    + `<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${urls.join('')}</urlset>\n`;
  writeFileSync(join(folder, 'sitemap.xml'), map);
}

function isGuide(path) {
  return /^docs\/.*\.html$/.test(path) && !/\/(search|rust)/.test(path);
}

/** @returns {import('vite').Plugin} */
export function offline() {
  let folder = '';
  return {
    name: 'offline',
    apply: 'build',
    configResolved(config) {
      folder = join(config.root, config.build.outDir);
    },
    // Runs after everything is written, including the files of public/. Vite also calls it after a failure, which it
    // must not hide.
    closeBundle(error) {
      if (error !== undefined || !existsSync(folder)) return;
      writeMaps(folder);
      writeWorker(folder);
    },
  };
}
