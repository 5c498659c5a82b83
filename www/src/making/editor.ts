/** The editor of figures. It is a panel beside the page, which shows the draft as it shows any scenario. */
import { html, nothing, type TemplateResult } from 'lit';
import { toLabError } from '../engine/errors.ts';
import { errorText } from '../i18n/translate.ts';
import { validText } from '../engine/file-text.ts';
import { download } from '../ui/download.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import type { Draft } from './draft.ts';
import { editorStyles } from './editor.styles.ts';
import { crossButton, type Form } from './fields.ts';
import { logsField, panelsField, titleField } from './figure-fields.ts';
import { FigureList } from './figure-list.ts';
import { stepList } from './step-list.ts';
import { sayIn, type Say } from './texts.ts';

export interface EditorActions {
  readonly close: () => void;
  readonly openSheet: (name: 'share' | 'election') => void;
  /** The sentence that the page shows now. */
  readonly headline: () => string;
}

export class KvraftFigureEditor extends Translated implements Form {
  static override properties = { error: { state: true } };
  static override styles = [shared, editorStyles];

  declare draft: Draft;
  declare act: EditorActions;
  declare error: string | undefined;
  /** The error of the logs stays as long as their field has this text. */
  #refused: { readonly logs: string; readonly error: string } | undefined;
  readonly #list = new FigureList();

  get say(): Say {
    return sayIn(this);
  }

  attempt(change: () => void, focus?: string): void {
    const logs = this.renderRoot.querySelector<HTMLTextAreaElement>('#logs');
    this.error = logs?.value === this.#refused?.logs ? this.#refused?.error : undefined;
    try {
      change();
      if (focus !== undefined) void this.focusOn(focus);
    } catch (caught) {
      const error = toLabError(caught);
      const place = error.path && error.path !== 'logs' ? `${error.path}: ` : '';
      this.error = place + errorText(error, this.language).replace(/`(.*?)`/g, '“$1”');
      if (logs?.matches(':focus')) this.#refused = { logs: logs.value, error: this.error };
    }
  }

  async focusOn(id: string): Promise<void> {
    this.requestUpdate();
    await this.updateComplete;
    const field = this.renderRoot.querySelector<HTMLElement>(`#${id}`);
    field?.focus();
    if (id === 'caption') (field as HTMLTextAreaElement | null)?.select();
  }

  override render(): TemplateResult {
    const { draft, say } = this;
    const isOpen = draft.run.draft !== undefined;
    return html`<div class="row top">
        <h2>${this.t('calm.figure')}</h2>
        <button id="undo" class="plain" ?disabled=${!isOpen || !draft.canUndo} @click=${() => this.attempt(() => draft.undo())}>${say('undo')}</button>
        ${crossButton(say('close'), this.act.close)}
      </div>
      <div class="fields scroll">${logsField(this)} ${isOpen ? [titleField(this), stepList(this), panelsField(this)] : this.#sources()}</div>
      <div role="alert">${this.error && html`<p data-testid="draft-error">${this.error}</p>`}</div>
      ${isOpen ? this.#tools() : nothing}`;
  }

  #sources(): TemplateResult {
    const { draft, say } = this;
    return html`<button @click=${() => this.attempt(() => draft.takeRun(say('title.first')), 'add')}>${say('from-run')}</button>
      <button @click=${() => this.renderRoot.querySelector<HTMLElement>('#file')?.click()}>${say('from-file')}</button>
      <input id="file" type="file" hidden @change=${this.#openFile} />
      ${this.#list.render(this)}`;
  }

  #tools(): TemplateResult {
    const { draft, say, act, t } = this;
    const isActing = draft.shown === undefined;
    return html`<div class="tools">
      ${isActing ? html`<small>${say('acting')}</small>` : nothing}
      <button ?hidden=${isActing} @click=${() => this.attempt(this.#takeOver, 'add')}>${say('act')}</button>
      <button @click=${() => act.openSheet('election')}>${t('calm.election')}</button>
      <button id="add" class="primary" @click=${() => this.attempt(this.#add, 'caption')}>${say('add')}</button>
      <button @click=${this.#share}>${t('share.label')}</button>
      <button @click=${this.#download}>${say('download')}</button>
      <small role="status" class=${draft.standing} data-testid="standing">${say(`is.${draft.standing}`)}</small>
    </div>`;
  }

  readonly #add = (): void => {
    const { touched, captions } = this.draft.run;
    this.draft.addSlide(this.act.headline());
    if (touched && captions.ways.next) this.error = this.say('later');
  };

  readonly #takeOver = (): void => {
    const { captions, playback } = this.draft.run;
    captions.isPresented = false;
    playback.changed();
  };

  readonly #share = (): void => {
    const { draft } = this;
    this.attempt(() => {
      if (draft.run.touched) draft.change(draft.withActions());
      draft.go(0);
    });
    this.act.openSheet('share');
  };

  readonly #download = (): void => {
    const json = `${JSON.stringify(this.draft.withActions(), undefined, 2)}\n`;
    download(new Blob([json], { type: 'application/json' }), `${this.draft.run.story?.id || 'figure'}.json`);
    this.draft.wasSaved();
  };

  readonly #openFile = async ({ target }: Event): Promise<void> => {
    const [input, { draft }] = [target as HTMLInputElement, this];
    const file = input.files?.[0];
    if (file === undefined) return;
    const content = await validText(file).catch(toLabError);
    input.value = '';
    const { core } = draft.run.open;
    this.attempt(() => {
      if (typeof content !== 'string') throw content;
      const { kind, text } = core.recognize(content);
      if (kind === 'scenario') draft.open(text);
      else if (kind === 'story') draft.open(core.storyFile(text));
      else this.error = this.say('not-scenario', { name: file.name });
    }, 'add');
  };
}

customElements.define('kvraft-figure-editor', KvraftFigureEditor);
