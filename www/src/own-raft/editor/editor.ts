/** Writing a Raft in the page: the code, the ways to run and keep it, its console, and the protocol. */
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { starter } from 'virtual:javascript-starter';

import { download } from '../../ui/download.ts';
import { shared } from '../../ui/shared.styles.ts';
import { commonStyles } from '../common.styles.ts';
import type { Program } from '../program.ts';
import { authors } from '../sandbox/author.ts';
import { textOf } from '../sandbox/file-text.ts';
import { CONSOLE_MAX } from '../sandbox/limits.ts';
import type { Fault } from '../sandbox/reports.ts';
import { explain, type Reason } from '../sandbox/trouble.ts';
import type { EditorHost } from '../source.ts';
import type { Speech } from '../speech.ts';
import { Code } from './code.ts';
import { draftOf, drafts, lastDraft, OpenDraft, type Draft } from './drafts.ts';
import { editorStyles } from './editor.styles.ts';
import { protocol } from './protocol.ts';
import { sayIn, type Say } from './texts.ts';

type How = Parameters<EditorHost['run']>[1];

const WAYS: readonly How[] = ['live', 'tests', 'hunt'];

/** For each program that an editor has known, the id of its text, which may have changed since. */
const draftIds = new WeakMap<Program, string>();

const newDraft = (): Draft => draftOf('raft.mjs', starter);

export class KvraftEditor extends LitElement {
  static override properties = { speech: { attribute: false }, dropped: { attribute: false } };
  static override styles = [shared, commonStyles, editorStyles];

  declare speech: Speech;
  declare host: EditorHost;
  /** A script to edit. The text before it stays in the list. */
  declare dropped: Program | undefined;
  #open = new OpenDraft(lastDraft() ?? newDraft());
  #drafts = drafts();
  /** The text that was just deleted, until the reader goes on. */
  #deleted: Draft | undefined;
  #code!: Code;
  /** The last run; earlier ones are no longer heard. */
  #program: Program | undefined;
  #how: How = 'live';
  #printed = '';
  #problem: Fault | Reason | undefined;
  #pane: 'console' | 'protocol' | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('storage', this.#follow);
    this.addEventListener('keydown', keepKey);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('storage', this.#follow);
  }

  override focus(): void {
    void this.updateComplete.then(() => this.renderRoot.querySelector('h2')?.focus());
  }

  get #say(): Say {
    return sayIn(this.speech.language);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.hasUpdated) {
      const host = { changed: this.#write, run: () => this.#run(this.#how), save: this.#save };
      this.#code = new Code(this.renderRoot as ShadowRoot, host);
      this.#code.open(this.#open.draft.text);
    }
    if (changed.has('dropped') && this.dropped !== undefined) this.#edit(this.dropped);
    if (changed.has('speech')) this.#code.speak(this.#say);
  }

  protected override updated(): void {
    const output = this.renderRoot.querySelector('pre');
    if (output?.matches(':hover, :focus') === false) output.scrollTop = output.scrollHeight;
  }

  #edit(program: Program): void {
    const text = textOf(program.bytes);
    this.#show(drafts().find(({ id }) => id === draftIds.get(program)) ?? draftOf(program.name, text));
    if (this.#open.draft.text === text) this.#code.take();
    this.#listenTo(program);
  }

  #show(draft: Draft): void {
    this.#open = new OpenDraft(draft);
    this.#drafts = drafts();
    this.#code.open(draft.text);
    this.#program = this.#problem = this.#deleted = undefined;
    this.#printed = '';
    this.requestUpdate();
  }

  readonly #write = (text: string): void => {
    this.#open.write(text);
    this.#deleted = undefined;
    if (!this.#drafts.some(({ id }) => id === this.#open.draft.id)) this.#drafts = drafts();
    this.requestUpdate();
  };

  readonly #follow = (): void => {
    if (this.#open.follow()) this.#code.replace(this.#open.draft.text);
    this.#drafts = drafts();
    this.requestUpdate();
  };

  readonly #save = (): void => {
    const { name, text } = this.#open.draft;
    download(new Blob([text], { type: 'text/javascript' }), name);
    this.#open.wasDownloaded();
  };

  readonly #delete = (): void => {
    const { draft } = this.#open;
    this.#open.delete();
    this.#show(lastDraft() ?? newDraft());
    this.#deleted = draft;
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.standing button')?.focus());
  };

  #restore(draft: Draft): void {
    this.#show(draft);
    this.#write(draft.text);
    this.focus();
  }

  #run(how: How): void {
    const program = { name: this.#open.draft.name, bytes: new TextEncoder().encode(this.#code.take()) };
    this.#how = how;
    this.#listenTo(program);
    this.#clear();
    this.host.run(program, how);
  }

  #listenTo(program: Program): void {
    this.#program = program;
    draftIds.set(program, this.#open.draft.id);
    const ifLast = (work: () => void): void => (this.#program === program ? work() : undefined);
    authors.set(program, {
      runsNewer: (again) => this.isConnected && this.#code.isNewer && (this.#run(again), true),
      begin: () => ifLast(() => this.#clear()),
      hear: ({ printed, fault }) => ifLast(() => this.#hear(printed, fault)),
      fail: (reason) => ifLast(() => this.#hear(reason.printed ?? '', reason)),
    });
  }

  #clear(): void {
    [this.#printed, this.#problem] = ['', undefined];
    this.#code.mark(undefined);
    this.requestUpdate();
  }

  #hear(printed: string, problem: Fault | Reason | undefined): void {
    if (printed === '' && problem === undefined) return;
    if (this.#printed === '' && printed !== '' && problem?.line === undefined) this.#pane ??= 'console';
    this.#printed = (this.#printed + printed).slice(-CONSOLE_MAX);
    if (problem !== undefined) {
      this.#problem = problem;
      this.#code.mark(problem.line, 'why' in problem ? problem.detail : problem.text);
    }
    this.requestUpdate();
  }

  protected override render(): TemplateResult {
    const say = this.#say;
    const way = (how: How): TemplateResult =>
      html`<button class=${how !== this.#how ? '' : this.#program === undefined ? 'primary' : 'last'} data-testid="editor-${how}" @click=${() => this.#run(how)}>${say(`editor.${how}`)}</button>`;
    return html`<h2 class="hidden-text" tabindex="-1">${say('editor.title')}</h2>
      <div class="buttons">
        ${WAYS.map(way)}
        <button class="plain close" data-testid="editor-close" @click=${() => this.host.close()}>${say('editor.close')}</button>
      </div>
      ${this.#files()} ${this.#standing()}
      <div class="code panel">${this.#code.view.dom}</div>
      ${this.#problemLine()}
      <div class="buttons">
        ${this.#switch('console')} ${this.#switch('protocol')}
        <p id="keys" class="muted">${say('editor.keys')}</p>
      </div>
      ${this.#below()}`;
  }

  #files(): TemplateResult {
    const [say, { draft, standing }] = [this.#say, this.#open];
    const all = [draft, ...this.#drafts.filter(({ id }) => id !== draft.id)];
    const when = new Intl.DateTimeFormat(this.speech.language, { dateStyle: 'short', timeStyle: 'short' });
    const choose = ({ target }: Event): void =>
      this.#show(drafts().find(({ id }) => id === (target as HTMLSelectElement).value) ?? draft);
    const option = ({ id, name, time }: Draft): TemplateResult =>
      html`<option value=${id} .selected=${live(id === draft.id)}>${id === draft.id ? name : `${name} · ${when.format(time)}`}</option>`;
    return html`<div class="files">
      ${all.length === 1 ? html`<b class="mono">${draft.name}</b>` : html`<select class="mono" aria-label=${say('editor.texts')} @change=${choose}>${all.map(option)}</select>`}
      <button class="plain" @click=${this.#save}>${say('editor.save')}</button>
      <button class="plain" title=${say('editor.new.note')} @click=${() => this.#show(newDraft())}>${say('editor.new')}</button>
      <button class="plain" ?disabled=${standing === 'new'} @click=${this.#delete}>${say('editor.delete')}</button>
    </div>`;
  }

  #standing(): TemplateResult {
    const [say, deleted, { standing, isCopy }] = [this.#say, this.#deleted, this.#open];
    const words =
      deleted === undefined
        ? say(`editor.is.${isCopy && standing === 'kept' ? 'copy' : standing}`)
        : html`${say('editor.deleted', { name: deleted.name })}
            <button class="link" @click=${() => this.#restore(deleted)}>${say('editor.undo')}</button>`;
    return html`<p role="status" class="standing ${standing === 'refused' ? 'problem' : 'muted'}">${words}</p>`;
  }

  #problemLine(): TemplateResult | typeof nothing {
    const [say, problem] = [this.#say, this.#problem];
    if (problem === undefined) return nothing;
    const { line } = problem;
    const text =
      'why' in problem
        ? explain({ ...problem, line: undefined }, this.#open.draft.name, this.speech.language)
        : problem.text;
    return html`<p role="alert" class="problem ${line === undefined ? '' : 'short'}">
      ${line === undefined ? nothing : html`<button class="link" @click=${() => this.#code.goTo(line)}>${say('editor.at', { line: String(line) })}</button>`}
      ${text}
    </p>`;
  }

  #switch(pane: 'console' | 'protocol'): TemplateResult {
    const toggle = (): void => {
      this.#pane = this.#pane === pane ? undefined : pane;
      this.requestUpdate();
    };
    return html`<button aria-expanded=${this.#pane === pane} @click=${toggle}>${this.#say(`editor.${pane}`)}</button>`;
  }

  #below(): TemplateResult | typeof nothing {
    const [say, pane] = [this.#say, this.#pane];
    if (pane === undefined) return nothing;
    if (pane === 'protocol') {
      return html`<section class="pane panel scroll" tabindex="0" aria-label=${say('editor.protocol')}>${protocol(this.speech.language)}</section>`;
    }
    return html`<pre class="pane panel scroll mono" role="region" tabindex="0" aria-label=${say('editor.console')}>${this.#printed || say('editor.console.empty')}</pre>`;
  }
}

/** The page's shortcuts are letters, too. */
const keepKey = (event: Event): void => event.stopPropagation();

customElements.define('kvraft-editor', KvraftEditor);
