/** The bar of a followed call: its stations, the menu "What if?", and Back and Next. */
import { html, nothing, type TemplateResult } from 'lit';

import { isCommand } from '../../ui/command-key.ts';
import { menuStyles } from '../../ui/menu.styles.ts';
import { shared } from '../../ui/shared.styles.ts';
import { Translated } from '../../ui/translated.ts';
import { differs } from '../../ui/view-events.ts';
import type { StationKind } from './route.ts';
import { stationStyles } from './stations.styles.ts';
import { sayIn } from './texts.ts';

/** The number of stations that are drawn on each side of the current one. */
const AROUND = 40;
/** The px between the menu and its button, or the edge of the window. */
const MARGIN = 8;

export interface Track {
  readonly kinds: readonly StationKind[];
  /** Positions: of the current station, and those to which Back and Next lead. */
  readonly at: number;
  readonly back: number | undefined;
  readonly next: number | undefined;
}

export interface Choice {
  readonly id: string;
  readonly text: string;
  readonly choose: () => void;
}

export class KvraftStations extends Translated {
  static override properties = { track: { attribute: false, hasChanged: differs }, choices: { attribute: false } };
  static override styles = [shared, menuStyles, stationStyles];

  declare track: Track;
  /** The items of "What if?", in groups. */
  declare choices: readonly (readonly Choice[])[];
  declare go: (at: number) => void;

  override render(): TemplateResult {
    const { t, go } = this;
    const { kinds, at, back, next } = this.track;
    const say = sayIn(this);
    const station = (kind: StationKind, i: number): TemplateResult =>
      html`<li class=${i <= at ? 'passed' : ''}>
        <button class="plain" tabindex=${i === Math.max(0, at) ? 0 : -1} aria-current=${i === at ? 'step' : nothing} @click=${() => go(i)}>${say(`station.${kind}`)}</button>
      </li>`;
    // At the end of its way, each button keeps its place and the focus.
    const way = (id: string, look: string, text: string, to: number | undefined): TemplateResult =>
      html`<button class=${look} data-testid="station-${id}" aria-disabled=${to === undefined} @click=${() => to !== undefined && go(to)}>${text}</button>`;
    return html`<ol aria-label=${say('stations')}>${kinds.map((kind, i) => (AROUND < Math.abs(i - at) ? nothing : station(kind, i)))}</ol>
      <div class="ways">
        <slot></slot>
        ${this.choices.length === 0 ? nothing : this.#menu(say('what-if'))}
        ${way('back', '', t('scenario.previous-caption'), back)} ${way('next', 'primary', t('scenario.next-caption'), next)}
      </div>`;
  }

  #menu(name: string): TemplateResult {
    const item = ({ id, text, choose }: Choice): TemplateResult => {
      const onClick = (): void => {
        this.#choices?.hidePopover();
        choose();
        this.focus();
      };
      return html`<button class="plain" data-testid="what-if-${id}" @click=${onClick}>${text}</button>`;
    };
    return html`<button class="what-if" popovertarget="choices" data-testid="what-if">${name}</button>
      <div id="choices" class="choices" popover role="group" aria-label=${name} @beforetoggle=${this.#place} @toggle=${this.#focusFirst} @keydown=${this.#onMenuKey}>
        ${this.choices.map((group, i) => [i === 0 ? nothing : html`<hr />`, group.map(item)])}
      </div>`;
  }

  get #choices(): HTMLElement | null {
    return this.renderRoot.querySelector('#choices');
  }

  readonly #focusFirst = ({ newState }: ToggleEvent): void => {
    if (newState === 'open') this.#choices?.querySelector('button')?.focus();
  };

  readonly #onMenuKey = (event: KeyboardEvent): void => {
    if (!isCommand(event)) return;
    // The page's keys would move to another station behind the menu.
    event.stopPropagation();
    const way = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (way === undefined) return;
    event.preventDefault();
    const items = [...(this.#choices?.querySelectorAll('button') ?? [])];
    items.at((items.findIndex((item) => item === event.target) + way) % items.length)?.focus();
  };

  /** On the side of its button that has more room. */
  readonly #place = (): void => {
    const button = this.renderRoot.querySelector('.what-if')?.getBoundingClientRect();
    const style = this.#choices?.style;
    if (button === undefined || style === undefined) return;
    const isAbove = innerHeight - button.bottom < button.top;
    style.top = isAbove ? 'auto' : `${button.bottom + MARGIN}px`;
    style.bottom = isAbove ? `${innerHeight - button.top + MARGIN}px` : 'auto';
    style.maxHeight = `${(isAbove ? button.top : innerHeight - button.bottom) - 2 * MARGIN}px`;
    style.setProperty('--right', `${innerWidth - button.right}px`);
  };

  override focus(): void {
    void this.updateComplete.then(() =>
      this.renderRoot.querySelector<HTMLElement>('.primary')?.focus({ preventScroll: true }),
    );
  }

  protected override updated(): void {
    const list = this.renderRoot.querySelector('ol');
    const current = this.renderRoot.querySelector('[aria-current]')?.parentElement;
    if (list && current) list.scrollLeft = current.offsetLeft + (current.offsetWidth - list.clientWidth) / 2;
  }
}

customElements.define('kvraft-stations', KvraftStations);
