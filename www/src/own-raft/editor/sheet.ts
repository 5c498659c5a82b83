/** The text in the editor: the code, the ways to keep it, and what its runs print and throw. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';

import type { Language } from '../../i18n/language.ts';
import { download } from '../../ui/download.ts';
import type { Program } from '../program/program.ts';
import { authors } from '../sandbox/author.ts';
import { textOf } from '../sandbox/file-text.ts';
import { CONSOLE_MAX, ENDLESS } from '../sandbox/limits.ts';
import type { Fault } from '../sandbox/reports.ts';
import { explain, type Reason } from '../sandbox/trouble.ts';
import { Code } from './code.ts';
import { draftOf, drafts, lastDraft, OpenDraft, type Draft } from './drafts.ts';
import { programOf, starter, withAdapter, withoutAdapter } from './starter.ts';
import { sayIn, type Say } from './texts.ts';

export interface SheetHost {
  readonly language: () => Language;
  /** Something that is shown has changed; another text was opened; a run has begun to print. */
  readonly changed: () => void;
  readonly opened: () => void;
  readonly printed: () => void;
  /** Without a way, it runs the text as before. */
  readonly run: (how?: 'tests' | 'hunt') => void;
}

/** For each program that an editor has known, the id of its text, which may have changed since. */
const draftIds = new WeakMap<Program, string>();

export class Sheet {
  readonly code: Code;
  printed = '';
  readonly #root: ShadowRoot;
  readonly #host: SheetHost;
  #open: OpenDraft;
  #drafts = drafts();
  /** The text that was just deleted, until the reader goes on. */
  #deleted: Draft | undefined;
  /** The last run; earlier ones are no longer heard. */
  #program: Program | undefined;
  #problem: Fault | Reason | undefined;

  constructor(root: ShadowRoot, host: SheetHost) {
    this.#root = root;
    this.#host = host;
    this.#open = new OpenDraft(lastDraft() ?? this.#newDraft());
    this.code = new Code(root, { changed: this.#write, run: () => host.run(), save: this.#save });
    this.code.open(this.draft.text);
  }

  get draft(): Draft {
    return this.#open.draft;
  }

  get #say(): Say {
    return sayIn({ language: this.#host.language() });
  }

  #newDraft(): Draft {
    return draftOf('raft.mjs', starter(this.#host.language()));
  }

  /** Opens a text. The one before it stays in the list. */
  openText(name: string, text: string): void {
    this.#show(draftOf(name, text));
    this.#write(text);
  }

  edit(program: Program): void {
    const text = withoutAdapter(textOf(program.bytes));
    this.#show(drafts().find(({ id }) => id === draftIds.get(program)) ?? draftOf(program.name, text));
    if (this.draft.text === text) this.code.take();
    this.#listenTo(program);
  }

  #show(draft: Draft): void {
    this.#open = new OpenDraft(draft);
    this.#drafts = drafts();
    this.code.open(draft.text);
    this.#program = this.#problem = this.#deleted = undefined;
    this.printed = '';
    this.#host.opened();
  }

  readonly #write = (text: string): void => {
    this.#open.write(text);
    this.#deleted = undefined;
    if (!this.#drafts.some(({ id }) => id === this.draft.id)) this.#drafts = drafts();
    this.#host.changed();
  };

  /** Takes over what another tab has stored. */
  follow(): void {
    if (this.#open.follow()) this.code.replace(this.draft.text);
    this.#drafts = drafts();
    this.#host.changed();
  }

  readonly #save = (): void => {
    const { name, text } = this.draft;
    download(new Blob([withAdapter(text)], { type: 'text/javascript' }), name);
    this.#open.wasDownloaded();
  };

  readonly #delete = (): void => {
    const { draft } = this;
    this.#open.delete();
    this.#show(lastDraft() ?? this.#newDraft());
    this.#deleted = draft;
    requestAnimationFrame(() => this.#root.querySelector<HTMLElement>('.standing button')?.focus());
  };

  #restore(draft: Draft): void {
    this.#show(draft);
    this.#write(draft.text);
    this.code.view.focus();
  }

  /** The text as the program of a new run. */
  take(): Program {
    const program = programOf(this.draft.name, this.code.take());
    this.#listenTo(program);
    this.#clear();
    this.code.warn(this.#host.language());
    return program;
  }

  #listenTo(program: Program): void {
    this.#program = program;
    draftIds.set(program, this.draft.id);
    const ifLast = (work: () => void): void => (this.#program === program ? work() : undefined);
    authors.set(program, {
      runsNewer: (again) => this.#root.isConnected && this.code.isNewer && (this.#host.run(again), true),
      begin: () => ifLast(() => this.#clear()),
      hear: ({ printed, fault }) => ifLast(() => this.hear(printed, fault)),
      fail: (reason) => ifLast(() => this.hear(reason.printed ?? '', reason)),
    });
  }

  #clear(): void {
    [this.printed, this.#problem] = ['', undefined];
    this.code.mark(undefined);
    this.#host.changed();
  }

  hear(printed: string, problem: Fault | Reason | undefined): void {
    if (printed === '' && problem === undefined) return;
    if (this.printed === '' && printed !== '' && problem?.line === undefined) this.#host.printed();
    this.printed = (this.printed + printed).slice(-CONSOLE_MAX);
    if (problem !== undefined) {
      this.#problem = problem;
      this.code.mark(problem.line, 'why' in problem ? problem.detail : this.#textOf(problem));
    }
    this.#host.changed();
  }

  #textOf({ text }: Fault): string {
    return text.includes(ENDLESS) ? this.#say('check.endless') : text;
  }

  files(): TemplateResult {
    const [say, { draft, standing }] = [this.#say, this.#open];
    const all = [draft, ...this.#drafts.filter(({ id }) => id !== draft.id)];
    const when = new Intl.DateTimeFormat(this.#host.language(), { dateStyle: 'short', timeStyle: 'short' });
    const choose = ({ target }: Event): void =>
      this.#show(drafts().find(({ id }) => id === (target as HTMLSelectElement).value) ?? draft);
    const option = ({ id, name, time }: Draft): TemplateResult =>
      html`<option value=${id} .selected=${live(id === draft.id)}>${id === draft.id ? name : `${name} · ${when.format(time)}`}</option>`;
    return html`${all.length === 1 ? html`<b class="mono">${draft.name}</b>` : html`<select class="mono" aria-label=${say('editor.texts')} @change=${choose}>${all.map(option)}</select>`}
      <button class="plain" @click=${this.#save}>${say('editor.save')}</button>
      <button class="plain" title=${say('editor.new.note')} @click=${() => this.#show(this.#newDraft())}>${say('editor.new')}</button>
      <button class="plain" ?disabled=${standing === 'new'} @click=${this.#delete}>${say('editor.delete')}</button>`;
  }

  standing(): TemplateResult {
    const [say, deleted, { standing, isCopy }] = [this.#say, this.#deleted, this.#open];
    const words =
      deleted === undefined
        ? say(`editor.is.${isCopy && standing === 'kept' ? 'copy' : standing}`)
        : html`${say('editor.deleted', { name: deleted.name })}
            <button class="link" @click=${() => this.#restore(deleted)}>${say('editor.undo')}</button>`;
    return html`<p role="status" class="standing ${standing === 'refused' ? 'problem' : 'muted'}">${words}</p>`;
  }

  problemLine(): TemplateResult | typeof nothing {
    const [say, problem] = [this.#say, this.#problem];
    if (problem === undefined) return nothing;
    const { line } = problem;
    const text =
      'why' in problem
        ? explain({ ...problem, line: undefined }, this.draft.name, this.#host.language())
        : this.#textOf(problem);
    return html`<p role="alert" class="problem ${line === undefined ? '' : 'short'}">
      ${line === undefined ? nothing : html`<button class="link" @click=${() => this.code.goTo(line)}>${say('editor.at', { line: String(line) })}</button>`}
      ${text}
    </p>`;
  }
}
