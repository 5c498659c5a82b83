/** The room for the reader's own Raft: its door, or the result of a file. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { ActionRuns } from '../player/actions.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { ADDRESS, isRoom, NO_SOLUTIONS, showInAddress } from '../ui/room-address.ts';
import { commonStyles } from './common.styles.ts';
import { door, type DoorActions } from './intake/door.ts';
import { isScript } from './program/dropped.ts';
import type { KvraftEditor } from './editor/editor.ts';
import type { HuntPanel } from './hunt/panel.ts';
import { Intake, programOf, type Handles } from './intake/intake.ts';
import { recalledShown, type Spot } from './intake/kept.ts';
import { LiveHost } from './live/host.ts';
import './live/pill.ts';
import type { KvraftLivePill, PillActions } from './live/pill.ts';
import { sayLive } from './feed/texts.ts';
import { keptList, keptStanding, notices, noticeStyles, type KeptActions } from './intake/notices.ts';
import { sayingOf, type Pass } from './intake/opened.ts';
import { trialOf, type Trial } from './intake/trial.ts';
import type { Program } from './program/program.ts';
import { idsText, readingCard, readingText, readingTitle, type CardActions } from './intake/reading-card.ts';
import './result/result.ts';
import type { KvraftOwnResult } from './result/result.ts';
import { roomStyles } from './room.styles.ts';
import type { EditorHost, How } from './controls/source.ts';
import { authors, type Editable } from './sandbox/author.ts';
import { kindOf } from './sandbox/sandbox.ts';
import { speechIn } from './speech.ts';
import { ticketIn } from './program/ticket.ts';

/** Chromium's dialog, whose files can be read again after they have changed. */
type WithPicker = Window & {
  showOpenFilePicker?(options: { multiple: true }): Promise<readonly FileSystemFileHandle[]>;
};

/** The open editor, with the dropped script that it was opened for, and whether a run is beside it, or its checks. */
interface Editor {
  dropped: Program | undefined;
  showsRun: boolean;
}

export class KvraftOwnRaft extends Translated {
  static override properties = {
    theme: { attribute: false },
  };
  static override styles = [shared, commonStyles, roomStyles, noticeStyles];

  declare theme: string;
  /** They lead back to the laboratory: with a scenario at a time, or with a file that is for it. */
  declare play: (scenario: string, at: number) => void;
  declare pass: Pass;
  /** Is called when the room has changed the address. */
  declare moved: () => void;
  readonly #intake = new Intake(
    this,
    (...given) => this.pass(...given),
    (how) => void this.#run({ how }),
  );
  readonly #live = new LiveHost(this, this.#intake, () => this.#renew());
  #editor: Editor | undefined;
  #speech = speechIn('en');
  /** What this tab showed before a reload, until the room is entered. */
  #recalled = recalledShown();
  /** Whether that is being fetched. The door would flash up. */
  #isRestoring = this.#recalled !== undefined;
  #isFetchingEditor = false;
  /** Whether the reader has given files. The run from before a reload must not replace them. */
  #hasFiles = false;
  /** Whether the room says that the text has changed since its run. */
  #showsStale = false;
  /** The number of drops that are being opened. The editor's text must not replace a program among them. */
  #openings = 0;

  override connectedCallback(): void {
    super.connectedCallback();
    this.ownerDocument.addEventListener('paste', this.#paste);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.ownerDocument.removeEventListener('paste', this.#paste);
    this.#intake.release();
    this.#live.stop();
  }

  /** Opens files if any are given, and moves the focus to the answer. */
  async enter(files?: readonly File[] | Promise<readonly File[]>, handles?: Handles): Promise<void> {
    const [intake, recalled] = [this.#intake, this.#recalled];
    this.#recalled = undefined;
    this.#hasFiles ||= files !== undefined;
    const looked = intake.keeper.look();
    // A link asks for a program, for the editor, or for real servers.
    const isForEditor = /^#build\b|&editor\b/.test(location.hash);
    if (location.hash.replace(NO_SOLUTIONS, '') === ADDRESS) this.#editor = undefined;
    if (recalled !== undefined && !isForEditor && !location.hash.includes('&')) {
      await looked;
      const kept = intake.keeper.files.find(({ id }) => id === recalled.id);
      if (kept !== undefined && !this.#hasFiles) await intake.restore(kept, recalled.spot);
    }
    this.#isRestoring = false;
    if (files === undefined && isForEditor) await this.#edit();
    await this.#live.followAddress();
    if (files !== undefined) await this.#open(files, handles);
    this.requestUpdate();
    await this.updateComplete;
    const find = (what: string) => this.renderRoot.querySelector<HTMLElement>(what);
    if (this.#editor?.showsRun === false) find('kvraft-editor')?.focus();
    else if (intake.problem === undefined)
      (find('kvraft-live:not([hidden]), kvraft-own-result, .found') ?? find('h2'))?.focus();
    find('.notices')?.scrollIntoView({ block: 'nearest' });
  }

  /** The actions of the run that is shown. */
  get actions(): ActionRuns {
    const shown = this.#live.isShown
      ? this.#live.screen
      : this.renderRoot.querySelector<KvraftOwnResult>('kvraft-own-result');
    return shown?.controls.actions ?? {};
  }

  /** A file of actions is for the live run, and any other for the intake. */
  async #open(files: readonly File[] | Promise<readonly File[]>, handles?: Handles): Promise<void> {
    const before = this.#intake.program?.program;
    const given = await Promise.resolve(files).catch(() => []);
    const trial = this.#live.isShown ? undefined : await trialOf(this.#intake);
    const [script, editor] = [given.length === 1 ? given.find(({ name }) => isScript(name)) : undefined, this.#editor];
    if (editor !== undefined && script !== undefined) return this.#editDropped(editor, script, trial);
    const showedRun = editor?.showsRun === true;
    if (editor !== undefined && given.length > 0) editor.showsRun = true;
    const others = await this.#live.sift(given);
    const isAskedFor = this.#live.wish !== undefined;
    if (others.length > 0 || others === given) {
      this.#openings++;
      await (others === given ? this.#intake.open(files, handles) : this.#intake.open(others));
      this.#openings--;
    }
    // The file has opened outside the room, which stays as it was.
    if (editor !== undefined && !isRoom()) editor.showsRun = showedRun;
    const { program } = this.#intake.program ?? {};
    // The editor must not show one text while another one runs.
    if (this.#editor !== undefined && program !== undefined && program !== before) {
      this.#editor = isScript(program.name) ? { dropped: program, showsRun: true } : undefined;
      if (this.#editor === undefined) this.#editorHost.showAddress('#own-raft');
    }
    if (others.length > 0 && this.#intake.program === undefined && this.#intake.shown !== undefined) this.#live.leave();
    if (program !== undefined && program !== before && !isAskedFor)
      await this.#tryBuild(trial?.kind === kindOf(program) ? trial : undefined);
    else if (editor !== undefined && isAskedFor && others.length < given.length) await this.#runEdited({ how: 'live' });
  }

  /** Runs a build that was just dropped as the one before it was run. A link names its own run, which begins by itself. */
  async #tryBuild(trial: Trial | undefined): Promise<void> {
    const isLinked = ticketIn(location.hash) !== undefined;
    if (trial === undefined && (this.#live.isWanted || isLinked)) return;
    await this.#editorElement();
    await this.#run(trial ?? { how: 'tests' });
  }

  async #editDropped(editor: Editor, script: File, trial: Trial | undefined): Promise<void> {
    try {
      editor.dropped = await programOf(script);
      const element = await this.#editorElement();
      if (editor.showsRun && this.#intake.maker !== undefined) await this.#runEdited(trial ?? { how: this.#lastWay });
      else void element?.check();
    } catch (error) {
      this.#intake.problem = { name: script.name, saying: sayingOf(error) };
    }
  }

  /** The editor, once it shows the present state. */
  async #editorElement(): Promise<KvraftEditor | null> {
    this.requestUpdate();
    await this.updateComplete;
    const editor = this.renderRoot.querySelector<KvraftEditor>('kvraft-editor');
    await editor?.updateComplete;
    return editor;
  }

  async #edit(dropped?: Program): Promise<void> {
    this.#isFetchingEditor = true;
    this.requestUpdate();
    try {
      await import('./editor/editor.ts').finally(() => (this.#isFetchingEditor = false));
      if (this.#editor === undefined && dropped === undefined) this.#live.hide();
      this.#editor ??= { dropped, showsRun: dropped !== undefined };
      const editor = await this.#editorElement();
      editor?.followAddress();
      editor?.focus();
    } catch (error) {
      // If the editor has not arrived, the page has said so already.
      if (this.#editor !== undefined) this.#intake.problem = { name: '', saying: sayingOf(error) };
    }
    this.requestUpdate();
  }

  readonly #editorHost: EditorHost = {
    run: (how, from) => void this.#runEdited({ how: how ?? this.#lastWay, start: from && { kind: 'found', ...from } }),
    edited: () => (this.#isStale === this.#showsStale ? undefined : this.requestUpdate()),
    showChecks: () => {
      if (this.#editor?.showsRun === true && this.#intake.program !== undefined) {
        this.#intake.close();
        this.#live.stop();
      }
      if (this.#editor !== undefined) this.#editor.showsRun = false;
      this.#intake.dismiss();
    },
    showAddress: (hash, isNewEntry) => {
      showInAddress(hash, isNewEntry);
      this.moved();
    },
  };

  /** The text that the program in the room stands for: the one in the editor, or the one that the editor has left. */
  get #text(): Editable | undefined {
    const program = this.#intake.maker?.program;
    if (this.#editor?.showsRun !== true) return program && authors.get(program)?.kept;
    const editor = this.renderRoot.querySelector<KvraftEditor>('kvraft-editor');
    return this.#openings === 0 && editor?.dropped === this.#editor.dropped ? editor?.text : undefined;
  }

  /** Whether the run and the results in the room are of another text. */
  get #isStale(): boolean {
    const program = this.#intake.maker?.program;
    return program !== undefined && this.#text?.differsFrom(program) === true;
  }

  get #lastWay(): How {
    return (this.#live.isShown ? undefined : this.#intake.maker?.how) ?? 'live';
  }

  /** The one way from a text to the program in the room. Undefined if that program can stay. */
  #renew(isForced = false): Promise<void> | undefined {
    const program = isForced || this.#isStale ? this.#text?.take() : undefined;
    return program && this.#intake.load(program);
  }

  /** For the editor's own buttons, which begin again even if the text is the same. */
  async #runEdited(trial: Trial): Promise<void> {
    if (this.#editor !== undefined) this.#editor.showsRun = true;
    await this.#run(trial, true);
    await this.#editorElement();
    // On a narrow screen the run is below the code.
    this.renderRoot.querySelector('.stage')?.scrollIntoView({ block: 'nearest' });
  }

  /** Every button that runs the program comes here. A live run asks `#renew` again before each start and each action. */
  async #run({ how, failed, earlier, start }: Trial, isFromEditor = false): Promise<void> {
    const live = this.#live;
    const isFocused = this.renderRoot.querySelector(':is(kvraft-live, kvraft-live-pill):focus-within') !== null;
    if (how !== 'live') live.hide();
    await this.#renew(isFromEditor);
    if (how === 'live') {
      live.isWanted = true;
      live.follow();
      if (start !== undefined) return live.begin(start);
      // The reader may go on typing.
      return isFromEditor ? this.requestUpdate() : live.show();
    }
    const loaded = this.#intake.program;
    if (loaded !== undefined) loaded.how = how;
    await this.updateComplete;
    if (how === 'tests') loaded?.controls.test(failed);
    else this.renderRoot.querySelector<HuntPanel>('kvraft-hunt')?.start(earlier);
    if (isFocused) this.renderRoot.querySelector<HTMLElement>('.to-live')?.focus();
  }

  readonly #toPrograms = {
    tests: () => void this.#run({ how: 'tests' }),
    hunt: () => void this.#run({ how: 'hunt' }),
  };

  readonly #exits = {
    finding: () => void this.#thenEnter(() => this.#live.showFinding()),
    scenarios: () => this.renderRoot.querySelector<KvraftLivePill>('kvraft-live-pill')?.openScenarios(),
  };
  readonly #programExits = { ...this.#exits, ...this.#toPrograms };

  get #pill(): PillActions {
    const { program, shown } = this.#intake;
    const canEdit = program !== undefined && isScript(program.name) && this.#editor === undefined;
    return {
      ...this.#toPrograms,
      choose: this.#door.choose,
      stop: this.#close,
      result: shown && (() => void this.#thenEnter(() => this.#live.hide())),
      edit: canEdit ? () => void this.#edit(program.program) : undefined,
    };
  }

  /** A log is read at once, because a text field with 20,000 lines is slow. */
  readonly #paste = (event: ClipboardEvent): void => {
    if (this.hidden || this.renderRoot.querySelector('.door') === null) return;
    const [files, text = ''] = [[...(event.clipboardData?.files ?? [])], event.clipboardData?.getData('text')];
    if (files.length === 0 && !text.trim().includes('\n')) return;
    event.preventDefault();
    void this.enter(files.length === 0 ? [new File([text], '')] : files);
  };

  readonly #door: DoorActions = {
    choose: () => void this.#choose(),
    read: (text) => void this.enter([new File([text], '')]),
    sample: (file) => void this.enter(fetchSample(file).then((sample) => [sample])),
    write: () => void this.#edit(),
  };

  async #choose(): Promise<void> {
    try {
      const handles = await (window as WithPicker).showOpenFilePicker?.({ multiple: true });
      if (handles !== undefined) {
        return await this.enter(
          Promise.all(handles.map((each) => each.getFile())),
          handles.map((each) => Promise.resolve(each)),
        );
      }
    } catch (error) {
      // Unless the reader has cancelled, the dialog is forbidden here, as in a frame.
      if (error instanceof DOMException && error.name === 'AbortError') return;
    }
    this.renderRoot.querySelector('input')?.click();
  }

  readonly #chosen = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    void this.enter([...(input.files ?? [])]);
    input.value = '';
  };

  /** Does something that takes the pressed button away, so the focus needs a new place. */
  async #thenEnter(work: () => void | Promise<void>): Promise<void> {
    await work();
    await this.enter();
  }

  readonly #close = (): void =>
    void this.#thenEnter(() => {
      this.#intake.close();
      this.#live.stop();
      this.#editorHost.showChecks();
    });

  readonly #card: CardActions = {
    show: () => void this.#thenEnter(() => this.#intake.confirm()),
    close: this.#close,
    asOneCluster: () => void this.#thenEnter(() => this.#intake.expectOneCluster()),
  };

  readonly #kept: KeptActions = {
    open: (file) => void this.#thenEnter(() => this.#intake.restore(file)),
    delete: (file) => void this.#thenEnter(() => this.#intake.keeper.delete(file.id)),
    back: () => void this.#thenEnter(() => this.#intake.back()),
    dismiss: () => void this.#thenEnter(() => this.#intake.dismiss()),
  };

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('t')) this.#speech = speechIn(this.language);
    const live = this.#live;
    live.follow();
    this.#showsStale = this.#isStale;
    const exits = this.#intake.program === undefined ? this.#exits : this.#programExits;
    if (live.screen)
      Object.assign(live.screen, { speech: this.#speech, theme: this.theme, exits, hidden: !live.isShown });
  }

  override render(): TemplateResult {
    const [speech, intake] = [this.#speech, this.#intake];
    const { say, t } = speech;
    const { shown, program, reading, keeper } = intake;
    const [controls, live, editor] = [program?.controls, this.#live, this.#editor];
    const { isShown: isLive } = live;
    const status = html`<section class="status" aria-label=${t('header.own')}>
        <p class="muted" ?hidden=${isLive && reading === undefined}>
          <span role="status" data-testid="own-about">${this.#about()
            .filter((part) => part !== '')
            .join(' · ')}</span>
          ${shown === undefined || reading !== undefined ? nothing : keptStanding(shown, keeper.standing, this.#kept, speech)}
        </p>
        ${isLive ? html`<kvraft-live-pill .host=${live} .speech=${speech} .act=${this.#pill}></kvraft-live-pill>` : this.#wayToLive()}
        ${!isLive && (shown !== undefined || controls !== undefined) ? html`<button class="plain another" data-testid="own-another" @click=${this.#close}>${say('another')}</button>` : nothing}
        ${reading && html`<progress aria-label=${say('reading')} value=${reading.share}></progress>`}
      </section>`;
    const isChecking = editor?.showsRun === false;
    return html`${editor === undefined ? status : nothing}
      <main class=${editor === undefined ? '' : 'edits'}>
        <input type="file" multiple hidden data-testid="own-file" @change=${this.#chosen} />
        ${editor && html`<kvraft-editor .speech=${speech} .host=${this.#editorHost} .dropped=${editor.dropped} .showsRun=${editor.showsRun}></kvraft-editor>`}
        ${isChecking && intake.problem ? html`<div class="above">${notices(intake, this.#kept, speech)}</div>` : nothing}
        <div class="stage" ?hidden=${isChecking}>
          ${editor === undefined ? nothing : status}
          ${this.#staleNote()}
          <div class="controls" ?hidden=${isLive}>
            ${controls && keyed(controls, html`<kvraft-hunt .controls=${controls} .host=${program} .speech=${speech}></kvraft-hunt>`)} ${controls}
          </div>
          ${isChecking ? nothing : notices(intake, this.#kept, speech)} ${live.screen} ${isLive ? nothing : this.#body()}
        </div>
      </main>`;
  }

  #staleNote(): unknown {
    if (!this.#showsStale) return nothing;
    const say = sayLive(this.#speech);
    const again = (): void => void this.#thenEnter(() => this.#run({ how: this.#lastWay }));
    return html`<p class="stale" role="status" data-testid="own-stale">
      <b>${say('live.stale')}</b> <button class="link" @click=${again}>${say('live.stale.run')}</button>
    </p>`;
  }

  #wayToLive(): unknown {
    const live = this.#live;
    if (live.screen === undefined && this.#intake.program === undefined) return nothing;
    const text = sayLive(this.#speech)(live.screen === undefined ? 'live.run' : 'live.back');
    return html`<button class="to-live" data-testid="own-live" @click=${() => this.#run({ how: 'live' })}>${text}</button>`;
  }

  #about(): readonly string[] {
    const speech = this.#speech;
    const { shown, offered, program, reading } = this.#intake;
    if (reading !== undefined) return [reading.name, speech.say('reading')];
    if (shown === undefined) return [(offered ?? program)?.name ?? ''];
    const time = shown.reread?.toLocaleTimeString(this.language);
    return [
      shown.name,
      readingText(shown.evidence, speech),
      idsText(shown.evidence, speech),
      time === undefined ? '' : speech.say('reread', { time }),
    ];
  }

  #body(): unknown {
    const speech = this.#speech;
    const { shown, offered, program, isWatched, keeper } = this.#intake;
    if (shown === undefined) {
      const reading = offered && {
        title: readingTitle(offered.evidence, speech),
        card: readingCard(offered.evidence, this.#card, speech),
      };
      const card = reading?.card;
      const wish = this.#live.wish?.saying(speech);
      if (program !== undefined || this.#isRestoring) return card;
      if (this.#isFetchingEditor) return html`<p class="muted" role="status">${speech.t('load.part')}</p>`;
      return this.#editor ? card : door(reading, keptList(keeper.files, this.#kept, speech), this.#door, speech, wish);
    }
    const origin = program !== undefined ? 'program' : isWatched ? 'watched' : 'file';
    // A result that has left the page may update once more.
    const spotted = (spot: Spot): void =>
      this.#intake.shown?.evidence === shown.evidence ? keeper.spotted(spot) : undefined;
    const { playOn } = this.#live;
    const goOn = playOn && ((time: number): void => void this.#thenEnter(() => playOn(time)));
    return keyed(
      shown.evidence,
      html`<kvraft-own-result .evidence=${shown.evidence} .speech=${speech} .theme=${this.theme} .origin=${origin} .play=${this.play}
        .playOn=${goOn} .spot=${keeper.spot} .spotted=${spotted} .browse=${this.#door.choose}></kvraft-own-result>`,
    );
  }
}

async function fetchSample(name: string): Promise<File> {
  const response = await fetch(`./${name}`);
  if (!response.ok) throw new DOMException(response.statusText, 'NotFoundError');
  return new File([await response.blob()], name);
}

customElements.define('kvraft-own-raft', KvraftOwnRaft);
