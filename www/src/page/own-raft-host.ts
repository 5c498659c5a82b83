/** Shows the room for the reader's own Raft in place of the laboratory, and fetches it on first use. */
import { html, nothing, type TemplateResult } from 'lit';
import { loadLanguage } from '../i18n/translate.ts';
import { ADDRESS, BUILD, isBuild, isRoom, showInAddress } from '../ui/room-address.ts';
import type { Handles } from '../own-raft/intake/intake.ts';
import type { Pass } from '../own-raft/intake/opened.ts';
import type { KvraftOwnRaft } from '../own-raft/room.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { Opener } from './opener.ts';
import type { PageState } from './page-state.ts';

/** The state of the room's entry in the browser's history, if the entry before it is the laboratory's. */
const ENTRY = 'own-raft';
/** Files that are for the room whatever they contain: the tap's trace, programs, Go, and the actions of a live run. */
const ITS_FILES = /^raft\.jsonl$|\.(wasm|m?js|go|live\b.*\.json)$/i;
/** The beginning of such actions, whatever their file is named. */
const ACTIONS = '{"live":';
/** The bytes that show most logs to be logs. */
const HEAD = 1 << 16;

/** Chromium can read a dropped file again after it has changed. */
type Item = DataTransferItem & { getAsFileSystemHandle?(): Promise<FileSystemHandle | null> };

export class OwnRaftHost {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #opener: Opener;
  #isFetched = false;
  /** The end of the laboratory's address when the room was entered. */
  #before = '';
  /** The room's address when it was left. It may name the editor or real servers, which are still open. */
  #inside = ADDRESS;
  /** Whether the last step through the history has been followed already. */
  #isFollowed = false;
  /** What the laboratory showed at the last update, and whether its first run has begun. */
  #seen: unknown;
  #hasStarted = false;

  constructor(page: PageState, run: SimulatedRun, opener: Opener) {
    this.#page = page;
    this.#run = run;
    this.#opener = opener;
    page.own = false;
    page.addController(this);
    if (isRoom()) void this.open();
  }

  hostConnected(): void {
    void this.#page.ready.then(() => (this.#hasStarted = true));
  }

  /** The place in the header that is open; `embedded` has no header. */
  get place(): 'own-raft' | 'build' | 'embedded' | undefined {
    if (!this.#page.own) return undefined;
    return !isBuild() ? 'own-raft' : new URLSearchParams(location.hash).has('embed') ? 'embedded' : 'build';
  }

  /** Goes to one of the room's two places, as it was left. */
  openPlace(builds: boolean): Promise<void> {
    const address = builds ? BUILD : ADDRESS;
    if (!isRoom() && isBuild(this.#inside) !== builds) this.#inside = address;
    if (isBuild() !== builds) showInAddress(address);
    return this.open();
  }

  async open(files?: readonly File[], handles?: Handles): Promise<void> {
    const page = this.#page;
    page.own = true;
    this.#run.playback.pause();
    if (!isRoom()) {
      this.#before = page.cover ? '' : location.hash;
      history.pushState(ENTRY, '', files === undefined ? this.#inside : ADDRESS);
    }
    this.#inside = ADDRESS;
    try {
      await Promise.all([import('../own-raft/room.ts'), loadLanguage(page.language)]);
    } catch {
      // The laboratory says that a part is missing.
      return this.#leave();
    }
    this.#isFetched = true;
    page.requestUpdate();
    await page.updateComplete;
    await page.renderRoot.querySelector<KvraftOwnRaft>('kvraft-own-raft')?.enter(files, handles);
  }

  /** Opens dropped files. The room takes several at once, and passes on what is for the laboratory. */
  async drop(files: readonly File[], items: readonly Item[]): Promise<void> {
    const [file] = files;
    if (file === undefined || this.#page.own || 1 < files.length || ITS_FILES.test(file.name)) {
      return this.open(files, isSecureContext ? items.map((item) => item.getAsFileSystemHandle?.().catch(() => null)) : []);
    }
    if ((await file.slice(0, ACTIONS.length).text()) === ACTIONS) return this.open(files);
    await this.#opener.open(file, file.name, true);
  }

  /** The room is left only for a file that opens. */
  readonly #pass: Pass = async (content, name, isAlone = true) => {
    await this.#page.ready;
    const { kindOf } = await import('./brought.ts');
    const kind = (await kindOf(this.#run, content.slice(0, HEAD))) === 'evidence' ? '' : await kindOf(this.#run, content);
    if (kind === '' || kind === 'evidence') return 'evidence';
    // Alone, the file of one client could pass although the whole history does not.
    if (kind === 'history' && !isAlone) return 'part';
    const error = await this.#opener.open(content, name, false);
    if (error !== undefined) return error;
    this.#leave();
    return 'opened';
  };

  /** Chromium reports no change of the hash if the query changes with it, as after "Open in the laboratory". */
  readonly followHistory = (): void => {
    this.#isFollowed = false;
    if (isRoom() === this.#page.own) return;
    this.followAddress();
    this.#isFollowed = true;
  };

  readonly followAddress = (change?: HashChangeEvent): void => {
    const left = change === undefined ? '' : new URL(change.oldURL).hash;
    if (isRoom(left) && !isRoom()) this.#inside = left;
    if (this.#isFollowed) return;
    if (isRoom()) return void this.open();
    const isBack = this.#page.own && location.hash === this.#before;
    this.hide();
    if (!isBack) this.#opener.followAddress();
  };

  /** Returns to the laboratory's own entry of the history, which may know the way back to a lesson. */
  readonly back = (): void => {
    if (history.state !== ENTRY) return this.#leave();
    this.#inside = location.hash;
    history.back();
  };

  #leave(): void {
    if (!this.#page.own) return;
    this.hide();
    history.pushState(null, '', location.pathname + location.search + this.#before);
  }

  /** Leaves the entries of the history as they are. */
  hide(): void {
    const page = this.#page;
    if (!page.own) return;
    if (isRoom()) this.#inside = location.hash;
    page.own = false;
    void page.updateComplete.then(() => page.renderRoot.querySelector<HTMLElement>('button.own')?.focus());
  }

  readonly #play = (scenario: string, at: number): void => {
    void this.#opener.try('', () => this.#opener.openWanted({ servers: 5, clients: 2, file: scenario, place: { at: at || undefined } }));
  };

  /** A lesson, a scenario or a bug that is opened from the header is to be seen. */
  hostUpdate(): void {
    const { engine } = this.#run;
    const isNew = this.#hasStarted && engine !== this.#seen;
    this.#seen = engine;
    if (!isNew || !this.#page.own) return;
    this.#leave();
    if (!this.#opener.isPlaced) this.#opener.start();
  }

  readonly #moved = (): void => this.#page.requestUpdate();

  /** The room keeps its file while it is hidden. */
  render(): TemplateResult | typeof nothing {
    const { own, theme } = this.#page;
    if (!this.#isFetched) return own ? html`<p class="muted" role="status">${this.#run.t('load.part')}</p>` : nothing;
    return html`<kvraft-own-raft ?hidden=${!own} .theme=${theme} .play=${this.#play} .pass=${this.#pass} .moved=${this.#moved}></kvraft-own-raft>`;
  }
}
