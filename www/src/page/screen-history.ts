/**
 * Gives the reader's run, and each scenario, lesson and challenge, an entry in the browser's history. A URL alone cannot
 * bring a run back, because it lacks the reader's actions.
 */
import type { ReactiveController } from 'lit';
import { nextTask } from '../engine/next-task.ts';
import type { Experiment } from '../lessons/experiment.ts';
import { isRoom } from '../own-raft/address.ts';
import { guideOf, type LeftRun, type Lab } from '../simulation/lab.ts';
import { LeftRuns } from './left-runs.ts';
import type { PageState } from './page-state.ts';

/** `history.state` of these entries. The room and the comparison of two runs have entries without `screen`. */
interface Entry {
  readonly screen?: number;
  /** The `screen` of the reader's own run before it. */
  readonly home?: number | undefined;
  /** The experiment of the lesson in the entry before. */
  readonly experiment?: Experiment;
  /** Whether a server of this run is open. */
  readonly isServerOpen?: boolean;
  /** Whether the run is a figure that is being edited. */
  readonly isDraft?: boolean;
}

export const historyEntry = (): Entry => (history.state as Entry | null) ?? {};

export function amendEntry(more: Entry, how: 'replaceState' | 'pushState' = 'replaceState'): void {
  try {
    history[how](how === 'pushState' ? more : { ...historyEntry(), ...more }, '');
  } catch {
    // Sandboxed frames forbid it; the page works without it.
  }
}

export class ScreenHistory implements ReactiveController {
  /** Whether the browser has last moved to one of these entries, and not to a URL that was typed. */
  hasReturned = false;
  /** Opens a lesson or a challenge again. */
  reopen: (kind: 'lesson' | 'challenge', id: string) => unknown = () => {};

  readonly #page: PageState;
  readonly #lab: Lab;
  readonly #left = new LeftRuns();
  #screen = historyEntry().screen ?? Math.random();
  #home = historyEntry().home;
  /** Whether the page was loaded in the room or the comparison, so that its run may be that of another entry. */
  #isAbove = typeof history.state === 'string' || isRoom();
  /** False while the page starts or returns to a run: those runs have their entries. */
  #isRecording = false;
  #moves: Promise<unknown> = Promise.resolve();

  constructor(page: PageState, lab: Lab) {
    [this.#page, this.#lab] = [page, lab];
    lab.onleave = () => this.#isRecording && this.#add();
    page.addController(this);
  }

  hostConnected(): void {
    this.#moves = this.#page.ready.then(() => (this.#isRecording = true));
    addEventListener('popstate', this.#onMove);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
  }

  hostUpdated(): void {
    if (history.state === null && !this.#page.own) amendEntry({ screen: this.#screen, home: this.#home });
  }

  /** Closes a scenario, a lesson or a challenge: back to the reader's run, or to a new one. */
  close(): void {
    const home = this.#left.get(this.#home);
    this.#add();
    this.#home = undefined;
    this.#isRecording = false;
    if (home === undefined) this.#lab.leaveStory();
    else this.#returnTo(home);
    this.#isRecording = true;
  }

  #add(): void {
    const { screen, experiment } = historyEntry();
    const isReaders = this.#lab.title === '' && this.#lab.guide === undefined && experiment === undefined;
    this.#left.keep(this.#screen, this.#lab.left());
    [this.#screen, this.#home, this.#isAbove] = [Math.random(), isReaders ? this.#screen : this.#home, false];
    // A typed URL has its new entry already, and the room adds one when it is left.
    if (screen !== undefined) amendEntry({ screen: this.#screen, home: this.#home }, 'pushState');
  }

  readonly #onMove = (): void => {
    const { screen, home } = historyEntry();
    this.hasReturned = screen !== undefined;
    if (screen === undefined) return;
    if (this.#isAbove && this.#left.get(screen) === undefined) [this.#screen, this.#home] = [screen, home];
    this.#isAbove = false;
    // The room has to close first. And a lesson takes time to fetch, while the reader may move on.
    const { href } = location;
    this.#moves = this.#moves.then(nextTask).then(() => this.#show(screen, home, href));
  };

  async #show(screen: number, home: number | undefined, url: string): Promise<void> {
    if (screen === this.#screen) return;
    const run = this.#left.get(screen);
    this.#left.keep(this.#screen, this.#lab.left(), screen);
    if (run === undefined) {
      // The page may have written the URL of its present run by now.
      history.replaceState(history.state, '', url);
      return location.reload();
    }
    [this.#screen, this.#home, this.#isRecording] = [screen, home, false];
    const guide = guideOf(run.origin);
    this.#page.historyFile = undefined;
    if (guide !== undefined) await this.reopen(guide.place, guide.id);
    this.#returnTo(run);
    this.#isRecording = true;
  }

  #returnTo(run: LeftRun): void {
    this.#page.selection = undefined;
    if (!this.#lab.returnTo(run)) this.#page.note = 'note.not-restored';
  }
}
