/** The text in the editor: the code, the ways to keep it, and what its runs print and throw. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';

import { dateText, type Language } from '../../i18n/language.ts';
import { OpenPiece } from '../../storage/keeper.ts';
import { download } from '../../ui/download.ts';
import { hasSolutions } from '../../ui/room-address.ts';
import type { Program } from '../program/program.ts';
import { authors, type Editable } from '../sandbox/author.ts';
import { CONSOLE_MAX, ENDLESS } from '../sandbox/limits.ts';
import type { Fault } from '../sandbox/reports.ts';
import { explain, type Reason } from '../sandbox/trouble.ts';
import { Code } from './code.ts';
import {
  deleteDraft,
  draftOf,
  drafts,
  namedText,
  noteSaved,
  savedAt,
  STARTER,
  type Draft,
  type NamedText,
} from './drafts.ts';
import { isEditedSolution, isSolution, lastOwnDraft, ourText } from './given.ts';
import { deleteRunsOf } from '../intake/kept.ts';
import { deletePassed } from './passed.ts';
import { programOf, starter, usesClasses, withAdapter, withoutAdapter } from './starter.ts';
import { sayIn, type Say } from './texts.ts';

export interface SheetHost {
  readonly language: () => Language;
  /** Something that is shown has changed; another text was opened; a run has begun to print. */
  readonly changed: () => void;
  readonly opened: () => void;
  readonly printed: () => void;
  /** The reader has gone from our solution to a text of their own. */
  readonly returned: () => void;
  readonly run: () => void;
}

/** For each program that an editor has known: the id of its draft, and the text that the draft had then. */
const made = new WeakMap<Program, Pick<Draft, 'id' | 'text'>>();

export class Sheet implements Editable {
  readonly code: Code;
  printed = '';
  readonly #root: ShadowRoot;
  readonly #host: SheetHost;
  #draft: Draft;
  #piece: OpenPiece<NamedText>;
  #drafts = drafts.all();
  /** The text that was just deleted, until the reader goes on. */
  #deleted: Draft | undefined;
  /** They put back the copies of that text. */
  #undos: readonly (() => unknown)[] = [];
  /** The last run; earlier ones are no longer heard. */
  #program: Program | undefined;
  #problem: Fault | Reason | undefined;

  /** With `resumes`, as after a reload, the tab gets its open text even if that is our solution. */
  constructor(root: ShadowRoot, host: SheetHost, resumes: boolean) {
    this.#root = root;
    this.#host = host;
    const open = resumes && drafts.openId !== undefined ? drafts.get(drafts.openId) : undefined;
    this.#draft = open ?? lastOwnDraft() ?? this.#newDraft();
    this.#piece = new OpenPiece(drafts, this.#draft.id);
    this.code = new Code(root, { changed: this.#write, run: () => host.run(), save: this.save });
    this.code.open(this.draft.text);
  }

  get draft(): Draft {
    return this.#draft;
  }

  get #say(): Say {
    return sayIn({ language: this.#host.language() });
  }

  #newDraft(): Draft {
    return draftOf('raft.mjs', starter(this.#host.language()), STARTER);
  }

  /** Opens a text. The one before it stays in the list. */
  openText({ name, text, from }: NamedText): void {
    this.#show(draftOf(name, text, from));
    this.#write(text);
  }

  /** Opens the copy of our solution that the reader has edited last, or else the solution itself. */
  openSolution(): void {
    if (isEditedSolution(this.draft)) return;
    const edited = drafts.all().find(isEditedSolution);
    if (edited !== undefined) this.#show(edited);
    else if (!isSolution(this.draft)) this.openText(ourText());
  }

  edit(program: Program): void {
    const text = withoutAdapter(program.text);
    this.#show(drafts.all().find(({ id }) => id === made.get(program)?.id) ?? draftOf(program.name, text));
    if (this.draft.text === text) this.code.take();
    this.#listenTo(program, { ...this.draft, text });
  }

  /** Shows a text that the reader has chosen among the files. */
  #choose(draft: Draft): void {
    const returns = isSolution(this.draft) && !isSolution(draft);
    this.#show(draft);
    if (returns) this.#host.returned();
  }

  #show(draft: Draft): void {
    this.#draft = draft;
    this.#piece = new OpenPiece(drafts, draft.id);
    this.#drafts = drafts.all();
    this.code.open(draft.text);
    this.#program = this.#problem = this.#deleted = undefined;
    this.printed = '';
    this.#host.opened();
  }

  readonly #write = (text: string): void => {
    const written = namedText({ ...this.#draft, text });
    this.#piece.write(written);
    this.#draft = { ...written, id: this.#piece.id, time: Date.now() };
    this.#deleted = undefined;
    if (!this.#drafts.some(({ id }) => id === this.draft.id)) this.#drafts = drafts.all();
    this.#host.changed();
  };

  /** Takes over what another tab has stored. */
  follow(): void {
    const changed = this.#piece.follow();
    this.#draft = changed ?? this.#draft;
    if (changed !== undefined) this.code.replace(changed.text);
    this.#drafts = drafts.all();
    this.#host.changed();
  }

  readonly save = (): void => {
    const { name, text } = this.draft;
    download(new Blob([withAdapter(text)], { type: 'text/javascript' }), name);
    this.#piece.allowLeaving();
    noteSaved(this.draft.id);
    this.#host.changed();
  };

  readonly #delete = (): void => {
    const { draft } = this;
    deleteDraft(draft.id);
    this.#undos = [deletePassed(draft), deleteRunsOf(draft)];
    this.#choose(lastOwnDraft() ?? this.#newDraft());
    this.#deleted = draft;
    requestAnimationFrame(() => this.#root.querySelector<HTMLElement>('.standing button')?.focus());
  };

  #restore(draft: Draft): void {
    for (const undo of this.#undos) undo();
    this.#show(draft);
    this.#write(draft.text);
    this.code.view.focus();
  }

  differsFrom(program: Program): boolean {
    const { id, text = '' } = made.get(program) ?? {};
    return id !== this.draft.id || !this.code.shows(text);
  }

  /** The text as the program of a new run. */
  take(): Program {
    const program = programOf(this.draft.name, this.code.take());
    this.#listenTo(program, this.draft);
    this.#clear();
    this.code.warn(this.#host.language());
    return program;
  }

  #listenTo(program: Program, draft: Draft): void {
    this.#program = program;
    made.set(program, draft);
    const kept = (): Draft => drafts.get(draft.id) ?? draft;
    const ifLast = (work: () => void): void => (this.#program === program ? work() : undefined);
    authors.set(program, {
      id: draft.id,
      isFile: draft.from === undefined,
      isSolution: isSolution(draft),
      isWholeNode: !usesClasses(draft.text),
      kept: {
        differsFrom: () => kept().text !== draft.text,
        take: () => {
          const newer = programOf(draft.name, kept().text);
          this.#listenTo(newer, kept());
          return newer;
        },
      },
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
    const say = this.#say;
    const { draft } = this;
    const isListed = this.#drafts.some(({ id }) => id === draft.id);
    const all = [draft, ...this.#drafts.filter(({ id }) => id !== draft.id)];
    const choose = ({ target }: Event): void =>
      this.#choose(drafts.all().find(({ id }) => id === (target as HTMLSelectElement).value) ?? draft);
    const nameOf = (each: Draft): string =>
      isEditedSolution(each) ? say('ours.edited', { name: each.name }) : each.name;
    const option = (each: Draft): TemplateResult =>
      html`<option value=${each.id} .selected=${live(each === draft)}>${each === draft ? nameOf(each) : `${nameOf(each)} · ${dateText(each.time, this.#host.language())}`}</option>`;
    return html`${all.length === 1 ? html`<b class="mono">${nameOf(draft)}</b>` : html`<select class="mono" aria-label=${say('editor.texts')} @change=${choose}>${all.map(option)}</select>`}
      <button class="plain" @click=${this.save}>${say('editor.save')}</button>
      <button class="plain" title=${say('editor.new.note')} @click=${() => this.#choose(this.#newDraft())}>${say('editor.new')}</button>
      <button class="plain" ?disabled=${!isListed} @click=${this.#delete}>${say('editor.delete')}</button>`;
  }

  /** Says whose text it is, while our solution is open. */
  solutionNote(): TemplateResult | typeof nothing {
    if (!isSolution(this.draft)) return nothing;
    const [say, isEdited] = [this.#say, isEditedSolution(this.draft)];
    const open = (): void => {
      this.openText(ourText());
      this.code.view.focus();
    };
    return html`<p class="muted note" data-testid="editor-ours">
      ${say(isEdited ? 'ours.is.edited' : 'ours.is.open')}
      ${isEdited && hasSolutions() ? html`<button class="link" @click=${open}>${say('ours.original')}</button>` : nothing}
    </p>`;
  }

  /** `isCopyRefused` is whether the browser has refused the copy of a text that has passed a stage. */
  standing(isCopyRefused: boolean): TemplateResult {
    const say = this.#say;
    const deleted = this.#deleted;
    const standing = isCopyRefused ? 'refused' : this.#piece.standing;
    const words =
      deleted === undefined
        ? [say(`editor.is.${standing}`), ' ', standing === 'temporary' ? this.#ownTab() : this.#lastSaved()]
        : html`${say('editor.deleted', { name: deleted.name })}
            <button class="link" @click=${() => this.#restore(deleted)}>${say('editor.undo')}</button>`;
    return html`<p role="status" class="standing ${standing === 'refused' ? 'problem' : 'muted'}">${words}</p>`;
  }

  #ownTab(): TemplateResult {
    const address = location.href.replace(/&embed\b[^&]*/, '');
    return html`<a href=${address} target="_blank" rel="noopener">${this.#say('editor.own-tab')}</a>`;
  }

  #lastSaved(): string {
    const time = savedAt(this.draft.id);
    return time === undefined ? '' : this.#say('editor.saved', { time: dateText(time, this.#host.language()) });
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
