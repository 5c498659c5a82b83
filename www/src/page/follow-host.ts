/**
 * Opens rows, and follows calls. Following has an entry in the browser's history with a run of its own, so that the way
 * back finds the reader's run as it was. Its station is in the URL.
 */
import type { ReactiveController } from 'lit';

import type { ClusterScreen } from '../screen/cluster-screen.ts';
import type { OpenServer } from '../screen/open-server.ts';
import type { FollowPlace, FollowWish } from '../simulation/follow-place.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { onSignal } from '../ui/view-events.ts';
import type { PageState } from './page-state.ts';
import { amendEntry, historyEntry, type ScreenHistory } from './screen-history.ts';

export class FollowHost implements ReactiveController {
  /** Undefined until its code has arrived. */
  rows: OpenServer | undefined;

  readonly #page: PageState;
  readonly #screen: ClusterScreen<SimulatedRun>;
  readonly #history: ScreenHistory;
  /** The engine whose call was followed at the last update. */
  #followed: unknown;

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>, history: ScreenHistory) {
    this.#page = page;
    this.#screen = screen;
    this.#history = history;
    onSignal(page, 'lab-follow', (call) => void this.begin({ ...call, station: 1 }));
    onSignal(page, 'lab-open', ({ server }) => void this.open(server));
    history.onstation = (wish) => {
      if (wish === undefined) this.close();
      else if (!this.isFollowing) void this.resume(wish);
    };
    page.addController(this);
  }

  get isFollowing(): boolean {
    return this.rows?.following !== undefined;
  }

  /** The page has a note for a part that cannot be fetched. */
  async fetch(): Promise<OpenServer | undefined> {
    const part = await import('../screen/open-server.ts').catch(() => undefined);
    return part && (this.rows ??= new part.OpenServer(this.#page, this.#screen));
  }

  async open(server: number | undefined): Promise<void> {
    (await this.fetch())?.open(server);
  }

  /**
   * Follows a call in a new entry of the history, unless leaving a lesson for it has added one. The page's buttons send
   * an Append, because it would show if that ran twice.
   */
  async begin(wish: FollowPlace | 'append', hasEntry = false): Promise<void> {
    const { playback } = this.#screen.run;
    const plays = playback.playing || wish === 'append';
    playback.pause();
    const rows = await this.fetch();
    if (rows === undefined) return;
    const call = wish === 'append' ? rows.sendWrite(wish) : wish;
    if (call === undefined || !rows.has(call)) return this.#begun(false);
    if (!this.isFollowing && !hasEntry) this.#history.branchOff({ follows: true }, plays);
    this.#begun(rows.follow(call));
  }

  /** Follows a call in the current entry. */
  async resume(wish: FollowWish): Promise<void> {
    const rows = await this.fetch();
    if (rows !== undefined) this.#begun(rows.resume(wish));
  }

  #begun(hasBegun: boolean): void {
    if (!hasBegun) {
      this.#page.note = 'note.no-call';
      return;
    }
    this.#screen.run.captions.isPresented = false;
    this.#page.requestUpdate();
    this.rows?.focus();
  }

  /** Ends following at this moment. */
  close(): void {
    if (this.isFollowing) this.rows?.stop();
  }

  /** Returns to the reader's run. A link to a station has only one branch, so there this goes to its latest moment. */
  leave(): void {
    if (!this.isFollowing) return;
    if (historyEntry().follows) return history.back();
    this.#history.branchOff({});
    this.rows?.leave();
    this.#screen.run.toEnd();
  }

  /** Ends following in a new entry of the history, so that Back returns to this station. */
  readonly experiment = (): void => {
    if (!this.isFollowing) return;
    this.#history.branchOff({ left: 'request' });
    this.close();
  };

  hostUpdated(): void {
    const followed = this.#followed;
    this.#followed = this.rows?.following?.engine;
    if (followed === undefined || this.isFollowing) return;
    // Playing or a panel has ended it, and the run goes on from there.
    if (followed === this.#screen.run.engine && historyEntry().follows) amendEntry({ follows: false });
    // The pressed button has gone, and the focus must not.
    this.#page.renderRoot.querySelector<HTMLElement>('kvraft-store-form')?.focus({ preventScroll: true });
  }
}
