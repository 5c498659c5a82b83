/** The items of the View menu that belong to the diagrams: folding and lanes. */
import { loadStage } from '../../diagrams/diagram-tabs.ts';
import type { KvraftHistory } from '../../diagrams/history.ts';
import type { KvraftSpacetime } from '../../diagrams/spacetime.ts';
import type { PageState } from '../page-state.ts';
import type { ViewChoices } from './view-choices.ts';

type Diagram = KvraftSpacetime | KvraftHistory;

export class DiagramChoices {
  readonly #page: PageState;
  readonly #choices: ViewChoices;
  readonly #seen = new WeakSet<Diagram>();

  constructor(page: PageState, choices: ViewChoices) {
    this.#page = page;
    this.#choices = choices;
  }

  /** Gives the stored choice to a diagram that has just appeared, and follows its own button from then on. */
  follow(): Diagram | null {
    const diagram = this.#page.renderRoot.querySelector<Diagram>(':is(kvraft-spacetime, kvraft-history):defined');
    if (diagram === null || this.#seen.has(diagram)) return diagram;
    this.#seen.add(diagram);
    if (this.#choices.has('fold')) diagram.fold(true);
    diagram.addController({ hostUpdated: () => this.#choices.set('fold', diagram.folded) });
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
    await loadStage('space-time');
    // The diagram learns its lanes in the next frame.
    await new Promise(requestAnimationFrame);
    const diagram = this.follow();
    if (diagram === null) return;
    diagram.sheet = 'lanes';
    await diagram.updateComplete;
    diagram.renderRoot.querySelector<HTMLElement>('.lanes input')?.focus();
  };
}
