/** The room for the reader's own Raft: its door, or the result of a file. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { Language } from '../i18n/language.ts';
import { shared } from '../ui/shared.styles.ts';
import { commonStyles } from './common.styles.ts';
import { door, type DoorActions } from './door.ts';
import { Intake } from './intake.ts';
import { hasRun, readingCard, readingText, type CardActions } from './reading-card.ts';
import './result.ts';
import { roomStyles } from './room.styles.ts';
import { speechIn, withCode } from './speech.ts';

/** Chromium's dialog, whose file can be read again after it has changed. */
type WithPicker = Window & { showOpenFilePicker?(): Promise<readonly [FileSystemFileHandle]> };

export class KvraftOwnRaft extends LitElement {
  static override properties = {
    language: { attribute: false },
    theme: { attribute: false },
    confirmed: { state: true },
  };
  static override styles = [shared, commonStyles, roomStyles];

  declare language: Language;
  declare theme: string;
  /** They lead back to the laboratory: as it was, or with a scenario at a time. */
  declare leave: () => void;
  declare play: (scenario: string, at: number) => void;
  /** Whether the reader has seen how a text was read, and asked for its run. */
  declare confirmed: boolean;
  readonly #intake = new Intake(this);
  #speech = speechIn('en');

  override connectedCallback(): void {
    super.connectedCallback();
    this.ownerDocument.addEventListener('paste', this.#paste);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.ownerDocument.removeEventListener('paste', this.#paste);
    this.#intake.close();
  }

  /** Opens a file if one is given, and moves the focus to the answer. */
  async enter(file?: File | Promise<File>, handle?: Promise<FileSystemHandle | null>): Promise<void> {
    if (file !== undefined) {
      this.confirmed = false;
      await this.#intake.open(file, handle);
    }
    await this.updateComplete;
    const find = (what: string) => this.renderRoot.querySelector<HTMLElement>(what);
    (find('kvraft-own-result, .found') ?? find('h2'))?.focus();
  }

  /** A log is read at once, because a text field with 20,000 lines is slow. */
  readonly #paste = (event: ClipboardEvent): void => {
    if (this.hidden || this.renderRoot.querySelector('.door') === null) return;
    const [file, text = ''] = [event.clipboardData?.files[0], event.clipboardData?.getData('text')];
    if (file === undefined && !text.trim().includes('\n')) return;
    event.preventDefault();
    void this.enter(file ?? new File([text], ''));
  };

  readonly #door: DoorActions = {
    choose: () => void this.#choose(),
    read: (text) => void this.enter(new File([text], '')),
    sample: (of) => void this.enter(fetchSample(`sample-${of}.jsonl`)),
  };

  async #choose(): Promise<void> {
    try {
      const [handle] = (await (window as WithPicker).showOpenFilePicker?.()) ?? [];
      if (handle !== undefined) return await this.enter(handle.getFile(), Promise.resolve(handle));
    } catch (error) {
      // Unless the reader has cancelled, the dialog is forbidden here, as in a frame.
      if (error instanceof DOMException && error.name === 'AbortError') return;
    }
    this.renderRoot.querySelector('input')?.click();
  }

  #chosen(event: Event): void {
    const input = event.target as HTMLInputElement;
    void this.enter(input.files?.[0]);
    input.value = '';
  }

  readonly #close = (): void => {
    this.#intake.close();
    void this.enter();
  };

  readonly #card: CardActions = {
    show: () => {
      this.confirmed = true;
      void this.enter();
    },
    close: this.#close,
    asOneCluster: () => void this.#intake.expectOneCluster().then(() => this.enter()),
  };

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('language')) this.#speech = speechIn(this.language);
    if (this.#intake.controls !== undefined) this.#intake.controls.language = this.language;
  }

  override render(): TemplateResult {
    const speech = this.#speech;
    const { say, t } = speech;
    const { name, evidence, controls, progress, problem, isWatched, reread } = this.#intake;
    const isShown = evidence !== undefined && hasRun(evidence) && (evidence.style === 'trace' || this.confirmed || controls !== undefined);
    const card = evidence === undefined || isShown ? undefined : readingCard(evidence, this.#card, speech);
    const again = reread === undefined ? say('private') : say('reread', { time: reread.toLocaleTimeString(this.language) });
    const about = [name, ...(progress !== undefined ? [say('reading')] : isShown ? [readingText(evidence, speech), again] : [])];
    const origin = controls !== undefined ? 'program' : isWatched ? 'watched' : 'file';
    const result = html`<kvraft-own-result .evidence=${evidence} .speech=${speech} .theme=${this.theme} .origin=${origin} .play=${this.play}></kvraft-own-result>`;
    return html`<header>
        <button class="plain home" data-testid="own-leave" title=${say('leave')} @click=${this.leave}><span aria-hidden="true">←</span> ${t('title')}</button>
        <h1>${t('header.own')}</h1>
        <p class="muted" role="status" data-testid="own-about">${about.filter((part) => part !== '').join(' · ')}</p>
        ${isShown || controls !== undefined ? html`<button class="plain another" data-testid="own-another" @click=${this.#close}>${say('another')}</button>` : nothing}
        <slot></slot>
        ${progress === undefined ? nothing : html`<progress aria-label=${say('reading')} value=${progress}></progress>`}
      </header>
      <main>
        <input type="file" hidden data-testid="own-file" @change=${this.#chosen} />
        ${controls && keyed(controls, html`<kvraft-hunt .controls=${controls} .speech=${speech}></kvraft-hunt>`)} ${controls}
        ${problem && html`<p class="problem" role="alert" data-testid="own-problem"><b>${name}</b> ${withCode(problem(speech))}</p>`}
        ${isShown ? keyed(evidence, result) : controls === undefined ? door(card, this.#door, speech) : card}
      </main>`;
  }
}

async function fetchSample(name: string): Promise<File> {
  const response = await fetch(`./${name}`);
  if (!response.ok) throw new DOMException(response.statusText, 'NotFoundError');
  return new File([await response.blob()], name);
}

customElements.define('kvraft-own-raft', KvraftOwnRaft);
