/** Shows a history from a file in place of the simulator. Fetched for the first such file, or for its URL. */
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

import { toLabError } from '../engine/errors.ts';
import { ownAccount as keptEn } from '../i18n/en/own-account.ts';
import { texts } from '../i18n/texts.ts';
import { loadLanguage } from '../i18n/translate.ts';
import { ownAccount as keptZh } from '../i18n/zh-cn/own-account.ts';
import { KEPT_MIB_MAX } from '../own-raft/intake/kept.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { HISTORY } from '../ui/room-address.ts';
import { CoveringScreen } from './covering-screen.ts';
import type { HeaderActions } from './header.ts';
import { checkHistory } from './history-check.ts';
import { JudgedHistory, sayIn } from './history-file.ts';
import './history-screen.ts';
import { historyPlaceStyles } from './history-screen.styles.ts';
import { deleteHistory, findHistory, keepHistory, type KeptHistory } from './kept-history.ts';
import type { PageState } from './page-state.ts';

const keptIn = texts(keptEn, keptZh);

/** A check that ends within this many ms needs no notice. */
const QUICK = 200;

interface Check {
  readonly stop: AbortController;
  /** The percentage of its budget that it has used; undefined while it needs no notice. */
  percent?: number;
}

interface Shown {
  readonly id: string;
  /** `absent` if this browser does not have the file; undefined while it is being read. */
  content: { readonly kept: KeptHistory; readonly judged: JudgedHistory } | 'absent' | undefined;
}

export class HistoryHost {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #screen: CoveringScreen;
  #shown: Shown | undefined;
  #check: Check | undefined;

  constructor(page: PageState, run: SimulatedRun, uncover: () => void) {
    [this.#page, this.#run] = [page, run];
    const { styleSheet } = historyPlaceStyles;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
    const follow = (hash: string): void => {
      const id = hash.slice(HISTORY.length);
      if (id !== this.#shown?.id) void this.#restore({ id, content: undefined });
    };
    this.#screen = new CoveringScreen(page, run, uncover, {
      kind: 'history',
      follow,
      hide: () => this.#show(undefined),
    });
    this.#screen.follow();
  }

  /** Throws a `LabError`, and then the screen stays as it is. */
  async open(file: Blob, name: string): Promise<void> {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const judged = await this.#judge(bytes, name);
    if (judged === undefined) return;
    const { kept, written } = keepHistory(bytes, name);
    const { id } = kept.file;
    const replaces = this.#shown?.id === id || this.#shown?.content === 'absent';
    this.#screen.open(HISTORY + id, replaces);
    this.#show({ id, content: { kept, judged } });
    void written.then(() => this.#page.requestUpdate());
  }

  /** Resolves to undefined if the reader stops the check, or opens another history meanwhile. */
  async #judge(bytes: Uint8Array<ArrayBuffer>, name: string): Promise<JudgedHistory | undefined> {
    this.#check?.stop.abort();
    const check: Check = { stop: new AbortController() };
    this.#check = check;
    const tell = (percent: number): void => {
      if (check.percent !== percent) this.#page.requestUpdate();
      check.percent = percent;
    };
    const slow = setTimeout(() => tell(0), QUICK);
    try {
      const progress = (used: number): unknown => check.percent !== undefined && tell(Math.floor(100 * used));
      const [record] = await Promise.all([
        checkHistory(new Blob([bytes]), progress, check.stop.signal),
        loadLanguage(this.#page.language),
      ]);
      return record && new JudgedHistory(record, name);
    } finally {
      clearTimeout(slow);
      if (this.#check === check) this.#check = undefined;
      this.#page.requestUpdate();
    }
  }

  /** The progress of a check that takes long. */
  notice(): TemplateResult | typeof nothing {
    const { percent, stop } = this.#check ?? {};
    if (percent === undefined) return nothing;
    const say = sayIn(this.#page);
    const end = (): void => {
      stop?.abort();
      if (this.#shown !== undefined && this.#shown.content === undefined) this.leave();
    };
    return html`<div class="notice" data-testid="checking">
      <p><span role="status">${say('file.checking')}</span> ${percent === 0 ? '' : say('file.budget', { percent })}</p>
      <button class="plain" @click=${end}>${say('file.stop')}</button>
    </div>`;
  }

  leave(): void {
    this.#screen.leave();
  }

  async #restore(shown: Shown): Promise<void> {
    this.#show(shown);
    const kept = await findHistory(shown.id);
    try {
      const bytes = await kept?.file.blob.arrayBuffer().catch(() => undefined);
      const judged = kept && bytes && (await this.#judge(new Uint8Array(bytes), kept.file.name));
      if (shown !== this.#shown || (bytes && judged === undefined)) return judged?.free();
      shown.content = kept && judged ? { kept, judged } : 'absent';
    } catch (error) {
      if (shown === this.#shown) this.#page.trouble = { name: kept?.file.name ?? '', error: toLabError(error) };
    }
    this.#page.requestUpdate();
  }

  #show(shown: Shown | undefined): void {
    const { content } = this.#shown ?? {};
    if (this.#shown !== undefined && content === undefined) this.#check?.stop.abort();
    // The diagram lets go of it in the next update.
    if (typeof content === 'object') setTimeout(() => content.judged.free());
    this.#shown = shown;
    this.#page.requestUpdate();
  }

  get #content(): Exclude<Shown['content'], 'absent'> {
    const content = this.#shown?.content;
    return content === 'absent' ? undefined : content;
  }

  get #name(): string {
    const file = this.#content?.kept.file;
    return file === undefined ? this.#run.t('title') : file.name || keptIn(this.#page)('kept.pasted');
  }

  bar(act: HeaderActions): TemplateResult {
    return this.#screen.bar(
      sayIn(this.#page)('file.back'),
      html`<h1 data-testid="history-file">${this.#name}</h1>`,
      act,
    );
  }

  render(): unknown {
    const { content } = this.#shown ?? {};
    if (content === undefined)
      return this.#page.trouble ? nothing : html`<p class="muted" role="status">${this.#run.t('load.part')}</p>`;
    const { kept, judged } = this.#content ?? {};
    return keyed(
      content,
      html`<kvraft-history-screen role="main" .judged=${judged} .name=${this.#name} .theme=${this.#page.theme}>${kept && this.#standing(kept)}</kvraft-history-screen>`,
    );
  }

  #standing(kept: KeptHistory): TemplateResult {
    const say = keptIn(this.#page);
    const { standing } = kept;
    const text = standing && say(`kept.${standing}`, { most: KEPT_MIB_MAX });
    const label = say('kept.delete.label', { name: this.#name });
    const remove = (): void => void deleteHistory(kept).then(() => this.#page.requestUpdate());
    return html`${text && '· '}<span role="status" data-testid="history-kept">${text}</span>
      ${standing === 'kept' ? html`<button class="plain" aria-label=${label} title=${label} @click=${remove}>${say('kept.delete')}</button>` : nothing}`;
  }
}
