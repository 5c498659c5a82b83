// Builds kvraft-lab with nonsense for every English sentence of the debugger. All codes, source lines and verdicts must stay.
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { objectsOf } from '../bench/lines/score.mjs';
import { BUILD_COMMAND, programIn, targetFolder } from '../cargo.mjs';
import { remove } from '../files.mjs';
import { must, root, say } from '../run.mjs';

/** @import { Label } from '../bench/lines/labels.mjs' */

const TEXT = String.raw`"((?:[^"\\]|\\.)*)"`;
/** A code and its sentence: in a table, in `Word::new`, or in the failures of the course's tests. */
const IN_DEBUGGER = new RegExp(
  String.raw`("[a-z][a-z\d-]*"\s+|(?:Word::new\(|[A-Z] = )\s*"[a-z][a-z\d-]*",\s+)${TEXT}`,
  'g',
);
const IN_BREACHES = new RegExp(String.raw`("[a-z][a-z\d-]*",\s+)${TEXT}`, 'g');
/** Fewer replacements mean that the patterns above miss a table. */
const SENTENCES_MIN = 900;
/** The fields of `check --json` that are for people. */
const FOR_PEOPLE = new Set(
  'text headline clue cause rule look suspects why untold complaint summary label title evidence conditions ruledOut'.split(
    ' ',
  ),
);

/**
 * Shifts each letter by 13, except in `{facts}` and escapes.
 * @param {string} sentence
 */
const garbled = (sentence) =>
  sentence.replaceAll(/\{\w+\}|\\.|[a-z]/gi, (part) =>
    part.length > 1 ? part : String.fromCodePoint((part.codePointAt(0) ?? 0) + (/[a-m]/i.test(part) ? 13 : -13)),
  );

/**
 * Copies the compiled libraries, so that cargo compiles only the crates that have changed.
 * @param {string} target
 */
function copyLibraries(target) {
  const [from, to] = [join(targetFolder(), 'debug', 'build'), join(target, 'debug', 'build')];
  const filter = (/** @type {string} */ file) => !/kvraft.(?!engine)/.test(basename(file));
  cpSync(from, to, { recursive: true, preserveTimestamps: true, filter });
}

async function buildNonsense() {
  const home = join(targetFolder(), 'nonsense');
  const files = (await must('git', ['ls-files', '-z'])).split('\0').slice(0, -1);
  let count = 0;
  // cpSync cannot copy a symbolic link over the link of an earlier run.
  remove(home);
  for (const file of files) {
    cpSync(join(root, file), join(home, file), { preserveTimestamps: true });
    const pattern = file.endsWith('/breach_text.rs')
      ? IN_BREACHES
      : /^core\/(debugger\/src|sim\/src\/course)\//.test(file) && IN_DEBUGGER;
    if (!pattern) continue;
    const source = readFileSync(join(root, file), 'utf8');
    count += [...source.matchAll(pattern)].length;
    writeFileSync(
      join(home, file),
      source.replaceAll(pattern, (_, code, sentence) => `${code}"${garbled(sentence)}"`),
    );
  }
  if (count < SENTENCES_MIN) throw new Error(`Only ${count} sentences were replaced.`);
  const env = { CARGO_TARGET_DIR: join(home, 'target') };
  copyLibraries(env.CARGO_TARGET_DIR);
  await must('cargo', BUILD_COMMAND, { cwd: home, env });
  return { count, command: programIn(join(env.CARGO_TARGET_DIR, 'debug'), 'kvraft-lab') };
}

/**
 * What `check` says of a trace. Of a text for people, only its presence stays.
 * @param {string} command
 * @param {string} trace
 */
const resultOf = (command, trace) =>
  JSON.parse(JSON.stringify(objectsOf(command, ['check', trace])), (key, value) =>
    FOR_PEOPLE.has(key) ? JSON.stringify(value).replaceAll(/"(?:[^"\\]|\\.)*"/g, '""') : value,
  );

/**
 * @param {string} command
 * @param {Label[]} labels
 */
export async function checkNonsense(command, labels) {
  const { count, command: other } = await buildNonsense();
  const samples = [join(root, 'tests', 'traces'), join(root, 'www', 'public')].flatMap((folder) =>
    readdirSync(folder).flatMap((name) => (/\.jsonl(\.gz)?$/.test(name) ? [join(folder, name)] : [])),
  );
  const stored = [...samples, ...labels.map(({ trace }) => trace)];
  const changed = stored.filter((trace) => !isDeepStrictEqual(resultOf(command, trace), resultOf(other, trace)));
  // The trace of a failed test has the tester's sentence, so each build writes its own.
  const programs = labels.filter(({ layer }) => layer === 'javascript').map(({ folder }) => join(folder, 'raft.mjs'));
  for (const program of programs) {
    const trace = `${program}.jsonl`;
    const [one, two] = [command, other].map((each) => {
      objectsOf(each, ['test', '--test=raft', `--out=${trace}`, '--', process.execPath, program]);
      return resultOf(each, trace);
    });
    if (!isDeepStrictEqual(one, two)) changed.push(trace);
  }
  for (const trace of changed) say(`The result depends on the wording: kvraft-lab check ${trace}`);
  say(`${count} sentences replaced; ${changed.length} of ${stored.length + programs.length} results changed.`);
  return { ok: changed.length === 0 };
}
