/**
 * Gives the reader's run, and each scenario, lesson and challenge, an entry in the browser's history. A URL alone cannot
 * bring a run back, because it lacks the reader's actions.
 */
import type { ReactiveController } from 'lit';
import { nextTask } from '../engine/next-task.ts';
import type { Experiment } from '../lessons/experiment.ts';
import type { LeftRun, Lab } from '../simulation/lab.ts';
import type { PageState } from './page-state.ts';

/** `history.state` of these entries. The room and the comparison of two runs have entries without `screen`. */
interface Entry {
  readonly screen?: number;
  /** Its run when a later entry was added, and the reader's own run before it. Both outlast a reload. */
  readonly left?: LeftRun;
  readonly home?: LeftRun | undefined;
  /** The experiment of the lesson in the entry before. */
  readonly experiment?: Experiment;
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
  readonly #left = new Map<number, LeftRun>();
  #screen = historyEntry().screen ?? Math.random();
  #home = historyEntry().home;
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
    const home = this.#home;
    this.#add();
    this.#home = undefined;
    this.#isRecording = false;
    if (home === undefined) this.#lab.leaveStory();
    else this.#returnTo(home);
    this.#isRecording = true;
  }

  #add(): void {
    const [left, { screen, experiment }] = [this.#lab.left(), historyEntry()];
    const isReaders = this.#lab.title === '' && this.#lab.guide === undefined && experiment === undefined;
    this.#left.set(this.#screen, left);
    [this.#screen, this.#home] = [Math.random(), isReaders ? left : this.#home];
    // A typed URL has its new entry already, and the room adds one when it is left.
    if (screen === undefined) return;
    amendEntry({ left });
    amendEntry({ screen: this.#screen, home: this.#home }, 'pushState');
  }

  readonly #onMove = (): void => {
    const { screen, left, home } = historyEntry();
    this.hasReturned = screen !== undefined;
    if (screen === undefined) return;
    if (screen !== this.#screen && !this.#left.has(screen) && left === undefined) return location.reload();
    // The room has to close first. And a lesson takes time to fetch, while the reader may move on.
    this.#moves = this.#moves.then(nextTask).then(() => this.#show(screen, this.#left.get(screen) ?? left, home));
  };

  async #show(screen: number, run: LeftRun | undefined, home: LeftRun | undefined): Promise<void> {
    if (screen === this.#screen || run === undefined) return;
    this.#left.set(this.#screen, this.#lab.left());
    [this.#screen, this.#home, this.#isRecording] = [screen, home, false];
    const { place = 'scenario', id = '' } = run.origin.kind === 'file' ? run.origin : {};
    if (place === 'scenario') this.#returnTo(run);
    else await this.reopen(place, id);
    this.#isRecording = true;
  }

  #returnTo(run: LeftRun): void {
    this.#page.selection = undefined;
    if (!this.#lab.returnTo(run)) this.#page.note = 'note.not-restored';
  }
}
