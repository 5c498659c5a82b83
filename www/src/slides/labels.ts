/**
 * The labels of a step. Put it last into the positioned element that has the views. Each label stands beside its thing,
 * with a line to it. A label for which there is no room is listed below the views, with the name of its thing.
 */
import { css, html, svg, type PropertyValues, type TemplateResult } from 'lit';

import type { Box, Point } from '../cluster/geometry.ts';
import { partyName } from '../narration/message-text.ts';
import { firstSentence } from '../simulation/captions.ts';
import { Translated } from '../ui/translated.ts';
import { differs } from '../ui/view-events.ts';
import { VIEWS, linesIn, solidIn, thingIn } from './drawn-things.ts';
import { lineTo, placeLabel, pointsBetween } from './label-place.ts';
import type { Label } from './step-picture.ts';

/** The widths that are tried for a label, in em. A narrower one must be this many px nearer to be chosen. */
const WIDTHS = [26, 15, 10, 7.5];
const NARROWER = 60;
/** A label stays listed after this many misses. One is not enough: a view may not have its size yet. */
const MISSES_MAX = 3;

export class KvraftLabels extends Translated {
  static override properties = {
    labels: { attribute: false, hasChanged: differs },
  };
  static override styles = css`
    :host {
      display: block;
      color: var(--ink);
      font-size: var(--label-size, clamp(0.875rem, min(1.6vw, 2.9vh), 2rem));
      line-height: 1.2;
    }
    ul {
      margin: 0;
      padding: 0;
      list-style: none;
    }
    li {
      box-sizing: border-box;
      margin-block: 0.2em;
      padding-inline-start: 0.5em;
      border-inline-start: 3px solid;
      overflow-wrap: anywhere;
    }
    li.placed {
      position: absolute;
      width: max-content;
      margin: 0;
      padding: 0 0.3em;
      border: 0;
      pointer-events: none;
    }
    .placed .name {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .name,
    small {
      color: var(--muted);
    }
    small {
      display: block;
      font-size: max(0.75rem, 0.8em);
    }
    svg {
      position: absolute;
      inset: 0;
      width: 100%;
      height: 100%;
      pointer-events: none;
      fill: none;
      stroke-width: 2;
    }
  `;

  declare labels: readonly Label[];

  readonly #sizes = new ResizeObserver(() => this.#placeSoon());
  readonly #changes = new MutationObserver(() => this.#placeSoon());
  #frame = 0;
  /** How often each label has found no room at this width. The list changes the room, so trying must end. */
  #misses = { width: 0, counts: [] as number[] };

  constructor() {
    super();
    this.labels = [];
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  override render(): TemplateResult {
    const items = this.labels.map(({ on: { servers, indexes = [] }, text }) => {
      const [first, last] = [indexes[0], indexes.at(-1) ?? 0];
      const entries =
        first === last ? this.t('logs.entry', { index: last }) : this.t('logs.entries', { first: first ?? 0, last });
      const name = [partyName(servers[0] ?? 0), ...(first === undefined ? [] : [entries])].join(this.t('list.comma'));
      const [point, more] = firstSentence(text);
      return html`<li class="placed" data-testid="label"><span class="name">${name} · </span><b>${point}</b> <small>${more}</small></li>`;
    });
    return html`<svg aria-hidden="true">${this.labels.map(() => svg`<polyline></polyline>`)}</svg>
      <ul ?hidden=${items.length === 0}>${items}</ul>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (!changed.has('labels') && !changed.has('t')) return;
    this.#stop();
    this.#misses.counts = [];
    this.#placeSoon();
  }

  #stop(): void {
    this.#sizes.disconnect();
    this.#changes.disconnect();
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  #placeSoon(): void {
    if (this.labels.length > 0) this.#frame ||= requestAnimationFrame(() => this.#place());
  }

  #place(): void {
    this.#frame = 0;
    const stage = this.parentElement;
    if (stage === null || stage.offsetWidth === 0) return;
    this.#follow(stage);
    if (this.#misses.width !== stage.offsetWidth) this.#misses = { width: stage.offsetWidth, counts: [] };
    const { counts } = this.#misses;
    const staysListed = (i: number): boolean => MISSES_MAX <= (counts[i] ?? 0);
    const room = stage.getBoundingClientRect();
    // Presentation tools scale whole slides.
    const zoom = room.width / stage.offsetWidth;
    const local = ({ x, y }: Point): Point => ({ x: (x - room.left) / zoom, y: (y - room.top) / zoom });
    const items = [...this.renderRoot.querySelectorAll('li')];
    const lines = this.renderRoot.querySelectorAll('polyline');
    const listed = items.filter((_, i) => staysListed(i)).map((item) => item.getBoundingClientRect());
    const around = { room, solid: [...solidIn(stage), ...listed] as Box[], thin: linesIn(stage) };
    for (const [i, item] of items.entries()) {
      const thing = thingIn(stage, this.labels[i]?.on ?? { servers: [] });
      item.className = 'placed';
      const tries = WIDTHS.flatMap((width, narrowness) => {
        if (thing === undefined || staysListed(i)) return [];
        item.style.maxWidth = `${width}em`;
        const placed = placeLabel(item.getBoundingClientRect(), thing.box, around);
        return placed === undefined ? [] : { ...placed, width, cost: placed.cost + NARROWER * narrowness };
      });
      const [best] = tries.sort((a, b) => a.cost - b.cost);
      const color = thing?.color || 'var(--ink)';
      const { x, y } = local({ x: best?.box.left ?? 0, y: best?.box.top ?? 0 });
      Object.assign(item.style, { color, left: `${x}px`, top: `${y}px`, maxWidth: best ? `${best.width}em` : '' });
      const points = best && thing ? lineTo(thing, best.line).map(local) : [];
      lines[i]?.setAttribute('points', points.map((point) => `${point.x},${point.y}`).join(' '));
      lines[i]?.style.setProperty('stroke', color);
      if (best === undefined) {
        item.className = '';
        if (thing !== undefined) counts[i] = (counts[i] ?? 0) + 1;
      } else {
        around.solid.push(best.box);
        around.thin.push(...pointsBetween(...best.line));
      }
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
