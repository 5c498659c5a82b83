// The guides of www/docs are written for a reader with a clone. This file makes them the sources of a built site: it
// adds the lines that need a published address, and redirects the links to files.
import { readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';

import { www } from '../run.mjs';
import { ADDRESSES, filled } from './site-url.mjs';

/** @typedef {import('./site-url.mjs').Addresses} Addresses */

export const LANGUAGES = ['en', 'zh-CN'];

/** In a guide, the place of the parts with this name; in www/docs/published, the beginning of such a part. */
const MARK = /^<!-- published: ([\w-]+) -->\n/gm;
/**
 * A link whose title is its address in the site: `[the page](install.md#start-the-page "lab:")`.
 * Only a reader of the Markdown follows its target.
 */
const WITH_ADDRESS = /\[([^[\]]*)\]\([^\s)]+ "(lab|stage|story|site|rust):([^"]*)"\)/g;
/** The same for a picture that is a link. */
const PICTURE_WITH_ADDRESS = /\[(!\[.*\]\(.*\))\]\([^\s)]+ "(lab|stage|story|site|rust):([^"]*)"\)/g;
/** Links that need no such title, because the name of their file gives the address. */
const TO_SCENARIO = /\[([^[\]]*)\]\((?:\.\.\/){3}core\/cli\/gallery\/scenarios\/(?!index\.)([\w/-]+)\.json\)/g;
const TO_LESSON = /\[([^[\]]*)\]\((?:\.\.\/){3}www\/public\/lessons\/[\w-]+\/([\w-]+)\.md\)/g;
const TO_GUIDE = /\]\(((?:\.\.\/en\/)?[\w-]+)\.md(?=[#)])/g;
/** In `index.md`, a bold caption and the list of its guides. */
const GROUP = /^\*\*(.*)\*\*\n\n((?:- \[.*\]\([\w-]+\.md\)\n)+)/gm;
/** The marks of a copy of another file. www/test/markdown.test.ts compares the two. */
const COPY = /^<!-- (?:copy: .*|end of copy) -->\n/gm;
/** A link that leaves the folder of the guides. */
const TO_FILE = /\[([^[\]]*)\]\((\.\.\/\.\.\/[^\s)]*)\)/g;

/** @param {string[]} path below www/docs */
const read = (...path) => readFileSync(join(www, 'docs', ...path), 'utf8').replaceAll('\r\n', '\n');

/**
 * The names of the guides in a language. The last is the catalogue of findings, whose tables www/test/catalogue.test.ts writes.
 * @param {string} language
 */
export function guideNames(language) {
  return [...readdirSync(join(www, 'docs', language)).map((file) => file.replace(/\.md$/, '')), 'catalogue'];
}

/**
 * The text of a guide. In the site, the catalogue is in the same folder as the other guides.
 * @param {string} language
 * @param {string} name
 */
export function guideText(language, name) {
  const catalogue = `generated/catalogue.${language}.md`;
  return name === 'catalogue'
    ? read(catalogue).replaceAll(`](../${language}/`, '](')
    : read(language, `${name}.md`).replaceAll(`](../${catalogue}`, '](catalogue.md');
}

/** @type {(language: string, name: string) => string} */
export const titleOf = (language, name) => /^# (.*)$/m.exec(guideText(language, name))?.[1] ?? name;

/**
 * The guides by task, as `index.md` lists them. The guides that exist only in English are a last group without a caption.
 * @param {string} language
 */
export function guideGroups(language) {
  /** @type {(language: string, name: string) => { language: string, name: string, title: string }} */
  const guide = (its, name) => ({ language: its, name, title: titleOf(its, name) });
  const groups = [...guideText(language, 'index').matchAll(GROUP)].map(([, caption = '', list = '']) => ({
    caption,
    guides: [...list.matchAll(/\(([\w-]+)\.md\)$/gm)].map(([, name = '']) => guide(language, name)),
  }));
  const names = guideNames(language);
  const english = guideNames('en').flatMap((name) => (names.includes(name) ? [] : guide('en', name)));
  return english.length === 0 ? groups : [...groups, { caption: '', guides: english }];
}

/**
 * The Markdown of each guide in a language, by its name.
 * @param {string} language
 * @param {Addresses} addresses
 * @param {boolean} hasReferences whether the references of Rust and TypeScript are beside the guides
 * @returns {Map<string, string>}
 */
export function guideSources(language, addresses = ADDRESSES, hasReferences = false) {
  const parts = publishedParts(language, addresses);
  /** @type {(mark: string, name: string) => string} */
  const part = (_, name) => {
    const text = parts.get(name);
    if (text === undefined) throw new Error(`www/docs/published/${language}.md has no part "${name}"`);
    return text;
  };
  /** @type {(link: string, words: string, target: string) => string} */
  const fileLink = (_, words, target) => {
    const path = posix.join('www/docs', language, target);
    const address = inRepository(path, addresses);
    if (address !== undefined) return `[${words}](${address})`;
    if (words.includes(path)) return words;
    return language === 'en' ? `${words} (\`${path}\`)` : `${words}（\`${path}\`）`;
  };
  /** @type {(link: string, words: string, scheme: string, path: string) => string} */
  const siteLink = (_, words, scheme, path) => {
    const place = placeOf(scheme, path, language);
    if (hasReferences || !/^docs\/(rust|typescript)\//.test(place)) return `[${words}](../../${place})`;
    // Only `npm run docs` builds the references. Other builds link to the published ones, if there is a site.
    return addresses.site === '' ? words : `[${words}](${addresses.site}${place})`;
  };
  const source = (/** @type {string} */ name) =>
    guideText(language, name)
      .replace(MARK, part)
      .replace(COPY, '')
      .replace(GROUP, (group) => (name === 'index' ? `<div class="group">\n\n${group}\n</div>\n` : group))
      .replace(TO_SCENARIO, '[$1](. "story:$2")')
      .replace(TO_LESSON, '[$1](. "lab:?lesson=$2")')
      .replace(TO_FILE, fileLink)
      .replace(PICTURE_WITH_ADDRESS, siteLink)
      .replace(WITH_ADDRESS, siteLink)
      .replace(TO_GUIDE, ']($1.html');
  return new Map(guideNames(language).map((name) => [name, source(name)]));
}

/**
 * The address below the page's folder for a link's title, such as `story:figure-8`.
 * @param {string} scheme
 * @param {string} path
 * @param {string} language
 */
function placeOf(scheme, path, language) {
  const speak = language === 'en' ? '' : `&lang=${language}`;
  if (scheme === 'lab') return `index.html?${path.replace(/^\?/, '')}${speak}`;
  if (scheme === 'stage') return `index.html?${speak.slice(1)}#build&stage=${path}`;
  if (scheme === 'story') return `index.html?scenario=${path}${speak}`;
  return scheme === 'rust' ? `docs/rust/kvraft_core/${path}` : path;
}

/**
 * For each name, the text of those parts whose addresses are known.
 * @param {string} language
 * @param {Addresses} addresses
 * @returns {Map<string, string>}
 */
function publishedParts(language, addresses) {
  const parts = new Map();
  const [, ...pieces] = read('published', `${language}.md`).split(MARK);
  for (let i = 0; i < pieces.length; i += 2) {
    const [name, text = ''] = pieces.slice(i, i + 2);
    parts.set(name, (parts.get(name) ?? '') + (filled(text, addresses) ?? ''));
  }
  return parts;
}

/**
 * The address of a file or folder of the repository, if that is published.
 * @param {string} path
 * @param {Addresses} addresses
 */
function inRepository(path, addresses) {
  return filled(`%REPOSITORY%/blob/HEAD/${path}`, addresses);
}
