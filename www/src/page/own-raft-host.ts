/** Shows the room for the reader's own Raft in place of the laboratory, and fetches it on first use. */
import { html, nothing, type TemplateResult } from 'lit';
import { loadLanguage } from '../i18n/translate.ts';
import type { KvraftOwnRaft } from '../own-raft/room.ts';
import type { Lab } from '../simulation/lab.ts';
import { openAt } from '../simulation/shared-run.ts';
import type { Opener } from './opener.ts';
import type { PageState } from './page-state.ts';

const ADDRESS = '#own-raft';
/** The state of the room's entry in the browser's history, if the entry before it is the laboratory's. */
const ENTRY = 'own-raft';
/** A link to the run of a program has more after the room's address. */
const isRoom = (): boolean => location.hash.split('&')[0] === ADDRESS;
/** Files that are for the room whatever they contain: the tap's trace, and programs. */
const ITS_FILES = /^raft\.jsonl$|\.(wasm|m?js)$/i;

/** Chromium can read a dropped file again after it has changed. */
type Item = DataTransferItem & { getAsFileSystemHandle?(): Promise<FileSystemHandle | null> };

export class OwnRaftHost {
  readonly #page: PageState;
  readonly #lab: Lab;
  readonly #opener: Opener;
  #isFetched = false;
  /** The end of the laboratory's address when the room was entered. */
  #before = '';

  constructor(page: PageState, lab: Lab, opener: Opener) {
    this.#page = page;
    this.#lab = lab;
    this.#opener = opener;
    page.own = false;
    if (isRoom()) void this.open();
  }

  async open(file?: File, handle?: Promise<FileSystemHandle | null>): Promise<void> {
    const page = this.#page;
    page.own = true;
    this.#lab.playback.pause();
    if (!isRoom()) {
      this.#before = location.hash;
      history.pushState(ENTRY, '', ADDRESS);
    }
    try {
      await Promise.all([import('../own-raft/room.ts'), loadLanguage(page.language)]);
    } catch {
      // The laboratory says that a part is missing.
      return this.#leave();
    }
    this.#isFetched = true;
    page.requestUpdate();
    await page.updateComplete;
    await page.renderRoot.querySelector<KvraftOwnRaft>('kvraft-own-raft')?.enter(file, handle);
  }

  /** Opens a dropped file. In the room, only a scenario file leads back to the laboratory. */
  async drop(file: File, item: Item | undefined): Promise<void> {
    if (ITS_FILES.test(file.name) || (this.#page.own && !file.name.endsWith('.json'))) {
      return this.open(file, isSecureContext ? item?.getAsFileSystemHandle?.().catch(() => null) : undefined);
    }
    this.#leave();
    await this.#opener.open(new Uint8Array(await file.arrayBuffer()), file.name, true);
  }

  readonly followAddress = (): void => {
    if (isRoom()) return void this.open();
    const isBack = this.#page.own && location.hash === this.#before;
    this.#hide();
    if (!isBack) this.#opener.followAddress();
  };

  /** Returns to the laboratory's own entry of the history, which may know the way back to a lesson. */
  readonly #back = (): void => (history.state === ENTRY ? history.back() : this.#leave());

  #leave(): void {
    if (!this.#page.own) return;
    this.#hide();
    history.pushState(null, '', location.pathname + location.search + this.#before);
  }

  #hide(): void {
    const page = this.#page;
    if (!page.own) return;
    page.own = false;
    void page.updateComplete.then(() => page.renderRoot.querySelector<HTMLElement>('button.own')?.focus());
  }

  readonly #play = (scenario: string, at: number): void => {
    this.#leave();
    void this.#opener.open(scenario, '', true).then((error) => (error === undefined && at > 0 ? openAt(this.#lab, at) : undefined));
  };

  /** The room keeps its file while it is hidden. `buttons` go into its header. */
  render(buttons: TemplateResult): TemplateResult | typeof nothing {
    if (!this.#isFetched) return nothing;
    const { own, language, theme } = this.#page;
    return html`<kvraft-own-raft ?hidden=${!own} .language=${language} .theme=${theme} .leave=${this.#back} .play=${this.#play}>
      ${own ? buttons : nothing}
    </kvraft-own-raft>`;
  }
}
