/** The panels of a simulated run: its switches are remembered, and a selection or a search calls its panel. */
import { loadStage, type Stage } from '../../diagrams/stages.ts';
import { ShownPanels } from '../../ui/shown-panels.ts';
import { isSwitch, SWITCHES, type Panel } from '../../ui/tabs.ts';
import type { PageState } from '../page-state.ts';
import type { ViewChoices } from './view-choices.ts';

const DIAGRAMS = ['space-time', 'history'] as const;

export class SimulatedPanels extends ShownPanels<Panel> {
  readonly #page: PageState;
  readonly #fetched = new Set<Stage>();
  #selection: PageState['selection'];

  constructor(page: PageState, choices: ViewChoices) {
    super(
      page,
      { fixed: [], switches: SWITCHES },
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

  /** Whether the run has clients. Without them nothing is stored. */
  get hasStore(): boolean {
    return this.fixed.includes('stores');
  }

  set hasStore(hasStore: boolean) {
    this.fixed = hasStore ? ['stores', 'logs', 'so-far'] : ['logs', 'so-far'];
  }

  /** The first diagram that is shown, or else the logs. */
  get stage(): Stage {
    return DIAGRAMS.find((each) => this.has(each)) ?? 'logs';
  }

  hostUpdate(): void {
    const { selection, searching } = this.#page;
    // On a phone the inspector is below the other panel. A click in the cluster must not scroll.
    const isAsked = selection?.kind === 'entry' || (selection !== undefined && !this.has('inspect'));
    if (isAsked && selection !== this.#selection) void this.reveal('inspect');
    this.#selection = selection;
    this.call('inspect', selection !== undefined);
    this.call('events', searching);
  }

  /** Fetches the code of each diagram when it is first shown. */
  fetch(): void {
    for (const each of DIAGRAMS.filter((diagram) => this.has(diagram) && !this.#fetched.has(diagram))) {
      this.#fetched.add(each);
      void loadStage(each).then(() => this.#page.requestUpdate());
    }
  }
}
