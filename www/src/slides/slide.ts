/** The frame of a step of a lesson or a scenario: a bar with its title and its steps, above the host's words and picture. */
import { html, type TemplateResult } from 'lit';

import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { slideStyles } from './slide.styles.ts';

export interface SlideTop {
  /** The name of the list that it belongs to, its own title, and the name of the button that leaves it. */
  readonly list: string;
  readonly title: string;
  readonly close: string;
  /** The position of the current step, and the number of steps. */
  readonly step: number;
  readonly steps: number;
}

export interface SlideActions {
  readonly list: () => void;
  readonly go: (step: number) => void;
  readonly language: () => void;
  readonly close: () => void;
}

export class KvraftSlide extends Translated {
  static override properties = { top: { attribute: false }, act: { attribute: false } };
  static override styles = [shared, slideStyles];

  declare top: SlideTop;
  declare act: SlideActions;

  override render(): TemplateResult {
    const { t, act } = this;
    const { list, title, close, step, steps } = this.top;
    const place = t('scenario.place', { number: step + 1, all: steps });
    // One slider instead of a button for each step, so that it is one stop for the keyboard and wide enough for a finger.
    return html`<div class="top">
        <b class="brand">${t('title')}</b>
        <button class="plain" data-testid="slide-list" @click=${act.list}>${list}</button>
        <h1>${title}</h1>
        <span class="steps">
          ${Array.from({ length: steps }, (_, at) => html`<i class=${at < step ? 'past' : at === step ? 'now' : ''}></i>`)}
          <input type="range" data-testid="slide-step" min="1" max=${steps} .value=${String(step + 1)}
            aria-label=${t('scenario.steps')} aria-valuetext=${place} @input=${this.#slide} />
        </span>
        <span class="place" data-testid="slide-place" aria-hidden="true">${place}</span>
        <slot name="tools"></slot>
        <button class="plain" data-testid="slide-language" aria-label=${t('header.language.label')} @click=${act.language}>${t('header.language')}</button>
        <button class="plain" data-testid="guide-close" aria-label=${close} title=${close} @click=${act.close}>
          <svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d="M2 2l12 12M14 2L2 14"></path></svg>
        </button>
      </div>
      <slot></slot>`;
  }

  readonly #slide = (event: Event): void => this.act.go((event.target as HTMLInputElement).valueAsNumber - 1);
}

customElements.define('kvraft-slide', KvraftSlide);
