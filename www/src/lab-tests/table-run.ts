/** Runs the tests of a table in workers, and keeps their results. No DOM. */
import type { Course, LabResult, LabRow, TestChoice } from '../engine/course.ts';
import { nextTask } from '../engine/next-task.ts';
import type { TestsChoice } from './choice.ts';
import { newWorker } from './new-worker.ts';

export interface Order {
  readonly module: WebAssembly.Module;
  readonly choice: TestChoice;
}

export type Report = { readonly results: readonly LabResult[] } | { readonly error: string };

/** Each worker needs up to 200 MB for the history of a test. */
const WORKERS = 2;

export class TableRun {
  readonly rows: readonly LabRow[];
  readonly results = new Map<string, LabResult>();
  /** The names of the tests that are under way. */
  readonly running = new Set<string>();
  /** Why a test could not be run. */
  error: string | undefined;

  readonly #course: Course;
  readonly #choice: TestsChoice;
  readonly #changed: () => void;
  #stopper: AbortController | undefined;

  constructor(course: Course, choice: TestsChoice, changed: () => void) {
    [this.#course, this.#choice, this.#changed] = [course, choice, changed];
    this.rows = course.rows.filter(({ part }) => part === choice.tests);
  }

  get isRunning(): boolean {
    return this.#stopper !== undefined;
  }

  get isDone(): boolean {
    return this.results.size === this.rows.length;
  }

  isFor({ tests, bugs, seed }: TestsChoice): boolean {
    const own = this.#choice;
    return tests === own.tests && seed === own.seed && bugs.join() === own.bugs.join();
  }

  /** Runs the tests that have no result yet. */
  async start(): Promise<void> {
    if (this.isRunning || this.isDone) return;
    const stopper = (this.#stopper = new AbortController());
    const queue = this.rows.filter(({ id, test }) => id === test && !this.results.has(id)).map(({ id }) => id);
    this.error = undefined;
    try {
      await Promise.all(Array.from({ length: WORKERS }, () => this.#work(queue, stopper.signal)));
    } catch (error) {
      this.error = error instanceof Error ? error.message : String(error);
    }
    if (this.#stopper === stopper) this.stop();
  }

  stop(): void {
    this.#stopper?.abort();
    this.#stopper = undefined;
    this.running.clear();
    this.#changed();
  }

  async #work(queue: string[], signal: AbortSignal): Promise<void> {
    const { seed, bugs } = this.#choice;
    // The policy of a page around the element may forbid workers. Then each test takes one task of this thread.
    let worker = await Promise.resolve()
      .then(newWorker)
      .catch(() => undefined);
    signal.addEventListener('abort', () => worker?.terminate());
    for (let test = queue.shift(); test !== undefined && !signal.aborted; test = queue.shift()) {
      this.running.add(test);
      this.#changed();
      const choice = { test, seed, bugs };
      let report = worker && (await ask(worker, { module: this.#course.module, choice }));
      if (report === undefined) {
        worker = undefined;
        await nextTask();
        if (signal.aborted) return;
        report = { results: this.#course.run(choice) };
      }
      if ('error' in report) throw new Error(`${test}: ${report.error}`);
      for (const result of report.results) this.results.set(result.id, result);
      this.running.delete(test);
      this.#changed();
    }
    worker?.terminate();
  }
}

/** Undefined if the worker cannot start. Never settles if it is terminated. */
function ask(worker: Worker, order: Order): Promise<Report | undefined> {
  return new Promise((resolve) => {
    worker.onmessage = ({ data }: MessageEvent<Report>): void => resolve(data);
    worker.onerror = (event): void => {
      event.preventDefault();
      resolve(undefined);
    };
    worker.postMessage(order);
  });
}
