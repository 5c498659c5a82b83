/** The controls for time: play, steps, jumps, restart and speed; and the clock. */
import { html, nothing, svg, type TemplateResult } from 'lit';
import type { TextKey } from '../i18n/translate.ts';
import { timeText } from '../i18n/translate.ts';
import { positionOf, speedAt, speedText } from '../simulation/playback.ts';
import { Translated } from '../ui/translated.ts';
import { transportStyles } from './transport.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { signal } from '../ui/view-events.ts';
import { withKey } from '../ui/actions.ts';

const PLAY = svg`<path d="M4 2.5v11l9 -5.5z"></path>`;
const PAUSE = svg`<path d="M4 3h3v10h-3zM9 3h3v10h-3z"></path>`;
const STEP = svg`<path d="M3 3v10l7 -5zM11 3h2v10h-2z"></path>`;
const NEXT = svg`<path d="M2 3.5v9l5 -4.5zM7.5 3.5v9l5 -4.5zM13 3h1.6v10H13z"></path>`;
const RESET = svg`<path d="M8 3a5 5 0 1 1 -4.9 6h1.7a3.4 3.4 0 1 0 3.2 -4.4v2.2l-3.6 -3 3.6 -3z"></path>`;
/** The sign of branches, as lines. */
export const FORK = 'M3.5 14V2.5M3.5 10.5c0 -4 8 -1.5 8 -8M8.7 5L11.5 2.2L14.3 5';

export class KvraftTransport extends Translated {
  static override properties = {
    playing: { attribute: false },
    backwards: { attribute: false },
    speed: { attribute: false },
    pace: { attribute: false },
    late: { attribute: false },
    disabled: { attribute: false },
  };
  static override styles = [shared, transportStyles];

  declare playing: boolean;
  declare backwards: boolean;
  declare speed: number;
  /** A word in place of the speed, while that varies. */
  declare pace: string | undefined;
  declare late: boolean;
  declare disabled: boolean;

  #clock: HTMLElement | null = null;
  #shown = '';

  constructor() {
    super();
    this.playing = false;
    this.backwards = false;
    this.speed = 1;
    this.late = false;
    this.disabled = true;
  }

  /** Updates the digits of the clock, if they have changed. `beckons`: an action waits for time to run. */
  paint(now: number, beckons = false): void {
    this.toggleAttribute('beckons', beckons);
    const text = timeText(now);
    if (this.#clock === null || text === this.#shown) return;
    this.#shown = text;
    this.#clock.textContent = text;
  }

  override render(): TemplateResult {
    const { t, playing, disabled } = this;
    const label = t(playing ? 'transport.pause' : 'transport.play');
    return html`
      <div class="buttons">
        ${this.#button('reset', 'transport.reset', RESET, () => signal(this, 'lab-reset', null))}
        ${this.#button('earlier', 'transport.earlier', NEXT, () => signal(this, 'lab-jump', { way: -1 }), true)}
        ${this.#button('rewind', 'transport.rewind', this.backwards ? PAUSE : PLAY, () => signal(this, 'lab-rewind', null), true)}
        ${this.#button('back', 'transport.back', STEP, () => signal(this, 'lab-step-back', null), true)}
        <button
          class="primary play"
          ?disabled=${disabled}
          data-testid="play"
          aria-label=${label}
          @click=${() => signal(this, 'lab-play', { playing: !playing })}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">${playing ? PAUSE : PLAY}</svg>
          <span class="label">${label}</span>
        </button>
        ${this.#button('step', 'transport.step', STEP, () => signal(this, 'lab-step', null))}
        ${this.#button('later', 'transport.later', NEXT, () => signal(this, 'lab-jump', { way: 1 }))}
      </div>
      <span class="clock-place">
        <span
          class="clock"
          role="timer"
          aria-live="off"
          aria-label=${t('transport.clock')}
          data-testid="clock"
        ></span>
        ${this.late ? html`<span class="late">${t('transport.late')}</span>` : nothing}
      </span>
      <slot></slot>
      <label class="speed">
        <span class="label">${t('transport.speed')}</span>
        <input
          type="range"
          min="0"
          max="1"
          step="0.01"
          data-testid="speed"
          .value=${positionOf(this.speed).toFixed(3)}
          aria-valuetext=${this.pace ?? speedText(this.speed)}
          @input=${this.#slide}
        />
        <output>${this.pace ?? speedText(this.speed)}</output>
      </label>
    `;
  }

  #button(
    name: 'reset' | 'earlier' | 'rewind' | 'back' | 'step' | 'later',
    label: TextKey,
    drawing: TemplateResult<2>,
    press: () => void,
    mirrored = false,
  ): TemplateResult {
    const text = this.t(label);
    const title = name === 'reset' ? text : withKey(text, name);
    return html`<button
      class=${mirrored ? `${name} mirrored` : name}
      ?disabled=${this.disabled}
      data-testid=${name}
      aria-label=${text}
      title=${title}
      @click=${press}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">${drawing}</svg>
    </button>`;
  }

  protected override firstUpdated(): void {
    this.#clock = this.renderRoot.querySelector('.clock');
    this.#shown = '';
    this.paint(0);
  }

  #slide(event: Event): void {
    const position = Number((event.target as HTMLInputElement).value);
    signal(this, 'lab-speed', { speed: Number(speedAt(position).toPrecision(2)) });
  }
}

customElements.define('kvraft-transport', KvraftTransport);
