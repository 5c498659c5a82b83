// npm --prefix www run docs
// Adds the references of the core (rustdoc) and of the element (TypeDoc) to www/dist/docs, and links the guides to
// them. Build the page first. Every link of the guides is checked: a missing page or anchor is an error.
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import { copy, remove } from '../files.mjs';
import { targetFolder } from '../cargo.mjs';
import { buildSearch } from './guide-search.mjs';
import { LANGUAGES } from './guide-sources.mjs';
import { guideFiles } from './guides.mjs';
import { changedByJekyll, renameMarkdown } from './jekyll.mjs';
import { filesBelow, writeMaps, writeWorker } from '../plugins/offline.mjs';
import { root, run, runNode, say, spoken, www } from '../run.mjs';
import { SetupError } from '../setup.mjs';

const dist = join(www, 'dist');
const out = join(dist, 'docs');
const CRATES = ['kvraft_engine', 'kvraft_sim', 'kvraft_debugger', 'kvraft_core'];

export async function buildGuides() {
  if (!existsSync(join(dist, 'embed', 'kvraft-lab.js'))) throw new SetupError('the guides need the page: npm --prefix www run build');
  const began = Date.now();
  remove(out);
  mkdirSync(out, { recursive: true });
  await rustReference();
  await typescriptReference();
  for (const [path, content] of await guideFiles({ hasReferences: true })) {
    mkdirSync(dirname(join(dist, path)), { recursive: true });
    writeFileSync(join(dist, path), content);
  }
  await buildSearch();
  const broken = brokenLinks();
  if (broken.length > 0) throw new SetupError(`These links lead nowhere:\n${broken.join('\n')}`);
  const changed = changedByJekyll(dist);
  if (changed.length > 0) throw new SetupError(`A host with Jekyll would leave out or change these files:\n${changed.join('\n')}`);
  writeMaps(dist);
  writeWorker(dist);
  say(`www/dist/docs: the guides in ${LANGUAGES.join(' and ')}, and the references, in ${spoken(Date.now() - began)}`);
}

async function rustReference() {
  // With this feature, the core's dependencies include the three crates that have its sources.
  await must('cargo', ['doc', '--quiet', '--package', 'kvraft-core', '--features', 'json']);
  const made = join(targetFolder(), 'doc');
  // The folder may also contain the documentation of other crates: leave out their pages.
  for (const name of readdirSync(made)) {
    const theirs = existsSync(join(made, name, 'all.html')) && !CRATES.includes(name);
    if (!theirs && name !== 'src' && !name.startsWith('.')) copy(join(made, name), join(out, 'rust', name));
  }
  for (const name of CRATES) copy(join(made, 'src', name), join(out, 'rust', 'src', name));
  // Only the page of a trait loads the list of its implementations, and other crates have no pages here.
  const lists = join(out, 'rust', 'trait.impl');
  for (const name of readdirSync(lists)) if (!CRATES.includes(name)) remove(join(lists, name));
  renameMarkdown(join(out, 'rust'));
}

async function typescriptReference() {
  const args = [
    '--entryPoints', join(dist, 'embed', 'kvraft-lab.d.ts'), '--tsconfig', join(www, 'docs', 'tsconfig.json'),
    '--out', join(out, 'typescript'), '--name', '<kvraft-lab>', '--readme', 'none', '--hideGenerator', '--disableSources',
    '--githubPages', 'false', '--treatWarningsAsErrors', '--logLevel', 'Warn',
  ];
  const { ok, output } = await runNode('typedoc/bin/typedoc', args, { quiet: true });
  if (!ok) throw new SetupError(`${output}\nTypeDoc failed`);
}

/** The addresses in the tags of a page. A tag that a code sample shows is text, and begins with `&lt;`. */
function linksOf(/** @type {string} */ html) {
  return [...html.matchAll(/<[a-z][^>]*>/g)].flatMap(([tag]) => [...tag.matchAll(/\s(?:href|src)="([^"]+)"/g)].map(([, link]) => link));
}

/** Links in the guides to a missing file or anchor. Links to other hosts are not checked. */
function brokenLinks() {
  const broken = [];
  const places = new Map();
  const idsOf = (file) => {
    if (!places.has(file)) places.set(file, new Set([...readFileSync(file, 'utf8').matchAll(/\sid="([^"]*)"/g)].map(([, id]) => id)));
    return places.get(file);
  };
  for (const page of LANGUAGES.flatMap((language) => filesBelow(join(out, language)).map((path) => join(out, language, path)))) {
    if (!page.endsWith('.html')) continue;
    for (const link of linksOf(readFileSync(page, 'utf8'))) {
      if (/^[a-z]+:/.test(link)) continue;
      const [path, fragment] = link.replaceAll('&amp;', '&').split('#');
      const file = path === '' ? page : resolve(dirname(page), decodeURI(path.split('?')[0]));
      if (!existsSync(file)) broken.push(`${page}: ${link}`);
      // In the page itself, a fragment is an address and no id.
      else if (fragment && file !== join(dist, 'index.html') && file.endsWith('.html') && !idsOf(file).has(decodeURIComponent(fragment))) broken.push(`${page}: ${link}`);
    }
  }
  return broken;
}

async function must(program, args, settings = {}) {
  const { ok, output } = await run(program, args, { quiet: true, ...settings });
  if (!ok) throw new SetupError(`${output.trimEnd().split('\n').slice(-40).join('\n')}\n\nThis failed: ${[program, ...args].join(' ')}`);
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  try {
    await buildGuides();
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(error.message);
    process.exit(1);
  }
}
