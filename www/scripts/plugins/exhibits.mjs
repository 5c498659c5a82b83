// The scenarios and challenges are stored with the command-line tool, which embeds them. The page serves the same
// files, and a list that describes the scenarios of the bugs.
import { readFileSync, readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('../../../core/cli/gallery/', import.meta.url));
const BUGS = 'scenarios/bugs/';
/** The address of these files, whatever the folder of the page. */
const PLACE = /\/((?:scenarios|challenges)\/.+)$/;

/** All served files: their paths below the page's folder, and their texts. */
export function galleryFiles() {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.json'));
  const places = names.map((name) => name.split(sep).join('/')).sort();
  const files = new Map(places.map((place) => [place, readFileSync(join(folder, place), 'utf8')]));
  const bugs = places.filter((place) => place.startsWith(BUGS));
  return files.set(`${BUGS}index.json`, JSON.stringify(bugs.map((place) => entryOf(JSON.parse(files.get(place))))));
}

/** The files of a folder, by their names within it. */
function filesIn(place) {
  const files = [...galleryFiles()].filter(([name]) => name.startsWith(place));
  return new Map(files.map(([name, text]) => [name.slice(place.length), text]));
}

/** All scenarios, including those of the bugs: `figure-8.json`, `bugs/vote-twice.json`. */
export const scenarioFiles = () => filesIn('scenarios/');

export const challengeFiles = () => filesIn('challenges/');

/** The scenarios of the bugs only: `vote-twice.json`. */
export const exhibitFiles = () => filesIn(BUGS);

/** A scenario's entry in the list. Its judge is the one whose violation the scenario expects. */
function entryOf(scenario) {
  const { id, title, caption, source, expect } = scenario;
  const judge = expect.map(({ that }) => that?.violation).find((word) => word !== undefined);
  return { id, title, caption, source, judge };
}

/** @returns {import('vite').Plugin} */
export function exhibits() {
  return {
    name: 'exhibits',
    generateBundle() {
      for (const [fileName, source] of galleryFiles()) this.emitFile({ type: 'asset', fileName, source });
    },
    configureServer(server) {
      server.middlewares.use((request, response, next) => {
        const { pathname } = new URL(request.url ?? '/', 'http://localhost');
        const text = galleryFiles().get(PLACE.exec(pathname)?.[1]);
        if (text === undefined) next();
        else response.setHeader('content-type', 'application/json').end(text);
      });
    },
  };
}
