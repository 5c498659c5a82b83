/** The bar below a lesson, a slide and a followed call: the progress, Experiment, Back and Next. It needs nothing of the page. */
import { html, nothing, type TemplateResult } from 'lit';

import { PAUSE, PLAY } from './transport.ts';
import { withKey, type ActionRuns } from '../player/actions.ts';
import type { Way } from '../run/run.ts';
import { isCommand } from '../ui/command-key.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { differs } from '../ui/view-events.ts';
import { stepperStyles } from './stepper.styles.ts';

/** The number of steps that are drawn on each side of the current one. */
const AROUND = 40;

export interface Steps {
  readonly count: number;
  /** The position of the current step; -1 before the first. */
  readonly at: number;
  /** The names below the steps. A step may have none. */
  readonly labels?: readonly string[] | undefined;
  /** Whether Back and Next lead anywhere. */
  readonly ways: { readonly back: boolean; readonly next: boolean };
  /** The text of the main button, if it is not "Next". */
  readonly nextText?: string | undefined;
  /** The state of the button that plays. Undefined: there is no such button. */
  readonly playback?: 'playing' | 'paused' | 'empty';
}

export interface StepActions {
  readonly go: (step: number) => void;
  /** Back and Next. Their keys also call it at the ends. */
  readonly move: (way: Way) => void;
  /** What the main button does after the last step. No key does this, because a presenter may press one too often. */
  readonly onward?: (() => void) | undefined;
  readonly play?: () => void;
  /** Leaves the steps, and opens this moment with all tools. */
  readonly experiment: () => void;
}

export class KvraftStepper extends Translated {
  static override properties = { steps: { attribute: false, hasChanged: differs }, act: { attribute: false } };
  static override styles = [shared, stepperStyles];

  declare steps: Steps;
  declare act: StepActions;

  /** The text of the main button at its latest click. */
  #clicked: string | undefined;

  /** The effects of the keys for Back and Next. */
  readonly actions: ActionRuns = {
    'previous-caption': () => this.act.move(-1),
    'next-caption': () => this.act.move(1),
  };

  /** Whether the focus is on one of the steps. It then moves with the current step. */
  get isOnTrack(): boolean {
    return this.renderRoot.querySelector('ol :focus') !== null;
  }

  override render(): TemplateResult {
    const { t, act } = this;
    const { count, at, labels, ways, nextText = t('scenario.next-caption') } = this.steps;
    const first = Math.max(0, at - AROUND);
    const shown = Array.from({ length: Math.min(count, at + AROUND + 1) - first }, (_, i) => first + i);
    const back = t('scenario.previous-caption');
    const leadsOn = ways.next || act.onward !== undefined;
    // At the end of its way, each button keeps its place and the focus.
    return html`<div class="track">
        <ol class=${labels === undefined ? '' : 'labelled'} aria-label=${t('scenario.steps')} @keydown=${this.#onKey}>${shown.map(this.#step)}</ol>
        <span class="place" data-testid="step-place" aria-hidden="true">${at < 0 ? nothing : this.#place(at)}</span>
        <slot name="track"></slot>
      </div>
      ${this.#play()}
      <div class="ways">
        <slot></slot>
        <button class="plain" data-testid="experiment" title=${t('scenario.experiment.note')} @click=${() => act.experiment()}>${t('scenario.experiment')}</button>
        <button class="way" data-testid="previous-caption" aria-disabled=${!ways.back} title=${withKey(back, 'previous-caption')}
          @click=${() => ways.back && act.move(-1)}>${back}</button>
        <button part="next" class="way main ${leadsOn ? 'primary' : ''}" data-testid="next-caption" aria-disabled=${!leadsOn}
          title=${ways.next ? withKey(nextText, 'next-caption') : nothing} @click=${this.#next}>${nextText}</button>
      </div>`;
  }

  #place(step: number): string {
    return this.t('scenario.place', { number: step + 1, all: this.steps.count });
  }

  readonly #step = (step: number): TemplateResult => {
    const { at, labels } = this.steps;
    const label = labels?.[step] ?? '';
    return html`<li class=${step <= at ? 'passed' : ''}>
      <button class="plain" data-step=${step + 1} tabindex=${step === Math.max(0, at) ? 0 : -1} aria-current=${step === at ? 'step' : nothing}
        aria-label=${label === '' ? this.#place(step) : nothing} @click=${() => this.act.go(step)}>${label}</button>
    </li>`;
  };

  #play(): TemplateResult | typeof nothing {
    const { playback } = this.steps;
    if (playback === undefined) return nothing;
    const name = this.t(playback === 'playing' ? 'transport.pause' : 'transport.play');
    return html`<button class="play" data-testid="play" aria-label=${name} title=${withKey(name, 'play')} ?disabled=${playback === 'empty'} @click=${() => this.act.play?.()}>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${playback === 'playing' ? PAUSE : PLAY}></path></svg>
    </button>`;
  }

  /** Fast clicks on Next all count. But after "Next" has become "Show me", the rest of a double click would reveal an answer. */
  readonly #next = ({ detail }: MouseEvent): void => {
    const { ways, nextText } = this.steps;
    if (1 < detail && nextText !== this.#clicked) return;
    this.#clicked = nextText;
    if (ways.next) this.act.move(1);
    else this.act.onward?.();
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    if (!isCommand(event) || (event.key !== 'Home' && event.key !== 'End')) return;
    event.preventDefault();
    this.act.go(event.key === 'Home' ? 0 : this.steps.count - 1);
  };

  override focus(): void {
    void this.updateComplete.then(() =>
      this.renderRoot.querySelector<HTMLElement>('.main')?.focus({ preventScroll: true }),
    );
  }

  protected override updated(): void {
    const list = this.renderRoot.querySelector('ol');
    const current = this.renderRoot.querySelector<HTMLElement>('[aria-current]');
    const item = current?.parentElement;
    if (!list || !item) return;
    if (this.isOnTrack) current.focus({ preventScroll: true });
    list.scrollLeft = item.offsetLeft + (item.offsetWidth - list.clientWidth) / 2;
  }
}

customElements.define('kvraft-stepper', KvraftStepper);
