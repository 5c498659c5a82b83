/** Finds out that an attempt at a challenge can no longer succeed. It never says so of an attempt that can. No DOM. */
import type { ChallengeView, Core, EngineReader } from '../engine/engine.ts';

/** `goal` counts from 1. */
export type DeadEnd =
  | { readonly kind: 'moves' | 'reply'; readonly goal: number }
  | { readonly kind: 'time'; readonly until: number };

/** The parts of a condition that matter here. */
interface Condition {
  readonly all?: readonly Condition[];
  readonly any?: readonly Condition[];
  readonly not?: Condition;
  readonly returned?: string;
  readonly number?: number;
  readonly now?: true;
}

/** A call returns only once, so its reply decides a condition about that call for ever. */
function isRuledOut(condition: Condition, engine: EngineReader): boolean {
  const { all, any, not } = condition;
  if (all !== undefined) return all.some((part) => isRuledOut(part, engine));
  if (any !== undefined) return any.every((part) => isRuledOut(part, engine));
  const { returned, number, now } = not ?? condition;
  if (now || number === undefined || !/^C\d+$/i.test(returned ?? '')) return false;
  return engine.holds(JSON.stringify({ returned, number })) && !engine.holds(JSON.stringify(condition));
}

export class DeadEnds {
  readonly #core: ReturnType<Core['challenge']>;
  readonly #until: number;
  readonly #moves: number;
  readonly #goals: readonly Condition[];
  /** The goal that the latest actions miss, so that they are played to the end only once. */
  #missed: { readonly actions: string; readonly goal: number } | undefined;

  constructor(core: ReturnType<Core['challenge']>, view: ChallengeView) {
    const { until, steps } = JSON.parse(view.scenario) as { until: number; steps: readonly { when?: Condition }[] };
    this.#core = core;
    this.#until = until;
    this.#moves = view.moves ?? Infinity;
    // The goals are the last steps of the scenario.
    this.#goals = steps.slice(-view.goals.length).map(({ when = {} }) => when);
  }

  /** For an attempt that is not solved, with so many goals reached and actions taken. */
  of(engine: EngineReader, reached: number, moves: number): DeadEnd | undefined {
    const missed = moves < this.#moves ? 0 : this.#missedGoal(engine);
    if (0 < missed) return { kind: 'moves', goal: missed };
    const excluded = this.#goals.findIndex((goal, at) => reached <= at && isRuledOut(goal, engine));
    if (0 <= excluded) return { kind: 'reply', goal: excluded + 1 };
    return this.#until < engine.now() ? { kind: 'time', until: this.#until } : undefined;
  }

  /** Without further actions, the rest of the run is certain. Returns 0 if it reaches all goals. */
  #missedGoal(engine: EngineReader): number {
    const actions = JSON.stringify(engine.ownSteps());
    if (this.#missed?.actions !== actions) {
      const { verdict, goals } = this.#core.judge(
        JSON.stringify({ ...(JSON.parse(engine.export()) as object), until: this.#until }),
      );
      this.#missed = { actions, goal: verdict === 'open' ? goals.indexOf(-1) + 1 : 0 };
    }
    return this.#missed.goal;
  }
}
