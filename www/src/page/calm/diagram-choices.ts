/** The items of the View menu that belong to the diagrams: folding and lanes. */
import type { KvraftHistory } from '../../diagrams/history.ts';
import type { KvraftSpacetime } from '../../diagrams/spacetime.ts';
import type { PageState } from '../page-state.ts';
import type { ViewChoices } from './view-choices.ts';

type Diagram = KvraftSpacetime | KvraftHistory;

export class DiagramChoices {
  readonly #page: PageState;
  readonly #choices: ViewChoices;
  readonly #seen = new WeakSet<Diagram>();
  /** Whether the list of lanes still has to be opened and focused. */
  #wantsLanes = false;

  constructor(page: PageState, choices: ViewChoices) {
    this.#page = page;
    this.#choices = choices;
  }

  /** Gives the stored choice to a diagram that has just appeared, and follows its own button from then on. */
  follow(): Diagram | null {
    const diagram = this.#page.renderRoot.querySelector<Diagram>(':is(kvraft-spacetime, kvraft-history):defined');
    if (this.#wantsLanes && diagram?.localName === 'kvraft-spacetime') {
      diagram.sheet = 'lanes';
      diagram.requestUpdate();
    }
    if (diagram === null || this.#seen.has(diagram)) return diagram;
    this.#seen.add(diagram);
    if (this.#choices.has('fold')) diagram.fold(true);
    diagram.addController({ hostUpdated: () => this.#updated(diagram) });
    return diagram;
  }

  readonly toggleFold = (): void => {
    const isOn = !this.#choices.has('fold');
    this.#choices.set('fold', isOn);
    this.follow()?.fold(isOn);
    if (isOn && this.#page.stage === 'logs') this.#page.choose('space-time');
  };

  readonly showLanes = async (): Promise<void> => {
    this.#page.choose('space-time');
    await this.#page.updateComplete;
    this.#wantsLanes = true;
    this.follow();
  };

  #updated(diagram: Diagram): void {
    this.#choices.set('fold', diagram.folded);
    // The list is empty until the diagram has been loaded and has seen the run.
    const lane = this.#wantsLanes ? diagram.renderRoot.querySelector<HTMLElement>('.lanes input') : null;
    if (lane === null) return;
    this.#wantsLanes = false;
    lane.focus();
  }
}
