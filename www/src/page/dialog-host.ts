/** Opens the dialogs of the page: fetches each on first use, and places it beside its button. */
import type { LitElement } from 'lit';
import type { KvraftPalette } from '../dialogs/command-palette.ts';
import type { KvraftExplorer } from '../dialogs/explore.ts';
import type { KvraftHelp } from '../dialogs/help.ts';
import type { ActionRuns } from '../player/actions.ts';
import { placeBeside } from '../ui/place-beside.ts';
import { LateFields } from '../ui/type-ahead.ts';
import type { PageState } from './page-state.ts';

export class DialogHost {
  /** Text fields whose code is fetched on first use. */
  readonly lateFields: LateFields;
  readonly #page: PageState;

  constructor(page: PageState) {
    this.#page = page;
    this.lateFields = new LateFields(() => page.shadowRoot);
  }

  /** Whether the help or the palette is open: then it gets all keys. */
  get isModalOpen(): boolean {
    const modal = this.#page.renderRoot.querySelectorAll<KvraftHelp | KvraftPalette>('kvraft-help, kvraft-palette');
    return [...modal].some((each) => each.open);
  }

  /** Opens a dialog by its id, and focuses one of its fields if given. */
  async open(id: string, field?: string): Promise<void> {
    const sheet = this.#page.renderRoot.querySelector<LitElement & { reveal?(field: string): void }>(`#${id}`);
    sheet?.showPopover();
    if (sheet === null || field === undefined) return;
    await SHEETS[id]?.();
    await sheet.updateComplete;
    sheet.reveal?.(field);
  }

  /** Called when a dialog opens or closes. */
  readonly onToggle = (event: Event): void => {
    const sheet = event.currentTarget as HTMLElement;
    if ((event as ToggleEvent).newState !== 'open') return;
    void (SHEETS[sheet.id] ?? (() => import('../dialogs/share.ts')))();
    const button = this.#page.renderRoot.querySelector(`[popovertarget=${sheet.id}]`);
    // The search also opens dialogs whose button is not shown. They, too, must stay inside the window.
    placeBeside(sheet, button?.getBoundingClientRect() ?? new DOMRect(), WIDTHS[sheet.id] ?? 26.25);
  };

  async showHelp(actions: ActionRuns): Promise<void> {
    await import('../dialogs/help.ts');
    const help = this.#page.renderRoot.querySelector<KvraftHelp>('kvraft-help');
    await help?.updateComplete;
    help?.show(actions);
  }

  async showPalette(label: string): Promise<void> {
    await this.lateFields.open('kvraft-palette', label, async (ahead) => {
      // Its entries and commands depend on the run.
      await Promise.all([import('../dialogs/command-palette.ts'), this.#page.ready]);
      const palette = this.#page.renderRoot.querySelector<KvraftPalette>('kvraft-palette');
      await palette?.updateComplete;
      await palette?.show(ahead);
    });
  }

  /** Opens the explorer and shrinks the current run. */
  async shrinkRun(): Promise<void> {
    await import('../dialogs/explore.ts');
    const explorer = this.#page.renderRoot.querySelector<KvraftExplorer>('kvraft-explorer');
    explorer?.showPopover();
    explorer?.shrinkSession();
  }
}

/** The modules of the dialogs that are fetched on first use. */
const SHEETS: Readonly<Record<string, () => Promise<unknown>>> = {
  election: () => import('../dialogs/election.ts'),
  explorer: () => import('../dialogs/explore.ts'),
  futures: () => import('../dialogs/branches.ts'),
  settings: () => import('../dialogs/settings.ts'),
  statistics: () => import('../dialogs/statistics.ts'),
  learn: () => import('../dialogs/contents.ts'),
};
/** The dialogs that need more width, in rem. */
const WIDTHS: Readonly<Record<string, number>> = { settings: 42.5, statistics: 42.5, learn: Infinity };
