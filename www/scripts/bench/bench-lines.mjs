// node www/scripts/bench/bench-lines.mjs [--command=kvraft-lab] [--only=REGEXP] [--keep=FOLDER] [--site=www/dist]
// Hunts each planted bug, and prints the rank of its right line among the places of its explanation. A name begins with
// raft, kvraft or js. The folder keeps programs, traces and labels.json; a bug that it has is not hunted again.
// --labels=FILE scores that set instead. With --replay, its Go programs are first traced again, into the folder.
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { options, root, say } from '../run.mjs';
import { builtCommand } from '../test/go.mjs';
import { goBugs, replayed } from './lines/go.mjs';
import { scriptBugs } from './lines/javascript.mjs';
import { readLabels, writeLabels } from './lines/labels.mjs';
import { score, summary } from './lines/score.mjs';

/** @import { Label } from './lines/labels.mjs' */

const given =
  /** @type {{ command?: string, only: string, keep: string, site?: string, labels?: string, replay?: boolean }} */ (
    options({
      command: { type: 'string' },
      only: { type: 'string', default: '' },
      keep: { type: 'string', default: join(root, 'target', 'lines') },
      site: { type: 'string' },
      labels: { type: 'string' },
      replay: { type: 'boolean' },
    })
  );
const keptFile = resolve(given.keep, 'labels.json');
if (given.replay && resolve(given.labels ?? keptFile) === keptFile) {
  console.error('--replay needs --labels, and another folder for --keep.');
  process.exit(2);
}
const command = resolve(given.command ?? (await builtCommand()));
const kept = existsSync(keptFile) ? readLabels(keptFile) : [];
const bugs =
  given.labels === undefined ? [...goBugs(command), ...scriptBugs(command, given.site)] : readLabels(given.labels);

const scores = [];
for (const bug of bugs.filter(({ name }) => new RegExp(given.only).test(name))) {
  const label = await labelOf(bug);
  if (label !== undefined) scores.push(score(command, label));
  say(`${bug.name.padEnd(42)} ${label === undefined ? 'not found' : scores.at(-1)?.text}`);
}
say(`\n${summary(scores)}`);

/** @param {(typeof bugs)[number]} bug */
function labelOf(bug) {
  if ('hunt' in bug) return kept.find(({ name }) => name === bug.name) ?? keep(bug.name, bug.hunt);
  return given.replay ? keep(bug.name, (home) => replayed(command, bug, home)) : bug;
}

/**
 * @param {string} name
 * @param {(home: string) => Promise<Omit<Label, 'name'> | undefined>} make
 */
async function keep(name, make) {
  const home = resolve(given.keep, name);
  mkdirSync(home, { recursive: true });
  const made = await make(home);
  if (made === undefined) return undefined;
  kept.push({ name, ...made });
  writeLabels(keptFile, kept);
  return kept.at(-1);
}
