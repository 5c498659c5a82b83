/** The module with the lab's tests. It is fetched on demand. */
import type { LabResult, LabRow } from '../../../wasm/pkg/course/kvraft_course.js';
import { guard, once } from './errors.ts';

export type { LabCall, LabComplaint, LabResult, LabRow } from '../../../wasm/pkg/course/kvraft_course.js';

/** A run of the test that has the row `test`. */
export interface TestChoice {
  readonly test: string;
  readonly seed: string;
  readonly bugs: readonly string[];
}

export interface PlayedTest {
  readonly result: LabResult;
  /** The run as a scenario file. */
  readonly scenario: string;
}

/** Each method throws a `LabError` for an unknown name. */
export interface Course {
  /** What a worker needs to load the same course. */
  readonly module: WebAssembly.Module;
  readonly rows: readonly LabRow[];
  /** The results of all rows of a test. */
  run(choice: TestChoice): readonly LabResult[];
  /** Repeats the last result if the choice is the same. */
  play(choice: TestChoice): PlayedTest;
  /** The code of a feature that a part of the lab lacks to show a bug. */
  gap(bug: string, part: LabRow['part']): string | undefined;
}

let compile = async (): Promise<WebAssembly.Module> => {
  const response = await fetch(new URL('../../../wasm/pkg/course/kvraft_course_bg.wasm', import.meta.url));
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  return WebAssembly.compile(await response.arrayBuffer());
};

/** Sets another source than the file beside the script. */
export function compileCourseWith(source: typeof compile): void {
  compile = source;
}

/** Rejects with the code `load`. */
export const loadCourse = /* @__PURE__ */ once(async (): Promise<Course> => {
  const [wasm, module] = await Promise.all([import('../../../wasm/pkg/course/kvraft_course.js'), compile()]);
  await wasm.default({ module_or_path: module });
  let last: { readonly key: string; readonly played: PlayedTest } | undefined;
  const play = ({ test, seed, bugs }: TestChoice): PlayedTest => {
    const key = JSON.stringify([test, seed, bugs]);
    if (last?.key === key) return last.played;
    const { results, scenario = '' } = guard(() => wasm.run_lab_test(test, seed, bugs, true));
    last = { key, played: { scenario, result: results.find(({ id }) => id === test) as LabResult } };
    return last.played;
  };
  return {
    module,
    rows: wasm.lab_rows(),
    run: ({ test, seed, bugs }) => guard(() => wasm.run_lab_test(test, seed, bugs)).results,
    play,
    gap: (bug, part) => guard(() => wasm.lab_gap(bug, part)),
  };
});
