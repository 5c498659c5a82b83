/** The small file of a run of one of the lab's tests. Pure. */
import type { TestChoice } from './course.ts';

/** It names a test in place of its scenario, which is much larger. It begins with `test`. */
export interface TestFile extends TestChoice {
  readonly title: Readonly<Record<string, string>>;
}

export function testIn(file: string): TestFile | undefined {
  if (!file.startsWith('{"test":')) return undefined;
  const test = JSON.parse(file) as TestFile;
  return { ...test, seed: String(test.seed) };
}
