/**
 * Shows a history from a file in place of the simulator, in an entry of its own in the browser's history. What it covers
 * stays as it is. Fetched for the first such file, or for its URL.
 */
import { html, nothing, type ReactiveController, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

import { loadTools } from '../engine/engine.ts';
import { toLabError } from '../engine/errors.ts';
import { ownAccount as keptEn } from '../i18n/en/own-account.ts';
import { texts } from '../i18n/texts.ts';
import { loadLanguage } from '../i18n/translate.ts';
import { ownAccount as keptZh } from '../i18n/zh-cn/own-account.ts';
import { KEPT_MIB_MAX } from '../own-raft/intake/kept.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { HISTORY, isHistory } from '../ui/room-address.ts';
import { languageButton, type HeaderActions } from './header.ts';
import { JudgedHistory, sayIn } from './history-file.ts';
import './history-screen.ts';
import { historyPlaceStyles } from './history-screen.styles.ts';
import { deleteHistory, findHistory, keepHistory, type KeptHistory } from './kept-history.ts';
import type { PageState } from './page-state.ts';

const keptIn = texts(keptEn, keptZh);

/**
 * The state of such an entry is this text and the number of steps back to what it covers. As with every text as a state,
 * the tab's last run lies below it.
 */
const ENTRY = 'history ';

const stepsBack = (): number =>
  typeof history.state === 'string' && history.state.startsWith(ENTRY) ? Number(history.state.slice(ENTRY.length)) : 0;

interface Shown {
  readonly id: string;
  /** `absent` if this browser does not have the file; undefined while it is being read. */
  content: { readonly kept: KeptHistory; readonly judged: JudgedHistory } | 'absent' | undefined;
}

/** What the screen changes below itself, and gives back to the same run. */
interface Covered extends Pick<PageState, 'selection'> {
  readonly engine: unknown;
  readonly scroll: number;
  plays: boolean;
}

export class HistoryHost implements ReactiveController {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #uncover: () => void;
  #shown: Shown | undefined;
  /** Undefined until the page's first run has begun. */
  #covered: Covered | undefined;
  #hasStarted = false;

  /** `uncover` hides what would be above this screen, and leaves its entry in the history. */
  constructor(page: PageState, run: SimulatedRun, uncover: () => void) {
    [this.#page, this.#run, this.#uncover] = [page, run, uncover];
    const { styleSheet } = historyPlaceStyles;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
    void page.ready.then(() => {
      this.#hasStarted = true;
      page.requestUpdate();
    });
    page.addController(this);
    this.#follow();
  }

  hostConnected(): void {
    addEventListener('popstate', this.#onMove);
    addEventListener('hashchange', this.#follow);
  }

  hostDisconnected(): void {
    removeEventListener('popstate', this.#onMove);
    removeEventListener('hashchange', this.#follow);
  }

  /** Throws a `LabError`, and then the screen stays as it is. */
  async open(bytes: Uint8Array, name: string): Promise<void> {
    const judged = await this.#judge(bytes, name);
    const { kept, written } = keepHistory(bytes, name);
    const { id } = kept.file;
    const replaces = this.#shown?.id === id || this.#shown?.content === 'absent';
    this.#uncover();
    changeEntry(replaces ? 'replaceState' : 'pushState', ENTRY + (stepsBack() + (replaces ? 0 : 1)), HISTORY + id);
    this.#show({ id, content: { kept, judged } });
    void written.then(() => this.#page.requestUpdate());
  }

  async #judge(bytes: Uint8Array, name: string): Promise<JudgedHistory> {
    const [tools] = await Promise.all([loadTools(), loadLanguage(this.#page.language)]);
    return new JudgedHistory(tools.historyFile(bytes), name);
  }

  /** Goes on to the simulator in a new entry. */
  leave(): void {
    if (this.#shown === undefined) return;
    changeEntry('pushState', null, '');
    this.#show(undefined);
  }

  /** An entry without a state has a URL that was just typed. The page reads it at `hashchange`, and must not update before. */
  readonly #onMove = (): void => {
    if (history.state !== null) this.#follow();
  };

  readonly #follow = (): void => {
    const { hash } = location;
    if (!isHistory()) return this.#return();
    if (typeof history.state !== 'string') {
      // The URL was typed or received, so no entry for the way back is before it.
      changeEntry('replaceState', history.state, '');
      changeEntry('pushState', `${ENTRY}1`, hash);
    }
    const id = hash.slice(HISTORY.length);
    if (id !== this.#shown?.id) void this.#restore({ id, content: undefined });
  };

  async #restore(shown: Shown): Promise<void> {
    this.#show(shown);
    const kept = await findHistory(shown.id);
    try {
      const bytes = await kept?.file.blob.arrayBuffer().catch(() => undefined);
      const judged = kept && bytes && (await this.#judge(new Uint8Array(bytes), kept.file.name));
      if (shown !== this.#shown) return judged?.free();
      shown.content = kept && judged ? { kept, judged } : 'absent';
    } catch (error) {
      if (shown === this.#shown) this.#page.trouble = { name: kept?.file.name ?? '', error: toLabError(error) };
    }
    this.#page.requestUpdate();
  }

  #show(shown: Shown | undefined): void {
    const page = this.#page;
    const { content } = this.#shown ?? {};
    // The diagram lets go of it in the next update.
    if (typeof content === 'object') setTimeout(() => content.judged.free());
    if (shown === undefined) this.#covered = undefined;
    this.#shown = shown;
    this.#cover();
    page.showsHistory = shown !== undefined;
    page.requestUpdate();
  }

  #cover(): void {
    if (this.#shown === undefined || !this.#hasStarted) return;
    const { engine, playback } = this.#run;
    this.#covered ??= { engine, selection: this.#page.selection, scroll: scrollY, plays: false };
    this.#covered.plays ||= playback.playing;
    if (playback.playing) playback.pause();
  }

  #return(): void {
    const [page, covered] = [this.#page, this.#covered];
    if (!page.showsHistory) return;
    this.#show(undefined);
    if (covered === undefined || page.own) return;
    // By then the page has begun to open the run of another entry, if there is one.
    setTimeout(() => {
      if (page.showsHistory || covered.engine !== this.#run.engine) return;
      page.selection = covered.selection;
      if (covered.plays) this.#run.playback.play();
      scrollTo(0, covered.scroll);
    });
  }

  readonly #back = (): void => {
    if (stepsBack() === 0) this.#return();
    else history.go(-stepsBack());
  };

  /** The room, and a run that is opened from this screen, are to be seen. */
  hostUpdate(): void {
    if (this.#shown === undefined) return;
    if (this.#page.own) this.#show(undefined);
    else if (this.#covered !== undefined && this.#covered.engine !== this.#run.engine) this.leave();
    else this.#cover();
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
    const { t } = this.#run;
    return html`<header class="bar of-steps">
      <button class="plain history-back" data-testid="history-back" @click=${this.#back}>
        <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M10 3L5 8l5 5"></path></svg>${sayIn(t)('file.back')}
      </button>
      <button class="plain" popovertarget="learn">${t('learn.label')}</button>
      <h1 data-testid="history-file">${this.#name}</h1>
      ${languageButton(act, t)}
    </header>`;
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

function changeEntry(how: 'pushState' | 'replaceState', state: unknown, hash: string): void {
  try {
    history[how](state, '', location.pathname + location.search + hash);
  } catch {
    // Sandboxed frames forbid it; the screen works without an entry.
  }
}
