/** Tests a node in the sandbox: each test with each seed, until one of its runs is not clean. */
import type { Program } from '../program/program.ts';
import { LIMITS } from '../sandbox/limits.ts';
import { tested, type Tested } from '../sandbox/reports.ts';
import { Sandbox } from '../sandbox/sandbox.ts';
import type { Unfinished } from '../sandbox/trouble.ts';

export interface Search {
  readonly program: Program;
  readonly tests: readonly string[];
  readonly seed: number;
  readonly seeds: number;
  readonly amongOurs: boolean;
}

/** A run of a search. */
export interface Position {
  /** The number of runs before this one. */
  readonly passed: number;
  readonly test: string;
  readonly seed: number;
}

export interface Ended {
  readonly kind: 'ended';
  readonly at: Position;
  readonly run: Tested;
  readonly isClean: boolean;
  /** The number of kinds of notes in a clean search. If there are any, the trace has the first run with each. */
  readonly kinds: number;
}

export type Outcome = Ended | Unfinished;

/** The result of a test: that of its first run that is not clean, or else of its last. */
export interface TestResult {
  readonly test: string;
  readonly seed: number;
  readonly verdict: 'passed' | 'violated' | 'failed';
  readonly failure: Tested['failure'];
}

export interface Progress {
  readonly begins: (at: Position) => void;
  readonly ends?: (result: TestResult) => void;
}

/** The outcome is the first run that is not clean, if there is one. */
export async function search(wanted: Search, signal: AbortSignal, progress: Progress): Promise<Outcome> {
  const { program, tests, seeds, amongOurs } = wanted;
  const sandbox = new Sandbox(program, signal);
  /** For each kind of note, the trace of the first run that has it. */
  const traces = new Map<string, string>();
  let [passed, turn, seed] = [0, 0, wanted.seed];
  let unclean: Ended | undefined;
  try {
    for (;;) {
      const test = tests[turn] ?? '';
      const [at, isLastTest, isLastSeed] = [
        { passed, test, seed },
        tests.length <= turn + 1,
        seed === wanted.seed + seeds - 1,
      ];
      progress.begins(at);
      const wantsTrace = isLastTest && isLastSeed && unclean === undefined;
      const job = { job: 'node-test', test, seed, amongOurs, noted: [...traces.keys()], wantsTrace } as const;
      const run = await sandbox.ask(job, { shape: tested, wait: LIMITS.wait });
      if (run.kind !== 'ended') return run;
      const { notes, failure } = run;
      if (notes === undefined) unclean ??= { kind: 'ended', at, run, isClean: false, kinds: 0 };
      else passed += 1;
      for (const code of notes ?? []) if (!traces.has(code)) traces.set(code, run.trace);
      if (notes !== undefined && !isLastSeed) {
        seed += 1;
        continue;
      }
      progress.ends?.({ test, seed, failure, verdict: notes ? 'passed' : failure ? 'failed' : 'violated' });
      // A program that hangs would make each further test wait as long.
      if (unclean && (isLastTest || failure?.code === 'waits')) return unclean;
      if (isLastTest) {
        const trace = traces.size === 0 ? run.trace : [...new Set(traces.values())].join('');
        return { kind: 'ended', at, run: { ...run, trace }, isClean: true, kinds: traces.size };
      }
      [turn, seed] = [turn + 1, wanted.seed];
    }
  } finally {
    sandbox.close();
  }
}
