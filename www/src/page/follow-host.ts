/** Opens rows, and follows calls. Following has an entry in the browser's history, and its station is in the URL. */
import type { ReactiveController } from 'lit';

import type { ClusterScreen } from '../screen/cluster-screen.ts';
import type { OpenServer } from '../screen/open-server.ts';
import { followText, type FollowPlace, type FollowWish } from '../simulation/follow-place.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { readOptions } from '../simulation/url-options.ts';
import { onSignal } from '../ui/view-events.ts';
import type { PageState } from './page-state.ts';
import { amendEntry, historyEntry, isEntryNew } from './screen-history.ts';

/** The page's buttons send an Append, because it would show if that ran twice. */
type Wish = FollowWish | 'append';

const followInUrl = (): FollowWish | undefined => readOptions(location.search).options.follow;

export class FollowHost implements ReactiveController {
  /** Undefined until its code has arrived. */
  rows: OpenServer | undefined;

  readonly #page: PageState;
  readonly #screen: ClusterScreen<SimulatedRun>;
  /** Resolves when the run of the current entry in the history is shown. */
  readonly #returned: () => Promise<unknown>;
  /** The engine whose call was followed at the last update. */
  #followed: unknown;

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

  /** Follows a call in a new entry of the history. Leaving a lesson for it has added that entry already. */
  async begin(wish: Wish): Promise<void> {
    this.#screen.run.playback.pause();
    const hasEntry = isEntryNew() || this.isFollowing;
    await this.resume(wish, () => {
      if (!hasEntry && !historyEntry().isFollowing) amendEntry({ ...historyEntry(), isFollowing: true }, 'pushState');
    });
  }

  /** Follows a call in the current entry. */
  async resume(wish: Wish, onbegun?: () => void): Promise<void> {
    const rows = await this.fetch();
    if (rows === undefined) return;
    const hasBegun =
      typeof wish === 'string' ? rows.followNewWrite(wish === 'write' ? 'put' : wish) : rows.follow(wish, wish.station);
    this.#begun(hasBegun, onbegun);
  }

  async #returnTo(place: FollowPlace): Promise<void> {
    const rows = await this.fetch();
    if (rows !== undefined) this.#begun(rows.returnTo(place));
  }

  #begun(hasBegun: boolean, onbegun?: () => void): void {
    if (!hasBegun) {
      this.#page.note = 'note.no-call';
      return;
    }
    onbegun?.();
    this.#screen.run.captions.isPresented = false;
    this.#page.requestUpdate();
    this.rows?.focus();
  }

  /** Ends following at this moment. */
  close(): void {
    if (this.isFollowing) this.rows?.stop();
  }

  /** Ends following in the reader's own run, without the faults of "What if?". */
  leave(): void {
    if (this.isFollowing) this.rows?.leave();
  }

  /** Ends following in a new entry of the history, so that Back returns to this station. */
  readonly experiment = (): void => {
    const station = this.rows?.place;
    if (station === undefined) return;
    const entry = historyEntry();
    amendEntry({ station });
    amendEntry({ ...entry, isFollowing: false, station: undefined, left: station }, 'pushState');
    this.#followed = undefined;
    this.close();
    void this.#page.updateComplete.then(() => this.#focusForm());
  };

  hostConnected(): void {
    addEventListener('popstate', this.#onMove);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
  }

  hostUpdated(): void {
    const followed = this.#followed;
    this.#followed = this.rows?.following?.engine;
    if (followed === undefined || this.isFollowing) return;
    const entry = historyEntry();
    // The page writes its URL after this. Another run does not have the station.
    const station = followed === this.#screen.run.engine ? followInUrl() : undefined;
    if (entry.isFollowing) {
      amendEntry({ station });
      history.back();
    } else if (station && entry.screen) {
      // The entry before is a lesson or another site, so this one keeps the station for Back.
      amendEntry(entry, 'pushState');
    }
    this.#focusForm();
  }

  /** The pressed button has gone, and the focus must not. */
  #focusForm(): void {
    this.#page.renderRoot.querySelector<HTMLElement>('kvraft-store-form')?.focus({ preventScroll: true });
  }

  readonly #onMove = (): void => {
    const follow = followInUrl() ?? historyEntry().station;
    if (follow !== undefined && follow !== 'write') void this.#returned().then(() => this.#returnTo(follow));
    else if (this.isFollowing) {
      const { isFollowing, left } = historyEntry();
      if (isFollowing || left !== undefined) this.#followed = undefined;
      // Forward to an experiment keeps its branch.
      if (left === undefined) this.leave();
      else this.close();
    }
  };
}
