// The bugs of tests/tap/planted_test.go, each in a lab from which tests/tap/fold has removed the switches.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { copy, remove } from '../../files.mjs';
import { must, root } from '../../run.mjs';
import { goEnv } from '../../test/go.mjs';
import { rightLines } from './labels.mjs';
import { objectsOf } from './score.mjs';

/** @import { Label } from './labels.mjs' */

const tests = join(root, 'tests', 'tap');
/** Always the same path, because it is part of the keys of Go's cache. */
const work = join(root, 'target', 'lines-work');
const out = join(work, 'out');
/** Only damage stops a search, so the first ones are short. */
const SEEDS = ['0..100', '100..1000', '1000..5000'];
/** This switch is no bug, so the fix keeps it. */
const HABIT = 'small-batches';

/** @param {string} command */
export function goBugs(command) {
  const table = readFileSync(join(tests, 'planted_test.go'), 'utf8');
  const rows = [...table.matchAll(/^\t\{"(.+?)", "(\w+)", ".*?", (damage|rule|step), (?!"spin")/gm)];
  return rows.map(([, switches = '', part = '', due = '']) => {
    const faults = new RegExp(`"${switches}": +"(.+)"`).exec(table)?.[1] ?? 'all';
    const seed = new RegExp(`"${switches}": +(\\d+)`).exec(table)?.[1];
    const known = seed === undefined ? [] : [`${seed}..${Number(seed) + 1}`];
    const searches = [...known, ...SEEDS.slice(0, due === 'damage' ? 3 : 2)];
    return {
      name: `${part}-${switches}`,
      hunt: (/** @type {string} */ home) => hunt(command, { switches, part, due, faults, searches }, home),
    };
  });
}

/**
 * @param {string} command
 * @param {Record<'switches' | 'part' | 'due' | 'faults', string> & { searches: string[] }} bug
 * @param {string} home
 */
async function hunt(command, { switches, part, due, faults, searches }, home) {
  const [wrong, fixed, trace] = [join(home, 'lab'), join(work, 'fixed'), join(home, 'trace.jsonl')];
  const files = await fold(wrong, part, switches);
  await fold(fixed, part, switches.includes(HABIT) ? HABIT : '');
  const right = files.flatMap((file) => rightLines(join(wrong, file), join(fixed, file)));
  const folder = join(wrong, part);
  for (const seeds of searches) {
    const told = await inWork(
      command,
      ['hunt', '--jobs=1', '--failfast', '--tries=0', `--seeds=${seeds}`, `--faults=${faults}`],
      folder,
    );
    const finding = told.find(({ type, damage }) => type === 'finding' && (damage || due !== 'damage'));
    const found = finding ?? (due === 'step' ? told.at(-1).wrongSteps[0] : undefined);
    if (found === undefined) continue;
    copy(found.trace, trace);
    return { layer: part === 'raft' ? 'raft' : 'service', folder, trace, kind: found.kind ?? found.code, right };
  }
  return undefined;
}

/**
 * @param {string} command
 * @param {Label} label
 * @param {string} home
 */
export async function replayed(command, label, home) {
  if (label.layer === 'javascript') return label;
  await inWork(command, ['replay', label.trace], label.folder);
  const trace = join(home, 'trace.jsonl');
  copy(join(out, 'replay.jsonl'), trace);
  return { ...label, trace };
}

/**
 * Writes the lab, and returns the files of Raft and of this part.
 * @param {string} lab
 * @param {string} part
 * @param {string} switches
 */
async function fold(lab, part, switches) {
  copy(join(tests, 'lab'), lab);
  const files = readdirSync(lab, { recursive: true, encoding: 'utf8' }).filter((file) =>
    new RegExp(`^(raft|${part})\\b.*(?<!_test)\\.go$`).test(file),
  );
  const env = await goEnv();
  await must(join(env.GOROOT, 'bin', 'go'), ['run', './fold', switches, ...files.map((file) => join(lab, file))], {
    cwd: tests,
    env,
  });
  return files;
}

/**
 * Runs the command on a copy of a folder and of those beside it.
 * @param {string} command
 * @param {string[]} args
 * @param {string} folder
 */
async function inWork(command, args, folder) {
  remove(work);
  copy(dirname(folder), join(work, 'src'));
  return objectsOf(command, [...args, join(work, 'src', basename(folder)), `--out=${out}`], await goEnv());
}
