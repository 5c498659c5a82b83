/** Keeps the address bar a link to what the page shows. */
import type { ReactiveController } from 'lit';

import type { ClusterScreen } from '../screen/cluster-screen.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { onSignal } from '../ui/view-events.ts';
import type { PageState } from './page-state.ts';
import { shownAddress, type ShownPlace } from './shown-address.ts';

/**
 * Safari throws after 100 changes of the history in 30 s, and other browsers drop changes. So the address changes at most
 * `BURST` times at once, and then once in `INTERVAL` real ms: 85 times in 30 s.
 */
const BURST = 25;
const INTERVAL = 500;
/** Browsers list each URL in their history. So a new moment waits until it has been shown for this many real ms. */
const REST = 300;

export class AddressBar implements ReactiveController {
  readonly #page: PageState;
  readonly #screen: ClusterScreen<SimulatedRun>;
  readonly #place: () => ShownPlace;
  /** While the page starts, the address still has to say what to open. */
  #hasStarted = false;
  /** The facts of the run for which the address was last made, and the URL after that. */
  #subject: readonly unknown[] = [];
  #url: string | undefined;
  #moment: number | string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The real time at which a whole burst is allowed again. */
  #restedAt = 0;

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>, place: () => ShownPlace) {
    this.#page = page;
    this.#screen = screen;
    this.#place = place;
    screen.eachFrame.push(() => this.#followMoment());
    // The form changes without an update of the page.
    onSignal(page, 'lab-form', this.#writeSoon);
    page.addController(this);
  }

  hostConnected(): void {
    // Two entries may share a run, which has gone on since the address of this one was written.
    addEventListener('popstate', this.#writeSoon);
    void this.#page.ready.then(() => {
      this.#hasStarted = true;
      this.follow();
    });
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#writeSoon);
    clearTimeout(this.#timer);
  }

  readonly #writeSoon = (): void => {
    if (this.#hasStarted) this.#writeIn(REST);
  };

  /** Called after each update of the page, when its other parts have added their entries to the history. */
  follow(): void {
    const { run } = this.#screen;
    if (!this.#hasStarted || !run.isReady) return;
    const subject = [
      run.identity,
      run.origin,
      run.acted,
      run.branch,
      run.playback.playing,
      run.narrator.introduction,
      JSON.stringify([this.#place(), run.station(), run.bookmarks.list, run.key]),
    ];
    const isSame = subject.every((each, i) => each === this.#subject[i]) && location.href === this.#url;
    if (isSame) return this.#followMoment();
    this.#write();
    this.#subject = subject;
    this.#url = location.href;
  }

  /** The moment is the time of a paused run. While time runs, only a new headline counts as another moment. */
  get #presentMoment(): number | string {
    const { run, said } = this.#screen;
    return run.playback.playing ? said.title : run.now;
  }

  #followMoment(): void {
    if (!this.#hasStarted || this.#moment === this.#presentMoment) return;
    this.#moment = this.#presentMoment;
    this.#writeIn(REST);
  }

  #writeIn(ms: number): void {
    clearTimeout(this.#timer);
    // An entry without a state has a URL that the reader has just typed, and that the page has not read yet.
    this.#timer = setTimeout(() => history.state !== null && this.#write(), ms);
  }

  #write(): void {
    clearTimeout(this.#timer);
    const { run } = this.#screen;
    if (!run.isReady) return;
    this.#moment = this.#presentMoment;
    const now = performance.now();
    const wait = this.#restedAt - now - (BURST - 1) * INTERVAL;
    if (0 < wait) return this.#writeIn(wait);
    const address = shownAddress(run, this.#place(), location);
    if (address === location.search + location.hash) return;
    this.#restedAt = Math.max(now, this.#restedAt) + INTERVAL;
    try {
      history.replaceState(history.state, '', location.pathname + address);
    } catch {
      // Sandboxed frames forbid it; nothing depends on it.
    }
  }
}
