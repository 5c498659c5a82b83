/** The run of one of the lab's tests, as a record. Fetched for the first such run. */
import type { LabResult, TestChoice } from '../engine/course.ts';
import { mistake } from '../engine/errors.ts';
import { fetchCourse } from '../engine/playable.ts';
import type { TestFile } from '../engine/test-file.ts';
import { partsByYear, testTitle } from '../narration/test-text.ts';
import type { RunRecord } from './run-record.ts';

/** A failure opens at the tester's complaint, or else at the first violation. */
const momentToSee = ({ complaint, violation, start }: LabResult): number => complaint?.tick ?? violation?.tick ?? start;

const namesByYear = (test: string): readonly string[] =>
  partsByYear(test)?.map((part) => test.slice(0, -2) + part) ?? [];

/** Throws a `LabError`. */
export async function testRecord({ test, seed, bugs }: TestChoice): Promise<RunRecord> {
  const course = await fetchCourse();
  const name = test.replace(/^Test/, '');
  const row = course.rows.find(({ id }) => id === name) ?? course.rows.find(({ id }) => namesByYear(id).includes(name));
  if (row === undefined) throw mistake('scenario-missing', 'There is no scenario “{id}” here.', { id: test });
  const title = { en: testTitle(row, 'en'), 'zh-CN': testTitle(row, 'zh-CN') };
  const file: TestFile = { test: row.id, seed, bugs, title };
  const { result } = course.play(file);
  const { end: tick, events, hash } = result;
  return {
    origin: { kind: 'file', json: JSON.stringify(file), id: row.id, place: 'test' },
    // The time line shows the faults of the whole test.
    branches: [{ steps: [], seen: { tick } }],
    place: { at: momentToSee(result), isPresented: false },
    hash: { tick, events, hash },
  };
}
