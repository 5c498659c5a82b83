/** Stores the run for a reload of the page, and pauses it while the page is hidden. */
import type { ReactiveController } from 'lit';
import { keepRun, mayKeepRuns } from '../simulation/browser-storage.ts';
import type { Lab } from '../simulation/lab.ts';
import type { PageState } from './page-state.ts';

export class RunKeeper implements ReactiveController {
  readonly #page: PageState;
  readonly #lab: Lab;
  #connected = new AbortController();
  /** Whether time was running when the page was hidden. */
  #resumes = false;

  constructor(page: PageState, lab: Lab) {
    this.#page = page;
    this.#lab = lab;
  }

  hostConnected(): void {
    this.#connected = new AbortController();
    const { signal } = this.#connected;
    this.#page.ownerDocument.addEventListener('visibilitychange', () => this.#onVisibility(), { signal });
    window.addEventListener('pagehide', () => this.#keep(), { signal });
  }

  hostDisconnected(): void {
    this.#connected.abort();
  }

  /** Stores the run when the page is hidden, because it may be reloaded. */
  #keep(): void {
    const moment = mayKeepRuns() && this.#page.guide?.kind !== 'lesson' ? this.#lab.moment() : undefined;
    if (moment === undefined) return;
    const playing = this.#lab.playback.playing || (this.#page.ownerDocument.hidden && this.#resumes);
    keepRun({ ...moment, address: location.search + location.hash, playing });
  }

  #onVisibility(): void {
    const { playback } = this.#lab;
    if (this.#page.ownerDocument.hidden) {
      this.#resumes = playback.playing;
      this.#keep();
      playback.pause();
    } else if (this.#resumes) playback.play();
  }
}
