/** Keeps the page's run after each action and when the page is hidden, and says if the browser refuses. A hidden page pauses. */
import { html, nothing, type ReactiveController, type TemplateResult } from 'lit';
import type { KeptRun } from '../simulation/kept-run.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { OpenPiece } from '../storage/keeper.ts';
import type { PageState } from './page-state.ts';
import type { ScreenHistory } from './screen-history.ts';

/** Real ms from an action until the run is kept. The actions in between are kept with it. */
const DELAY = 500;

export class RunKeeper implements ReactiveController {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #history: ScreenHistory;
  #connected = new AbortController();
  /** Whether time was running when the page was hidden. */
  #resumes = false;
  /** The run that was last kept, and its number of actions and bookmarks then. */
  #changes = 0;
  #identity: unknown;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The reader's run, if the browser has refused it. */
  #refused: OpenPiece<KeptRun> | undefined;
  /** Whether the reader has accepted that. */
  #isAccepted = false;

  constructor(page: PageState, run: SimulatedRun, history: ScreenHistory) {
    this.#page = page;
    this.#run = run;
    this.#history = history;
    page.addController(this);
  }

  hostConnected(): void {
    this.#connected = new AbortController();
    const { signal } = this.#connected;
    this.#page.ownerDocument.addEventListener('visibilitychange', this.#onVisibility, { signal });
    window.addEventListener('pagehide', this.#keep, { signal });
  }

  hostDisconnected(): void {
    this.#connected.abort();
    clearTimeout(this.#timer);
  }

  hostUpdated(): void {
    const hasReturned = this.#identity !== this.#run.identity && this.#run.isReaders;
    if (hasReturned || this.#changes !== this.#countChanges()) this.#timer ??= setTimeout(this.#keep, DELAY);
  }

  render(): TemplateResult | typeof nothing {
    if (this.#refused === undefined || !this.#run.isReaders) return nothing;
    const { t } = this.#run;
    return html`<div class="notice" data-testid="not-kept">
      <p role="status">${t('kept.refused')}</p>
      <button popovertarget="share" @click=${() => this.#refused?.allowLeaving()}>${t('share.label')}</button>
      <button class="plain" @click=${this.#accept}>${t('notice.close')}</button>
    </div>`;
  }

  #countChanges(): number {
    return this.#run.acted + this.#run.bookmarks.list.length;
  }

  readonly #accept = (): void => {
    this.#isAccepted = true;
    this.#keep();
  };

  readonly #keep = (): void => {
    const { playback } = this.#run;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#changes = this.#countChanges();
    this.#identity = this.#run.identity;
    const piece = this.#history.keep(playback.playing || (this.#page.ownerDocument.hidden && this.#resumes));
    const refused = piece?.standing === 'refused' && this.#run.isReaders && !this.#isAccepted ? piece : undefined;
    if (refused === undefined) piece?.allowLeaving();
    if ((refused === undefined) !== (this.#refused === undefined)) this.#page.requestUpdate();
    this.#refused = refused;
  };

  readonly #onVisibility = (): void => {
    const { playback } = this.#run;
    if (this.#page.ownerDocument.hidden) {
      this.#resumes = playback.playing;
      this.#keep();
      playback.pause();
    } else if (this.#resumes) playback.play();
  };
}
