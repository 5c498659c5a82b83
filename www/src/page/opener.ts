/** Opens what the reader provides or chooses: files, links, scenarios, client histories. */
import { prepareFor } from '../engine/answers.ts';
import { loadTools } from '../engine/engine.ts';
import { toLabError, type LabError } from '../engine/errors.ts';
import type { StartOptions } from '../engine/settings.ts';
import { reducedMotion } from '../screen/controls.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { FollowWish } from '../simulation/follow-place.ts';
import type { RunHash } from '../simulation/kept-run.ts';
import type { Origin } from '../simulation/origin.ts';
import { readFragment, readLink } from '../simulation/run-link.ts';
import { fetchScenario } from '../simulation/scenario-files.ts';
import { differs, openAt, showMoment } from '../simulation/shared-run.ts';
import { linkIn, readSharedUrl } from '../simulation/url-options.ts';
import type { PageState } from './page-state.ts';
import { ScreenHistory } from './screen-history.ts';

/** Shown in place of a file name if the error is in a link. */
export const LINK = '#r=…';
/** A short text with the beginning of a bar before any JSON may be a typed history. */
const BARS = /^[^{]*?[|[│├｜][-─━—–－]/;
const TYPED_MAX = 65_536;

export class Opener {
  /** Goes to the station that a pasted URL names. */
  onfollow: (wish: FollowWish) => unknown = () => {};

  readonly history: ScreenHistory;
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  #differing: Origin | undefined;
  #watched: Origin | undefined;

  constructor(page: PageState, run: SimulatedRun) {
    this.#page = page;
    this.#run = run;
    this.history = new ScreenHistory(page, run);
    run.adoptsRecordings = true;
    page.addController(this);
  }

  /** Runs an action that needs the core: at once, or after the first run has begun if the core is still on its way. */
  withCore(action: () => void): void {
    if (this.#run.open.awaitsCore) void this.#page.ready.then(action);
    else action();
  }

  /**
   * Opens something. If that fails, the error is shown here or returned to the caller, and the current run continues.
   */
  async try(name: string, open: () => void | Promise<void>, tell = true): Promise<LabError | undefined> {
    const page = this.#page;
    if (this.#run.open.awaitsCore) await page.ready;
    try {
      await open();
    } catch (caught) {
      const error = toLabError(caught);
      if (tell) page.trouble = { name, error };
      return error;
    }
    page.trouble = undefined;
    page.selection = undefined;
    this.start();
    return undefined;
  }

  /** Plays the run that was opened, unless the reader should start it. */
  start(): void {
    const page = this.#page;
    const waits = reducedMotion.matches || page.own || page.historyFile !== undefined || this.#run.guide?.place === 'lesson';
    if (!waits && !this.#run.captions.isChosen) this.#run.playback.play();
  }

  /** Opens dropped, pasted or typed content after recognising its kind. */
  async open(brought: string | Uint8Array, name: string, tell: boolean): Promise<LabError | undefined> {
    if (typeof brought !== 'string' && brought[0] === 0x1f) {
      const { unpacked } = await import('../engine/unpack.ts');
      brought = new Uint8Array(await (await unpacked(new Blob([brought as BlobPart]))).arrayBuffer());
    }
    let moment: number | undefined;
    let follow: FollowWish | undefined;
    const open = (): void | Promise<void> => {
      const { kind, text, at } = this.#run.open.recognize(brought);
      if (kind === 'address' || kind === 'link') follow = readSharedUrl(typed).options.follow;
      if (kind === 'history') return this.#openHistory(brought, name);
      if (kind === 'evidence') return this.#page.openOwnRaft(new File([brought as BlobPart], name));
      if (kind === 'address') return this.#openNamed(text, at, brought);
      this.closeHistory();
      const play = (): void => this.#run.open.file(text);
      if (kind !== 'link') return prepareFor(text)?.then(play) ?? play();
      this.playLink(text);
      moment = readLink(text).at;
    };
    const typed = typeof brought === 'string' ? brought : new TextDecoder().decode(brought.subarray(0, TYPED_MAX));
    const openBars = async (): Promise<void> => {
      const { historySlide } = await import('./typed-history.ts');
      brought = (await historySlide(typed, name)) ?? brought;
      return open();
    };
    const error = await this.try(name, brought.length <= TYPED_MAX && BARS.test(typed) ? openBars : open, tell);
    if (moment !== undefined) await openAt(this.#run, moment);
    if (error === undefined && follow !== undefined) await this.onfollow(follow);
    return error;
  }

  /** Opens a scenario by its id. */
  openScenario(id: string, tell: boolean): Promise<LabError | undefined> {
    return this.try(id, async () => this.#run.open.file(await fetchScenario(id), id), tell);
  }

  async #openNamed(id: string, at: number | undefined, brought: string | Uint8Array): Promise<void> {
    const text = typeof brought === 'string' ? brought : new TextDecoder().decode(brought);
    const { options, fragment = '' } = readSharedUrl(text);
    const { seed, revision, caption = 0 } = options;
    const { bookmarks, hash } = readFragment(fragment);
    this.#run.open.wanted({ ...this.#run.start, file: await fetchScenario(id), id, seed, revision });
    this.closeHistory();
    this.#run.bookmarks.adopt(bookmarks);
    void this.compare(hash);
    if (at !== undefined) await showMoment(this.#run, at);
    else this.#run.captions.go(caption - 1);
  }

  /** Shows a client history from a file, and pauses the run. */
  async #openHistory(brought: string | Uint8Array, name: string): Promise<void> {
    const bytes = typeof brought === 'string' ? new TextEncoder().encode(brought) : brought;
    const [{ historyFile }, { openedHistory }] = await Promise.all([loadTools(), import('./history-file.ts')]);
    this.#page.historyFile = openedHistory(historyFile(bytes), name);
    this.#run.playback.pause();
    this.#page.choose('history');
  }

  closeHistory(): void {
    this.#page.historyFile = undefined;
    this.#run.playback.invalidate();
  }

  playLink(text: string): void {
    if (!this.#run.open.link(text)) this.#page.note = 'note.link-damaged';
    void this.compare(readLink(text).hash);
  }

  /** Says so if the run that has just opened differs from the one that was shared. */
  async compare(hash: RunHash | undefined): Promise<void> {
    if (!(await differs(this.#run, hash))) return;
    this.#differing = this.#run.origin;
    this.#page.note = 'note.differs';
  }

  /** That note ends with its run. */
  hostUpdate(): void {
    if (this.#page.note === 'note.differs' && this.#run.origin !== this.#differing) this.#page.note = undefined;
  }

  /** Follows a link that was typed into the address bar. */
  readonly followAddress = (): void => {
    const link = linkIn(location.hash);
    if (link === undefined || this.history.hasReturned) return;
    const open = async (): Promise<void> => {
      const error = await this.try(LINK, () => this.playLink(link));
      const { at } = readLink(link);
      if (error === undefined && at !== undefined) await openAt(this.#run, at);
    };
    void open();
  };

  /** Restarts the run, possibly with another seed or number of servers. */
  restart(change: Partial<Pick<StartOptions, 'seed' | 'revision' | 'servers'>>): void {
    this.withCore(() => this.#run.open.restart(change));
    this.#page.selection = undefined;
  }

  /** Plays the run behind an answer. */
  async watch(scenario: string): Promise<void> {
    if ((await this.open(scenario, '', true)) === undefined) this.#watched = this.#run.origin;
  }

  /** The run behind an answer leads back to its question. */
  closeSlides(): void {
    if (this.#run.origin === this.#watched) history.back();
    else this.leaveScenario();
  }

  /** Leaves the scenario for the reader's own run. */
  leaveScenario(): void {
    this.history.close();
    this.#page.selection = undefined;
  }
}
