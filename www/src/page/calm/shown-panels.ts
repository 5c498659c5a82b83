/** Decides which panels the screen shows: by switches in a wide window, and by tabs in a narrow or low one. */
import { loadStage, type Stage } from '../../diagrams/stages.ts';
import { isSwitch, SWITCHES, type Panel, type Switch } from '../../ui/tabs.ts';
import type { PageState } from '../page-state.ts';
import type { ViewChoices } from './view-choices.ts';

const DIAGRAMS = ['space-time', 'history'] as const;

export class ShownPanels {
  /** Whether the run has clients. Without them nothing is stored. */
  hasStore = true;
  readonly switches = SWITCHES;

  readonly #page: PageState;
  readonly #choices: ViewChoices;
  readonly #onload: () => void;
  readonly #tabbed = matchMedia('(max-width: 999px), (max-height: 500px)');
  #isTabbed = this.#tabbed.matches;
  /** The panels that the run has opened, because they have something to say. They are not remembered either. */
  readonly #called = new Set<Switch>();
  /** The chosen tab. Unlike a switch, it is not remembered. */
  #tab: Panel = 'stores';
  readonly #fetched = new Set<Stage>();

  /** `onload` is called when the code of a diagram has arrived. */
  constructor(page: PageState, choices: ViewChoices, onload: () => void) {
    this.#page = page;
    this.#choices = choices;
    this.#onload = onload;
    this.#tabbed.addEventListener('change', () => {
      // Paper is narrow, but it must show the panels that the window shows.
      if (!matchMedia('print').matches) this.#isTabbed = this.#tabbed.matches;
      page.requestUpdate();
    });
  }

  get isTabbed(): boolean {
    return this.#isTabbed;
  }

  get tab(): Panel {
    return this.#tab === 'stores' && !this.hasStore ? 'logs' : this.#tab;
  }

  /** The first diagram that is shown, or else the logs. */
  get stage(): Stage {
    return DIAGRAMS.find((each) => this.has(each)) ?? 'logs';
  }

  has(panel: Panel): boolean {
    if (panel === 'stores' && !this.hasStore) return false;
    if (isSwitch(panel) && this.#isCalled(panel)) return true;
    return this.isTabbed ? panel === this.tab : !isSwitch(panel) || this.#choices.has(panel);
  }

  open(panel: Panel): void {
    if (this.isTabbed) {
      // A tab that is chosen takes the place of everything that was open.
      for (const each of SWITCHES) if (each !== panel) this.#dismiss(each);
      this.#tab = panel;
    } else if (isSwitch(panel)) this.#choices.set(panel, true);
    this.#page.requestUpdate();
    void this.#reveal(panel);
  }

  close(panel: Switch): void {
    this.#dismiss(panel);
    if (!this.isTabbed) this.#choices.set(panel, false);
    else if (this.tab === panel) this.#tab = 'stores';
    this.#page.requestUpdate();
  }

  toggle(panel: Switch): void {
    if (this.has(panel)) this.close(panel);
    else this.open(panel);
  }

  /** Shows a panel for the run's sake, until the reader closes it or it is called off. */
  call(panel: Switch, isCalled = true): void {
    if (isCalled === this.#called.has(panel)) return;
    if (isCalled) this.#called.add(panel);
    else this.#called.delete(panel);
    this.#page.requestUpdate();
  }

  /** Fetches the code of each diagram when it is first shown. */
  fetch(): void {
    for (const each of DIAGRAMS.filter((diagram) => this.has(diagram) && !this.#fetched.has(diagram))) {
      this.#fetched.add(each);
      void loadStage(each).then(this.#onload);
    }
  }

  toString(): string {
    return `${this.isTabbed && this.tab} ${SWITCHES.filter((each) => this.has(each)).join(' ')}`;
  }

  /** In a small window, a panel may open below its lower edge. */
  async #reveal(panel: Panel): Promise<void> {
    await this.#page.updateComplete;
    this.#page.renderRoot.querySelector(`#${panel}`)?.scrollIntoView({ block: 'nearest' });
  }

  #isCalled(panel: Switch): boolean {
    const { selection, searching } = this.#page;
    return (
      (panel === 'inspect' && selection !== undefined) || (panel === 'events' && searching) || this.#called.has(panel)
    );
  }

  #dismiss(panel: Switch): void {
    this.#called.delete(panel);
    if (panel === 'inspect') this.#page.selection = undefined;
    if (panel === 'events') this.#page.searching = false;
  }
}
