/** The search of a hunt: it plays seeds on several players, keeps one run for each kind of finding, and shrinks it. */
import type { CatchView, PhraseView, Shrinking } from '../../engine/hunt-tools.ts';
import type { RunName } from '../sandbox/orders.ts';
import type { Played } from '../sandbox/reports.ts';
import type { Reason, Trouble, Unfinished } from '../sandbox/trouble.ts';

/** Plays one run at a time. */
export interface Player {
  ask(run: RunName): Promise<Played | Unfinished>;
}

/** A run with its finding. */
export interface Example extends RunName {
  readonly played: Played;
  readonly found: CatchView;
}

/** The findings of one kind at one place. */
export interface Group {
  /** The number of seeds that have it. */
  runs: number;
  /** The plainest run so far. */
  example: Example;
  state: 'found' | 'shrinking' | 'shrunk';
}

/** The seeds below this one have only the faults of the course's network. */
const GENTLE_SEEDS = 200;

/** The troubles after which another seed may still have a result. */
const OF_ONE_RUN: readonly Reason['why'][] = ['stuck', 'time', 'output', 'printed'];

const isAlike = (one: CatchView, other: CatchView): boolean => one.kind === other.kind && one.at === other.at;

/** Nobody can dispute a finding with milder faults, and one with fewer decisions is shrunk sooner. */
const isPlainer = (one: CatchView, other: CatchView): boolean =>
  (one.rarity - other.rarity || one.decisions.length - other.decisions.length) < 0;

export class Search {
  /** The next seed. */
  seed = 0;
  /** The number of seeds whose runs have ended with a result or a finding. */
  runs = 0;
  /** Damage first; otherwise in the order of their discovery. */
  readonly groups: Group[] = [];
  /** Each situation by its text, with the number of runs that have reached it. */
  readonly situations = new Map<string, { readonly phrase: PhraseView; runs: number }>();
  remarks: readonly PhraseView[] = [];
  /** The runs without a result. They say nothing for or against the program. */
  readonly unfinished: { readonly seed: number; readonly why: Reason }[] = [];
  /** Why no run can be played. It ends the search. */
  trouble: Trouble | undefined;
  #isOver = false;
  #isStopped = false;
  readonly #shrinking: (example: Example) => Shrinking;
  readonly #changed: () => void;

  constructor(shrinking: (example: Example) => Shrinking, changed: () => void) {
    this.#shrinking = shrinking;
    this.#changed = changed;
  }

  /** Whether no more seeds are begun. */
  get isOver(): boolean {
    return this.#isOver || this.#isStopped;
  }

  /** Goes on with seeds that have all faults, which a slow program would not come to otherwise. */
  widen(): void {
    this.seed = Math.max(this.seed, GENTLE_SEEDS);
  }

  /** Begins no more seeds. `run` ends when the findings are shrunk. */
  finish(): void {
    this.#isOver = true;
  }

  /** Until the search is over, only the first player shrinks, so that one finding cannot hide the others. */
  async run(players: readonly Player[]): Promise<void> {
    await Promise.all(players.map((player, at) => this.#work(player, at === 0 && players.length > 1)));
  }

  async #work(player: Player, shrinksAtOnce: boolean): Promise<void> {
    while (!this.#isStopped) {
      const group = this.groups.find(({ state }) => state === 'found');
      if (group !== undefined && (shrinksAtOnce || this.isOver)) await this.#shrink(group, player);
      else if (this.isOver) return;
      else await this.#trySeed(this.seed++, player);
      this.#changed();
    }
  }

  async #play(run: RunName, player: Player): Promise<Played | Trouble | undefined> {
    const outcome = await player.ask(run);
    if (outcome.kind === 'ended' || (outcome.kind === 'trouble' && OF_ONE_RUN.includes(outcome.why))) return outcome;
    this.#isStopped = true;
    if (outcome.kind === 'trouble') this.trouble = outcome;
    return undefined;
  }

  async #trySeed(seed: number, player: Player): Promise<void> {
    const played = await this.#play({ seed }, player);
    if (played === undefined) return;
    const why = played.kind === 'trouble' ? played : played.found === undefined ? played.stop : undefined;
    if (why !== undefined) this.unfinished.push({ seed, why });
    else if (played.kind === 'ended') this.#count(seed, played);
  }

  #count(seed: number, played: Played): void {
    const { found, reached, missed, remarks } = played;
    this.runs++;
    if (remarks.length > 0) this.remarks = remarks;
    for (const phrase of [...reached, ...missed]) {
      const runs = (this.situations.get(phrase.text)?.runs ?? 0) + Number(reached.includes(phrase));
      this.situations.set(phrase.text, { phrase, runs });
    }
    if (found === undefined) return;
    const example = { seed, played, found };
    const group = this.groups.find((known) => isAlike(known.example.found, found));
    if (group === undefined) {
      this.groups.push({ runs: 1, example, state: 'found' });
      this.groups.sort((one, other) => Number(other.example.found.is_damage) - Number(one.example.found.is_damage));
      return;
    }
    group.runs++;
    const known = group.example.found;
    if (group.state === 'found' ? isPlainer(found, known) : group.state === 'shrunk' && found.rarity < known.rarity) {
      Object.assign(group, { example, state: 'found' });
    }
  }

  async #shrink(group: Group, player: Player): Promise<void> {
    const { seed, found: goal } = group.example;
    group.state = 'shrinking';
    this.#changed();
    const shrinking = this.#shrinking(group.example);
    for (let only = shrinking.next(); only !== undefined && !this.#isStopped; only = shrinking.next()) {
      const played = await this.#play({ seed, only }, player);
      const found = played?.kind === 'ended' ? played.found : undefined;
      const isKept = played?.kind === 'ended' && found !== undefined && isAlike(found, goal);
      if (isKept) group.example = { seed, only, played, found };
      shrinking.tell(isKept ? found.decisions : undefined);
    }
    shrinking.free();
    group.state = this.#isStopped ? 'found' : 'shrunk';
  }
}
