/** Opens a server in place of the panels. That has an entry in the browser's history, so Back closes it. */
import type { ReactiveController } from 'lit';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { onSignal } from '../ui/view-events.ts';
import type { PageState } from './page-state.ts';
import { amendEntry, historyEntry } from './screen-history.ts';
import type { ServerScreen } from './server-screen.ts';

export class ServerHost implements ReactiveController {
  /** Undefined while the panels are shown. */
  shown: ServerScreen | undefined;

  readonly #page: PageState;
  readonly #screen: ClusterScreen<SimulatedRun>;
  #fetched: ServerScreen | undefined;
  /** The run whose server is open. */
  #run: unknown;

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>) {
    [this.#page, this.#screen] = [page, screen];
    onSignal(page, 'lab-follow', (call) => {
      screen.run.playback.pause();
      void this.#open((shown) => shown.follow(call));
    });
    onSignal(page, 'lab-open', ({ server }) => void this.#open(({ panel }) => panel.open(server)));
    page.addController(this);
  }

  async fetch(): Promise<ServerScreen> {
    const { ServerScreen } = await import('./server-screen.ts');
    return (this.#fetched ??= new ServerScreen(this.#page, this.#screen));
  }

  readonly close = (): void => {
    if (this.shown && historyEntry().isServerOpen) history.back();
    this.#hide();
  };

  hostConnected(): void {
    addEventListener('popstate', this.#onMove);
    void this.#page.ready.then(this.#onMove);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
  }

  hostUpdate(): void {
    if (this.#run === this.#screen.run.identity) return;
    this.#run = this.#screen.run.identity;
    if (!historyEntry().isServerOpen || this.#run === undefined) this.#hide();
  }

  readonly #onMove = (): void => (historyEntry().isServerOpen ? void this.#open() : this.#hide());

  async #open(show?: (shown: ServerScreen) => void): Promise<void> {
    // The page has a note for a part that cannot be fetched.
    this.shown = await this.fetch().catch(() => undefined);
    if (this.shown === undefined) return;
    if (!historyEntry().isServerOpen) amendEntry({ ...historyEntry(), isServerOpen: true }, 'pushState');
    this.#refocus('[data-testid=close-server]');
    show?.(this.shown);
  }

  #hide(): void {
    if (this.shown === undefined) return;
    this.shown.panel.stop();
    this.shown = undefined;
    this.#refocus('kvraft-store-form');
  }

  /** The pressed button disappears, and the focus must not. */
  #refocus(selector: string): void {
    const page = this.#page;
    page.requestUpdate();
    void page.updateComplete.then(() =>
      page.renderRoot.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true }),
    );
  }
}
