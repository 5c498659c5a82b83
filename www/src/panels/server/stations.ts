/** The bar of a followed call: its stations, the place at which a fault takes effect, and Back and Next. */
import { html, nothing, type TemplateResult } from 'lit';
import { shared } from '../../ui/shared.styles.ts';
import { Translated } from '../../ui/translated.ts';
import { differs } from '../../ui/view-events.ts';
import type { StationKind } from './request-path.ts';
import { stationStyles } from './stations.styles.ts';
import { sayIn } from './texts.ts';

/** The number of stations that are drawn on each side of the current one. */
const AROUND = 40;

export interface Track {
  readonly kinds: readonly StationKind[];
  /** Positions: of the current station, of the ends of its step, and those to which Back and Next lead. */
  readonly at: number;
  readonly step: readonly [number, number];
  readonly back: number | undefined;
  readonly next: number | undefined;
}

export class KvraftStations extends Translated {
  static override properties = { track: { attribute: false, hasChanged: differs } };
  static override styles = [shared, stationStyles];

  declare track: Track;
  declare go: (at: number) => void;

  override render(): TemplateResult {
    const [
      { t, go },
      {
        kinds,
        at,
        step: [first, last],
        back,
        next,
      },
      say,
    ] = [this, this.track, sayIn(this)];
    const stations = kinds.map((kind, i) =>
      AROUND < Math.abs(i - at)
        ? nothing
        : html`<li class="${i <= at ? 'passed' : ''} ${first <= i && i <= last ? 'step' : ''} ${i === last ? 'boundary' : ''}">
        <button class="plain" tabindex=${i === Math.max(0, at) ? 0 : -1} aria-current=${i === at ? 'step' : nothing} @click=${() => go(i)}>${i + 1} ${say(`station.${kind}`)}</button>
      </li>`,
    );
    // At the end of its way, each button keeps its place and the focus.
    const way = (id: string, look: string, text: string, to: number | undefined): TemplateResult =>
      html`<button class=${look} data-testid="station-${id}" aria-disabled=${to === undefined} @click=${() => to !== undefined && go(to)}>${text}</button>`;
    return html`<ol aria-label=${say('stations')}>${stations}</ol>
      <div class="ways">${way('back', '', t('scenario.previous-caption'), back)} ${way('next', 'primary', t('scenario.next-caption'), next)}</div>
      <p data-testid="boundary">${at < last ? say('boundary', { first: first + 1, last: last + 1 }) : say('boundary.here')}</p>
      <slot></slot>`;
  }

  override focus(): void {
    void this.updateComplete.then(() =>
      this.renderRoot.querySelector<HTMLElement>('.primary')?.focus({ preventScroll: true }),
    );
  }

  protected override updated(): void {
    const [list, current] = [
      this.renderRoot.querySelector('ol'),
      this.renderRoot.querySelector('[aria-current]')?.parentElement,
    ];
    if (list && current) list.scrollLeft = current.offsetLeft + (current.offsetWidth - list.clientWidth) / 2;
  }
}

customElements.define('kvraft-stations', KvraftStations);
