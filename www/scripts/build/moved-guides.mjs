// Leads from the earlier addresses of guides and chapters, which www/docs/moved.json lists, to today's.
import { readFileSync } from 'node:fs';

/** @type {Record<string, Record<string, string>>} for each language, `guide` or `guide#chapter` and where it is now */
export const MOVED = JSON.parse(readFileSync(new URL('../../docs/moved.json', import.meta.url), 'utf8'));

/** @param {string} place */
const addressOf = (place) => place.replace(/#|$/, '.html$&');

/**
 * The script for the head of a guide; empty if nothing has left it.
 * @param {string} language
 * @param {string} name
 */
export function forwarding(language, name) {
  const moves = Object.entries(MOVED[language] ?? {}).filter(([old]) => old.split('#')[0] === name);
  const table = JSON.stringify(Object.fromEntries(moves.map(([old, now]) => [old.slice(name.length), addressOf(now)])));
  const script = `{ const moved = ${table}, now = moved[decodeURI(location.hash)] ?? moved['']; if (now) location.replace(now); }`;
  return moves.length === 0 ? '' : `<script>${script}</script>`;
}

/** A page for each guide that is gone, by its path below the page's folder. */
export function redirects() {
  /** @type {Map<string, string>} */
  const pages = new Map();
  for (const [language, moves] of Object.entries(MOVED)) {
    for (const [name, now] of Object.entries(moves).filter(([old]) => !old.includes('#'))) {
      const address = addressOf(now);
      pages.set(
        `docs/${language}/${name}.html`,
        `<!doctype html><html lang="${language}"><meta charset="utf-8"><title>KVRaft Lab</title>` +
          `<link rel="canonical" href="${address}">${forwarding(language, name)}<a href="${address}">${address}</a>\n`,
      );
    }
  }
  return pages;
}
