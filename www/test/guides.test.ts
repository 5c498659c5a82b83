// @module-tag tools
import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';

import MOVED from '../docs/moved.json' with { type: 'json' };
import { guideFiles } from '../scripts/build/guides.mjs';
import { galleryFiles } from '../scripts/plugins/exhibits.mjs';

// Checks the guides that every build has. tests/e2e/guides.spec.ts has their search.

const files = await guideFiles();
const pages = new Map([...files].flatMap(([place, content]) => (place.endsWith('.html') ? [[place, String(content)] as const] : [])));
const gallery = galleryFiles() as ReadonlyMap<string, string>;
const isPublic = (path: string): boolean => existsSync(fileURLToPath(new URL(`../public/${path}`, import.meta.url)));
/** Files that are built after the page, and the one that tap.mjs joins. */
const LATER = /^(embed\/|examples\/tabs\/index\.html$|kvraft-(lab|wasm)\.tgz$|kvraft-tap\.go$)/;

describe.each([...pages.keys()])('%s', (place) => {
  const page = pages.get(place) ?? '';

  it('has no broken links', () => {
    for (const [, link = ''] of page.matchAll(/\s(?:href|src)="([^"]+)"/g)) {
      if (/^https?:/.test(link)) continue;
      const [, path = '', query = '', fragment] = /^([^?#]*)\??([^#]*)#?(.*)$/.exec(link.replaceAll('&amp;', '&')) ?? [];
      const target = path === '' ? place : posix.join(posix.dirname(place), path);
      const scenario = new URLSearchParams(query).get('scenario');
      if (scenario !== null) expect([link, gallery.has(`scenarios/${scenario}.json`)]).toEqual([link, true]);
      const isThere = target === 'index.html' || files.has(target) || isPublic(target) || LATER.test(target);
      expect([link, isThere]).toEqual([link, true]);
      if (fragment && pages.has(target)) expect([link, pages.get(target)?.includes(` id="${decodeURI(fragment)}"`)]).toEqual([link, true]);
    }
  });

  it('shows no syntax of Markdown', () => {
    const text = page.replaceAll(/<(pre|code)\b[\s\S]*?<\/\1>/g, '');
    expect(text).not.toMatch(/\]\(|\*\*|^\| /m);
  });
});

it('contains the parts of other files that the guides include', () => {
  expect(pages.get('docs/en/engineers.html')).toContain('pub fn turn(');
  expect(pages.get('docs/en/state-machine.html')).toContain('fn any_transfer(');
});

it.each(['en', 'zh-CN'])('every guide lists all guides by task, and leads back to the page: %s', (language) => {
  const guides = [...pages].filter(([, page]) => page.includes('<main>'));
  const names = guides.flatMap(([place]) => /^docs\/en\/(?!index|search)(.*)/.exec(place)?.[1] ?? []);
  for (const [place, page] of guides) {
    if (!place.startsWith(`docs/${language}/`)) continue;
    const list = /<nav class="guides".*?<\/nav>/s.exec(page)?.[0] ?? '';
    const listed = [...list.matchAll(/href="(?:\.\.\/en\/)?(.*?)"/g)].map(([, name]) => name);
    expect([place, listed.sort()]).toEqual([place, names.sort()]);
    expect(list.match(/class="caption"/g)).toHaveLength(7);
    expect(page).toMatch(/<header>\s*<a class="home" href="\.\.\/\.\.\/index\.html/);
  }
  expect(files.get('docs/guides.css')).toMatch(/:root \{\s+color-scheme: light dark;\s+--paper: /);
});

it.each(['en', 'zh-CN'] as const)('each earlier address leads to a guide and its chapter: %s', (language) => {
  const pageOf = (name = '') => pages.get(posix.join('docs', language, name)) ?? '';
  const earlier = Object.keys(MOVED[language]);
  expect(earlier.length).toBeGreaterThan(10);
  for (const old of earlier) {
    const [name, chapter] = old.split('#');
    let now = '';
    const location = { hash: encodeURI(chapter === undefined ? '' : `#${chapter}`), replace: (address: string) => (now = address) };
    const moved = / data-moved="(.*?)"/.exec(pageOf(`${name}.html`))?.[1]?.replaceAll('&quot;', '"');
    const document = { currentScript: { dataset: { moved } } };
    runInNewContext(String(files.get('docs/guides.js')), { location, document, addEventListener: () => undefined });
    const [file, id] = now.split('#');
    expect([old, pageOf(file).includes(id === undefined ? '<main' : ` id="${id}"`)]).toEqual([old, true]);
  }
});
