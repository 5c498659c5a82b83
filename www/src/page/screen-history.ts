/**
 * Gives the reader's run, and each scenario, lesson and challenge, an entry in the browser's history. A URL has at most one
 * branch of a short run. So each entry names a `screen`, whose whole run the tab keeps.
 */
import type { ReactiveController } from 'lit';
import { prepareFor } from '../engine/answers.ts';
import { nextTask } from '../engine/next-task.ts';
import type { Experiment } from '../lessons/experiment.ts';
import { isRoom } from '../ui/room-address.ts';
import type { FollowPlace, FollowWish } from '../simulation/follow-place.ts';
import { isLong, type KeptRun } from '../simulation/kept-run.ts';
import { guideOf } from '../simulation/origin.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { OpenPiece } from '../storage/keeper.ts';
import type { PageState } from './page-state.ts';
import { forgetVisits, keepRun, lastScreen, noteVisit, runAtStart, runOf, screensOfVisit } from './tab-runs.ts';

/** A kept run that was not restored. The page offers it. */
export interface Aside {
  readonly screen: number;
  /** Whether the run now goes differently, so that a replay is of no use. */
  readonly hasFailed: boolean;
}

/** `history.state` of these entries. The room and the comparison of two runs have entries without `screen`. */
interface Entry {
  readonly screen?: number;
  /** The `screen` of the reader's own run before it. */
  readonly home?: number | undefined;
  /** The oldest first. */
  readonly asides?: readonly Aside[];
  /** The experiment of the lesson in the entry before. */
  readonly experiment?: Experiment;
  /** The slides, or the station of a call, that the entry before shows. Experiment has added this entry. */
  readonly left?: 'slides' | FollowPlace | undefined;
  /** Whether this entry was added to follow a call. */
  readonly isFollowing?: boolean;
  /** The station at which following was stopped. The URL loses it, and Forward returns to it. */
  readonly station?: FollowWish | undefined;
  /** Whether the run is a figure that is being edited. */
  readonly isDraft?: boolean;
}

export const historyEntry = (): Entry => (history.state as Entry | null) ?? {};

let isNew = false;

/** Whether the code that is running has added the current entry, so that the reader has not seen it yet. */
export const isEntryNew = (): boolean => isNew;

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
  /** Called before a run is kept for the way back, because another one takes its place. */
  onleave: () => void = () => {};
  /** Opens a lesson or a challenge again. `url` is that of its entry. */
  reopen: (kind: 'lesson' | 'challenge', id: string, url: string) => unknown = () => {};

  readonly #page: PageState;
  readonly #run: SimulatedRun;
  /** The URL at which the page was loaded. A frame is loaded there again, without its entries, when its notes are reloaded. */
  readonly #visited = location.pathname + location.search + location.hash;
  #screen = historyEntry().screen ?? (typeof history.state === 'string' ? lastScreen() : undefined) ?? Math.random();
  /** The screen of this visit that a later one would offer. */
  #noted: number | undefined;
  /**
   * The URL that this entry had before its query last changed. A reload that began at that URL loses `history.state`, so
   * the next page sees a new visit of it.
   */
  #replaced: string | undefined;
  #home = historyEntry().home;
  #asides = historyEntry().asides ?? this.#earlierVisit();
  /** Whether the page was loaded in the room or the comparison, so that its run may be that of another entry. */
  #isAbove = typeof history.state === 'string' || isRoom();
  /** False while the page starts or returns to a run: those runs have their entries. */
  #isRecording = false;
  /** The screen whose kept run is not shown yet. The run in its place must not overwrite it. */
  #awaited: number | undefined;
  #moves: Promise<unknown> = Promise.resolve();

  constructor(page: PageState, run: SimulatedRun) {
    this.#page = page;
    this.#run = run;
    run.onleave = () => this.#isRecording && this.#add();
    page.addController(this);
  }

  hostConnected(): void {
    this.#moves = this.#page.ready.then(() => (this.#isRecording = true));
    addEventListener('popstate', this.#onMove);
    addEventListener('pagehide', this.#noteReplaced);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
    removeEventListener('pagehide', this.#noteReplaced);
  }

  hostUpdated(): void {
    if (history.state === null && !this.#page.own) amendEntry(this.#entry);
  }

  get #entry(): Entry {
    return { screen: this.#screen, home: this.#home, asides: this.#asides };
  }

  /** Resolves when the run of the entry to which the browser has moved is shown. */
  async returned(): Promise<void> {
    await nextTask();
    await this.#moves;
  }

  get asides(): readonly Aside[] {
    return this.#asides;
  }

  /** A new entry opens what its URL says, and offers the last run with actions of each earlier visit of that URL. */
  #earlierVisit(): readonly Aside[] {
    const screens = history.state === null ? screensOfVisit(this.#visited) : [];
    return screens.map((screen) => ({ screen, hasFailed: false }));
  }

  /** The address bar has had this URL until now. */
  replacedUrl({ pathname, search, hash }: URL): void {
    if (search !== location.search) this.#replaced = pathname + search + hash;
  }

  readonly #noteReplaced = (): void => {
    if (this.#replaced === undefined) return;
    const screens = [...this.#asides.map(({ screen }) => screen), ...(this.#isOffered ? [this.#screen] : [])];
    for (const screen of screens) noteVisit(this.#replaced, screen, undefined);
  };

  /** Whether a later visit offers the present run. Lessons, challenges and figures keep their own progress. */
  get #isOffered(): boolean {
    const { isReaders, guide, draft } = this.#run;
    return isReaders && guide === undefined && draft === undefined;
  }

  /** The run that is stored for this entry. Nothing overwrites it before `restore` or `setAside`. */
  keptAtStart(): KeptRun | 'damaged' | undefined {
    const kept = runAtStart(this.#screen, location.search + location.hash);
    // A damaged run of release 0.1.5 may be that of any tab.
    if (kept === 'damaged' ? history.state === null : kept?.isIntroduction) return undefined;
    const isLesson = typeof kept === 'object' && kept.origin !== undefined && guideOf(kept.origin)?.place === 'lesson';
    if (kept !== undefined && !isLesson) this.#awaited = this.#screen;
    return kept;
  }

  /** Keeps the present run as that of this entry. */
  keep(playing = this.#run.playback.playing): OpenPiece<KeptRun> | undefined {
    const { isIntroduction } = this.#run;
    const present = this.#awaited === this.#screen ? undefined : this.#run.earlier.present();
    if (present === undefined) return undefined;
    if (this.#isOffered) {
      noteVisit(this.#visited, this.#screen, this.#noted);
      this.#noted = this.#screen;
    }
    return keepRun(this.#screen, { ...present, playing, isIntroduction: isIntroduction || undefined });
  }

  /** Shows the kept run of this entry in place of the present one, and returns whether it could. */
  async restore(kept: KeptRun): Promise<boolean> {
    const screen = this.#screen;
    this.#awaited = screen;
    const result = await this.#run.earlier.restore(kept);
    if (result !== 'restored' && screen === this.#screen) this.setAside(result === 'failed');
    if (this.#awaited === screen) this.#awaited = undefined;
    return result === 'restored';
  }

  /** Gives the present run another screen, so that the kept run of this entry stays. */
  setAside(hasFailed = false): void {
    this.#asides = [...this.#asides, { screen: this.#screen, hasFailed }];
    this.#screen = Math.random();
    this.#amend();
  }

  failAside(screen: number): void {
    this.#asides = this.#asides.map((aside) => (aside.screen === screen ? { screen, hasFailed: true } : aside));
    this.#amend();
  }

  /** Ends the offer of such a run. */
  dropAside(screen: number): void {
    forgetVisits(screen);
    this.#asides = this.#asides.filter((aside) => aside.screen !== screen);
    this.#amend();
  }

  /** Lets the run of the slides go on in a new entry. Back returns to the slide, whatever the reader does there. */
  leaveSlides(): void {
    this.#add();
    amendEntry({ left: 'slides' });
  }

  /** Closes a scenario, a lesson or a challenge: back to the reader's run, or to a new one. */
  close(): void {
    const home = runOf(this.#home);
    this.#add();
    this.#home = undefined;
    this.#isRecording = false;
    if (home?.origin === undefined) this.#run.open.withoutScenario();
    else this.#returnTo(home);
    this.#isRecording = true;
  }

  #amend(): void {
    if (historyEntry().screen !== undefined) amendEntry(this.#entry);
    this.#page.requestUpdate();
  }

  #add(): void {
    const { screen, experiment } = historyEntry();
    this.onleave();
    const isReaders = this.#run.title === '' && this.#run.guide === undefined && experiment === undefined;
    this.#leave();
    if (isReaders) this.#home = this.#screen;
    this.#screen = Math.random();
    this.#asides = [];
    this.#isAbove = false;
    // A typed URL has its new entry already, and the room adds one when it is left.
    if (screen !== undefined) amendEntry(this.#entry, 'pushState');
    isNew = true;
    queueMicrotask(() => (isNew = false));
  }

  /** The page has warned of a run that is not kept while it was shown. */
  #leave(): void {
    this.keep()?.allowLeaving();
  }

  readonly #onMove = (): void => {
    const entry = historyEntry();
    const { screen } = entry;
    this.hasReturned = screen !== undefined;
    if (screen === undefined) return;
    if (this.#isAbove && (screen === this.#screen || runOf(screen) === undefined)) this.#enter(screen, entry);
    this.#isAbove = false;
    // The room has to close first. And a lesson takes time to fetch, while the reader may move on.
    const { href } = location;
    this.#moves = this.#moves.then(nextTask).then(() => this.#show(screen, entry, href));
  };

  #enter(screen: number, { home, asides = [] }: Entry): void {
    this.#screen = screen;
    this.#home = home;
    this.#asides = asides;
  }

  async #show(screen: number, entry: Entry, url: string): Promise<void> {
    if (screen === this.#screen) return;
    const kept = runOf(screen);
    this.#leave();
    if (kept?.origin === undefined) {
      // The page may have written the URL of its present run by now.
      history.replaceState(history.state, '', url);
      return location.reload();
    }
    this.#enter(screen, entry);
    this.#isRecording = false;
    this.#awaited = screen;
    const guide = guideOf(kept.origin);
    this.#page.historyFile = undefined;
    const loading = kept.origin?.kind === 'file' ? prepareFor(kept.origin.json) : undefined;
    if (loading !== undefined) await loading;
    if (guide !== undefined) await this.reopen(guide.place, guide.id, url);
    this.#awaited = undefined;
    if (guide?.place !== 'lesson') this.#returnTo(kept);
    this.#isRecording = true;
  }

  /** A challenge is open already. */
  #returnTo(kept: KeptRun): void {
    const run = this.#run;
    const { origin = run.origin, start = run.start, settings = run.settings } = kept;
    this.#page.selection = undefined;
    if (run.earlier.fromMemory(kept)) return;
    keepRun(this.#screen, kept)?.allowLeaving();
    if (guideOf(origin) === undefined) run.open.like({ origin, start, settings });
    run.playback.pause();
    if (isLong(kept)) this.setAside();
    else void this.restore(kept);
  }
}
