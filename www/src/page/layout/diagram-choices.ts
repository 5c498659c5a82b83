/** The items of the View menu that belong to the diagrams: folding and lanes. */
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
  /** Whether the list of lanes still has to be opened and focused. */
  #wantsLanes = false;

  constructor(page: PageState, choices: ViewChoices) {
    this.#page = page;
    this.#choices = choices;
  }

  /** Gives the stored choice to a diagram that has just appeared, and follows its own button from then on. */
  follow(): readonly Diagram[] {
    const diagrams = [...this.#page.renderRoot.querySelectorAll<Diagram>(':is(kvraft-spacetime, kvraft-history):defined')];
    for (const diagram of diagrams) {
      if (this.#wantsLanes && diagram.localName === 'kvraft-spacetime') {
        diagram.sheet = 'lanes';
        diagram.requestUpdate();
      }
      if (this.#folded.has(diagram)) continue;
      if (this.#choices.has('fold')) diagram.fold(true);
      this.#folded.set(diagram, diagram.folded);
      diagram.addController({ hostUpdated: () => this.#updated(diagram) });
    }
    return diagrams;
  }

  readonly toggleFold = (): void => {
    const isOn = !this.#choices.has('fold');
    this.#choices.set('fold', isOn);
    for (const diagram of this.follow()) diagram.fold(isOn);
    if (isOn && this.#page.stage === 'logs') this.#page.choose('space-time');
  };

  readonly showLanes = async (): Promise<void> => {
    this.#page.choose('space-time');
    await this.#page.updateComplete;
    this.#wantsLanes = true;
    this.follow();
  };

  #updated(diagram: Diagram): void {
    if (diagram.folded !== this.#folded.get(diagram)) this.#choices.set('fold', diagram.folded);
    this.#folded.set(diagram, diagram.folded);
    // The list is empty until the diagram has been loaded and has seen the run.
    const lane = this.#wantsLanes ? diagram.renderRoot.querySelector<HTMLElement>('.lanes input') : null;
    if (lane === null) return;
    this.#wantsLanes = false;
    lane.focus();
  }
}
