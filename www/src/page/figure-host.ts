/** Shows the editor of figures while the page's run is a draft, and passes clicks on the slide to it. Fetched on demand. */
import { html, nothing, type ReactiveController, type TemplateResult } from 'lit';
import { Draft } from '../making/draft.ts';
import '../making/editor.ts';
import { editorPlace } from '../making/editor.styles.ts';
import type { EditorActions, KvraftFigureEditor } from '../making/editor.ts';
import { addLabel } from '../making/step-list.ts';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { thingIn } from '../slides/drawn-things.ts';
import type { DialogHost } from './dialog-host.ts';
import type { PageState } from './page-state.ts';
import { amendEntry, historyEntry } from './screen-history.ts';

export class FigureHost implements ReactiveController {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #draft: Draft;
  readonly #act: EditorActions;
  /** Whether the editor is open without a draft, and asks what to begin with. */
  #asks = false;

  constructor(page: PageState, screen: ClusterScreen<SimulatedRun>, dialogs: DialogHost) {
    this.#page = page;
    this.#run = screen.run;
    this.#draft = new Draft(screen.run);
    this.#act = { close: this.#close, openSheet: (name) => void dialogs.open(name), headline: () => screen.said.title };
    const { styleSheet } = editorPlace;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
    page.renderRoot.addEventListener('click', this.#onClick, { capture: true });
    page.addController(this);
    addEventListener('storage', () => this.#editor?.requestUpdate());
    if (historyEntry().isDraft && this.#run.draft === undefined) this.#draft.resume();
  }

  open(): void {
    this.#asks = true;
    this.#run.playback.pause();
    this.#page.requestUpdate();
    void this.#page.updateComplete.then(() => this.#editor?.focusOn('logs'));
  }

  render(): TemplateResult | typeof nothing {
    if (!this.#isShown) return nothing;
    return html`<kvraft-figure-editor role="complementary" aria-label=${this.#run.t('calm.figure')} .draft=${this.#draft} .act=${this.#act}></kvraft-figure-editor>`;
  }

  hostUpdated(): void {
    const isDraft = this.#run.draft !== undefined;
    if (isDraft) this.#asks = false;
    this.#draft.follow();
    const entry = historyEntry();
    if (entry.screen !== undefined && isDraft !== (entry.isDraft ?? false)) amendEntry({ isDraft });
    this.#page.toggleAttribute('editing', this.#isShown);
    this.#editor?.requestUpdate();
  }

  get #isShown(): boolean {
    return (
      (this.#asks || this.#run.draft !== undefined) && !this.#page.isCovered && this.#page.guide?.kind !== 'lesson'
    );
  }

  get #editor(): KvraftFigureEditor | null {
    return this.#page.renderRoot.querySelector('kvraft-figure-editor');
  }

  readonly #close = (): void => {
    const page = this.#page;
    this.#run.open.markDraft({ isDraft: false });
    this.#asks = false;
    page.requestUpdate();
    page.renderRoot.querySelector<HTMLElement>('[data-testid=more], [data-testid=take-over]')?.focus();
  };

  readonly #onClick = (event: Event): void => {
    const [editor, thing] = [
      this.#editor,
      (event.target as Element).closest('.slide') && thingIn(event.composedPath()),
    ];
    if (editor && thing) addLabel(editor, thing);
  };
}
