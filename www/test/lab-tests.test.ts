// @module-tag tools
// The lab's tests in the page's module and in the bindings, their texts, and their addresses.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

import { initSync, lab_rows, run_lab_test } from '../../wasm/pkg/tools/kvraft_tools.js';
import { readAttributes } from '../src/embed/attributes.ts';
import { readBlock } from '../src/embed/block-text.ts';
import { compileCourseWith, loadCourse, type LabResult } from '../src/engine/course.ts';
import { labTests } from '../src/i18n/en/lab-tests.ts';
import { ROW_TITLES } from '../src/i18n/lab-row-titles.ts';
import { blockOf, choiceIn, fragmentOf, readChoice } from '../src/lab-tests/choice.ts';
import { TableRun } from '../src/lab-tests/table-run.ts';
import { partsByYear, testSentence } from '../src/narration/test-text.ts';
import { GROUPS } from '../src/simulation/bug-groups.ts';
import { library } from './library.ts';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url));
initSync({ module: read('wasm/pkg/tools/kvraft_tools_bg.wasm') });
compileCourseWith(() => WebAssembly.compile(read('wasm/pkg/course/kvraft_course_bg.wasm')));
const course = await loadCourse();

/** The same line as in tests/lab-tests. */
function line(results: readonly LabResult[]) {
  const letters = results.map(({ verdict }) => ({ passed: '.', violated: 'v', failed: 'F' })[verdict]).join('');
  const sum = results.reduce((all, { hash }) => BigInt.asUintN(64, all + BigInt(`0x${hash}`)), 0n);
  return `${letters} ${sum.toString(16).padStart(16, '0')}`;
}

test.each([
  ['kv', 'forget-duplicates'],
  ['snapshots', 'sessions-not-in-snapshot'],
  ['raft', 'keep-old-vote'],
] as const)('the page and the bindings give the stored table %s with %s', async (tests, bug) => {
  const stored = new RegExp(`^${bug} +(.*)`, 'm').exec(String(read(`tests/lab-tests/${tests}.txt`)))?.[1];
  // Node has no Worker, so this also tests the table without one.
  const run = new TableRun(course, { tests, bugs: [bug], seed: '1', row: undefined }, () => {});
  await run.start();
  expect(line(run.rows.flatMap(({ id }) => run.results.get(id) ?? []))).toBe(stored);
  const rows = lab_rows().filter(({ id, test, part }) => part === tests && id === test);
  expect(line(rows.flatMap(({ id }) => run_lab_test(id, '1', [bug]).results))).toBe(stored);
});

test('a stopped table keeps its rows, and goes on with the others', async () => {
  let stops = 1;
  const run = new TableRun(course, readChoice((name) => (name === 'tests' ? 'raft' : undefined)).choice, () => {
    if (run.results.size === 3 && 0 < stops--) run.stop();
  });
  await run.start();
  const first = run.results.get('InitialElection3A');
  expect([run.results.size, run.isRunning, run.running.size]).toEqual([3, false, 0]);
  await run.start();
  expect(run.isDone).toBe(true);
  expect(run.results.get('InitialElection3A')).toBe(first);
});

test('each row has a Chinese title and a sentence, and each gap has a name', () => {
  expect(Object.keys(ROW_TITLES)).toEqual(course.rows.map(({ id }) => id));
  expect(course.rows.filter(({ id }) => testSentence(id, 'en') === '')).toEqual([]);
  const gaps = Object.values(GROUPS)
    .flat()
    .flatMap((bug) => (['kv', 'raft'] as const).flatMap((part) => course.gap(bug, part) ?? []));
  expect(new Set(gaps.map((gap) => `gap.${gap}`))).toEqual(
    new Set(Object.keys(labTests).filter((key) => key.startsWith('gap.'))),
  );
});

test('a test has its part of the lab in 2025, 2024 and before', () => {
  expect(['Basic4B', 'Speed4C', 'Persist13C', 'Hello'].map(partsByYear)).toEqual([
    ['4B', '4A', '3A'],
    ['4C', '4B', '3B'],
    ['3C', '3C', '2C'],
    undefined,
  ]);
});

describe('a choice', () => {
  const choice = { tests: 'raft', bugs: ['vote-twice', 'no-noop'], seed: '7', row: 'Rejoin3B' } as const;

  test('is read back from its URL and its block', () => {
    expect(choiceIn(fragmentOf(choice))).toEqual({ choice, unknown: [] });
    const block = readBlock(blockOf(choice).split('\n').slice(1, -1).join('\n'));
    const { options, problems } = readAttributes((name) => block.attributes.get(name as 'tests') ?? null);
    expect([options.tests, options.seed, problems]).toEqual([{ tests: 'raft', bugs: 'vote-twice,no-noop' }, '7', []]);
  });

  test('names each value that has no effect', () => {
    expect(choiceIn('#lab-tests&tests=kvraft&bugs=vote-twise,no-noop&seed=x&bug=y')).toEqual({
      choice: { tests: 'kv', bugs: ['no-noop'], seed: '1', row: undefined },
      unknown: [
        { name: 'tests', value: 'kvraft' },
        { name: 'bugs', value: 'vote-twise' },
        { name: 'seed', value: 'x' },
        { name: 'name', value: 'bug' },
      ],
    });
  });

  test('has the tests of its row', () => {
    for (const { id, part } of course.rows) expect(choiceIn(`#lab-tests&row=${id}`).choice.tests).toBe(part);
  });
});

test.each([
  ['TestUnreliable3A', ['Unreliable4B']],
  ['--- FAIL: TestFigure8Unreliable2C (41.20s)', ['Figure8Unreliable3C']],
  ['TestOnePartition4A', ['OnePartition4B', 'OnePartition4B.2', 'OnePartition4B.3']],
  ['Test: unreliable net, many clients (3A) ...', ['Unreliable4B']],
  ['test_test.go:116: duplicate element x 3 1 y in Append result', ['Unreliable4B', 'UnreliableOneKey4B']],
  ['history is not linearizable', ['PersistPartitionUnreliableLinearizable4B']],
  ['The command `c1` was not applied in time by 3 of the servers.', ['FailAgree3B']],
  ['leader', []],
  ['append x twice', []],
])('the search finds for “%s” the tests %j', (typed, ids) => {
  expect(library.testsIn(typed).map(({ id }) => id)).toEqual(ids);
});

test.each([
  ['test_test.go:293: get wrong value, key 0, wanted: x 0 0 y, got x 0 0 yx 0 0 y', 'linearizability'],
  ['test_test.go:112: 0 missing element x 0 5 y in Append result x 0 0 y', 'linearizability'],
  ['wrong order for element x 1 2 y in Append result', 'linearizability'],
  ['test_test.go:116: duplicate element x 3 1 y in Append result', 'applied-twice'],
])('the first answer to “%s” is %s', (typed, id) => {
  expect(library.find(typed)[0]).toMatchObject({ id });
});
