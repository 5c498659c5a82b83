/** The panels of a simulated run: its switches are remembered, and a selection or a search calls its panel. */
import { ShownPanels } from '../../ui/shown-panels.ts';
import { factsOf, isSwitch, nameOfPagePanel, pagePanelsAt, SWITCHES, type PagePanel } from '../../screen/panels.ts';
import type { PageState } from '../page-state.ts';
import type { ViewChoices } from './view-choices.ts';

const DIAGRAMS = ['space-time', 'history'] as const;

export class SimulatedPanels extends ShownPanels<PagePanel> {
  /** Called for a server that is selected while the inspector is closed. Its row shows it. */
  onserver: (id: number) => void = () => {};

  readonly #page: PageState;
  readonly #fetched = new Set<PagePanel>();
  #selection: PageState['selection'];

  constructor(page: PageState, choices: ViewChoices) {
    super(
      page,
      { fixed: pagePanelsAt('aside'), switches: SWITCHES, pinned: 'logs' },
      {
        get: (panel) => isSwitch(panel) && choices.has(panel),
        set: (panel, isOn) => isSwitch(panel) && choices.set(panel, isOn),
      },
    );
    this.#page = page;
    this.ondismiss = (panel) => {
      if (panel === 'inspect') page.selection = undefined;
      if (panel === 'events') page.searching = false;
    };
  }

  /** The first diagram that is shown, or else the logs. */
  get stage(): PageState['stage'] {
    return DIAGRAMS.find((each) => this.has(each)) ?? 'logs';
  }

  hostUpdate(): void {
    const chosen = this.#page.selection;
    // The page would scroll away from the diagram in which the reader works.
    const isInDiagram = this.isTabbed && this.stage !== 'logs';
    if (chosen?.kind === 'server' && !this.has('inspect') && !isInDiagram) {
      this.#page.selection = undefined;
      this.open('logs');
      this.onserver(chosen.id);
    }
    const { selection, searching } = this.#page;
    // On a phone the inspector is below the other panel. A click in the cluster must not scroll.
    const isAsked = selection?.kind === 'entry' || (selection !== undefined && !this.has('inspect'));
    if (isAsked && selection !== this.#selection) void this.reveal('inspect');
    this.#selection = selection;
    this.call('inspect', selection !== undefined);
    this.call('events', searching);
  }

  /** Fetches the code of each panel when it is first shown. */
  fetch(): void {
    for (const each of this.all.filter((panel) => this.has(panel) && !this.#fetched.has(panel))) {
      this.#fetched.add(each);
      void factsOf(nameOfPagePanel(each))
        .load?.()
        .then(() => this.#page.requestUpdate());
    }
  }
}
