/** The room for the reader's own Raft: its door, or the result of a file. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { Language } from '../i18n/language.ts';
import { shared } from '../ui/shared.styles.ts';
import { commonStyles } from './common.styles.ts';
import { door, type DoorActions } from './door.ts';
import { Intake, type Handles } from './intake.ts';
import { recalledShown, type Spot } from './kept.ts';
import { keptList, keptStanding, notices, noticeStyles, type KeptActions } from './notices.ts';
import type { Pass } from './opened.ts';
import { idsText, readingCard, readingText, type CardActions } from './reading-card.ts';
import './result.ts';
import { roomStyles } from './room.styles.ts';
import { speechIn } from './speech.ts';
import { ticketIn } from './wasm/ticket.ts';

/** Chromium's dialog, whose files can be read again after they have changed. */
type WithPicker = Window & {
  showOpenFilePicker?(options: { multiple: true }): Promise<readonly FileSystemFileHandle[]>;
};

export class KvraftOwnRaft extends LitElement {
  static override properties = {
    language: { attribute: false },
    theme: { attribute: false },
  };
  static override styles = [shared, commonStyles, roomStyles, noticeStyles];

  declare language: Language;
  declare theme: string;
  /** They lead back to the laboratory: as it was, with a scenario at a time, or with a file that is for it. */
  declare leave: () => void;
  declare play: (scenario: string, at: number) => void;
  declare pass: Pass;
  readonly #intake = new Intake(this, (content, name) => this.pass(content, name));
  #speech = speechIn('en');
  /** What this tab showed before a reload, until the room is entered. */
  #recalled = recalledShown();
  /** Whether that is being fetched. The door would flash up. */
  #isRestoring = this.#recalled !== undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    this.ownerDocument.addEventListener('paste', this.#paste);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.ownerDocument.removeEventListener('paste', this.#paste);
    this.#intake.release();
  }

  /** Opens files if any are given, and moves the focus to the answer. */
  async enter(files?: readonly File[] | Promise<readonly File[]>, handles?: Handles): Promise<void> {
    const [intake, recalled] = [this.#intake, this.#recalled];
    this.#recalled = undefined;
    const looked = intake.keeper.look();
    // A link to the run of a program asks for that program.
    if (recalled !== undefined && ticketIn(location.hash) === undefined) {
      await looked;
      const kept = intake.keeper.files.find(({ id }) => id === recalled.id);
      if (kept !== undefined && files === undefined) await intake.restore(kept, recalled.spot);
    }
    this.#isRestoring = false;
    if (files !== undefined) await intake.open(files, handles);
    this.requestUpdate();
    await this.updateComplete;
    const find = (what: string) => this.renderRoot.querySelector<HTMLElement>(what);
    if (intake.problem === undefined) (find('kvraft-own-result, .found') ?? find('h2'))?.focus();
    find('.notices')?.scrollIntoView({ block: 'nearest' });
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

  readonly #close = (): void => void this.#thenEnter(() => this.#intake.close());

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
    if (changed.has('language')) this.#speech = speechIn(this.language);
    if (this.#intake.program !== undefined) this.#intake.program.controls.language = this.language;
  }

  override render(): TemplateResult {
    const [speech, intake] = [this.#speech, this.#intake];
    const { say, t } = speech;
    const { shown, program, reading, keeper } = intake;
    const controls = program?.controls;
    return html`<header>
        <button class="plain home" data-testid="own-leave" title=${say('leave')} @click=${this.leave}><span aria-hidden="true">←</span> ${t('title')}</button>
        <h1>${t('header.own')}</h1>
        <p class="muted">
          <span role="status" data-testid="own-about">${this.#about()
            .filter((part) => part !== '')
            .join(' · ')}</span>
          ${shown === undefined || reading !== undefined ? nothing : keptStanding(shown, keeper.standing, this.#kept, speech)}
        </p>
        ${shown !== undefined || controls !== undefined ? html`<button class="plain another" data-testid="own-another" @click=${this.#close}>${say('another')}</button>` : nothing}
        <slot></slot>
        ${reading && html`<progress aria-label=${say('reading')} value=${reading.share}></progress>`}
      </header>
      <main>
        <input type="file" multiple hidden data-testid="own-file" @change=${this.#chosen} />
        ${controls && keyed(controls, html`<kvraft-hunt .controls=${controls} .speech=${speech}></kvraft-hunt>`)} ${controls}
        ${notices(intake, this.#kept, speech)} ${this.#body()}
      </main>`;
  }

  #about(): readonly string[] {
    const speech = this.#speech;
    const { shown, offered, program, reading } = this.#intake;
    if (reading !== undefined) return [reading.name, speech.say('reading')];
    if (shown === undefined) return [(offered ?? program)?.name ?? ''];
    const time = shown.reread?.toLocaleTimeString(this.language);
    return [shown.name, readingText(shown.evidence, speech), idsText(shown.evidence, speech), time === undefined ? '' : speech.say('reread', { time })];
  }

  #body(): unknown {
    const speech = this.#speech;
    const { shown, offered, program, isWatched, keeper } = this.#intake;
    if (shown === undefined) {
      const card = offered && readingCard(offered.evidence, this.#card, speech);
      return program !== undefined || this.#isRestoring
        ? card
        : door(card, keptList(keeper.files, this.#kept, speech), this.#door, speech);
    }
    const origin = program !== undefined ? 'program' : isWatched ? 'watched' : 'file';
    // A result that has left the page may update once more.
    const spotted = (spot: Spot): void =>
      this.#intake.shown?.evidence === shown.evidence ? keeper.spotted(spot) : undefined;
    return keyed(
      shown.evidence,
      html`<kvraft-own-result .evidence=${shown.evidence} .speech=${speech} .theme=${this.theme} .origin=${origin} .play=${this.play}
        .spot=${keeper.spot} .spotted=${spotted} .browse=${this.#door.choose}></kvraft-own-result>`,
    );
  }
}

async function fetchSample(name: string): Promise<File> {
  const response = await fetch(`./${name}`);
  if (!response.ok) throw new DOMException(response.statusText, 'NotFoundError');
  return new File([await response.blob()], name);
}

customElements.define('kvraft-own-raft', KvraftOwnRaft);
