/** Plays the orders of the core's search on several players, and keeps its time. */
import type {
  HuntGroupView,
  HuntOutcomeView,
  HuntSearch,
  HuntSummaryView,
  PhraseView,
} from '../../engine/hunt-tools.ts';
import type { RunName } from './orders.ts';
import type { Played } from './reports.ts';
import type { Reason, Trouble, Unfinished } from './trouble.ts';

/** Plays one run at a time. */
export interface Player {
  ask(run: RunName): Promise<Played | Unfinished>;
  /** Stops the run that is under way. */
  abandon(): void;
}

/** A run with a finding. */
export interface Example extends RunName {
  readonly played: Played;
}

export type Group = HuntGroupView & { readonly example: Example };

/** The troubles after which another seed may still have a result. */
const OF_ONE_RUN: readonly Reason['why'][] = ['stuck', 'time', 'output', 'printed'];

export class Search {
  /** The number of seeds whose runs have ended with a result or a finding. */
  runs = 0;
  /** Whether only shrinking is left. */
  isOver = false;
  /** The worst first. */
  groups: readonly Group[] = [];
  /** Undefined until the end. */
  summary: HuntSummaryView | undefined;
  /** The situations by their English texts. */
  readonly phrases = new Map<string, PhraseView>();
  /** What the runs have left out or not understood, by the English texts. */
  readonly remarks = new Map<string, PhraseView>();
  /** The lines that no player has run, in order; undefined unless they are recorded. */
  unreached: readonly number[] | undefined;
  /** The seeds without a result. They say nothing for or against the program. */
  readonly unfinished = new Map<number, Reason>();
  /** Why no run can be played. It ends the search. */
  trouble: Trouble | undefined;
  #scope: Played['scope'];
  /** For each kind of deviation, the trace of the first run that has it and no finding. */
  readonly #deviations = new Map<string, string>();
  /** The players that wait for an outcome. */
  readonly #waiting: (() => void)[] = [];
  readonly #began = performance.now();
  readonly #core: HuntSearch;
  readonly #changed: () => void;

  constructor(core: HuntSearch, changed: () => void) {
    this.#core = core;
    this.#changed = changed;
  }

  /** The time since it began, in ms. */
  get now(): number {
    return performance.now() - this.#began;
  }

  async run(players: readonly Player[], signal: AbortSignal): Promise<HuntSummaryView> {
    await Promise.all(players.map((player, at) => this.#work(player, at, signal)));
    this.#update();
    this.groups = this.groups.map((group, at) => this.#explained(group, at));
    for (const trace of new Set(this.#deviations.values())) this.#core.explain_deviations(trace);
    this.summary = this.#core.conclude(this.#scope);
    this.#core.free();
    return this.summary;
  }

  #explained(group: Group, at: number): Group {
    const { example } = group;
    const trace = this.#core.explain(at, example.played.trace);
    return trace === example.played.trace
      ? group
      : { ...group, example: { ...example, played: { ...example.played, trace } } };
  }

  async #work(player: Player, at: number, signal: AbortSignal): Promise<void> {
    for (let order = this.#core.order(at, this.now); order.kind !== 'done'; order = this.#core.order(at, this.now)) {
      this.#update();
      if (order.kind === 'wait') {
        await new Promise<void>((wake) => this.#waiting.push(wake));
        continue;
      }
      const run = { seed: order.seed, only: order.only, bytesMax: order.bytes_max };
      const timer = order.deadline && setTimeout(() => player.abandon(), order.deadline - this.now);
      const played = await player.ask(run);
      clearTimeout(timer);
      const outcome = this.#outcomeOf(run, played);
      if (signal.aborted || this.trouble !== undefined || this.#isUnwritten) this.#core.interrupt();
      this.#core.take(at, this.now, { ...run, played }, outcome);
      for (const wake of this.#waiting.splice(0)) wake();
    }
  }

  get isOfNodes(): boolean {
    return this.#scope !== undefined;
  }

  get #isUnwritten(): boolean {
    return this.#scope?.unwritten.includes('elections') === true;
  }

  #update(): void {
    const progress = this.#core.progress();
    [this.runs, this.isOver, this.groups] = [progress.runs, progress.has_searched, progress.groups as Group[]];
    this.#changed();
  }

  /** Undefined for a run that does not count. */
  #outcomeOf({ seed, only }: RunName, played: Played | Unfinished): HuntOutcomeView | undefined {
    if (played.kind === 'stopped') return undefined;
    if (played.kind === 'trouble' && !OF_ONE_RUN.includes(played.why)) {
      this.trouble = played;
      return undefined;
    }
    const {
      findings = [],
      reached = [],
      missed = [],
      written = [],
      unwritten = [],
      wrong_steps = [],
      stop,
    } = played.kind === 'ended' ? played : { stop: played };
    if (stop !== undefined && findings.length === 0 && only === undefined) this.unfinished.set(seed, stop);
    if (played.kind === 'ended') {
      this.#scope = played.scope;
      for (const code of findings.length === 0 ? wrong_steps : [])
        if (!this.#deviations.has(code)) this.#deviations.set(code, played.trace);
      for (const remark of played.remarks) this.remarks.set(remark.text, remark);
      const lines = new Set(played.unreached);
      this.unreached = this.unreached?.filter((line) => lines.has(line)) ?? played.unreached;
    }
    if (this.#isUnwritten) return undefined;
    for (const phrase of [...reached, ...missed]) this.phrases.set(phrase.text, phrase);
    return {
      findings,
      reached: textsOf(reached),
      missed: textsOf(missed),
      written,
      unwritten,
      wrong_steps,
      given_up: stop?.why,
    };
  }
}

const textsOf = (phrases: readonly PhraseView[]): string[] => phrases.map(({ text }) => text);
