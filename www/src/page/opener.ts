/** Opens what the reader provides or chooses: files, links, scenarios, client histories. */
import { prepareFor } from '../engine/playable.ts';
import { toLabError, type LabError } from '../engine/errors.ts';
import type { StartOptions } from '../engine/settings.ts';
import { reducedMotion } from '../screen/controls.ts';
import { isEarlier, type KeptRun } from '../simulation/kept-run.ts';
import type { GuideName, Origin } from '../simulation/origin.ts';
import type { RunRecord } from '../simulation/run-record.ts';
import { fetchScenario } from '../simulation/scenario-files.ts';
import type { OpenOptions, SimulatedRun } from '../simulation/simulated-run.ts';
import { linkIn, readOptions } from '../simulation/url-options.ts';
import { wantedIn, wantedRun, type Wanted } from '../simulation/wanted-run.ts';
import type { PageState } from './page-state.ts';
import { ScreenHistory } from './screen-history.ts';

/** Shown in place of a file name if the error is in a link. */
export const LINK = '#r=…';

export class Opener {
  readonly history: ScreenHistory;
  /** Opens a lesson or a challenge. Throws a `LabError`. */
  openGuide: (guide: GuideName, step?: number) => Promise<void> = async () => {};
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  /** The run that the page's note is about. */
  #noted: unknown;
  #watched: Origin | undefined;
  /** That of the last run that was opened at a moment or a station. */
  #placed: Origin | undefined;

  constructor(page: PageState, run: SimulatedRun) {
    this.#page = page;
    this.#run = run;
    this.history = new ScreenHistory(page, run, (kept, options) => this.openKept(kept, options));
    run.open.ondiffer = () => {
      this.#noted = run.identity;
      page.note = 'note.differs';
    };
    page.addController(this);
  }

  /** Runs an action that needs the core: at once, or after the first run has begun if the core is still on its way. */
  withCore(action: () => void): void {
    if (this.#run.open.awaitsCore) void this.#page.ready.then(action);
    else action();
  }

  /**
   * Opens something, and lets time run unless `open` resolves to `'paused'`. If it fails, the error is
   * shown here or returned to the caller, and the current run continues.
   */
  async try(name: string, open: () => unknown, tell = true): Promise<LabError | undefined> {
    const page = this.#page;
    if (this.#run.open.awaitsCore) await page.ready;
    try {
      const result = await open();
      page.trouble = undefined;
      page.selection = undefined;
      if (result !== 'paused') this.start();
      return undefined;
    } catch (caught) {
      const error = toLabError(caught);
      if (tell) page.trouble = { name, error };
      return error;
    }
  }

  /** Plays the run that was opened, unless the reader should start it. */
  start(): void {
    const page = this.#page;
    const waits = reducedMotion.matches || page.own || this.#run.guide?.place === 'lesson';
    if (!waits && !this.#run.captions.isChosen) this.#run.playback.play();
  }

  /** Opens dropped, pasted or typed content after recognising its kind. */
  open(brought: string | Blob, name: string, tell: boolean): Promise<LabError | undefined> {
    const open = async (): Promise<'paused' | void> => {
      const { readBrought } = await import('./brought.ts');
      const found = await readBrought(this.#run, brought, name);
      if (found.kind === 'run') return this.openWanted(found.wanted);
      if (found.kind === 'guide') return this.openGuide(found.guide, found.step);
      if (found.kind === 'history') return this.#page.openHistory(found.file, name).then(() => 'paused');
      return this.#page.openOwnRaft(new File([found.file], name));
    };
    return this.try(name, open, tell);
  }

  /** Opens a scenario by its id. */
  openScenario(id: string, tell: boolean): Promise<LabError | undefined> {
    return this.try(id, async () => this.#run.open.file(await fetchScenario(id), id), tell);
  }

  /** The record of a URL, a link or a file. Throws a `LabError`. */
  async recordOf(wanted: Wanted): Promise<RunRecord> {
    const fetchChallenge = async (id: string): Promise<string> => (await import('../lessons/lesson-list.ts')).fetchChallenge(id);
    const { record, note } = await wantedRun(this.#run, { ...wanted, fetchChallenge });
    if (note !== undefined) this.#page.note = note;
    return record;
  }

  async openWanted(wanted: Wanted): Promise<'paused' | void> {
    const record = await this.recordOf(wanted);
    const isPlaced = record.place?.at !== undefined || record.place?.follow !== undefined;
    this.#placed = isPlaced ? record.origin : undefined;
    const isOpen = await this.#show(record);
    if (isOpen) this.history.noteBrought();
    if (!isOpen || isPlaced) return 'paused';
  }

  /** Whether the present run was opened to stay at its place. */
  get isPlaced(): boolean {
    return this.#placed === this.#run.origin;
  }

  /** `wanted` is the URL's run, which release 0.1.5 did not keep. Returns false if the reader has opened another run meanwhile. */
  async openKept(kept: KeptRun, options: OpenOptions = {}, wanted?: RunRecord): Promise<boolean> {
    const { open, playback } = this.#run;
    const record = isEarlier(kept)
      ? await (await import('../simulation/earlier-format.ts')).earlierRecord(open.core, kept, wanted)
      : kept;
    const isOpen = await this.#show(record, options);
    if (isOpen && kept.playing && !this.#page.own) playback.play();
    return isOpen;
  }

  async #show(record: RunRecord, options?: OpenOptions): Promise<boolean> {
    if (record.origin.kind === 'file') await prepareFor(record.origin.json);
    this.#page.selection = undefined;
    return this.#run.open.record(record, options);
  }

  /** That note ends with its run. */
  hostUpdate(): void {
    if (this.#page.note === 'note.differs' && this.#run.identity !== this.#noted) this.#page.note = undefined;
  }

  /** Follows a link that was typed into the address bar. The query is still that of the run before, unless it has changed too. */
  readonly followAddress = (): void => {
    const link = linkIn(location.hash);
    if (link === undefined || this.history.hasReturned) return;
    const { options } = readOptions(location.search);
    void this.try(LINK, () => this.openWanted(wantedIn({ ...options, challenge: undefined, at: undefined }, { link })));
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
    else void this.leaveScenario();
  }

  /** Leaves the scenario for the reader's own run. */
  leaveScenario(): Promise<void> {
    this.#page.selection = undefined;
    return this.history.close();
  }
}
