// npm --prefix www run figures -- FOLDER
// Builds only what figures in course notes need, and writes it into FOLDER, with a sample page.
import { accessSync, constants, existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import { step } from '../progress.mjs';
import { root, say, SetupError, spoken, www } from '../run.mjs';
import { FOR_PAGE, setUpOrExit } from '../setup.mjs';
import { elementFiles } from './embed.mjs';
import { takenNames, writeOwnFiles } from './own-files.mjs';
import { buildAnswers, buildCore, buildCourse } from './wasm.mjs';

const USAGE = 'Name one folder for the files, such as: npm --prefix www run figures -- ../notes/kvraft';
const SAMPLE = 'sample.html';

/**
 * Refuses before the build what would fail after it.
 * @param {string} folder
 */
function checkWritable(folder) {
  let nearest = folder;
  while (!existsSync(nearest) && nearest !== dirname(nearest)) nearest = dirname(nearest);
  try {
    accessSync(nearest, constants.W_OK);
  } catch {
    throw new SetupError(`${nearest} cannot be written. ${USAGE}`);
  }
  if (!statSync(nearest).isDirectory()) throw new SetupError(`${nearest} is a file. ${USAGE}`);
}

/**
 * Writes the element that is built, and the sample page unless the teacher has a file of that name.
 * @param {string} folder
 * @param {ReadonlyMap<string, string | Uint8Array>} element
 * @returns {boolean} whether the sample page was written
 */
export function writeFigures(folder, element) {
  const files = new Map(element).set(SAMPLE, readFileSync(join(www, 'examples', 'figures', SAMPLE)));
  for (const name of ['LICENSE-APACHE', 'LICENSE-MIT'])
    files.set(`kvraft-lab.${name}.txt`, readFileSync(join(root, name)));
  const taken = takenNames(folder, files);
  const needed = taken.filter((name) => name !== SAMPLE);
  if (needed.length > 0) {
    const names = `${needed.slice(0, 3).join(', ')}${needed.length > 3 ? ' and others' : ''}`;
    throw new SetupError(
      `Nothing was written, because ${folder} has files that this command has not made: ${names}. Name another folder, or move them.`,
    );
  }
  if (taken.includes(SAMPLE)) files.delete(SAMPLE);
  writeOwnFiles(folder, files);
  return files.has(SAMPLE);
}

/** @param {string[]} args */
async function main([name, ...others]) {
  if (name === undefined || name === '' || name.startsWith('-') || others.length > 0) throw new SetupError(USAGE);
  const began = Date.now();
  // npm runs this in www, and says where it was called.
  const folder = resolve(process.env.INIT_CWD ?? '.', name);
  checkWritable(folder);
  await setUpOrExit(FOR_PAGE);
  say('Building the figures’ files. The .wasm files take most of the time …');
  let element = new Map();
  const modules = await Promise.all([
    step('core .wasm', buildCore),
    step('course .wasm', buildCourse),
    step('answers .wasm', buildAnswers),
  ]);
  if (modules.includes(false) || !(await step('element', async () => (element = await elementFiles())))) {
    throw new SetupError('The build failed: see the output above.');
  }
  const hasSample = writeFigures(folder, element);
  say(`Wrote ${folder} in ${spoken(Date.now() - began)}.`);
  say(hasSample ? `Open ${join(folder, SAMPLE)} in a browser.` : `Your own ${SAMPLE} there is unchanged.`);
  say(
    `Notes beside that folder need this line:\n<script defer src="${encodeURIComponent(basename(folder))}/kvraft-lab.auto.js"></script>`,
  );
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  try {
    await main(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(error.message);
    process.exitCode = 1;
  }
}
