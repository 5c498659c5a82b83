// Compares the size of the built page with its limits.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { grouped, say, www } from '../run.mjs';
import { wasmFile } from './wasm.mjs';

// Gzipped bytes that a reader downloads. Raise a limit only with a reason in the commit.
const BUDGET = {
  // All that a first visit fetches before the first input, in the language that needs more.
  firstLoad: 200_000,
  // The part of the core that a first visit runs, and all of it: see first-core.mjs.
  firstCore: 71_000,
  core: 425_000,
  // The core that is fetched only for exploring, shrinking, and a reader's own Raft.
  tools: 885_000,
  // Every script that the page may fetch, including rarely opened views, the service worker and the figure in a frame.
  script: 462_000,
  // The element: the cost of each visit to a page that embeds it, and the size of its single-file builds.
  embedEntry: 13_600,
  // With all scenarios, because bundlers do not copy their folder.
  embedScript: 247_000,
  embedWasm: 425_000,
  standalone: 675_000,
};

/** The gzipped bytes of a first visit with the texts in the file of this name. first-picture.spec.ts shows that these suffice. */
function firstLoad(texts) {
  const folder = join(www, 'dist', 'assets');
  const starts = new RegExp(`^(index-.*js$|kvraft_first|kvraft_wasm-|open-panels|painter|${texts})`);
  const names = new Set(['../index.html', '../icon.svg', '../manifest.webmanifest', ...readdirSync(folder).filter((name) => starts.test(name))]);
  let bytes = 0;
  for (const name of names) {
    const file = readFileSync(join(folder, name));
    bytes += gzipSync(file, { level: 9 }).length;
    for (const [, imported] of String(file).matchAll(/(?:from|import)"\.\/([^"]+)"/g)) names.add(imported);
  }
  return bytes;
}

/** The element's script and its static imports. */
function embedEntry() {
  const folder = join(www, 'dist', 'embed');
  const main = join(folder, 'kvraft-lab.js');
  const text = readFileSync(main, 'utf8');
  return [main, ...[...text.matchAll(/from"(\.[^"]+)"/g)].map(([, name]) => join(folder, name))];
}

/**
 * One line for each file that is too large or should not exist.
 * @returns {string[]}
 */
export function checkSize() {
  const wrong = [];
  const object = (line) => {
    say(line);
    wrong.push(line);
  };
  const files = readdirSync(join(www, 'dist'), { recursive: true, encoding: 'utf8' })
    .map((name) => ({ name, path: join(www, 'dist', name) }))
    .filter(({ path }) => statSync(path).isFile());
  const total = { firstCore: 0, core: 0, tools: 0, script: 0, embedEntry: 0, embedScript: 0, embedWasm: 0, standalone: 0 };
  total.firstLoad = Math.max(firstLoad('english'), firstLoad('zh-cn-first'));
  const entry = embedEntry();
  for (const { name, path } of files) {
    const bytes = readFileSync(path);
    const zipped = gzipSync(bytes).length;
    say(`${name}: ${grouped(bytes.length)} bytes, ${grouped(zipped)} gzipped`);
    if (name.startsWith('embed')) {
      if (/standalone|anywidget\.mjs/.test(name)) total.standalone = Math.max(total.standalone, zipped);
      else if (name.endsWith('.wasm')) total.embedWasm += zipped;
      else if (name.endsWith('.js')) total.embedScript += zipped;
      if (entry.includes(path)) total.embedEntry += zipped;
      continue;
    }
    if (name.endsWith('.wasm')) total[/kvraft_tools/.test(name) ? 'tools' : /kvraft_first/.test(name) ? 'firstCore' : 'core'] += zipped;
    if (name.endsWith('.js')) total.script += zipped;
  }
  // If a wasm were inlined into a script, its own file would be missing.
  const apart = total.firstCore > 0 && total.core > 0 && total.embedWasm > 0 && total.embedEntry > 0;
  if (!apart) object('there is no .wasm file in www/dist');
  for (const [kind, limit] of Object.entries(BUDGET)) {
    const tell = total[kind] <= limit ? say : object;
    tell(`${kind}: ${grouped(total[kind])} of ${grouped(limit)} gzipped bytes`);
  }
  // A missing C library function appears as an import from "env".
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(readFileSync(wasmFile)));
  const foreign = imports.filter(({ module }) => module === 'env');
  for (const { name } of foreign) object(`the wasm wants ${name} from "env"`);
  return wrong;
}
