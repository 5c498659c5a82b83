/** The element as a module: a single script tag; everything else is beside it and fetched on demand. */
import { bundledChallenges, bundledLessons } from './bundled-lessons.ts';
import { define, KvraftLab } from './element.ts';
import { hostedPage } from './hosted-page.ts';
import { renewIfOutdated } from './outdated-entry.ts';

/** Inserted by the build. */
declare const KVRAFT_SCENARIOS_HASH: string;

/** A constant, because bundlers would treat a folder in `new URL(…)` as a file. */
const FOLDER = `./scenarios/?${KVRAFT_SCENARIOS_HASH}`;

define({
  figure: () => import('./figure.ts'),
  scenarios: new URL(FOLDER, import.meta.url),
  // Bundlers copy the scripts and the core, but not the folder.
  bundled: async () => (await import('virtual:kvraft-scenarios')).scenarios,
  lessons: bundledLessons,
  challenges: bundledChallenges,
  page: hostedPage(import.meta.url),
});
renewIfOutdated(import.meta.url);

export { KvraftLab };
