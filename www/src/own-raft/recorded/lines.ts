/** The lines of a run, with a search. Only visible lines are rendered. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import type { ExplanationView } from '../../engine/evidence.ts';
import { grouped } from '../../i18n/translate.ts';
import { isCommand } from '../../ui/command-key.ts';
import { watchSize } from '../../ui/resize-controller.ts';
import { shared } from '../../ui/shared.styles.ts';
import { signal } from '../../ui/view-events.ts';
import { extentOf, rowAt, topOf, type Scroll } from '../../ui/virtual-rows.ts';
import { commonStyles } from '../common.styles.ts';
import { serverName } from '../trace/groups.ts';
import { linesStyles } from './lines.styles.ts';
import { aroundPlaces, placeLink, placesIn, type OpenPlace } from '../trace/place-link.ts';
import { lastUpTo, type Recording } from '../trace/recording.ts';
import type { Speech } from '../speech.ts';

/** The height of a row in rem, as in the styles, and the rows rendered beyond the edges. */
const ROW = 1.5;
const SPARE = 8;
/** The most places of one line that get a button. */
const PLACES_MAX = 8;
const KEYS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1, PageUp: -10, PageDown: 10, Home: -Infinity, End: Infinity };

/** Its signal `lab-event` has the position of a record. */
export class KvraftRecordedLines extends LitElement {
  static override properties = {
    speech: { attribute: false },
    record: { attribute: false },
    last: { attribute: false },
    explanation: { attribute: false },
    isMoving: { attribute: false },
    query: { state: true },
    server: { state: true },
  };
  static override styles = [shared, commonStyles, linesStyles];

  declare recording: Recording;
  declare speech: Speech;
  declare record: number;
  /** The last record of a run that grows. */
  declare last: number | undefined;
  declare explanation: ExplanationView | undefined;
  declare isMoving: boolean;
  declare open: OpenPlace;
  declare query: string;
  declare server: number | undefined;
  /** The records that match the search. */
  #found: Uint32Array = new Uint32Array();
  #extent = { above: 0, below: 0 };

  constructor() {
    super();
    this.query = '';
    watchSize(this, () => this.#reveal());
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('query') || changed.has('server') || changed.has('last')) this.#found = this.recording.core.find(this.query, this.server);
  }

  override render(): TemplateResult {
    const { recording, record, speech } = this;
    const line = recording.core.line(record);
    const written = this.isMoving ? [] : recording.changes(record).flatMap(({ at }) => at ?? []);
    const places = [...new Set([...written, ...placesIn(line?.text ?? '')])].slice(0, PLACES_MAX);
    return html`${this.#all()}
      <p class="source mono scroll" tabindex="0" data-testid="own-source">
        <b>${speech.say('line', { line: grouped(line?.line ?? 0) })}</b>
        ${places.map((place) => html`${placeLink(place, (at) => this.open(at, record))} `)} ${line?.text}
      </p>`;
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
          ${Array.from({ length: servers }, (_, i) => html`<option value=${i + first} ?selected=${i + first === this.server}>${serverName(this.recording.run, i + first)}</option>`)}
        </select>
        <span class="muted" role="status">${say('lines', { count: this.#found.length })}</span>
      </div>
      <div class="all scroll" role="listbox" tabindex="0" aria-label=${say('tab.lines')} data-testid="own-lines"
        aria-activedescendant=${extent.start <= current && current < extent.end ? `row${current}` : nothing}
        @scroll=${() => this.requestUpdate()} @keydown=${this.#keydown}>
        <div class="rows">
          ${[...this.#found.subarray(extent.start, extent.end)].map((record, i) => {
            const at = extent.start + i;
            const proves = this.explanation?.steps.some((step) => step.record === record);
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
    const time = recording.run.clock === 'lines' ? nothing : html`<span class="muted">${recording.when(record, speech)}</span>`;
    return html`<span class="line muted">${line.line}</span>
      ${recording.isText ? nothing : html`${time}<span class="who">${who}</span>`}
      <span class="what ${line.kind === 'say' && !recording.isText ? 'printed' : ''}">${this.#withPlaces(what, record)}</span>`;
  }

  /** An option cannot hold buttons, so the keyboard has those of the current line, below the list. */
  #withPlaces(text: string, record: number): unknown {
    const open = (event: Event, at: string): void => {
      event.stopPropagation();
      this.open(at, record);
    };
    return aroundPlaces(text).map((part, i) => (i % 2 === 0 ? part : html`<u @click=${(event: Event) => open(event, part)}>${part}</u>`));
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
    if (step === undefined || !isCommand(event)) return;
    event.preventDefault();
    const record = this.#found[Math.max(0, Math.min(this.#found.length - 1, this.#current() + step))];
    if (record !== undefined) this.#go(record);
  }

  #go(record: number): void {
    signal(this, 'lab-event', { event: record });
  }
}

customElements.define('kvraft-recorded-lines', KvraftRecordedLines);
