/** The small file of a run of one of the lab's tests. Pure. */
import type { TestChoice } from './course.ts';

/** It stands for the scenario of a test, which has up to a megabyte. It begins with `test`. */
export interface TestFile extends TestChoice {
  readonly title: Readonly<Record<string, string>>;
}

export function testIn(file: string): TestFile | undefined {
  if (!file.startsWith('{"test":')) return undefined;
  const test = JSON.parse(file) as TestFile;
  return { ...test, seed: String(test.seed) };
}
