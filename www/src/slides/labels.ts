/**
 * The labels of a step that have no row, in room of their own. Put it last into the positioned element that has the ring.
 * Below the ring it is a list. To its right, each label is level with its thing, and has a line to it if nothing is in the way.
 */

import { css, html, svg, type TemplateResult } from 'lit';

import { named } from '../i18n/server-names.ts';
import { partyName } from '../narration/message-text.ts';
import { firstSentence } from '../simulation/captions.ts';
import { Translated } from '../ui/translated.ts';
import { differs } from '../ui/view-events.ts';
import { VIEWS, anchorIn } from './drawn-things.ts';
import type { Label } from './step-picture.ts';

export class KvraftLabels extends Translated {
  static override properties = {
    labels: { attribute: false, hasChanged: differs },
    steps: { attribute: false, hasChanged: differs },
  };
  static override styles = css`
    :host {
      display: grid;
      flex: none;
      color: var(--ink);
      font-size: var(--label-size, clamp(0.875rem, min(1.4vw, 2.6vh), 2rem));
      line-height: 1.2;
    }
    ul {
      display: grid;
      grid-area: 1 / 1;
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 14em), 1fr));
      align-items: start;
      align-self: start;
      column-gap: 1em;
      margin: 0;
      padding: 0;
      list-style: none;
    }
    [part='room'] {
      visibility: hidden;
    }
    li {
      padding: 0.25em 0 0.25em 0.6em;
      background: linear-gradient(currentcolor 0 0) left / 3px calc(100% - 0.5em) no-repeat;
      overflow-wrap: anywhere;
    }
    .joined .name {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .name,
    small {
      color: var(--muted);
      font-size: max(0.75rem, 0.8em);
    }
    small {
      display: block;
    }
    svg {
      position: absolute;
      inset: 0;
      width: 100%;
      height: 100%;
      pointer-events: none;
      fill: none;
      stroke-width: 2;
      stroke-dasharray: 0 5;
      stroke-linecap: round;
    }
  `;

  declare labels: readonly Label[];
  /** The labels of all steps. The element is as high as the step that needs the most room. */
  declare steps: readonly (readonly Label[])[];

  readonly #sizes = new ResizeObserver(() => this.#placeSoon());
  readonly #changes = new MutationObserver(() => this.#placeSoon());
  #frame = 0;

  constructor() {
    super();
    this.labels = [];
    this.steps = [];
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  override render(): TemplateResult {
    const words = ({ on: { servers, indexes = [] }, text }: Label): TemplateResult => {
      const [first, last] = [indexes[0], indexes.at(-1) ?? 0];
      const entries =
        first === last ? this.t('logs.entry', { index: last }) : this.t('logs.entries', { first: first ?? 0, last });
      const name = [named(partyName(servers[0] ?? 0), this), ...(first === undefined ? [] : [entries])].join(
        this.t('list.comma'),
      );
      const [point, more] = firstSentence(text.replaceAll(' = ', '\u00a0=\u00a0'));
      return html`<span class="name">${name} · </span><b>${point}</b> <small>${more}</small>`;
    };
    return html`<svg aria-hidden="true">${this.labels.map(() => svg`<polyline></polyline>`)}</svg>
      <ul>${this.labels.map((label) => html`<li data-testid="label">${words(label)}</li>`)}</ul>
      ${this.steps.map((labels) => html`<ul part="room">${labels.map((label) => html`<li>${words(label)}</li>`)}</ul>`)}`;
  }

  protected override updated(): void {
    this.#stop();
    // Otherwise new labels would be painted once in the places of the old ones.
    if (this.labels.length > 0) this.place();
    this.#placeSoon();
  }

  #stop(): void {
    this.#sizes.disconnect();
    this.#changes.disconnect();
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  #placeSoon(): void {
    if (this.labels.length > 0) this.#frame ||= requestAnimationFrame(() => this.place());
  }

  /** Places the labels now, without waiting for a frame. */
  place(): void {
    this.#frame = 0;
    const stage = this.parentElement;
    if (stage === null || stage.offsetWidth === 0) return;
    this.#follow(stage);
    const [whole, room] = [stage.getBoundingClientRect(), this.getBoundingClientRect()];
    const isBeside = room.width < whole.width / 2;
    // Presentation tools scale whole slides.
    const zoom = whole.width / stage.offsetWidth;
    const point = (x: number, y: number): string => `${(x - whole.left) / zoom},${(y - whole.top) / zoom}`;
    const em = parseFloat(getComputedStyle(this).fontSize) * zoom;
    const [items, lines] = [this.renderRoot.querySelectorAll('li'), this.renderRoot.querySelectorAll('polyline')];
    const all = this.labels.map(({ on }, i) => {
      const [item, anchor] = [items.item(i), anchorIn(stage, on, room)];
      item.style.translate = '';
      item.className = isBeside && anchor?.isFree ? 'joined' : '';
      return { item, line: lines.item(i), anchor, box: item.getBoundingClientRect(), y: anchor?.y ?? room.bottom };
    });
    // From the top down: each label is below the one before, and leaves room for the rest.
    let [least, most] = [room.top, all.reduce((bottom, { box }) => bottom - box.height, room.bottom)];
    for (const { item, line, anchor, box, y } of all.sort((a, b) => a.y - b.y)) {
      const top = Math.max(least, Math.min(most, y - em));
      [least, most] = [top + box.height, most + box.height];
      if (isBeside) item.style.translate = `0 ${(top - box.top) / zoom}px`;
      item.style.color = line.style.stroke = anchor?.color || 'var(--ink)';
      const points = [point(anchor?.x ?? 0, y), point(box.left - em, y), point(box.left, top + em)];
      line.setAttribute('points', item.matches('.joined') ? points.join(' ') : '');
    }
  }

  /** Places the labels again whenever a view changes its size or its drawing. */
  #follow(stage: Element): void {
    for (const each of [stage, ...stage.querySelectorAll(VIEWS)]) {
      this.#sizes.observe(each);
      this.#changes.observe(each.shadowRoot ?? each, { childList: true, subtree: true, characterData: true });
    }
  }
}

customElements.define('kvraft-labels', KvraftLabels);
