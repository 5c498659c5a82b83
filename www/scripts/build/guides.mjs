// Builds the manual with Eleventy, from the guides of guide-sources.mjs and the templates in www/docs/site. All its
// links are relative, so it works in any folder of any host.
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

import { filesBelow } from '../plugins/offline.mjs';
import { www } from '../run.mjs';
import { guideGroups, guideNames, guideSources, LANGUAGES, titleOf } from './guide-sources.mjs';
import { ADDRESSES } from './site-url.mjs';

/**
 * @typedef {object} Build
 * @property {string} [element] the URL of the figures' script
 * @property {import('./site-url.mjs').Addresses} [addresses]
 * @property {boolean} [hasReferences] whether the references of Rust and TypeScript are beside the guides
 */

/** @param {string[]} path below www */
const read = (...path) => readFileSync(join(www, ...path), 'utf8').replaceAll('\r\n', '\n');
/** @param {string} name */
const ofSite = (name) => read('docs', 'site', name);
/** @param {string} heading gets the anchor that GitHub gives it */
const slugify = (heading) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/**
 * All files of the manual except its search index, by their paths below the page's folder.
 * @param {Build} [build]
 * @returns {Promise<Map<string, string | Uint8Array>>}
 */
export async function guideFiles(build) {
  /** @type {Map<string, string | Uint8Array>} */
  const files = new Map(await guidePages(build));
  for (const name of ['guides.js', 'search.js']) files.set(`docs/${name}`, ofSite(name));
  // The page's tokens, for a document instead of an element.
  const tokens = /css`([^`]*)`/.exec(read('src', 'ui', 'tokens.ts'))?.[1] ?? '';
  files.set('docs/guides.css', tokens.replaceAll(/:host(?:\((.*)\))? \{/g, ':root$1 {') + ofSite('guides.css'));
  for (const path of filesBelow(join(www, 'docs', 'pictures'))) {
    files.set(`docs/pictures/${path}`, readFileSync(join(www, 'docs', 'pictures', path)));
  }
  return files;
}

/**
 * The HTML of all pages, by their paths below the page's folder.
 * @param {Build} [build]
 * @returns {Promise<Map<string, string>>}
 */
export async function guidePages(build = {}) {
  // Imported late, because the set-up installs them.
  const { Eleventy } = await import('@11ty/eleventy');
  const { default: anchors } = await import('markdown-it-anchor');
  const headings = { slugify, tabIndex: false, permalink: anchors.permalink.headerLink({ class: 'anchor' }) };
  const eleventy = new Eleventy(relative('.', join(www, 'docs', 'site')), undefined, {
    configPath: false,
    quietMode: true,
    config(config) {
      config.amendLibrary('md', (markdown) => markdown.use(anchors, headings));
      configure(config, build);
    },
  });
  const pages = await eleventy.toJSON();
  return new Map(pages.map(({ url, content }) => [`docs${url.replace(/\/$/, '/index.html')}`, content]));
}

/**
 * @param {import('@11ty/eleventy').Config} config
 * @param {Build} build
 */
function configure(config, { element = '../../embed/kvraft-lab.js', addresses = ADDRESSES, hasReferences = false }) {
  const moved = movedGuides();
  const data = {
    element,
    moved,
    site: addresses.site,
    translations: JSON.parse(ofSite('translations.json')),
    names: Object.fromEntries(LANGUAGES.map((language) => [language, guideNames(language)])),
    groups: Object.fromEntries(LANGUAGES.map((language) => [language, guideGroups(language)])),
  };
  for (const [name, value] of Object.entries(data)) config.addGlobalData(name, value);
  config.setIncludesDirectory('.');
  config.ignores.add('**/{layout,search,moved}.njk');
  config.addFilter('chapters', (html) =>
    [...html.matchAll(/^<h2 id="(.*?)"><a .*?>(.*)<\/a><\/h2>$/gm)].map(([, id, title]) => ({ id, title })),
  );

  const start = '<!doctype html><meta http-equiv="refresh" content="0; url=en/index.html">\n';
  config.addTemplate('start.njk', start, { permalink: 'index.html' });
  for (const language of LANGUAGES) {
    /** @type {(name: string, ending: string, text: string, more?: object) => void} */
    const add = (name, ending, text, more) =>
      config.addTemplate(`${language}/${name}.${ending}`, text, {
        language,
        name,
        permalink: `${language}/${name}.html`,
        ...more,
      });
    for (const [name, text] of guideSources(language, addresses, hasReferences)) {
      add(name, 'md', text, { layout: 'layout.njk', title: titleOf(language, name), templateEngineOverride: 'md' });
    }
    add('search', 'njk', ofSite('search.njk'), { layout: 'layout.njk' });
    for (const [name, moves] of Object.entries(moved[language] ?? {})) {
      if ('' in moves) add(name, 'njk', ofSite('moved.njk'));
    }
  }
}

/**
 * www/docs/moved.json, by language, guide and fragment: `en`, `hunt` and `#faults` give `hunt-reference.html#faults`.
 * The fragment '' means that the guide is gone.
 */
function movedGuides() {
  /** @type {Record<string, Record<string, Record<string, string>>>} */
  const moved = {};
  for (const [language, moves] of Object.entries(JSON.parse(read('docs', 'moved.json')))) {
    for (const [old, now] of Object.entries(moves)) {
      const name = old.replace(/#.*/, '');
      ((moved[language] ??= {})[name] ??= {})[old.slice(name.length)] = now.replace(/#|$/, '.html$&');
    }
  }
  return moved;
}
