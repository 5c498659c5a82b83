/** An attempt at a challenge: the allowed actions, the progress, and the verdict. No DOM. */
import type { AttemptView, ChallengeView, Core } from '../engine/engine.ts';
import { mistake, toLabError } from '../engine/errors.ts';
import { prepareFor } from '../engine/playable.ts';
import { atItsLine } from '../simulation/json-line.ts';
import { linkAddress } from '../simulation/run-address.ts';
import { fileOf } from '../simulation/run-file.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { DeadEnds, type DeadEnd } from './challenge-end.ts';
import { fetchChallenge } from './lesson-list.ts';
import { isSolved, keepSolved } from './saved-progress.ts';

/** What an attempt needs of the page or the figure around it. */
export interface ChallengePlace {
  /** The URL of the page that opens the link of a solution. */
  readonly page: () => string;
  readonly isSolved: (id: string) => boolean;
  readonly onsolved: (id: string) => void;
}

const IN_PAGE: ChallengePlace = { page: () => location.origin + location.pathname, isSolved, onsolved: keepSolved };

export class ChallengeSession {
  readonly kind = 'challenge';
  readonly id: string;
  readonly view: ChallengeView;
  /** The number of goals reached. */
  reached = 0;
  /** The index of the forbidden condition that has become true, if any. */
  spoiled: number | undefined;
  /** The number of actions done. */
  moves = 0;
  /** The core's verdict on the whole attempt, once all goals seem to be reached. */
  attempt: AttemptView | undefined;
  /** Why the attempt can no longer succeed, although nothing forbidden has happened. */
  deadEnd: DeadEnd | undefined;
  /** The number of hints shown. */
  hints = 0;
  solvedBefore = false;
  onchange: () => void = () => {};

  readonly #run: SimulatedRun;
  readonly #place: ChallengePlace;
  readonly #core: ReturnType<Core['challenge']>;
  /** The number of actions that belong to the start of the challenge. */
  readonly #own: number;
  /** The numbers of steps and expectations of the start. The goals and the forbidden conditions follow them. */
  readonly #before: { readonly goals: number; readonly never: number };
  readonly #deadEnds: DeadEnds;
  #closed = false;
  /** The run as it was opened, and the verdict on all of its actions. */
  #opened: { readonly move: string; readonly branch: number; readonly attempt: AttemptView | undefined } | undefined;

  constructor(run: SimulatedRun, core: ReturnType<Core['challenge']>, id?: string, place = IN_PAGE) {
    this.#run = run;
    this.#place = place;
    this.#core = core;
    this.view = core.view();
    this.#deadEnds = new DeadEnds(core, this.view);
    this.id = id ?? this.view.id;
    const { steps = [], expect = [] } = JSON.parse(this.view.scenario) as {
      readonly steps?: readonly { readonly do?: string | readonly string[] }[];
      readonly expect?: readonly unknown[];
    };
    this.#before = { goals: steps.length - this.view.goals.length, never: expect.length - this.view.never.length };
    this.#own = steps.flatMap((step) => step.do ?? []).length;
  }

  /** Begins an attempt. It `isAgain` if it takes the place of another one. */
  begin(isAgain: boolean): void {
    this.#run.open.file(this.view.scenario, this.id, 'challenge', isAgain);
    this.follow();
  }

  /** Takes the present run as the attempt. It may come from a link, so all of it is judged here first. */
  follow(): void {
    this.#run.rules = this;
    this.solvedBefore = this.#place.isSolved(this.id);
    this.#opened = { move: this.#firstMove(), branch: this.#run.branch, attempt: this.#judged() };
    this.attempt = undefined;
    this.look();
    this.onchange();
  }

  readonly allows = (line: string): boolean => this.#closed || this.#core.allows(line);

  readonly check = (line: string): void => {
    if (!this.#core.allows(line)) {
      throw mistake('not-allowed', 'The challenge does not allow this.');
    }
    const { moves } = this.view;
    const done = Math.max(0, this.#count());
    if (moves !== undefined && moves <= done) {
      throw mistake('no-moves-left', 'The challenge allows no more actions.');
    }
  };

  #count(): number {
    return (this.#run.engine?.actionCount() ?? 0) - this.#own;
  }

  /** Updates the progress. Call it after new events, an action or a jump. */
  look(): void {
    const { engine } = this.#run;
    if (engine === undefined) return;
    const standing = (): string => `${this.reached} ${this.spoiled} ${this.moves} ${JSON.stringify(this.deadEnd)}`;
    const before = standing();
    this.reached = engine.told().filter(({ step }) => this.#before.goals <= step).length;
    const failed = engine
      .expectations()
      .slice(this.#before.never)
      .findIndex(({ verdict }) => verdict === 'failed');
    this.spoiled = failed < 0 ? undefined : failed;
    this.moves = Math.max(0, this.#count());
    const { move, branch, attempt: first } = this.#opened ?? {};
    if (first?.verdict === 'refused' && branch === this.#run.branch) this.attempt = first;
    else if (this.reached < this.view.goals.length) this.attempt = undefined;
    else if (this.attempt === undefined || this.attempt === first) this.attempt = this.#judged();
    // A solution that was opened may be somebody else's, also if the reader has added actions to it.
    const isLookedAt = first?.verdict === 'solved' && move === this.#firstMove();
    if (this.attempt?.verdict === 'solved' && !isLookedAt) this.#place.onsolved(this.id);
    const isOpen = this.spoiled === undefined && (this.attempt?.verdict ?? 'open') === 'open';
    this.deadEnd = isOpen ? this.#deadEnds.of(engine, this.reached, this.moves) : undefined;
    if (before === standing()) return;
    this.onchange();
    // The headline reports the verdict, also while time is paused.
    this.#run.playback.invalidate();
  }

  #firstMove(): string {
    return JSON.stringify(this.#run.engine?.ownSteps().slice(0, 1));
  }

  #judged(): AttemptView | undefined {
    const recording = this.#run.engine?.export();
    return recording === undefined ? undefined : this.#core.judge(recording);
  }

  /** A solution is checked with a link, which contains all actions and their times. */
  link(): string {
    return this.#place.page() + linkAddress(this.#run, { at: this.#run.end });
  }

  file(): string {
    return fileOf(this.#run, { at: this.#run.end });
  }

  hint(): void {
    this.hints = Math.min(this.hints + 1, this.view.hints.length);
    this.onchange();
  }

  again(): void {
    this.begin(true);
    this.#run.playback.play();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    if (this.#run.rules === this) this.#run.rules = undefined;
    this.#core.free();
  }
}

export async function loadChallenge(run: SimulatedRun, id: string): Promise<ChallengeSession> {
  return new ChallengeSession(run, await readChallenge(run.open.core, await fetchChallenge(id)), id);
}

/** Throws a `LabError` that names the line. */
export async function readChallenge(core: Core, text: string): Promise<ReturnType<Core['challenge']>> {
  await prepareFor(text);
  try {
    return core.challenge(text);
  } catch (error) {
    throw atItsLine(toLabError(error), text);
  }
}
