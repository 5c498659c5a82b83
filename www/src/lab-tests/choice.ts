/** Which of the lab's tests are run, and how: as the fragment of a URL, and as a block. Pure. */
import type { LabRow } from '../engine/course.ts';
import { parseSeed } from '../player/numbers.ts';
import { GROUPS, type BugId } from '../simulation/bug-groups.ts';
import { TEST_SEED } from '../simulation/wanted-run.ts';
import { TESTS } from '../ui/room-address.ts';

export const PARTS = ['kv', 'snapshots', 'raft'] as const satisfies readonly LabRow['part'][];

export interface TestsChoice {
  readonly tests: LabRow['part'];
  readonly bugs: readonly BugId[];
  readonly seed: string;
  /** The row that the reader has selected. */
  readonly row: string | undefined;
}

/** A value that has no effect. */
export interface Unknown {
  readonly name: 'tests' | 'bugs' | 'seed' | 'row' | 'name';
  readonly value: string;
}

export interface ReadChoice {
  readonly choice: TestsChoice;
  readonly unknown: readonly Unknown[];
}

const BUGS: readonly string[] = Object.values(GROUPS).flat();
export const isBug = (id: string): id is BugId => BUGS.includes(id);

/** Without `tests`, the row decides. An invalid value is reported and replaced by the default. */
export function readChoice(get: (name: keyof TestsChoice) => string | null | undefined): ReadChoice {
  const [tests, seed, row] = (['tests', 'seed', 'row'] as const).map((name) => get(name)?.trim() || undefined);
  const bugs = [...new Set(get('bugs')?.match(/[^\s,，、]+/g))].filter((bug) => bug !== 'none');
  const part = tests === undefined ? partOf(row) : PARTS.find((each) => each === tests.toLowerCase());
  const parsed = parseSeed(seed ?? TEST_SEED);
  return {
    choice: { tests: part ?? 'kv', bugs: bugs.filter(isBug), seed: parsed ?? TEST_SEED, row },
    unknown: [
      ...(part === undefined ? [{ name: 'tests', value: tests ?? '' } as const] : []),
      ...bugs.filter((bug) => !isBug(bug)).map((value) => ({ name: 'bugs', value }) as const),
      ...(parsed === undefined ? [{ name: 'seed', value: seed ?? '' } as const] : []),
    ],
  };
}

function partOf(row = ''): TestsChoice['tests'] {
  return /3[A-D]$/.test(row) ? 'raft' : row.endsWith('4C') ? 'snapshots' : 'kv';
}

export function choiceIn(hash: string): ReadChoice {
  const fields = new URLSearchParams(hash);
  const { choice, unknown } = readChoice((name) => fields.get(name));
  const others = [...fields.keys()].slice(1).filter((name) => !Object.hasOwn(choice, name));
  return { choice, unknown: [...unknown, ...others.map((value) => ({ name: 'name', value }) as const)] };
}

function fieldsOf({ tests, bugs, seed }: TestsChoice): readonly (readonly [string, string])[] {
  return Object.entries({ tests, bugs: bugs.join(), seed }).filter(([, value]) => value !== '');
}

export function fragmentOf(choice: TestsChoice): string {
  const row = choice.row === undefined ? [] : [`row=${encodeURIComponent(choice.row)}`];
  return [TESTS, ...fieldsOf(choice).map((field) => field.join('=')), ...row].join('&');
}

export function blockOf(choice: TestsChoice): string {
  return ['```kvraft', ...fieldsOf(choice).map((field) => field.join(': ')), '```'].join('\n');
}
