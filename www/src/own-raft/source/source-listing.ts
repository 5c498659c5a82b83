/** One file of the reader's source, with its marks. Only the rows near the view are drawn. */
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';

import type { SourceView, Variable } from '../../engine/evidence.ts';
import { grouped } from '../../i18n/translate.ts';
import { shared } from '../../ui/shared.styles.ts';
import { extentOf, renamed, type Named } from '../../ui/virtual-rows.ts';
import { listingStyles } from './source-listing.styles.ts';
import { functionAt, piecesOf, rowsOf, type Piece, type Row } from '../trace/source-text.ts';
import type { Speech } from '../speech.ts';

export interface Marks {
  /** The marked line, and why it is marked. */
  readonly line: number | undefined;
  readonly sign: keyof typeof SIGNS;
  /** Whether that line breaks a promise. */
  readonly isBroken: boolean;
  readonly ran: ReadonlySet<number>;
  /** The texts in the margin, by line. */
  readonly margin: ReadonlyMap<number, readonly string[]>;
}

const SIGNS = {
  wrote: 'M2 14l1-3.8L11.2 2L14 4.8L5.8 13zM9.5 4l2.5 2.5',
  missing: 'M8 2.5v11M2.5 8h11',
  here: 'M5.5 3l5 5l-5 5',
};
/** The part of the view that is above the marked line, if the beginning of its function does not fit. */
const ABOVE = 0.6;
/** The rows that are drawn beyond each edge of the view: after a jump to a line, and when the reader scrolls. */
const SPARE = { jump: 2, scroll: 40 };

export class KvraftSource extends LitElement {
  static override properties = {
    speech: { attribute: false },
    source: { attribute: false },
    marks: { attribute: false },
    variables: { attribute: false },
    line: { attribute: false },
    request: { attribute: false },
  };
  static override styles = [shared, listingStyles];

  declare speech: Speech;
  declare source: SourceView;
  declare marks: Marks;
  declare variables: ReadonlyMap<string, Variable>;
  /** The line that is scrolled into view, and again whenever `request` changes. */
  declare line: number;
  declare request: unknown;
  /** Hears a click on a traced variable. */
  declare pick: (variable: Variable) => void;
  #rows: readonly Row[] = [];
  /** The rows that are drawn, up to but not including `end`, and the keys of their elements. */
  #drawn = { start: 0, end: 0 };
  #keys: Named = new Map();
  /** The heights in px of the view, and of a row that does not wrap. */
  #size = { height: 0, row: 1 };
  /** It reports after the browser's own layout, when measuring and scrolling force no other. */
  readonly #laidOut = new ResizeObserver(() => this.#reveal());

  override connectedCallback(): void {
    super.connectedCallback();
    this.#laidOut.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#laidOut.disconnect();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('source')) this.#rows = rowsOf(this.source);
    if (!changed.has('source') && !changed.has('line') && !changed.has('request')) return;
    this.#drawNearLine();
    // A new observation reports once, even if the size is the same.
    this.#laidOut.disconnect();
    this.#laidOut.observe(this);
  }

  #drawNearLine(): void {
    const { source, line } = this;
    const at = Math.max(
      0,
      this.#rows.findIndex(({ from }) => from === line),
    );
    const visible = Math.ceil(this.#size.height / this.#size.row);
    const inFunction = line - (functionAt(source, line)?.first ?? Number.NEGATIVE_INFINITY);
    const above = inFunction < visible ? inFunction : Math.ceil(ABOVE * visible);
    const top = Math.max(0, Math.min(at - above, this.#rows.length - visible));
    this.#draw(Math.max(0, top - SPARE.jump), Math.min(this.#rows.length, top + visible + SPARE.jump));
  }

  #draw(start: number, end: number): void {
    const focused = this.shadowRoot?.activeElement?.closest<HTMLElement>('.line')?.dataset['line'];
    const rows = this.#rows.slice(start, end).map(({ from }) => from);
    if (focused !== undefined && !rows.includes(Number(focused))) this.#box?.focus({ preventScroll: true });
    [this.#drawn, this.#keys] = [{ start, end }, renamed(this.#keys, rows)];
    this.requestUpdate();
  }

  override render(): TemplateResult {
    const { source, speech } = this;
    const [rows, { start, end }] = [this.#rows, this.#drawn];
    return html`<div class="listing scroll mono" role="group" tabindex="0" aria-label=${speech.say('source.file', { file: source.file })}
      .style=${`--digits: ${String(rows.at(-1)?.from ?? 0).length}`} @scroll=${this.#fill}>
      <div class="far" .style=${`--lines: ${start}`}></div>
      ${repeat(
        rows.slice(start, end),
        ({ from }) => this.#keys.get(from),
        (row) => (row.kind === 'gap' ? this.#gap(row.from, row.to) : this.#row(row.text, row.from)),
      )}
      <div class="far" .style=${`--lines: ${rows.length - end}`}></div>
    </div>`;
  }

  #gap(from: number, to: number | undefined): TemplateResult {
    const { say } = this.speech;
    return html`<p class="gap">${to === undefined ? say('source.gap.rest') : say('source.gap', { count: to - from + 1, lines: grouped(to - from + 1) })}</p>`;
  }

  #row(text: string, number: number): TemplateResult {
    const { say } = this.speech;
    const { line, sign, isBroken, ran, margin } = this.marks;
    const [isMarked, hasRun] = [number === line, ran.has(number)];
    const { indent, pieces } = piecesOf(text, this.variables);
    const looks = `${hasRun ? 'ran' : ''} ${isMarked ? `marked ${sign} ${isBroken ? 'broken' : ''}` : ''}`;
    // Only the variables of this step are in the order of the Tab key, because a file has hundreds.
    const piece = (each: Piece): unknown => this.#piece(each, isMarked || margin.has(number));
    return html`<div class="line ${looks}" data-line=${number} aria-current=${isMarked ? 'location' : nothing}>
      <span class="number">${
        isMarked
          ? html`<svg class="lines" viewBox="0 0 16 16" role="img" aria-label=${say(`source.sign.${sign}`)}><path d=${SIGNS[sign]}></path></svg>`
          : nothing
      }${number}${hasRun ? html`<span class="hidden-text">${say('source.sign.ran')}</span>` : nothing}</span>
      <span class="code" translate="no" .style=${`--indent: ${indent}`}>${' '.repeat(indent)}${pieces.map(piece)}</span>
      <span class="margin">${margin.get(number)?.map((note) => html`<span>${note}</span>`)}</span>
    </div>`;
  }

  #piece({ text, variable, isComment }: Piece, isInOrder: boolean): unknown {
    if (variable === undefined) return isComment === true ? html`<i>${text}</i>` : text;
    const title = this.speech.say('source.to-write', { name: text });
    return html`<button tabindex=${isInOrder ? 0 : -1} title=${title} @click=${() => this.pick(variable)}>${text}</button>`;
  }

  get #box(): HTMLElement | null {
    return this.renderRoot.querySelector('.listing');
  }

  /** Scrolls to the line, with the beginning of its function if both fit. */
  #reveal(): void {
    const rowOf = (line?: number) => this.renderRoot.querySelector<HTMLElement>(`[data-line="${line}"]`);
    const box = this.#box;
    if (box === null || box.clientHeight === 0) return;
    if (box.clientHeight !== this.#size.height) {
      this.#size = { height: box.clientHeight, row: Number.parseFloat(getComputedStyle(box).lineHeight) };
      this.#drawNearLine();
      this.performUpdate();
    }
    const row = rowOf(this.line);
    if (row === null) return;
    const begin = rowOf(functionAt(this.source, this.line)?.first)?.offsetTop ?? Number.NEGATIVE_INFINITY;
    const fits = row.offsetTop + 2 * row.offsetHeight < begin + box.clientHeight;
    box.scrollTop = fits ? begin : row.offsetTop - ABOVE * Math.max(0, box.clientHeight - row.offsetHeight);
    this.#fill();
  }

  /** Draws more rows when the view has left those that are drawn. */
  readonly #fill = (): void => {
    const { scrollTop: top = 0, scrollHeight = 0 } = this.#box ?? {};
    const [rows, { start, end }, { height, row }] = [this.#rows.length, this.#drawn, this.#size];
    const wrapped = scrollHeight - rows * row;
    const isAbove = top < start * row;
    if (!isAbove && (end === rows || top + height <= end * row + wrapped)) return;
    const near = extentOf({ rows, row, height, top: isAbove ? top : top - wrapped }, SPARE.scroll);
    // Adjoining rows stay, because the view would jump if wrapped ones above it were taken away.
    if (near.start <= end && start <= near.end) return this.#draw(Math.min(start, near.start), Math.max(end, near.end));
    const far = extentOf({ rows, row, height, top }, SPARE.scroll);
    this.#draw(far.start, far.end);
  };
}

customElements.define('kvraft-source', KvraftSource);
