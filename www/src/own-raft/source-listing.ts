/** One file of the reader's source, with its marks. Only the blocks that have been near the view are drawn. */
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';

import type { SourceView, Variable } from '../engine/evidence.ts';
import { grouped } from '../i18n/translate.ts';
import { Sized } from '../ui/resize-controller.ts';
import { shared } from '../ui/shared.styles.ts';
import { listingStyles } from './source-listing.styles.ts';
import { blocksOf, functionAt, piecesOf, type Block, type Piece } from './source-text.ts';
import type { Speech } from './speech.ts';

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
  #blocks: readonly Block[] = [];
  /** The positions of the blocks that are drawn. */
  readonly #drawn = new Set<number>();

  constructor() {
    super();
    new Sized(this, () => this.#reveal());
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('source')) {
      this.#blocks = blocksOf(this.source);
      this.#drawn.clear();
    }
    const at = this.#blocks.filter(({ from }) => from <= this.line).length - 1;
    for (const near of [at - 1, at, at + 1]) this.#drawn.add(near);
  }

  override render(): TemplateResult {
    const { source, speech } = this;
    const last = source.parts.at(-1);
    const digits = String((last?.from ?? 0) + (last?.lines.length ?? 0)).length;
    return html`<div class="listing scroll mono" role="group" tabindex="0" aria-label=${speech.say('source.file', { file: source.file })}
      .style=${`--digits: ${digits}`} @scroll=${this.#fill}>
      ${keyed(
        source,
        this.#blocks.map((block, at) => this.#block(block, at)),
      )}
    </div>`;
  }

  #block(block: Block, at: number): TemplateResult {
    const { say } = this.speech;
    if (block.kind === 'gap') {
      const { from, to } = block;
      return html`<p class="gap">${to === undefined ? say('source.gap.rest') : say('source.gap', { count: to - from + 1, lines: grouped(to - from + 1) })}</p>`;
    }
    if (!this.#drawn.has(at))
      return html`<div class="far" data-block=${at} .style=${`--lines: ${block.lines.length}`}></div>`;
    const { line, ran, margin } = this.marks;
    const numbers = block.lines.map((_, i) => block.from + i);
    const isMarked = numbers.some((number) => number === line || ran.has(number) || margin.has(number));
    // A live run has new marks many times a second.
    return html`${guard([isMarked && this.marks, this.speech, this.variables], () => block.lines.map((text, i) => this.#row(text, block.from + i)))}`;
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

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('source') || changed.has('line') || changed.has('request')) this.#reveal();
  }

  get #box(): HTMLElement | null {
    return this.renderRoot.querySelector('.listing');
  }

  /** Scrolls to the line, with the beginning of its function if both fit. */
  #reveal(): void {
    const rowOf = (line?: number) => this.renderRoot.querySelector<HTMLElement>(`[data-line="${line}"]`);
    const [box, row] = [this.#box, rowOf(this.line)];
    if (box === null || row === null) return;
    const begin = rowOf(functionAt(this.source, this.line)?.first)?.offsetTop ?? Number.NEGATIVE_INFINITY;
    const fits = row.offsetTop + 2 * row.offsetHeight < begin + box.clientHeight;
    box.scrollTop = fits ? begin : row.offsetTop - ABOVE * Math.max(0, box.clientHeight - row.offsetHeight);
    this.#fill();
  }

  /** Draws the blocks that are at most one height of the view away from it. */
  readonly #fill = (): void => {
    const { scrollTop = 0, clientHeight = 0 } = this.#box ?? {};
    if (clientHeight === 0) return;
    for (const { offsetTop, offsetHeight, dataset } of this.renderRoot.querySelectorAll<HTMLElement>('.far')) {
      if (scrollTop + 2 * clientHeight < offsetTop) break;
      if (offsetTop + offsetHeight < scrollTop - clientHeight) continue;
      this.#drawn.add(Number(dataset['block']));
      this.requestUpdate();
    }
  };
}

customElements.define('kvraft-source', KvraftSource);
