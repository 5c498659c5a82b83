/** The lines of a run: those of a proof, or all of them with a search. Only visible lines are rendered. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import type { DiagnosisView } from '../engine/evidence.ts';
import { grouped } from '../i18n/translate.ts';
import { Sized } from '../ui/resize-controller.ts';
import { shared } from '../ui/shared.styles.ts';
import { signal } from '../ui/view-events.ts';
import { extentOf, rowAt, topOf, type Scroll } from '../ui/virtual-rows.ts';
import { linesStyles } from './lines.styles.ts';
import { lastUpTo, type Recording } from './recording.ts';
import { withCode, type Speech } from './speech.ts';

/** The height of a row in rem, as in the styles, and the rows rendered beyond the edges. */
const ROW = 1.5;
const SPARE = 8;
const KEYS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1, PageUp: -10, PageDown: 10, Home: -Infinity, End: Infinity };

/** Its signal `lab-event` has the position of a record. */
export class KvraftRecordedLines extends LitElement {
  static override properties = {
    speech: { attribute: false },
    record: { attribute: false },
    finding: { attribute: false },
    onlyProof: { attribute: false },
    query: { state: true },
    server: { state: true },
  };
  static override styles = [shared, linesStyles];

  declare recording: Recording;
  declare speech: Speech;
  declare record: number;
  declare finding: DiagnosisView | undefined;
  declare onlyProof: boolean;
  declare query: string;
  declare server: number | undefined;
  /** The records that match the search. */
  #found: Uint32Array = new Uint32Array();
  #extent = { above: 0, below: 0 };

  constructor() {
    super();
    this.query = '';
    new Sized(this, () => this.#reveal());
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('query') || changed.has('server')) this.#found = this.recording.core.find(this.query, this.server);
  }

  override render(): TemplateResult {
    const { recording, finding, speech } = this;
    const source = recording.core.line(this.record);
    return html`${this.onlyProof && finding !== undefined ? this.#proof(finding) : this.#all()}
      <p class="source mono scroll" tabindex="0" data-testid="own-source">
        <b>${speech.say('line', { line: grouped(source?.line ?? 0) })}</b> ${source?.text}
      </p>`;
  }

  #proof({ proof, property }: DiagnosisView): TemplateResult {
    const { recording, speech } = this;
    const lineOf = (record: number): number => recording.core.line(record)?.line ?? 0;
    return html`<ol class="proof scroll ${property === undefined ? '' : 'broken'}" data-testid="own-proof">
      ${proof.map(([record, shows], i) => {
        const skipped = lineOf(record) - lineOf(proof[i - 1]?.[0] ?? record) - 1;
        return html`<li>
          ${skipped < 5 ? nothing : html`<p class="skipped muted">… ${speech.say('lines', { count: skipped })}</p>`}
          <button class="row" aria-current=${record === this.record} @click=${() => this.#go(record)}>
            <span class="number">${i + 1}</span> ${this.#cells(record)} <span class="shows">${withCode(speech.tell(shows))}</span>
          </button>
        </li>`;
      })}
    </ol>`;
  }

  #all(): TemplateResult {
    const { say } = this.speech;
    const { servers, first } = this.recording.run;
    const extent = extentOf(this.#scroll(), SPARE);
    this.#extent = extent;
    const current = this.#current();
    const valueOf = (event: Event): string => (event.target as HTMLInputElement).value;
    return html`<div class="search">
        <input type="search" data-testid="own-search" aria-label=${say('search')} placeholder=${say('search')} .value=${this.query}
          @input=${(event: Event) => (this.query = valueOf(event))} />
        <select aria-label=${say('fact.server')} @change=${(event: Event) => (this.server = valueOf(event) === '' ? undefined : Number(valueOf(event)))}>
          <option value="">${say('search.all')}</option>
          ${Array.from({ length: servers }, (_, i) => html`<option value=${i + first} ?selected=${i + first === this.server}>S${i + first}</option>`)}
        </select>
        <span class="muted" role="status">${say('lines', { count: this.#found.length })}</span>
      </div>
      <div class="all scroll" role="listbox" tabindex="0" aria-label=${say('tab.lines')} data-testid="own-lines"
        aria-activedescendant=${extent.start <= current && current < extent.end ? `row${current}` : nothing}
        @scroll=${() => this.requestUpdate()} @keydown=${this.#keydown}>
        <div class="rows">
          ${[...this.#found.subarray(extent.start, extent.end)].map((record, i) => {
            const at = extent.start + i;
            const proves = this.finding?.proof.some(([other]) => other === record);
            return html`<div class="row ${proves ? 'proves' : ''}" role="option" id="row${at}" aria-selected=${at === current}
              aria-posinset=${at + 1} aria-setsize=${this.#found.length} @click=${() => this.#go(record)}>${this.#cells(record)}</div>`;
          })}
        </div>
      </div>`;
  }

  #cells(record: number): TemplateResult | typeof nothing {
    const { recording, speech } = this;
    const words = recording.words(record, speech);
    if (words === undefined) return nothing;
    const { line, who, what } = words;
    const time = this.onlyProof || recording.run.clock === 'lines' ? nothing : html`<span class="muted">${recording.when(record, speech)}</span>`;
    const isOwn = recording.isText || line.kind === 'say';
    const variable = `${String(this.finding?.clue?.facts['name'])} `;
    const field = (text: string, i: number): TemplateResult =>
      html`${i === 0 ? '' : ' · '}<span class="field ${this.onlyProof && text.startsWith(variable) ? 'clue' : ''}">${text}</span>`;
    return html`<span class="line muted">${line.line}</span>
      ${recording.isText ? nothing : html`${time}<span class="who">${who}</span>`}
      <span class="what ${line.kind === 'say' && !recording.isText ? 'printed' : ''}">${isOwn ? what : what.split(' · ').map(field)}</span>`;
  }

  /** The row of the current line, or the last one before it. A line may have several records. */
  #current(): number {
    const { core } = this.recording;
    const at = lastUpTo(this.#found, this.record);
    const next = this.#found[at + 1];
    return next !== undefined && core.line(next)?.line === core.line(this.record)?.line ? at + 1 : at;
  }

  get #box(): HTMLElement | null {
    return this.renderRoot.querySelector('.all');
  }

  #scroll(): Scroll {
    const row = ROW * parseFloat(getComputedStyle(document.documentElement).fontSize);
    return { rows: this.#found.length, row, height: this.#box?.clientHeight ?? 0, top: this.#box?.scrollTop ?? 0 };
  }

  protected override updated(changed: PropertyValues): void {
    const rows = this.renderRoot.querySelector<HTMLElement>('.rows');
    if (rows !== null) rows.style.paddingBlock = `${this.#extent.above}px ${this.#extent.below}px`;
    if (0 < changed.size) this.#reveal();
  }

  /** Scrolls to the current line, unless it is visible. */
  #reveal(): void {
    const box = this.#box;
    if (box === null) return;
    const scroll = this.#scroll();
    const [at, top, fitting] = [this.#current(), rowAt(scroll), scroll.height / scroll.row];
    if (at < top || top + fitting < at + 1) box.scrollTop = topOf(at - Math.floor(fitting / 2), scroll);
    this.requestUpdate();
  }

  #keydown(event: KeyboardEvent): void {
    const step = KEYS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const record = this.#found[Math.max(0, Math.min(this.#found.length - 1, this.#current() + step))];
    if (record !== undefined) this.#go(record);
  }

  #go(record: number): void {
    signal(this, 'lab-event', { event: record });
  }
}

customElements.define('kvraft-recorded-lines', KvraftRecordedLines);
