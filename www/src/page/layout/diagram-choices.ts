/** Keeps the reader's choice to fold the diagrams for the next visit. */
import type { KvraftHistory } from '../../diagrams/history.ts';
import type { KvraftSpacetime } from '../../diagrams/spacetime.ts';
import type { PageState } from '../page-state.ts';
import type { ViewChoices } from './view-choices.ts';

type Diagram = KvraftSpacetime | KvraftHistory;

export class DiagramChoices {
  readonly #page: PageState;
  readonly #choices: ViewChoices;
  /** Whether each diagram was folded at its last update. */
  readonly #folded = new WeakMap<Diagram, boolean>();

  constructor(page: PageState, choices: ViewChoices) {
    this.#page = page;
    this.#choices = choices;
  }

  /** Gives the stored choice to a diagram that has just appeared, and follows its own button from then on. */
  follow(): void {
    const diagrams = this.#page.renderRoot.querySelectorAll<Diagram>(':is(kvraft-spacetime, kvraft-history):defined');
    for (const diagram of diagrams) {
      if (this.#folded.has(diagram)) continue;
      if (this.#choices.has('fold')) diagram.fold(true);
      this.#folded.set(diagram, diagram.folded);
      diagram.addController({ hostUpdated: () => this.#updated(diagram) });
    }
  }

  #updated(diagram: Diagram): void {
    if (diagram.folded !== this.#folded.get(diagram)) this.#choices.set('fold', diagram.folded);
    this.#folded.set(diagram, diagram.folded);
  }
}
