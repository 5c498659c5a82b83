/**
 * Gives the reader's run, and each scenario, lesson, challenge and followed call, an entry in the browser's history. A URL
 * has at most one branch of a short run. So each entry names a `screen`, whose whole run the tab keeps.
 */
import type { ReactiveController } from 'lit';
import { LabError } from '../engine/errors.ts';
import { nextTask } from '../engine/next-task.ts';
import { isRoom } from '../ui/room-address.ts';
import type { FollowPlace } from '../simulation/follow-place.ts';
import { hasKeptWork, isEarlier, isLong, type KeptRun } from '../simulation/kept-run.ts';
import { guideOf, type Origin } from '../simulation/origin.ts';
import type { OpenOptions, SimulatedRun } from '../simulation/simulated-run.ts';
import { NO_LINK, readOptions } from '../simulation/url-options.ts';
import type { OpenPiece } from '../storage/keeper.ts';
import type { PageState } from './page-state.ts';
import {
  deleteRun,
  forgetVisits,
  keepRun,
  lastScreen,
  noteVisit,
  runAtStart,
  runOf,
  screensOfVisit,
} from './tab-runs.ts';

/** A kept run that the page offers. */
export interface Aside {
  readonly screen: number;
  /** Whether the core refuses the run, so that a replay is of no use. */
  readonly hasFailed?: boolean;
  /** Whether the present run has taken its place: `here` in this entry, or `before` by leaving the entry that has it. */
  readonly replaced?: 'here' | 'before';
  /** The number of actions with which the present run came, if it was brought as a link or a file. */
  readonly brought?: number;
}

/** `history.state` of these entries. The room and the comparison of two runs have entries without `screen`. */
interface Entry {
  readonly screen?: number;
  /** The `screen` of the reader's own run before it. */
  readonly home?: number | undefined;
  /** The oldest first. */
  readonly asides?: readonly Aside[];
  /** What the entry before shows, if Experiment or the table of tests has added this entry. */
  readonly left?: 'lesson' | 'slides' | 'request' | 'tests' | undefined;
  /** The number of actions with which that experiment began. */
  readonly began?: number | undefined;
  /** The `screen` of an experiment with the reader's actions, which the reader has left for this entry. */
  readonly experiment?: number | undefined;
  /** The `screen` of the reader's work that was left for this lesson or challenge. */
  readonly behind?: number | undefined;
  /** Whether this entry was added to follow a call of the run in the entry before. */
  readonly follows?: boolean;
  /** Whether the run is a figure that is being edited. */
  readonly isDraft?: boolean;
}

/** How an entry is added. */
interface Added {
  /** Whether it offers the run that is left, if that has the reader's work. */
  readonly offers?: boolean;
  /** Whether it is for a lesson or a challenge. */
  readonly isGuide?: boolean;
  /** Whether the run that is left plays when the reader returns. */
  readonly playing?: boolean | undefined;
}

/** The most replaced runs that an entry keeps. */
const REPLACED_MAX = 3;

const presentUrl = (): string => location.pathname + location.search + location.hash;

export const historyEntry = (): Entry => (history.state as Entry | null) ?? {};

export function amendEntry(more: Entry, how: 'replaceState' | 'pushState' = 'replaceState'): void {
  try {
    history[how](how === 'pushState' ? more : { ...historyEntry(), ...more }, '');
  } catch {
    // Sandboxed frames forbid it; the page works without it.
  }
}

/** Throws a `LabError`, and returns false if the reader has opened another run meanwhile. */
type OpenKept = (kept: KeptRun, options?: OpenOptions) => Promise<boolean>;

export class ScreenHistory implements ReactiveController {
  /** Whether the browser has last moved to one of these entries, and not to a URL that was typed. */
  hasReturned = false;
  /** Opens a lesson again. `url` is that of its entry. */
  reopen: (id: string, url: string) => unknown = () => {};
  /** Shows the station of an entry that has the same run as the one before, or none. */
  onstation: (place: FollowPlace | undefined) => void = () => {};

  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #open: OpenKept;
  /** The URL at which the page was loaded. A frame is loaded there again, without its entries, when its notes are reloaded. */
  readonly #visited = presentUrl();
  #screen = historyEntry().screen ?? (typeof history.state === 'string' ? lastScreen() : undefined) ?? Math.random();
  /** The screen of this visit that a later one would offer. */
  #noted: number | undefined;
  #home = historyEntry().home;
  #behind = historyEntry().behind;
  #began = historyEntry().began;
  /** The screen of the run or the attempt that was left last, if it has the reader's work. */
  #leftWork: number | undefined;
  #asides = historyEntry().asides ?? this.#earlierVisit();
  /** Whether the page was loaded in the room or the comparison, so that its run may be that of another entry. */
  #isAbove = typeof history.state === 'string' || isRoom();
  /** False until the first run is shown, and while the page returns to a lesson or a new run of the reader. */
  #isRecording = false;
  /** The screen whose kept run is not shown yet, and that run. The run in its place must not overwrite it. */
  #awaited: { readonly screen: number; readonly kept: KeptRun | 'damaged' } | undefined;
  #moves: Promise<unknown> = Promise.resolve();

  constructor(page: PageState, run: SimulatedRun, open: OpenKept) {
    this.#page = page;
    this.#run = run;
    this.#open = open;
    run.onleave = (next, isAgain) => this.#onLeave(next, isAgain);
    run.isReplacedLast = () =>
      this.#asides.at(-1)?.brought !== undefined && this.#asides.at(-1)?.brought === this.#actionCount;
    run.takeBack = () => {
      const aside = this.#asides.filter(({ replaced }) => replaced).at(-1);
      return aside !== undefined && this.takeAside(aside.screen);
    };
    page.addController(this);
  }

  hostConnected(): void {
    this.#moves = this.#page.ready.then(() => (this.#isRecording = true));
    addEventListener('popstate', this.#onMove);
    addEventListener('pagehide', this.#noteLastUrl);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
    removeEventListener('pagehide', this.#noteLastUrl);
  }

  hostUpdated(): void {
    if (history.state === null && !this.#page.own) amendEntry(this.#entry);
  }

  get #actionCount(): number {
    return this.#run.engine?.records().reduce((sum, { steps }) => sum + steps.length, 0) ?? 0;
  }

  /** A link or a file has opened, so Undo goes back to the run before it until the reader acts. That includes a hand-in. */
  noteBrought(): void {
    if (this.#leftWork !== undefined && this.#run.guide !== undefined)
      this.#asides = [{ screen: this.#leftWork, replaced: 'before' }];
    const newest = this.#asides.at(-1);
    if (newest?.replaced === undefined) return;
    this.#asides = [...this.#asides.slice(0, -1), { ...newest, brought: this.#actionCount }];
    this.#amend();
  }

  /** Experiment has added this entry. */
  noteExperiment(left: Entry['left']): void {
    this.#began = this.#actionCount;
    amendEntry({ left, began: this.#began });
  }

  get #entry(): Entry {
    return { screen: this.#screen, home: this.#home, behind: this.#behind, asides: this.#asides };
  }

  get asides(): readonly Aside[] {
    return this.#asides;
  }

  /** A new entry opens what its URL says, and offers the last run with actions of each earlier visit of that URL. */
  #earlierVisit(): readonly Aside[] {
    return history.state === null ? screensOfVisit(this.#visited).map((screen) => ({ screen })) : [];
  }

  /** A later visit of the address bar's last URL offers the run too, if that URL does not have all of it. */
  readonly #noteLastUrl = (): void => {
    const { engine, guide } = this.#run;
    const isPartial = location.hash === NO_LINK || 1 < (engine?.branches().length ?? 0);
    if (isPartial && guide === undefined && this.#isOffered) noteVisit(presentUrl(), this.#screen, undefined);
  };

  /** Whether a later visit offers the present run. Figures keep their own progress, and a followed call is only looked at. */
  get #isOffered(): boolean {
    return this.#run.isReaders && this.#run.draft === undefined && !historyEntry().follows;
  }

  /**
   * The run that is stored for this entry. Nothing overwrites it before `restore` or `setAside`. A new visit of a
   * `challenge` goes on with the last attempt in this tab. A frame, whose notes were reloaded, may have moved on to
   * another challenge.
   */
  keptAtStart(challenge?: string): KeptRun | 'damaged' | undefined {
    const isAttempt = ({ screen }: Aside): boolean => {
      const { origin } = runOf(screen) ?? {};
      const guide = origin && guideOf(origin);
      const isWanted = guide?.id === challenge || (parent !== window && guide?.place === 'challenge');
      return history.state === null && challenge !== undefined && isWanted;
    };
    const attempt = this.#asides.filter(isAttempt).at(-1);
    if (attempt !== undefined)
      [this.#noted, this.#asides] = [attempt.screen, this.#asides.filter((each) => each !== attempt)];
    const stored = runOf(attempt?.screen) ?? runAtStart(this.#screen, location.search + location.hash);
    const kept = typeof stored === 'object' ? withStation(stored, location.href) : stored;
    // A damaged run of release 0.1.5 may be that of any tab.
    if (kept === undefined || (kept === 'damaged' ? history.state === null : kept.isIntroduction)) return undefined;
    const isLesson = kept !== 'damaged' && kept.origin !== undefined && guideOf(kept.origin)?.place === 'lesson';
    if (!isLesson) this.#awaited = { screen: this.#screen, kept };
    return kept;
  }

  /** Keeps the present run as that of this entry. */
  keep(playing = this.#run.playback.playing): OpenPiece<KeptRun> | undefined {
    const present = this.#awaited?.screen === this.#screen ? undefined : this.#present(playing);
    if (present === undefined) return undefined;
    if (this.#isOffered) {
      noteVisit(this.#visited, this.#screen, this.#noted);
      this.#noted = this.#screen;
    }
    return keepRun(this.#screen, present);
  }

  #present(playing: boolean): KeptRun | undefined {
    const { engine, isIntroduction } = this.#run;
    return engine && { ...this.#run.record(), playing, isIntroduction: isIntroduction || undefined };
  }

  /** Shows the kept run of this entry in place of the present one, and returns whether it could. `open` replaces the usual way. */
  async restore(kept: KeptRun, open = this.#open): Promise<boolean> {
    const awaited = (this.#awaited = { screen: this.#screen, kept });
    let hasFailed = false;
    const isOpen = await open(kept).catch((error: unknown) => {
      if (!(error instanceof LabError)) throw error;
      hasFailed = true;
      return false;
    });
    if (this.#awaited !== awaited) return isOpen;
    if (isOpen) this.#awaited = undefined;
    else if (awaited.screen === this.#screen) this.setAside(hasFailed);
    return isOpen;
  }

  /** Gives the present run another screen, so that the kept run of this entry stays. */
  setAside(hasFailed = false): void {
    this.#asides = [...this.#asides, { screen: this.#screen, hasFailed }];
    this.#screen = Math.random();
    this.#awaited = undefined;
    this.#amend();
  }

  /** Opens an offered run, and returns whether it could. A run that was left comes back in a new entry, so that Back stays. */
  async takeAside(screen: number, goesOn?: OpenOptions['goesOn']): Promise<boolean> {
    const kept = runOf(screen);
    const isAgain = !this.#asides.some((aside) => aside.screen === screen && aside.replaced === 'before');
    const options = { isAgain, ...(goesOn && { goesOn }) };
    try {
      if (kept === undefined || !(await this.#open({ ...kept, playing: false }, options))) return false;
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      this.#asides = this.#asides.map((aside) => (aside.screen === screen ? { screen, hasFailed: true } : aside));
      this.#amend();
      return false;
    }
    this.keep();
    this.dropAside(screen);
    return true;
  }

  /** Ends the offer of such a run. */
  dropAside(screen: number): void {
    forgetVisits(screen);
    if (this.#asides.some((aside) => aside.screen === screen && aside.replaced === 'here')) deleteRun(screen);
    this.#asides = this.#asides.filter((aside) => aside.screen !== screen);
    this.#amend();
  }

  /** Lets the run go on in a new entry. Back returns to it as it is now, and `playing`, whatever the reader does there. */
  branchOff({ left, ...entry }: Pick<Entry, 'left' | 'follows'>, playing?: boolean): void {
    this.#run.remember();
    this.#add({ playing });
    if (left === undefined) amendEntry(entry);
    else this.noteExperiment(left);
  }

  /** Closes a scenario, a lesson or a challenge: back to the reader's run, or to a new one. */
  async close(): Promise<void> {
    const home = runOf(this.#home);
    const behind = this.#behind === this.#home ? undefined : this.#behind;
    this.#add({ offers: this.#run.guide === undefined });
    if (behind !== undefined) this.#asides = [...this.#asides, { screen: behind, replaced: 'before' }];
    this.#home = undefined;
    this.#amend();
    if (home?.origin === undefined) this.#withoutScenario();
    else await this.#returnTo(home);
  }

  #withoutScenario(): void {
    this.#isRecording = false;
    this.#run.open.withoutScenario();
    this.#isRecording = true;
  }

  #amend(): void {
    if (historyEntry().screen !== undefined) amendEntry(this.#entry);
    this.#page.requestUpdate();
  }

  #onLeave(next: Origin, isAgain: boolean): void {
    const { kept } = this.#awaited ?? {};
    // The run in an earlier format gets another origin.
    const isAwaited = typeof kept === 'object' && (kept.origin === next || 'moment' in kept);
    if (isAwaited) this.#awaited = undefined;
    if (isAwaited || !this.#isRecording) return;
    if (isAgain) this.#replace();
    // A lesson and a challenge have their own way back.
    else this.#add(guideOf(next) === undefined ? { offers: true } : { isGuide: true });
  }

  /** Keeps and offers the present run, because another one takes its place in this entry. */
  #replace(): void {
    const present = this.#isOffered ? this.#present(false) : undefined;
    if (present === undefined) return;
    const screen = Math.random();
    keepRun(screen, present)?.allowLeaving();
    // A challenge goes on with its last attempt.
    if (this.#run.guide === undefined) noteVisit(this.#visited, screen, undefined);
    this.#asides = [...this.#asides, { screen, replaced: 'here' }];
    for (const oldest of this.#asides.filter(({ replaced }) => replaced).slice(0, -REPLACED_MAX))
      this.dropAside(oldest.screen);
    this.#amend();
  }

  #add({ offers, isGuide, playing }: Added): void {
    const { screen, follows, experiment } = historyEntry();
    const { title, guide, lesson } = this.#run;
    const left = follows ? this.#home : this.#screen;
    const work = (follows ? hasWorkAt(left) : this.#isOffered) ? left : undefined;
    // The browser drops the entry of that experiment now.
    const dropped = experiment === undefined || isGuide ? [] : [{ screen: experiment }];
    if (0 < dropped.length) amendEntry({ experiment: undefined });
    this.#leave(playing);
    if (title === '' && guide === undefined && lesson === undefined) this.#home = left;
    this.#screen = Math.random();
    this.#asides = offers && work !== undefined ? [...dropped, { screen: work, replaced: 'before' }] : dropped;
    this.#leftWork = guide?.place === 'lesson' ? undefined : work;
    this.#behind = isGuide ? (guide === undefined ? work : this.#behind) : undefined;
    this.#began = undefined;
    this.#isAbove = false;
    // A typed URL has its new entry already, and the room adds one when it is left.
    if (screen !== undefined) amendEntry(this.#entry, 'pushState');
    else if (!this.#page.own && typeof history.state !== 'string') amendEntry(this.#entry);
  }

  /** The page has warned of a run that is not kept while it was shown. */
  #leave(playing?: boolean): void {
    this.keep(playing)?.allowLeaving();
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

  #enter(screen: number, { home, behind, began, asides = [] }: Entry): void {
    [this.#behind, this.#began, this.#leftWork] = [behind, began, undefined];
    this.#screen = screen;
    this.#home = home;
    this.#asides = asides;
  }

  async #show(screen: number, entry: Entry, url: string): Promise<void> {
    if (screen === this.#screen) return this.onstation(stationIn(url));
    const stored = runOf(screen);
    const kept = stored && withStation(stored, url);
    // The browser has left the entry that says whether this run is offered.
    const present = this.#awaited?.screen === this.#screen ? undefined : this.#present(this.#run.playback.playing);
    if (present !== undefined) keepRun(this.#screen, present)?.allowLeaving();
    if (this.#began !== undefined && this.#began < this.#actionCount) amendEntry({ experiment: this.#screen });
    if (kept?.origin === undefined) {
      // The page may have written the URL of its present run by now.
      history.replaceState(history.state, '', url);
      return location.reload();
    }
    this.#enter(screen, entry);
    const guide = guideOf(kept.origin);
    if (guide?.place !== 'lesson') return this.#returnTo(kept);
    this.#isRecording = false;
    this.#awaited = { screen, kept };
    await this.reopen(guide.id, url);
    this.#awaited = undefined;
    this.#isRecording = true;
  }

  /** A long run is only offered, unless it is still in memory. */
  async #returnTo(kept: KeptRun): Promise<void> {
    keepRun(this.#screen, kept)?.allowLeaving();
    const { identity } = this.#run;
    if (isLong(kept) && !this.#run.remembers(kept)) this.setAside();
    else await this.restore(kept);
    if (this.#run.identity === identity) this.#withoutScenario();
  }
}

function stationIn(url: string): FollowPlace | undefined {
  const { follow } = readOptions(new URL(url).search).options;
  return typeof follow === 'string' ? undefined : follow;
}

/** Up to release 0.1.7, a followed call had the `screen` of its run, and its station was only in the URL. */
const withStation = (kept: KeptRun, url: string): KeptRun =>
  isEarlier(kept) ? { ...kept, follow: stationIn(url) } : kept;

function hasWorkAt(screen: number | undefined): boolean {
  const kept = runOf(screen);
  return kept !== undefined && !kept.isIntroduction && hasKeptWork(kept);
}
