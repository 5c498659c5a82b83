// npm --prefix www run build
// Builds www/dist: static files that any web server can serve from any folder. Its folder `embed` contains the element
// <kvraft-lab>; the archives of that element and of the bindings are at its top.
import { layOutBindings, packBindings } from './bindings.mjs';
import { buildEmbed } from './embed.mjs';
import { buildExample } from './example.mjs';
import { runNode } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { buildServer, buildWasm } from './wasm.mjs';

await setUpOrExit(FOR_PAGE);
const modules = await Promise.all([buildWasm(), buildServer()]);
const built = !modules.includes(false) && (await runNode('vite/bin/vite.js', ['build'])).ok;
if (built) layOutBindings();
if (built) await Promise.all([buildEmbed(), packBindings(), buildExample()]);
process.exitCode = built ? 0 : 1;
