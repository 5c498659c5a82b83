/** Opens what the reader provides or chooses: files, links, scenarios, client histories. */
import { loadTools } from '../engine/engine.ts';
import { toLabError, type LabError } from '../engine/errors.ts';
import { reducedMotion } from '../screen/controls.ts';
import type { Lab } from '../simulation/lab.ts';
import { readLink } from '../simulation/run-link.ts';
import { fetchScenario } from '../simulation/scenario-files.ts';
import { adoptRecording, openAt } from '../simulation/shared-run.ts';
import { linkIn } from '../simulation/url-options.ts';
import type { PageState } from './page-state.ts';
import { ScreenHistory } from './screen-history.ts';

/** Shown in place of a file name if the error is in a link. */
export const LINK = '#r=…';

export class Opener {
  readonly history: ScreenHistory;
  readonly #page: PageState;
  readonly #lab: Lab;

  constructor(page: PageState, lab: Lab) {
    this.#page = page;
    this.#lab = lab;
    this.history = new ScreenHistory(page, lab);
    lab.onaction = () => adoptRecording(lab);
  }

  /** Runs an action that needs the core: at once, or after the first run has begun if the core is still on its way. */
  withCore(action: () => void): void {
    if (this.#lab.awaitsCore) void this.#page.ready.then(action);
    else action();
  }

  /**
   * Opens something. If that fails, the error is shown here or returned to the caller, and the current run continues.
   */
  async try(name: string, open: () => void | Promise<void>, tell = true): Promise<LabError | undefined> {
    const page = this.#page;
    if (this.#lab.awaitsCore) await page.ready;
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
    const waits = reducedMotion.matches || page.own || page.historyFile !== undefined || this.#lab.guide?.place === 'lesson';
    if (!waits && !this.#lab.captions.isChosen) this.#lab.playback.play();
  }

  /** Opens dropped, pasted or typed content after recognising its kind. */
  async open(brought: string | Uint8Array, name: string, tell: boolean): Promise<LabError | undefined> {
    if (typeof brought !== 'string' && brought[0] === 0x1f) {
      const { unpacked } = await import('../engine/unpack.ts');
      brought = new Uint8Array(await (await unpacked(new Blob([brought as BlobPart]))).arrayBuffer());
    }
    let moment: number | undefined;
    const open = (): void | Promise<void> => {
      const { kind, text, at } = this.#lab.recognize(brought);
      if (kind === 'history') return this.#openHistory(brought, name);
      if (kind === 'evidence') return this.#page.openOwnRaft(new File([brought as BlobPart], name));
      if (kind === 'address') return this.#openNamed(text, at);
      this.closeHistory();
      if (kind !== 'link') return this.#lab.playFile(text);
      this.playLink(text);
      moment = readLink(text).at;
    };
    const error = await this.try(name, open, tell);
    if (moment !== undefined) await openAt(this.#lab, moment);
    return error;
  }

  /** Opens a scenario by its id. */
  openScenario(id: string, tell: boolean): Promise<LabError | undefined> {
    return this.try(id, async () => this.#lab.playFile(await fetchScenario(id), id), tell);
  }

  async #openNamed(id: string, at: number | undefined): Promise<void> {
    this.#lab.playFile(await fetchScenario(id), id);
    this.closeHistory();
    if (at !== undefined) await this.#lab.reach(at);
  }

  /** Shows a client history from a file, and pauses the run. */
  async #openHistory(brought: string | Uint8Array, name: string): Promise<void> {
    const bytes = typeof brought === 'string' ? new TextEncoder().encode(brought) : brought;
    const [{ historyFile }, { openedHistory }] = await Promise.all([loadTools(), import('./history-file.ts')]);
    this.#page.historyFile = openedHistory(historyFile(bytes), name);
    this.#lab.playback.pause();
    this.#page.choose('history');
  }

  closeHistory(): void {
    this.#page.historyFile = undefined;
    this.#lab.playback.invalidate();
  }

  playLink(text: string): void {
    if (!this.#lab.playLink(text)) this.#page.note = 'note.link-damaged';
  }

  /** Follows a link that was typed into the address bar. */
  readonly followAddress = (): void => {
    const link = linkIn(location.hash);
    if (link === undefined || this.history.hasReturned) return;
    const open = async (): Promise<void> => {
      const error = await this.try(LINK, () => this.playLink(link));
      const { at } = readLink(link);
      if (error === undefined && at !== undefined) await openAt(this.#lab, at);
    };
    void open();
  };

  /** Restarts the run, possibly with another seed or number of servers. */
  restart(change: { readonly seed?: string; readonly servers?: number }): void {
    this.withCore(() => this.#lab.restart(change));
    this.#page.selection = undefined;
  }

  /** Leaves the scenario for the reader's own run. */
  leaveScenario(): void {
    this.history.close();
    this.#page.selection = undefined;
  }
}
