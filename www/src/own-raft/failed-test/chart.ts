/** Rows of drawings over one axis of time, with a cursor that the pointer and the keys move. */
import { LitElement, html, nothing, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';

import { isCommand } from '../../ui/command-key.ts';
import { watchSize } from '../../ui/resize-controller.ts';
import { shared } from '../../ui/shared.styles.ts';
import { signal } from '../../ui/view-events.ts';
import { percent, placeOf, stairs, ticksOf, timeAt, type Period, type Step } from './chart-scale.ts';
import { chartStyles } from './chart.styles.ts';

/** A name with its figure. Together they are the text form of a drawing. */
export interface Label {
  readonly name: unknown;
  readonly figure?: string | undefined;
  readonly isStrong?: boolean;
  /** What else the drawing shows, for a screen reader. */
  readonly told?: string;
}

export interface Row {
  readonly kind: 'terms' | 'curves' | 'ticks' | 'bars';
  readonly labels: readonly Label[];
  readonly isTinted?: boolean;
  /** `width` is that of the drawing, in px. */
  readonly draw: (width: number) => unknown;
}

/** The height of a line of text, as a fraction of a row of curves. */
export const TEXT_HEIGHT = 0.33;
/** The px that a time on the axis needs. */
const TICK_WIDTH = 64;
/** A finger drags the cursor after this many px. Before that, it may be scrolling the page. */
const SLACK = 5;
/** How far each key moves the cursor, as a fraction of the chart. */
const KEYS = new Map([
  ['ArrowLeft', -0.01],
  ['ArrowDown', -0.01],
  ['ArrowRight', 0.01],
  ['ArrowUp', 0.01],
  ['PageDown', -0.1],
  ['PageUp', 0.1],
  ['Home', -1],
  ['End', 1],
]);

export class KvraftChart extends LitElement {
  static override properties = {
    rows: { attribute: false },
    period: { attribute: false },
    tinted: { attribute: false },
    time: { attribute: false },
    name: { attribute: false },
    reading: { attribute: false },
    width: { state: true },
  };
  static override styles = [shared, chartStyles];

  declare rows: readonly Row[];
  declare period: Period;
  declare tinted: Period | undefined;
  /** The cursor. It is hidden outside the period. */
  declare time: number;
  declare seek: (time: number) => void;
  declare tickText: (time: number) => string;
  /** The name of the cursor, and what the chart shows there. */
  declare name: string;
  declare reading: string;
  declare width: number;
  /** Where the pointer was pressed, while it is down. */
  #press: { readonly x: number; isDragging: boolean } | undefined;

  constructor() {
    super();
    this.width = 0;
    watchSize(this, () => (this.width = this.renderRoot.querySelector('.cursor')?.clientWidth ?? 0));
  }

  override render(): TemplateResult {
    const { rows, period, tinted, time, width } = this;
    const { from, to } = period;
    const place = percent(placeOf(time, period));
    const tint = tinted && ([placeOf(tinted.from, period), placeOf(tinted.to, period)] as const);
    return html`<div class="rows">
        <svg class="behind" aria-hidden="true">
          ${tint && svg`<rect x=${percent(tint[0])} width=${percent(tint[1] - tint[0])} height="100%" rx="4"></rect>`}
        </svg>
        ${rows.map(
          (row) => html`<div class="row ${row.kind} ${row.isTinted ? 'tinted' : ''}">
          <div class="labels">${row.labels.map(label)}</div>
          <svg aria-hidden="true">${guard([row, width], () => row.draw(width))}</svg>
        </div>`,
        )}
        <div class="cursor" role="slider" tabindex="0" aria-label=${this.name} aria-valuetext=${this.reading}
          aria-valuemin=${Math.floor(from)} aria-valuemax=${Math.ceil(to)} aria-valuenow=${Math.round(Math.max(from, Math.min(to, time)))}
          @pointerdown=${this.#down} @pointermove=${this.#move} @pointerup=${this.#up} @pointercancel=${this.#release} @keydown=${this.#key}>
          <svg aria-hidden="true">
            ${Math.floor(from) <= time && time <= Math.ceil(to) ? svg`<line x1=${place} x2=${place} y2="100%"></line><circle cx=${place} cy="100%" r="3"></circle>` : nothing}
          </svg>
        </div>
      </div>
      <svg class="axis" aria-hidden="true">
        ${ticksOf(period, Math.floor(width / TICK_WIDTH) + 1).map((tick) => svg`<text x=${percent(placeOf(tick, period))} y="80%">${this.tickText(tick)}</text>`)}
      </svg>`;
  }

  #follow({ currentTarget, clientX }: PointerEvent): void {
    const { left, width } = (currentTarget as Element).getBoundingClientRect();
    this.seek(timeAt((clientX - left) / Math.max(1, width), this.period));
  }

  readonly #down = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    this.#press = { x: event.clientX, isDragging: event.pointerType !== 'touch' };
    signal(this, 'lab-hold', { holds: true });
    if (this.#press.isDragging) this.#follow(event);
  };

  readonly #move = (event: PointerEvent): void => {
    if (this.#press === undefined) return;
    this.#press.isDragging ||= SLACK < Math.abs(event.clientX - this.#press.x);
    if (this.#press.isDragging) this.#follow(event);
  };

  readonly #up = (event: PointerEvent): void => {
    if (this.#press?.isDragging === false) this.#follow(event);
    this.#release();
  };

  readonly #release = (): void => {
    this.#press = undefined;
    signal(this, 'lab-hold', { holds: false });
  };

  readonly #key = (event: KeyboardEvent): void => {
    const way = KEYS.get(event.key);
    if (way === undefined || !isCommand(event)) return;
    event.preventDefault();
    event.stopPropagation();
    this.seek(timeAt(placeOf(this.time, this.period) + way, this.period));
  };
}

const label = ({ name, figure, isStrong, told }: Label): TemplateResult =>
  html`<p class=${isStrong ? 'strong' : ''}>
    <span class="name">${name}</span> <span>${figure}</span> ${told && html`<span class="hidden-text">${told}</span>`}
  </p>`;

/** A line of steps up to a time, for a row of curves. */
export function curve(
  look: 'solid' | 'dashed',
  steps: readonly Step[],
  until: number,
  period: Period,
  depth: (value: number) => number,
): TemplateResult {
  return svg`<svg viewBox="0 0 100 100" preserveAspectRatio="none"><path class=${look} d=${stairs(steps, until, period, depth)}></path></svg>`;
}

/** The last value of a curve, to the right of its row. */
export function endLabel(value: number, depth: (value: number) => number, look: 'strong' | ''): TemplateResult {
  return svg`<text class=${look} x="100%" dx="7" y=${percent(depth(value))} dy="0.35em">${shortened(value)}</text>`;
}

/** A number that fits beside a chart. The label of its row has all digits. */
const shortened = (value: number): string => (Math.abs(value) < 100_000 ? String(value) : value.toExponential(0));

customElements.define('kvraft-chart', KvraftChart);
