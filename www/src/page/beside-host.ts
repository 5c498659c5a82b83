/** Shows a bug beside the correct run, and fetches that dialog on first use. It has an entry in the browser's history. */
import type { ReactiveController } from 'lit';
import { bugName, fetchExhibits } from '../simulation/bug-catalog.ts';
import type { KvraftBeside } from '../beside/compare-runs.ts';
import { toLabError, type LabError } from '../engine/errors.ts';
import { loadLanguage } from '../i18n/translate.ts';
import { readOptions, type RunChoices } from '../simulation/url-options.ts';
import type { PageState } from './page-state.ts';

/** The state of the dialog's entry in the history. */
const ENTRY = 'beside';

export class BesideHost implements ReactiveController {
  /** What the address says about the open dialog. */
  shown: RunChoices['beside'];
  readonly #page: PageState;
  #dialog: KvraftBeside | undefined;
  #isOpening = false;

  constructor(page: PageState) {
    this.#page = page;
    page.addController(this);
  }

  hostConnected(): void {
    window.addEventListener('popstate', this.#onHistory);
  }

  hostDisconnected(): void {
    window.removeEventListener('popstate', this.#onHistory);
  }

  /** Opens the dialog: paused at a tick, or playing from the start. Resolves to the error, if there is one. */
  async open(bug: string, at?: number): Promise<LabError | undefined> {
    if (this.#isOpening || this.#dialog !== undefined) return undefined;
    const { renderRoot, language } = this.#page;
    this.#isOpening = true;
    try {
      const [{ besideView }, exhibits] = await Promise.all([
        import('../beside/compare-runs.ts'),
        fetchExhibits(),
        loadLanguage(language),
      ]);
      const name = bugName(bug, exhibits, language);
      const onrest = (tick: number | undefined): void => this.#show({ bug, at: tick });
      this.#dialog = await besideView({ bug, at, dialog: { name, onrest, onclosed: this.#onClosed } });
      renderRoot.append(this.#dialog);
      await this.#dialog.updateComplete;
    } catch (error) {
      return toLabError(error);
    } finally {
      this.#isOpening = false;
    }
    try {
      if (history.state !== ENTRY) history.pushState(ENTRY, '');
    } catch {
      // Sandboxed frames forbid it; the dialog works without an address.
    }
    this.#show({ bug, at });
    return undefined;
  }

  /** The same, with the error shown on the page. */
  async openOrTell(bug: string, at?: number): Promise<void> {
    const error = await this.open(bug, at);
    if (error !== undefined) this.#page.trouble = { name: bug, error };
  }

  close(): void {
    this.#dialog?.close();
  }

  #show(shown: RunChoices['beside']): void {
    this.shown = shown;
    this.#page.requestUpdate();
  }

  readonly #onClosed = (): void => {
    this.#dialog = undefined;
    if (history.state === ENTRY) history.back();
    else this.#show(undefined);
  };

  readonly #onHistory = (): void => {
    const { beside, at } = readOptions(location.search).options;
    if (beside !== undefined && history.state === ENTRY) return void this.openOrTell(beside, at);
    // An update would rewrite the address, before the page has read a link that was typed there.
    if (this.shown === undefined) return;
    this.close();
    this.#show(undefined);
  };
}
