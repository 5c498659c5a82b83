/**
 * Explores random clusters with random faults in Web Workers, and collects what they find. No DOM except for the
 * workers. If no worker can start, the page's own thread explores in small portions.
 */
import type { Tools, ExplorationView, FailingRun, FindingView, ShrinkView } from '../engine/engine.ts';

/** Milliseconds that a worker explores before it reports. */
export const SLICE = 200;
/** The same on the page's thread, which also has to draw frames. */
const SMALL_SLICE = 8;
/** The number of seeds reserved for each worker; it never reaches the end. */
export const SHARE = 10n ** 9n;
/** What is written before a seed of the latest search. A plain number belongs to the first version. */
export const LATEST = 'v5:';
/** The same for any version. */
export const VERSION = /^v[1-5]:/;
const SEEDS = 2n ** 64n;
const WORKERS_MAX = 8;
/** After this many crashes no worker is started again. */
const DEATHS_MAX = 20;
/** Later findings are only counted. */
const FINDINGS_MAX = 200;
/** The interval between updates of the totals, in ms. */
const EVERY = 1000;

export interface ExploreOrder {
  readonly kind: 'explore';
  readonly first: string;
  /** The ids of the bugs that every cluster has. */
  readonly bugs: readonly string[];
  /** Explore seeds one by one, because one of the next is expected to crash the core. */
  readonly single: boolean;
  readonly module?: WebAssembly.Module | undefined;
}
export interface ShrinkOrder {
  readonly kind: 'shrink';
  readonly run: FailingRun;
  readonly module?: WebAssembly.Module | undefined;
}
export type Order = ExploreOrder | ShrinkOrder;

export type Report =
  | { readonly kind: 'explored'; readonly view: ExplorationView }
  | { readonly kind: 'shrunk'; readonly view: ShrinkView; readonly story: string }
  | {
      readonly kind: 'failed';
      readonly stage: 'load' | 'run';
      readonly code: string;
      readonly detail: string;
    };

/** Starts a worker with an order; returns a function that ends it. */
export type Hire = (order: Order, report: (report: Report) => void) => () => void;

/** Returns a function that explores one portion per call. */
export function explorer(tools: Tools, order: ExploreOrder): (ms: number) => Report {
  let next = order.first;
  return (ms) => {
    const view = tools.explore(next, order.single ? 1 : 10_000, ms, order.bugs);
    // The last seed is followed by the first.
    next = view.seeds === 0 || next === view.next ? `${versionOf(next)}0` : view.next;
    return { kind: 'explored', view };
  };
}

/** Returns a function that shrinks a failing run by one portion per call. */
export function shrinker(tools: Tools, run: FailingRun): (ms: number) => Report {
  const shrinking = tools.shrinker(run);
  return (ms) => {
    const view = shrinking.advance(ms);
    return { kind: 'shrunk', view, story: shrinking.story() };
  };
}

/** The current state of the exploration. */
export interface Totals {
  readonly running: boolean;
  readonly workers: number;
  /** Whether the page's own thread explores, because no worker could start. */
  readonly alone: boolean;
  readonly seeds: number;
  /** Seeds per second. */
  readonly rate: number;
  /** In virtual ms. */
  readonly ticks: number;
  readonly events: number;
  /** The number of seeds with a finding, and the first of these findings. */
  readonly failed: number;
  readonly findings: readonly FindingView[];
  /** The number of workers that crashed. */
  readonly deaths: number;
  /** Why the exploration ended by itself. */
  readonly trouble: string;
}

const NOTHING: Totals = {
  running: false,
  workers: 0,
  alone: false,
  seeds: 0,
  rate: 0,
  ticks: 0,
  events: 0,
  failed: 0,
  findings: [],
  deaths: 0,
  trouble: '',
};

/** The search with one set of bugs. */
export class Explorer {
  /** Called at the beginning and the end, for each listed finding, and otherwise at most once a second. */
  onchange: () => void = () => {};

  #totals = NOTHING;
  #ends = new Map<number, () => void>();
  #began = 0;
  #told = 0;
  #version = LATEST;
  readonly #bugs: readonly string[];
  readonly #hire: Hire;
  readonly #alone: Hire;
  readonly #workers: number;
  readonly #now: () => number;

  constructor(
    bugs: readonly string[],
    hire: Hire,
    alone: Hire,
    workers: number = workersFor(globalThis.navigator?.hardwareConcurrency),
    now: () => number = () => performance.now(),
  ) {
    this.#bugs = bugs;
    this.#hire = hire;
    this.#alone = alone;
    this.#workers = workers;
    this.#now = now;
  }

  get totals(): Totals {
    return this.#totals;
  }

  start(first: bigint = randomSeed(), version = LATEST): void {
    this.stop();
    this.#version = version;
    this.#totals = { ...NOTHING, running: true };
    this.#began = this.#now();
    for (let k = 0; k < this.#workers; k += 1) {
      this.#send(k, (first + BigInt(k) * SHARE) % SEEDS, false, this.#hire);
    }
    this.#tell();
  }

  stop(): void {
    for (const end of this.#ends.values()) end();
    this.#ends.clear();
    if (!this.#totals.running) return;
    this.#totals = { ...this.#totals, running: false, workers: 0, rate: this.#rate() };
    this.#tell();
  }

  #send(worker: number, first: bigint, single: boolean, hire: Hire): void {
    let next = first;
    let ended = false;
    const order: Order = { kind: 'explore', first: `${this.#version}${first}`, bugs: this.#bugs, single };
    const end = hire(order, (report) => {
      if (ended) return;
      if (report.kind === 'explored') {
        next = numberOf(report.view.next);
        this.#add(report.view);
      } else if (report.kind === 'failed') {
        this.#ends.get(worker)?.();
        this.#ends.delete(worker);
        this.#died(worker, next, single, hire, report);
      }
    });
    this.#ends.set(worker, () => {
      ended = true;
      end();
    });
    this.#count();
  }

  #add(view: ExplorationView): void {
    const { seeds, ticks, events, failed, findings } = this.#totals;
    this.#totals = {
      ...this.#totals,
      seeds: seeds + view.seeds,
      ticks: ticks + view.ticks,
      events: events + view.events,
      failed: failed + view.findings.length,
      findings: [...findings, ...view.findings].slice(0, FINDINGS_MAX),
      rate: this.#rate(view.seeds),
    };
    if (findings.length < this.#totals.findings.length || EVERY <= this.#now() - this.#told) this.#tell();
  }

  #died(
    worker: number,
    next: bigint,
    single: boolean,
    hire: Hire,
    { stage, detail }: Report & { readonly kind: 'failed' },
  ): void {
    if (stage === 'load') {
      // Ignore the failure while other workers can start.
      if (this.#ends.size === 0) {
        if (hire === this.#alone) this.#give(detail);
        else {
          this.#totals = { ...this.#totals, alone: true };
          this.#send(worker, next, false, this.#alone);
        }
      }
    } else {
      const deaths = this.#totals.deaths + 1;
      this.#totals = { ...this.#totals, deaths };
      if (single) {
        const finding = { seed: `${this.#version}${next}`, kind: 'panic', at: 0, sentence: detail, code: '', facts: {} };
        const { failed, findings } = this.#totals;
        this.#totals = { ...this.#totals, failed: failed + 1, findings: [...findings, finding] };
      }
      // A crash on the page's thread destroys its core, but each worker has its own. The next worker explores seeds one
      // by one until the one that crashed is known, and then continues after it.
      if (hire === this.#alone || DEATHS_MAX <= deaths) {
        if (this.#ends.size === 0) this.#give(detail);
      } else this.#send(worker, single ? (next + 1n) % SEEDS : next, !single, hire);
    }
    this.#count();
    this.#tell();
  }

  #give(trouble: string): void {
    this.#totals = { ...this.#totals, running: false, trouble };
  }

  #count(): void {
    this.#totals = { ...this.#totals, workers: this.#ends.size };
  }

  #rate(more = 0): number {
    const seconds = (this.#now() - this.#began) / 1000;
    return seconds <= 0 ? 0 : (this.#totals.seeds + more) / seconds;
  }

  #tell(): void {
    this.#told = this.#now();
    this.onchange();
  }
}

/** The number of a seed such as `v5:42`. */
export function numberOf(seed: string): bigint {
  return BigInt(seed.replace(VERSION, ''));
}

/** What is written before the number of a seed; empty for a plain number. */
export function versionOf(seed: string): string {
  return VERSION.exec(seed)?.[0] ?? '';
}

/** All processor cores except the one that draws the page. */
export function workersFor(cores: number | undefined): number {
  return Math.min(WORKERS_MAX, Math.max(1, (cores ?? 2) - 1));
}

/** Small enough to be typed. */
export function randomSeed(): bigint {
  return BigInt(crypto.getRandomValues(new Uint32Array(1))[0] ?? 1);
}

/** Starts a Web Worker. `module` is the core, compiled once for all workers. */
export function worker(module: () => Promise<WebAssembly.Module>): Hire {
  return (order, report) => {
    let hired: Worker | undefined;
    let ended = false;
    const fail = (detail: string): void => {
      if (!ended) report({ kind: 'failed', stage: 'load', code: 'load', detail });
    };
    const begin = async (): Promise<void> => {
      const compiled = await module();
      if (ended) return;
      hired = new Worker(new URL('./explore.worker.ts', import.meta.url), { type: 'module' });
      hired.onmessage = ({ data }: MessageEvent<Report>) => report(data);
      hired.onerror = (event) => {
        event.preventDefault();
        fail(event.message);
      };
      hired.postMessage({ ...order, module: compiled });
    };
    begin().catch((error: unknown) => fail(String(error)));
    return () => {
      ended = true;
      hired?.terminate();
    };
  };
}

/** Explores on the page's thread, a little in each frame. */
export function pageThread(load: () => Promise<Tools>): Hire {
  return (order, report) => {
    let ended = false;
    const fail = (stage: 'load' | 'run', error: unknown): void => {
      const { message, code } = error as { readonly message: string; readonly code?: string };
      report({ kind: 'failed', stage, code: code ?? 'internal', detail: message });
    };
    const begin = (tools: Tools): void => {
      const go = order.kind === 'explore' ? explorer(tools, order) : shrinker(tools, order.run);
      const next = (): void => {
        if (ended) return;
        try {
          const told = go(SMALL_SLICE);
          report(told);
          if (told.kind !== 'shrunk' || !told.view.done) requestAnimationFrame(next);
        } catch (error) {
          fail('run', error);
        }
      };
      next();
    };
    load().then(
      (tools) => {
        try {
          begin(tools);
        } catch (error) {
          fail('run', error);
        }
      },
      (error: unknown) => fail('load', error),
    );
    return () => {
      ended = true;
    };
  };
}
