/** Shrinks failing runs, one at a time, and knows to which run each result belongs. No DOM. */
import type { FailingRun, ShrinkView } from '../engine/engine.ts';
import type { Hire, Report } from './explore-workers.ts';

/** The interval between two updates of the progress, in ms. */
const EVERY = 1000;

/** The run on the screen. */
export interface ShownRun {
  /** Another object for each run that begins. */
  readonly identity: unknown;
  readonly branch: number;
  /** Tells its first violation from any other; undefined while it has none. */
  readonly violation: string | undefined;
}

/** What is shrunk: the run of a finding, under a name of its seed and bugs, or the run on the screen. */
export type Source = string | ShownRun;

export interface Shrink {
  readonly isRunning: boolean;
  /** The smallest failing run so far, with its scenario file. */
  readonly best: { readonly view: ShrinkView; readonly story: string } | undefined;
  /** Why the run cannot be shrunk. */
  readonly trouble: string | undefined;
}

class Job implements Shrink {
  isRunning = true;
  best: Shrink['best'];
  trouble: string | undefined;
  /** The shrunk run, once the reader has opened it. */
  opened: ShownRun | undefined;
  end: () => void = () => {};
  readonly source: Source;

  constructor(source: Source) {
    this.source = source;
  }

  isOf(source: Source): boolean {
    const own = this.source;
    if (typeof own === 'string' || typeof source === 'string') return own === source;
    // A run that is rewound to before its violation is still the same run.
    const { identity, branch, violation = own.violation } = source;
    return identity === own.identity && branch === own.branch && violation === own.violation;
  }
}

export class Shrinks {
  onchange: () => void = () => {};

  #jobs: readonly Job[] = [];
  readonly #hire: Hire;
  readonly #alone: Hire;
  readonly #now: () => number;

  /** `alone` shrinks if `hire` cannot start a worker. */
  constructor(hire: Hire, alone: Hire, now: () => number = () => performance.now()) {
    this.#hire = hire;
    this.#alone = alone;
    this.#now = now;
  }

  /** What has been made of this run. */
  of(source: Source): Shrink | undefined {
    return this.#jobs.find((job) => job.isOf(source));
  }

  /** The shrink whose result this run is. Another branch has the reader's actions, and so is another run. */
  behind({ identity, branch }: ShownRun): Shrink | undefined {
    return this.#jobs.find(({ opened }) => opened?.branch === branch && opened.identity === identity);
  }

  /** Shrinks the `run`. Any other shrink stops, and keeps its result so far. */
  start(source: Source, run: FailingRun): void {
    this.stop();
    const job = new Job(source);
    // A run that has left the screen does not come back, and would keep its engine in memory.
    const isGone = ({ source: own }: Job): boolean =>
      typeof own !== 'string' && typeof source !== 'string' && own.identity !== source.identity;
    this.#jobs = [...this.#jobs.filter((other) => !other.isOf(source) && !isGone(other)), job];
    this.#send(job, run, this.#hire);
    this.onchange();
  }

  stop(): void {
    for (const job of this.#jobs) finish(job);
    this.#jobs = this.#jobs.filter(({ best, trouble }) => best !== undefined || trouble !== undefined);
  }

  /** Stops a shrink, and drops its result. */
  forget(shrink: Shrink): void {
    for (const job of this.#jobs) if (job === shrink) finish(job);
    this.#jobs = this.#jobs.filter((job) => job !== shrink);
    this.onchange();
  }

  /** Opens the result so far. `open` resolves to the run that it has begun, or to undefined. */
  async open(shrink: Shrink, open: (story: string) => Promise<ShownRun | undefined>): Promise<void> {
    const job = this.#jobs.find((each) => each === shrink);
    if (job?.best === undefined) return;
    finish(job);
    job.opened = await open(job.best.story);
    this.onchange();
  }

  #send(job: Job, run: FailingRun, hire: Hire): void {
    let told = -Infinity;
    const hear = (report: Report): void => {
      if (!job.isRunning) return;
      if (report.kind === 'failed' && report.stage === 'load' && hire !== this.#alone) {
        job.end();
        this.#send(job, run, this.#alone);
        return;
      }
      if (report.kind === 'shrunk') job.best = { view: report.view, story: report.story };
      if (report.kind === 'failed') job.trouble = report.detail;
      if (report.kind !== 'shrunk' || report.view.done) finish(job);
      else if (this.#now() - told < EVERY) return;
      told = this.#now();
      this.onchange();
    };
    job.end = hire({ kind: 'shrink', run }, hear);
  }
}

function finish(job: Job): void {
  job.isRunning = false;
  job.end();
}
