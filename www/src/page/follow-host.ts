/** Opens rows, and follows calls. Following has an entry in the browser's history, and its station is in the URL. */
import type { ReactiveController } from 'lit';

import type { ClusterScreen } from '../screen/cluster-screen.ts';
import type { OpenServer } from '../screen/open-server.ts';
import { followText, type FollowWish } from '../simulation/follow-place.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { readOptions } from '../simulation/url-options.ts';
import { onSignal } from '../ui/view-events.ts';
import type { PageState } from './page-state.ts';
import { amendEntry, historyEntry } from './screen-history.ts';

export class FollowHost implements ReactiveController {
  /** Undefined until its code has arrived. */
  rows: OpenServer | undefined;

  readonly #page: PageState;
  readonly #screen: ClusterScreen<SimulatedRun>;
  /** Resolves when the run of the current entry in the history is shown. */
  readonly #returned: () => Promise<unknown>;
  #wasFollowing = false;

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>, returned: () => Promise<unknown>) {
    this.#page = page;
    this.#screen = screen;
    this.#returned = returned;
    onSignal(page, 'lab-follow', (call) => void this.begin({ ...call, station: 1 }));
    onSignal(page, 'lab-open', ({ server }) => void this.open(server));
    page.addController(this);
  }

  get isFollowing(): boolean {
    return this.rows?.following !== undefined;
  }

  /** The value of `follow` in the URL. */
  get place(): string | undefined {
    const place = this.rows?.place;
    return place && followText(place);
  }

  /** The page has a note for a part that cannot be fetched. */
  async fetch(): Promise<OpenServer | undefined> {
    const part = await import('../screen/open-server.ts').catch(() => undefined);
    return part && (this.rows ??= new part.OpenServer(this.#page, this.#screen));
  }

  async open(server: number | undefined): Promise<void> {
    (await this.fetch())?.open(server);
  }

  /** Follows a call in a new entry of the history. */
  async begin(wish: FollowWish): Promise<void> {
    this.#screen.run.playback.pause();
    await this.resume(wish, () => {
      if (!historyEntry().isFollowing) amendEntry({ ...historyEntry(), isFollowing: true }, 'pushState');
    });
  }

  /** Follows a call in the current entry. */
  async resume(wish: FollowWish, onbegun?: () => void): Promise<void> {
    const rows = await this.fetch();
    if (rows === undefined) return;
    const hasBegun = wish === 'write' ? rows.followNewWrite() : rows.follow(wish, wish.station);
    if (!hasBegun) {
      this.#page.note = 'note.no-call';
      return;
    }
    onbegun?.();
    this.#screen.run.captions.isPresented = false;
    this.#page.requestUpdate();
    rows.focus();
  }

  readonly close = (): void => {
    if (this.isFollowing) this.rows?.stop();
  };

  hostConnected(): void {
    addEventListener('popstate', this.#onMove);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
  }

  hostUpdated(): void {
    const hasEnded = this.#wasFollowing && !this.isFollowing;
    this.#wasFollowing = this.isFollowing;
    if (!hasEnded) return;
    if (historyEntry().isFollowing) history.back();
    // The pressed button has gone, and the focus must not.
    this.#page.renderRoot.querySelector<HTMLElement>('kvraft-store-form')?.focus({ preventScroll: true });
  }

  readonly #onMove = (): void => {
    const { follow } = readOptions(location.search).options;
    if (follow !== undefined && follow !== 'write') void this.#returned().then(() => this.resume(follow));
    else if (this.isFollowing) {
      this.#wasFollowing = !historyEntry().isFollowing;
      this.close();
    }
  };
}
