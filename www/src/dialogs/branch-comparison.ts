/** The first difference between two branches, for their sheet. It is searched in portions, and again only if it can have changed. */
import type { DifferenceView } from '../engine/engine.ts';
import { inTasks, type Portions } from '../engine/portions.ts';
import type { Branch } from './branch-tree.ts';

export interface Comparer {
  readonly compare?: (one: number, other: number) => Portions<DifferenceView>;
  /** Changes when another run is opened. */
  readonly identity?: () => unknown;
}

export class BranchComparison {
  difference: DifferenceView | undefined;
  /** False until the first search for this pair has ended. */
  isKnown = false;

  readonly #onfound: () => void;
  #asked: { readonly identity: unknown; readonly pair: string; readonly ends: string } | undefined;
  #search: Portions<DifferenceView> | undefined;

  /** `onfound` is called at the end of a search that has taken several tasks. */
  constructor(onfound: () => void) {
    this.#onfound = onfound;
  }

  follow({ compare, identity: identify }: Comparer, one: Branch | undefined, other: Branch | undefined): void {
    const identity = identify?.();
    const [pair, ends] = [`${one?.id} ${other?.id}`, `${one?.events} ${other?.events}`];
    const asked = this.#asked;
    if (asked === undefined || asked.identity !== identity || asked.pair !== pair) {
      this.stop();
      [this.difference, this.isKnown] = [undefined, false];
    } else {
      // A difference between two events stays, however far the branches are seen later.
      const isFinal = this.difference?.one !== undefined && this.difference.other !== undefined;
      if (isFinal || asked.ends === ends || this.#search !== undefined) return;
    }
    this.#asked = { identity, pair, ends };
    if (compare === undefined || one === undefined || other === undefined) return;
    const search = (this.#search = compare(one.id, other.id));
    const isWanted = (): boolean => this.#search === search && identify?.() === identity;
    const take = (difference: DifferenceView | undefined): void => {
      if (isWanted()) [this.difference, this.isKnown, this.#search] = [difference, true, undefined];
    };
    const found = inTasks(search, (portion) => (isWanted() ? portion() : undefined));
    if (found instanceof Promise) void found.then(take).then(this.#onfound);
    else take(found);
  }

  stop(): void {
    this.#asked = this.#search = undefined;
  }
}
