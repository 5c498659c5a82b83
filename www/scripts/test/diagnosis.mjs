// The diagnosis of the planted bugs: its results stay as they are pinned, and do not depend on English.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { remove } from '../files.mjs';
import { readLabels } from '../bench/lines/labels.mjs';
import { explanationsOf, score } from '../bench/lines/score.mjs';
import { targetFolder } from '../cargo.mjs';
import { must, root, run, say, www } from '../run.mjs';

/** @import { Label } from '../bench/lines/labels.mjs' */

const PINNED = join(root, 'tests', 'traces', 'planted.txt');
/** The right line is first, and among the first three, for at least so many bugs. Pinning again does not lower these. */
const FLOOR = { first: 43, amongThree: 53 };

const folder = () => join(targetFolder(), 'lines');

/** The traces of the last `huntPlanted`, with their right lines. */
export const plantedLabels = () => readLabels(join(folder(), 'labels.json'));

/** @param {string} command */
export async function huntPlanted(command) {
  remove(folder());
  const bench = join(www, 'scripts', 'bench', 'bench-lines.mjs');
  await must(process.execPath, [bench, `--command=${command}`, `--keep=${folder()}`]);
}

/**
 * `UPDATE_GOLDENFILES=1` pins the results again.
 * @param {string} command
 * @param {Label[]} labels
 */
export async function checkPinned(command, labels) {
  const results = labels.map((label) => ({ label, rank: score(command, label).rank }));
  // The page hunts for a fixed time on several workers, so a JavaScript bug's trace differs between machines. Those
  // bugs count only for the floor.
  const repeatable = results.filter(({ label }) => label.layer !== 'javascript');
  const text = repeatable.flatMap(({ label, rank }) => [
    `${label.name}: rank ${rank || '-'} of ${label.kind}`,
    ...explanationsOf(command, label.trace).map(({ kind, code, causeCode, places }) =>
      ['   ', kind, code, causeCode ?? '-', ...places.map(({ at }) => at)].join(' '),
    ),
  ]);
  const actual = process.env.UPDATE_GOLDENFILES === '1' ? PINNED : join(targetFolder(), 'planted.txt');
  writeFileSync(actual, `${text.join('\n')}\n`);
  const isSame = readFileSync(actual, 'utf8') === readFileSync(PINNED, 'utf8');
  if (!isSame) await run('git', ['diff', '--no-index', PINNED, actual]);
  const within = (/** @type {number} */ last) => results.filter(({ rank }) => 0 < rank && rank <= last).length;
  say(`Of ${results.length} planted bugs, the right line is first in ${within(1)}, and among three in ${within(3)}.`);
  return { ok: isSame && within(1) >= FLOOR.first && within(3) >= FLOOR.amongThree };
}
