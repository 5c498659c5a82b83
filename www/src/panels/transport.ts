/** The controls for time: play, steps, jumps, restart and speed; and the clock. */
import { html, nothing, type TemplateResult } from 'lit';
import { timeText } from '../i18n/translate.ts';
import { withKey } from '../player/actions.ts';
import { speedText, positionOf, speedAt, type Playback } from '../run/playback.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { differs, signal } from '../ui/view-events.ts';
import { transportStyles } from './transport.styles.ts';

const STEP = 'M3 3v10l7 -5zM11 3h2v10h-2z';
const JUMP = 'M2 3.5v9l5 -4.5zM7.5 3.5v9l5 -4.5zM13 3h1.6v10H13z';
export const PLAY = 'M4 2.5v11l9 -5.5z';
export const PAUSE = 'M4 3h3v10h-3zM9 3h3v10h-3z';

/** The icon, the text and the classes of each action that can have a button. */
const BUTTONS = {
  reset: ['M8 3a5 5 0 1 1 -4.9 6h1.7a3.4 3.4 0 1 0 3.2 -4.4v2.2l-3.6 -3 3.6 -3z', 'transport.reset', ''],
  earlier: [JUMP, 'transport.earlier', 'mirrored'],
  rewind: [PLAY, 'transport.rewind', 'mirrored'],
  back: [STEP, 'transport.back', 'mirrored'],
  play: [PLAY, 'transport.play', 'primary'],
  step: [STEP, 'transport.step', ''],
  later: [JUMP, 'transport.later', ''],
  'previous-caption': [STEP, 'scenario.previous-caption', 'plain mirrored'],
  'next-caption': [STEP, 'scenario.next-caption', 'plain'],
} as const;
export type TransportButton = keyof typeof BUTTONS;
/** Texts that replace the usual texts of buttons. */
export type TransportLabels = Partial<Record<TransportButton, string>>;
const ALL: readonly TransportButton[] = ['reset', 'earlier', 'rewind', 'back', 'play', 'step', 'later'];

export class KvraftTransport extends Translated {
  static override properties = { state: { attribute: false, hasChanged: differs } };
  static override styles = [shared, transportStyles];

  declare state: Pick<Playback, 'playing' | 'backwards' | 'speed' | 'isPaced' | 'late'> & {
    readonly buttons: readonly TransportButton[] | undefined;
    readonly labels?: TransportLabels | undefined;
    readonly isReady: boolean;
  };
  timeText = timeText;

  readonly #digits = new Text(timeText(0));

  /** Updates the digits of the clock, if they have changed. `beckons`: an action waits for time to run. */
  paint(now: number, beckons: boolean): void {
    this.toggleAttribute('beckons', beckons);
    const text = this.timeText(now);
    if (text !== this.#digits.data) this.#digits.data = text;
  }

  override render(): TemplateResult {
    const [{ t }, { buttons = ALL, speed, isPaced, late }] = [this, this.state];
    const pace = isPaced ? t('calm.auto') : speedText(speed);
    return html`
      <div class="buttons">${buttons.map((id) => this.#button(id))}</div>
      <span class="clock-place">
        <span class="clock" role="timer" aria-live="off" aria-label=${t('transport.clock')} data-testid="clock">${this.#digits}</span>
        <slot name="clock"></slot>
        ${late && !isPaced ? html`<span class="late">${t('transport.late')}</span>` : nothing}
      </span>
      <slot></slot>
      <label class="speed" part="speed">
        <span class="label">${t('transport.speed')}</span>
        <input type="range" min="0" max="1" step="0.01" data-testid="speed" .value=${positionOf(speed).toFixed(3)} aria-valuetext=${pace} @input=${this.#slide} />
        <output>${pace}</output>
      </label>
    `;
  }

  #button(id: TransportButton): TemplateResult {
    const [[icon, key, look], { playing, backwards, isReady, labels }] = [BUTTONS[id], this.state];
    const pauses = id === 'play' ? playing : id === 'rewind' && backwards;
    const text = labels?.[id] ?? this.t(pauses && id === 'play' ? 'transport.pause' : key);
    return html`<button class="${id} ${look}" part=${id} ?disabled=${!isReady} data-testid=${id} aria-label=${text} title=${withKey(text, id)} @click=${() => signal(this, 'lab-action', { id })}>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${pauses ? PAUSE : icon}></path></svg>
      ${id === 'play' ? html`<span class="label">${text}</span>` : nothing}
    </button>`;
  }

  readonly #slide = (event: Event): void => {
    const position = Number((event.target as HTMLInputElement).value);
    signal(this, 'lab-speed', { speed: Number(speedAt(position).toPrecision(2)) });
  };
}

customElements.define('kvraft-transport', KvraftTransport);
