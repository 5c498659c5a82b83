/**
 * Runs the checks of a stage and of those before it, up to the first that does not pass. Several sandboxes work ahead,
 * but the results count in the order of the checks, so the verdict does not depend on their number.
 */
import type { Program } from '../program/program.ts';
import { LIMITS } from '../sandbox/limits.ts';
import { checked, measured, type Checked, type Measured } from '../sandbox/reports.ts';
import { Sandbox } from '../sandbox/sandbox.ts';
import type { Trouble, Unfinished } from '../sandbox/trouble.ts';
import type { NamedText } from './drafts.ts';
import { ourSolution } from './ours.ts';
import { PartQueue } from './part-queue.ts';
import { STAGES, type Check, type Stage } from './stages.ts';
import { programOf } from './starter.ts';

/** A sandbox takes as long to start as some checks take, and has its own copy of our tools. */
const CHECKS_PER_SANDBOX = 12;
const SANDBOXES_MAX = 4;

type Run = Checked | Unfinished;

const hasPassed = (run: Run): run is Checked & { readonly ending: 'passed' | 'given' } =>
  run.kind === 'ended' && (run.ending === 'passed' || run.ending === 'given');

const searches = ({ id }: Check): boolean => id.endsWith('-search') || id.startsWith('hunt-');

export class Checking {
  readonly stage: Stage;
  /** The text that the verdict is about, and its program. */
  readonly text: NamedText;
  readonly program: Program;
  /** The checks that have passed, or that are about our own Raft. */
  readonly done = new Map<Check, 'passed' | 'given'>();
  /** The check that is running, with the share of it that is done; or the one at which it has ended. */
  check: Check | undefined;
  share = 0;
  /** Undefined while it runs. */
  outcome: Checked | Trouble | { readonly kind: 'passed' | 'given' | 'stopped' } | undefined;
  /** What the code has printed in the last check. */
  printed = '';
  /** The harmless breaches of a rule, one of each kind. */
  readonly notes = new Map<string, Checked['notes'][number]>();
  /** The figures of a text that has passed, and of our solution. They come after the outcome. */
  figures: { readonly own: Measured; readonly ours: Measured | undefined } | undefined;
  readonly #life = new AbortController();

  constructor(stage: Stage, text: NamedText, program: Program) {
    this.stage = stage;
    this.text = text;
    this.program = program;
  }

  stop(): void {
    this.#life.abort();
  }

  async run(changed: () => void): Promise<void> {
    const all = STAGES.slice(0, STAGES.indexOf(this.stage) + 1).flatMap((stage) => stage.checks);
    // The searches take seconds, so a script that fails must not wait for those of earlier stages.
    const checks = [...all.filter((check) => !searches(check)), ...all.filter(searches)];
    const count = Math.min(Math.ceil(checks.length / CHECKS_PER_SANDBOX), navigator.hardwareConcurrency || 1);
    const end = new AbortController();
    this.#life.signal.addEventListener('abort', () => end.abort());
    const length = Math.min(count, SANDBOXES_MAX);
    const sandboxes = Array.from({ length }, () => new Sandbox(this.program, end.signal));
    this.outcome = await this.#runAll(checks, sandboxes, changed);
    end.abort();
    changed();
    if (this.outcome.kind === 'passed') void this.#compare().then(changed);
  }

  async #compare(): Promise<void> {
    const own = await this.#measure(this.program);
    if (own === undefined) return;
    this.figures = { own, ours: await this.#measure(programOf('ours.mjs', ourSolution(this.stage))) };
  }

  async #measure(program: Program): Promise<Measured | undefined> {
    const sandbox = new Sandbox(program, this.#life.signal);
    const run = await sandbox.ask({ job: 'measure' }, { shape: measured, wait: LIMITS.wait });
    sandbox.close();
    return run.kind === 'ended' ? run : undefined;
  }

  async #runAll(
    checks: readonly Check[],
    sandboxes: readonly Sandbox[],
    changed: () => void,
  ): Promise<NonNullable<Checking['outcome']>> {
    const queue = new PartQueue<Sandbox, Run>(checks.length, sandboxes, {
      ask: (sandbox, at, part) =>
        sandbox.ask({ job: 'check', id: checks[at]?.id ?? '', part }, { shape: checked, wait: LIMITS.wait }),
      partsAfter: (run) => (hasPassed(run) ? run.parts : undefined),
    });
    for (const [at, check] of checks.entries()) {
      [this.check, this.share] = [check, 0];
      let ending: 'passed' | 'given' = 'passed';
      for (const [part, result] of queue.results[at]?.entries() ?? []) {
        changed();
        const run = await result;
        if (run.kind !== 'ended') return run;
        this.printed = run.printed;
        for (const note of run.notes) if (!this.notes.has(note.code)) this.notes.set(note.code, note);
        if (!hasPassed(run)) return run;
        ending = run.ending;
        this.share = (part + 1) / run.parts;
      }
      this.done.set(check, ending);
    }
    this.check = undefined;
    return { kind: this.stage.checks.some((check) => this.done.get(check) === 'passed') ? 'passed' : 'given' };
  }
}
