// The index of the manual's search, by Pagefind. Each section of a guide is a record, so that a result names its section.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { www } from '../run.mjs';
import { guideNames, LANGUAGES } from './guide-sources.mjs';

/** Pagefind's own search forms. The manual has www/docs/site/search.js instead. */
const UNUSED = /-ui\.(js|css)$/;

/** Adds the search to the guides in www/dist. It is no part of `vite build`, which the quickest tests wait for. */
export async function buildSearch() {
  const dist = join(www, 'dist');
  for (const [path, content] of await searchFiles((page) => readFileSync(join(dist, page), 'utf8'))) {
    mkdirSync(dirname(join(dist, path)), { recursive: true });
    writeFileSync(join(dist, path), content);
  }
  return true;
}

/**
 * @param {(path: string) => string} pageOf gives the HTML of a guide, for a path such as `docs/en/page.html`
 * @returns {Promise<[string, Uint8Array][]>} the files of the search, by their paths
 */
export async function searchFiles(pageOf) {
  // Imported late, because the set-up installs it.
  const { close, createIndex } = await import('pagefind');
  try {
    const { index, errors } = await createIndex();
    if (index === undefined) throw new Error(`Pagefind failed: ${errors.join('\n')}`);
    for (const path of LANGUAGES.flatMap((each) => guideNames(each).map((name) => `docs/${each}/${name}.html`))) {
      for (const record of recordsOf(path, pageOf(path))) errors.push(...(await index.addHTMLFile(record)).errors);
    }
    const made = await index.getFiles();
    errors.push(...made.errors);
    if (errors.length > 0) throw new Error(`Pagefind failed: ${errors.join('\n')}`);
    return made.files.flatMap(({ path, content }) =>
      UNUSED.test(path) ? [] : [[`docs/pagefind/${path.replaceAll('\\', '/')}`, content]],
    );
  } finally {
    await close();
  }
}

/**
 * @param {string} path
 * @param {string} page
 */
function recordsOf(path, page) {
  const [, language, file] = path.split('/');
  const sections = (/<main>\n(.*)<\/main>/s.exec(page)?.[1] ?? '').split(/^(?=<h[23] id=)/m);
  const headings = sections.map((section) => /<h\d id="(.*?)".*?>(.*)<\/h\d>/.exec(section) ?? []);
  return sections.map((section, i) => {
    const [, id, heading] = headings[i] ?? [];
    const title = i === 0 ? heading : `${headings[0]?.[2]} › ${heading}`;
    const meta = `<p data-pagefind-meta="title">${title}</p><p data-pagefind-meta="place">${file}#${id}</p>`;
    return {
      url: `${path}#${id}`,
      content: `<html lang="${language}"><body>${meta}<main data-pagefind-body>${section}</main></body></html>`,
    };
  });
}
