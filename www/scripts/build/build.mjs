// npm --prefix www run build
// Builds www/dist: static files that any web server can serve from any folder. Its folder `embed` contains the element
// <kvraft-lab>.
import { buildEmbed } from './embed.mjs';
import { runNode } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { buildWasm } from './wasm.mjs';

await setUpOrExit(FOR_PAGE);
const built = (await buildWasm()) && (await runNode('vite/bin/vite.js', ['build'])).ok;
if (built) await buildEmbed();
process.exitCode = built ? 0 : 1;
