/**
 * Building a Raft in the page: the stages, the task and the code, and beside them the checks. Its parts are items of the
 * room's grid, so that a run of the room can take the place of the checks.
 */
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';

import { prefetchTools } from '../../engine/tools-module.ts';
import { shared } from '../../ui/shared.styles.ts';
import { hasSolutions } from '../../ui/room-address.ts';
import { commonStyles } from '../common.styles.ts';
import type { Program } from '../program/program.ts';
import type { EditorHost, How, TakeOver } from '../controls/source.ts';
import { hashOf } from '../program/ticket.ts';
import type { Editable } from '../sandbox/author.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { apiList } from './api.ts';
import { Checking } from './checking.ts';
import { checksStyles } from './checks.styles.ts';
import { checksPane, ruleList, type CheckActions } from './checks.ts';
import { listing } from './code.ts';
import { STARTER } from './drafts.ts';
import { editorStyles } from './editor.styles.ts';
import { Failure } from './failure.ts';
import { givenUpTo, isSolution, ourText } from './given.ts';
import { firstRuleOf, type Rule } from './hints.ts';
import { ourMethods } from './ours.ts';
import { isPassedRefused, notePassed, passed, stageToGoOn, type Passed } from './passed.ts';
import { protocol } from './protocol.ts';
import { Sheet, type SheetHost } from './sheet.ts';
import { stageBar } from './stage-bar.ts';
import { addressOf, stageIn, stageOf, STAGES, type Stage } from './stages.ts';
import { starter, usesClasses } from './starter.ts';
import { sayIn } from './texts.ts';

type Pane = 'hints' | 'rules' | 'console';
/** What is read beside the code, in place of the checks or the run. */
type Side = 'api' | 'ours';

/** Ends the address of a run, so that Back returns to the checks. It starts nothing. */
const RUN = '&playing';
const PAPER = 'https://raft.github.io/raft.pdf';

export class KvraftEditor extends LitElement {
  static override properties = {
    speech: { attribute: false },
    dropped: { attribute: false },
    showsRun: { attribute: false },
  };
  static override styles = [shared, commonStyles, editorStyles, checksStyles];

  declare speech: Speech;
  declare host: EditorHost;
  /** A script to edit. The text before it stays in the list. */
  declare dropped: Program | undefined;
  /** Whether the room shows a run in place of the checks. */
  declare showsRun: boolean;
  #stage = stageIn(location.hash) ?? stageToGoOn();
  /** The stage at which the reader last had a text of their own. */
  #ownStage: Stage | undefined;
  #sheet!: Sheet;
  /** The last script that the sheet has been given. */
  #opened: Program | undefined;
  #checking: Checking | undefined;
  #failure: Failure | undefined;
  /** The last text that was checked; after a reload, that of the last stage that has passed. */
  #checked: Passed | undefined = STAGES.flatMap(({ id }) => passed(id) ?? []).at(-1);
  #unwritten: string | undefined;
  /** The number of hints that the reader has asked for, for each rule. */
  readonly #hints = new Map<Rule, number>();
  #pane: Pane | undefined;
  #side: Side | undefined;
  #ours: ReturnType<typeof listing> | undefined;
  /** Whether the run has an entry in the browser's history. */
  #hasRunEntry = false;

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('storage', this.#follow);
    this.addEventListener('keydown', keepKey);
    prefetchTools();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('storage', this.#follow);
    this.#forget();
  }

  /** Undefined until the editor shows the script that it was given. */
  get text(): Editable | undefined {
    return this.#opened === this.dropped ? this.#sheet : undefined;
  }

  /** Opens the stage that the address names, and makes it name one. */
  followAddress(): void {
    const stage = stageIn(location.hash);
    if (new URLSearchParams(location.hash).has('solution') && hasSolutions()) return this.#openSolution(stage);
    if (!isSolution(this.#sheet.draft)) this.#ownStage = this.#stage;
    if (!hasSolutions() && this.#side === 'ours') this.#showSide(undefined);
    this.requestUpdate();
    if (stage !== undefined && stage !== this.#stage) return this.#open(stage, false);
    if (/&(live|scenario)=/.test(location.hash)) return;
    if (this.#hasRunEntry && location.hash.includes(RUN)) return;
    if (this.#hasRunEntry && stage !== undefined) this.#showChecks();
    else this.host.showAddress(addressOf(this.#stage, location.hash));
  }

  /** Opens our whole solution as a text of its own, at the last stage unless another is named. */
  #openSolution(stage = STAGES.at(-1) ?? STAGES[0]): void {
    this.#sheet.openSolution();
    this.#open(stage, false);
  }

  #showChecks(isNewEntry = false): void {
    this.#hasRunEntry = false;
    this.host.showChecks();
    this.host.showAddress(addressOf(this.#stage, location.hash), isNewEntry);
  }

  override focus(): void {
    void this.updateComplete.then(() => this.renderRoot.querySelector('h2')?.focus());
  }

  readonly #follow = (): void => this.#sheet.follow();

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.hasUpdated) {
      const host: SheetHost = {
        language: () => this.speech.language,
        changed: () => this.requestUpdate(),
        opened: () => this.#forget(),
        printed: () => void (this.#pane ??= 'console'),
        returned: () => this.#open(this.#ownStage ?? stageToGoOn(), false),
        run: () => (this.showsRun ? this.#run() : void this.check()),
      };
      this.#sheet = new Sheet(this.renderRoot as ShadowRoot, host, stageIn(location.hash) !== undefined);
    }
    if (changed.has('dropped') && this.dropped !== undefined) this.#sheet.edit(this.dropped);
    this.#opened = this.dropped;
    if (changed.has('speech')) this.#sheet.code.speak(this.speech.language);
  }

  protected override firstUpdated(): void {
    if (this.#stage !== STAGES[0]) this.#sheet.code.reveal(this.#stage.methods);
    this.#showStage();
  }

  protected override updated(): void {
    const output = this.renderRoot.querySelector('pre');
    if (output?.matches(':hover, :focus') === false) output.scrollTop = output.scrollHeight;
    this.#failure?.paint(this.renderRoot, this.speech);
    this.host.edited();
  }

  #showStage(): void {
    const [bar, button] = ['.stages', '.stages [aria-current]'].map((it) =>
      this.renderRoot.querySelector<HTMLElement>(it),
    );
    if (bar && button) bar.scrollLeft = button.offsetLeft - (bar.clientWidth - button.offsetWidth) / 2;
  }

  readonly #open = (stage: Stage, isNewEntry = stage !== this.#stage): void => {
    this.#stage = stage;
    if (!isSolution(this.#sheet.draft)) this.#ownStage = stage;
    this.#forget();
    this.#showChecks(isNewEntry);
    this.#sheet.code.reveal(stage.methods);
    void this.updateComplete.then(() => this.#showStage());
    this.focus();
  };

  /** Drops the last result. */
  #forget(): void {
    this.#checking?.stop();
    this.#failure?.free();
    this.#checking = this.#failure = this.#unwritten = undefined;
    if (this.#pane === 'hints') this.#pane = undefined;
    this.#showSide(undefined);
    // The sheet opens its first text while it is made.
    if (this.hasUpdated) this.#sheet.code.showRan([]);
    this.requestUpdate();
  }

  async check(): Promise<void> {
    const [sheet, before, pane] = [this.#sheet, this.#failure?.rule, this.#pane];
    this.#forget();
    this.#showChecks();
    const { draft } = sheet;
    const empty = sheet.code.emptyMethods();
    const checking = (this.#checking = new Checking(this.#stage, draft, sheet.take()));
    await checking.run(() => this.requestUpdate());
    if (this.#checking !== checking) return;
    const { outcome, check, printed, stage } = checking;
    if (outcome?.kind !== 'trouble' && !isSolution(draft)) this.#checked = draft;
    if (outcome?.kind === 'trouble') sheet.hear(outcome.printed ?? '', outcome);
    else sheet.hear(printed, outcome?.kind === 'ended' ? outcome.fault : undefined);
    for (const each of STAGES.filter(({ checks }) => checks.some((it) => checking.done.get(it) === 'passed'))) {
      const isWhole = each.checks.every((it) => checking.done.has(it));
      // An earlier stage keeps the text that was written for it.
      if (isWhole && (each === stage || passed(each.id) === undefined)) notePassed(each, draft);
    }
    if (outcome?.kind === 'ended' && check !== undefined) {
      const failure = (this.#failure = new Failure(check, outcome));
      this.#unwritten = outcome.fault ? undefined : check.methods.find((method) => empty.includes(method));
      if (pane === 'hints' && failure.rule === before) this.#pane = pane;
      this.#goToStep(failure.position);
      await failure.read();
    }
    this.requestUpdate();
    await this.updateComplete;
    this.renderRoot.querySelector('.steps [aria-current="step"]')?.scrollIntoView({ block: 'nearest' });
    this.renderRoot.querySelector('.verdict')?.scrollIntoView({ block: 'nearest' });
  }

  readonly #goToStep = (position: number): void => {
    const failure = this.#failure;
    if (failure === undefined) return;
    failure.position = position;
    const { fault, first } = failure.checked;
    const { code } = this.#sheet;
    // After a run of a later text, the editor no longer knows where these lines are.
    if (code.hasRun(this.#checking?.text.text ?? '')) {
      const main = position === first ? (failure.suspect ?? fault?.line) : undefined;
      code.showRan(failure.step?.lines ?? [], failure.suspect);
      code.reveal(position === first ? (failure.rule?.methods ?? []) : [], failure.step?.lines, main);
    }
    this.requestUpdate();
  };

  #run(how?: How, from?: TakeOver): void {
    this.#showSide(undefined);
    if (!this.showsRun) {
      this.#hasRunEntry = true;
      this.host.showAddress(addressOf(this.#stage, location.hash) + RUN, true);
    }
    this.#checking?.stop();
    this.#sheet.code.showRan([]);
    this.host.run(how, from);
  }

  readonly #actions: CheckActions = {
    open: this.#open,
    checkStage: (stage) => {
      this.#open(stage);
      void this.check();
    },
    goToStep: this.#goToStep,
    goToMethod: (name) => this.#sheet.code.goToMethod(name),
    save: () => this.#sheet.save(),
    play: () => this.#run('live'),
    playOn: () => {
      const [failure, checking] = [this.#failure, this.#checking];
      this.#run('live', failure && checking && { ...failure.takeOver, module: hashOf(checking.program.bytes) });
    },
    begin: (hasRaft) => {
      const name = hasRaft ? 'raft.mjs' : 'store.mjs';
      this.#sheet.openText({ name, text: starter(this.speech.language, hasRaft), from: STARTER });
      this.focus();
    },
    showOurs: () => this.#showSide('ours'),
    restore: () => {
      this.#sheet.openText(passed(this.#stage.id) ?? this.#sheet.draft);
      this.focus();
    },
  };

  protected override render(): TemplateResult {
    const [speech, stage, sheet, checking, failure] = [
      this.speech,
      this.#stage,
      this.#sheet,
      this.#checking,
      this.#failure,
    ];
    const { language } = speech;
    const say = sayIn({ language });
    const hasRaft = !usesClasses(sheet.draft.text) || /\bclass\s+Raft\b/.test(sheet.draft.text);
    const isStale = checking !== undefined && !sheet.code.shows(checking.text.text);
    const isRunning = checking !== undefined && checking.outcome === undefined && stage.part === 'hunt';
    const link = (address: string, text: string): TemplateResult =>
      html`<a href=${address} target="_blank" rel="noopener">${text}</a>`;
    const way = (how: How, look: string): TemplateResult =>
      html`<button class=${look} data-testid="editor-${how}" @click=${() => this.#run(how)}>${say(`editor.${how}`)}</button>`;
    return html`${stageBar(stage, failure && !isSolution(sheet.draft) ? stageOf(failure.check) : undefined, this.#open, language)}
      <section class="work" aria-label=${say('editor.title')}>
        <div class="task">
          <h2 tabindex="-1">${stage.title[language]}</h2>
          <p>
            <span class="muted">${withCode(stage.task[language])}</span>
            ${link(`?lang=${language}&lesson=${stage.lesson}`, say('stage.lesson'))} ·
            ${link(PAPER, say('stage.paper', { section: stage.paper }))}
          </p>
        </div>
        <div class="files">${sheet.files()} ${way('tests', 'plain')} ${way('hunt', 'plain')}</div>
        <div class="code panel">${sheet.code.view.dom}</div>
        ${sheet.problemLine()} ${sheet.solutionNote()} ${this.showsRun ? this.#runNote(hasRaft) : nothing} ${this.#hintList()} ${this.#below()}
        <div class="buttons">
          <button class="primary" data-testid="editor-check" aria-keyshortcuts="Control+Enter Meta+Enter" @click=${() => (isRunning ? checking.stop() : void this.check())}>
            ${say(isRunning ? 'editor.stop' : 'editor.check')}
          </button>
          ${way('live', '')} ${this.#hintButton()}
          <span class="switches">${this.#switch('rules')} ${this.#switch('api')} ${this.#switch('console')}</span>
        </div>
        <div class="foot">${sheet.standing(isPassedRefused())}<p id="keys" class="muted">${say('editor.keys')}</p></div>
      </section>
      ${this.#beside()}
      ${this.showsRun || this.#side !== undefined ? nothing : checksPane({ stage, checking, failure, isStale, unwritten: this.#unwritten, hasRaft, checked: this.#checked, speech }, this.#actions)}`;
  }

  /** What a run cannot do yet, and the way back. */
  #runNote(hasRaft: boolean): TemplateResult {
    const say = sayIn(this.speech);
    const isGrowing = hasRaft && usesClasses(this.#sheet.draft.text);
    const given = givenUpTo(this.#sheet.draft);
    const lacks = (id: string): boolean =>
      isGrowing &&
      STAGES.slice(STAGES.findIndex((it) => it.id === id)).every((it) => it !== given && passed(it.id) === undefined);
    const notes = [lacks('commit') && say('editor.lacks.commit'), lacks('restart') && say('editor.lacks.restart')];
    const back = (): void => {
      this.#showChecks();
      this.focus();
    };
    return html`<p class="muted note">${notes.filter(Boolean).join(' ')} <button class="link" @click=${back}>${say('editor.back')}</button></p>`;
  }

  /** The rule that hints are about: the one that is broken, or else the first of a stage that has not passed. */
  get #hinted(): Rule | undefined {
    if (this.#failure !== undefined) return this.#failure.rule;
    return this.#checking?.outcome?.kind === 'passed' ? undefined : firstRuleOf(this.#stage);
  }

  #hintButton(): TemplateResult | typeof nothing {
    const rule = this.#hinted;
    if (rule === undefined) return nothing;
    const [shown, count, isOpen] = [this.#hints.get(rule) ?? 0, rule.hints.length, this.#pane === 'hints'];
    const number = Math.min(count, isOpen || shown === 0 ? shown + 1 : shown);
    const click = (): void => {
      this.#pane = isOpen && shown === count ? undefined : 'hints';
      this.#hints.set(rule, number);
      this.requestUpdate();
    };
    const say = sayIn(this.speech);
    return html`<button data-testid="editor-hint" @click=${click}>${isOpen && shown === count ? say('editor.hint.hide') : say('editor.hint', { number, count })}</button>`;
  }

  #showSide(side: Side | undefined): void {
    this.#side = side;
    this.#ours?.destroy();
    this.#ours = undefined;
    if (side === 'ours') {
      const label = sayIn(this.speech)('ours.title');
      this.#ours = listing(this.renderRoot as ShadowRoot, ourMethods(this.#stage, starter('en')), label);
    }
    this.toggleAttribute('covers', side !== undefined);
    this.requestUpdate();
    if (side !== undefined)
      void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.side h3')?.focus());
  }

  #beside(): TemplateResult | typeof nothing {
    if (this.#side === undefined) return nothing;
    const { language } = this.speech;
    const say = sayIn({ language });
    const name = this.#side === 'api' ? this.#nameOf('api') : say('ours.title');
    const close = (): void => {
      this.#showSide(undefined);
      this.#sheet.code.view.focus();
    };
    const api = (): unknown => (usesClasses(this.#sheet.draft.text) ? apiList(language) : protocol(language));
    return html`<div class="side" data-testid="editor-side">
      <header><h3 tabindex="-1">${name}</h3><button class="plain" @click=${close}>${say('editor.find.close')}</button></header>
      ${this.#ours === undefined ? html`<div class="pane panel scroll" role="region" tabindex="0" aria-label=${name}>${api()}</div>` : html`<div class="code panel">${this.#ours.dom}</div>`}
    </div>`;
  }

  /** The ways on after the last hint. */
  #help(): TemplateResult {
    const say = sayIn(this.speech);
    const earlier = STAGES[STAGES.indexOf(this.#stage) - 1];
    const goOn = (stage: Stage): void => {
      this.#sheet.openText(ourText(stage));
      this.#sheet.code.reveal(this.#stage.methods);
      this.focus();
    };
    return html`<p>
      <button class="link" @click=${this.#actions.showOurs}>${say('ours.show')}</button>
      ${earlier && html`<button class="link" @click=${() => goOn(earlier)}>${say('ours.go-on')}</button>`}
    </p>`;
  }

  #switch(pane: Exclude<Pane, 'hints'> | 'api'): TemplateResult {
    const toggle = (): void => {
      if (pane === 'api') return this.#showSide(this.#side === pane ? undefined : pane);
      this.#pane = this.#pane === pane ? undefined : pane;
      this.requestUpdate();
    };
    return html`<button class="plain" aria-expanded=${this.#pane === pane || this.#side === pane} @click=${toggle}>${this.#nameOf(pane)}</button>`;
  }

  #nameOf(pane: Exclude<Pane, 'hints'> | 'api'): string {
    const isProtocol = pane === 'api' && !usesClasses(this.#sheet.draft.text);
    return sayIn(this.speech)(isProtocol ? 'editor.protocol' : `editor.${pane}`);
  }

  /** Its frame is always there, so that a screen reader says each new hint. */
  #hintList(): TemplateResult {
    const [rule, { language }] = [this.#pane === 'hints' ? this.#hinted : undefined, this.speech];
    const hints = rule?.hints.slice(0, this.#hints.get(rule) ?? 0) ?? [];
    return html`<div aria-live="polite" class=${hints.length === 0 ? 'hidden-text' : 'hints'} data-testid="editor-hints">
      ${hints.length === 0 ? nothing : html`<b>${rule?.name[language]}</b><ol>${hints.map((hint) => html`<li>${withCode(hint[language])}</li>`)}</ol>`}
      ${hints.length === rule?.hints.length && hasSolutions() ? this.#help() : nothing}
    </div>`;
  }

  #below(): TemplateResult | typeof nothing {
    const [pane, { language }] = [this.#pane, this.speech];
    if (pane === undefined || pane === 'hints') return nothing;
    const name = this.#nameOf(pane);
    if (pane === 'console') {
      const printed = this.#sheet.printed || sayIn({ language })('editor.console.empty');
      return html`<pre class="pane panel scroll mono" role="region" tabindex="0" aria-label=${name}>${printed}</pre>`;
    }
    return html`<div class="pane panel scroll" role="group" tabindex="0" aria-label=${name}>${ruleList(this.#stage, this.speech)}</div>`;
  }
}

/** The page's shortcuts are letters, too. */
const keepKey = (event: Event): void => event.stopPropagation();

customElements.define('kvraft-editor', KvraftEditor);
