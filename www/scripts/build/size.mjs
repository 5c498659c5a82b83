// Compares the size of the built page with its limits.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { cachedAtOnce } from '../plugins/offline.mjs';
import { grouped, say, www } from '../run.mjs';
import { serverFile, serverScript, wasmFile } from './wasm.mjs';

// Gzipped bytes that a reader waits for. Each limit leaves about a tenth of room. tests/e2e/ways-in.spec.ts says which
// modules each way in needs, and has the limits of its other files.
const LIMITS = {
  // All that a first visit and then the service worker fetch.
  firstVisit: 1_590_000,
  // The page's core.
  core: 460_000,
  // The module with the answers about typed logs and histories.
  answers: 275_000,
  // The module with the lab's tests.
  course: 260_000,
  // The module with the tools.
  tools: 1_840_000,
  // The element in one file, with its core, the answers, and all scenarios and lessons.
  element: 1_315_000,
  // All that a program loads for `kvraft-wasm/server`.
  server: 150_000,
};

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
  const total = { firstVisit: 0, core: 0, element: 0, tools: 0, answers: 0, course: 0, script: 0, embedEntry: 0, embedScript: 0, embedWasm: 0 };
  for (const name of ['sw.js', ...cachedAtOnce(join(www, 'dist'))]) total.firstVisit += gzipSync(readFileSync(join(www, 'dist', name)), { level: 9 }).length;
  total.server = [serverFile, serverScript].reduce((sum, file) => sum + gzipSync(readFileSync(file)).length, 0);
  const entry = embedEntry();
  for (const { name, path } of files) {
    const bytes = readFileSync(path);
    const zipped = gzipSync(bytes).length;
    say(`${name}: ${grouped(bytes.length)} bytes, ${grouped(zipped)} gzipped`);
    if (name.startsWith('examples')) continue;
    if (name.startsWith('embed')) {
      if (/standalone|anywidget\.mjs/.test(name)) total.element = Math.max(total.element, zipped);
      else if (name.endsWith('.wasm')) total.embedWasm += zipped;
      else if (name.endsWith('.js')) total.embedScript += zipped;
      if (entry.includes(path)) total.embedEntry += zipped;
      continue;
    }
    if (name.endsWith('.wasm')) total[/kvraft_(tools|answers|course)/.exec(name)?.[1] ?? 'core'] += zipped;
    if (name.endsWith('.js')) total.script += zipped;
  }
  // If a wasm were inlined into a script, its own file would be missing.
  const apart = total.core > 0 && total.embedWasm > 0 && total.embedEntry > 0;
  if (!apart) object('there is no .wasm file in www/dist');
  for (const [kind, bytes] of Object.entries(total)) {
    const limit = LIMITS[kind];
    if (limit === undefined) say(`${kind}: ${grouped(bytes)} gzipped bytes`);
    else (bytes <= limit ? say : object)(`${kind}: ${grouped(bytes)} of ${grouped(limit)} gzipped bytes`);
  }
  // A missing C library function appears as an import from "env".
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(readFileSync(wasmFile)));
  const foreign = imports.filter(({ module }) => module === 'env');
  for (const { name } of foreign) object(`the wasm wants ${name} from "env"`);
  return wrong;
}
