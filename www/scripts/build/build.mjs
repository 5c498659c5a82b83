// npm --prefix www run build
// Builds www/dist: static files that any web server can serve from any folder. Its folder `embed` contains the element
// <kvraft-lab>; the archives of that element and of the bindings are at its top.
import { step } from '../progress.mjs';
import { runNode, say, spoken } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { layOutBindings, packBindings } from './bindings.mjs';
import { buildEmbed } from './embed.mjs';
import { buildExample } from './example.mjs';
import { buildSearch } from './guide-search.mjs';
import { buildAnswers, buildCore, buildCourse, buildServer, buildTools } from './wasm.mjs';

/** @param {Promise<boolean>[]} steps */
async function all(...steps) {
  return !(await Promise.all(steps)).includes(false);
}

/** Cargo compiles one module at a time, and wasm-opt runs beside the next. So the order is that of wasm-opt's times. */
function modules() {
  return all(
    step('core .wasm', buildCore),
    step('tools .wasm', buildTools),
    step('course .wasm', buildCourse),
    step('answers .wasm', buildAnswers),
    step('server .wasm', buildServer),
  );
}

async function buildPage() {
  return (await runNode('vite/bin/vite.js', ['build'])).ok;
}

function buildBindings() {
  layOutBindings();
  return packBindings();
}

const began = Date.now();
await setUpOrExit(FOR_PAGE);
say('Building www/dist. The .wasm files take most of the time …');
const built =
  (await modules()) &&
  (await step('page', buildPage)) &&
  (await all(step('bindings', buildBindings), step('element', buildEmbed), step('example', buildExample), step('search', buildSearch)));
say(built ? `Built www/dist in ${spoken(Date.now() - began)}.` : 'The build failed: see the output above.');
process.exitCode = built ? 0 : 1;
