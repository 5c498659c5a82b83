/** The list of the latest events, newest first; a click on a line goes to its moment. */
import { css, html, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Happening } from '../simulation/event-feed.ts';
import { timeText } from '../i18n/translate.ts';
import { isCommand } from '../ui/command-key.ts';
import { Translated } from '../ui/translated.ts';
import { renamed, type Named } from '../ui/virtual-rows.ts';
import { eventRowStyles } from '../ui/event-rows.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { signal, stayAt } from '../ui/view-events.ts';
import { watchSize } from '../ui/resize-controller.ts';

/**
 * The least height of a line in pixels, which limits how many are rendered. The others appear when the list is
 * scrolled.
 */
const LINE = 18;
/** A few lines beyond the edge, so that scrolling can begin. */
const SPARE = 4;

export class KvraftEvents extends Translated {
  static override properties = {
    happenings: { attribute: false },
    tell: { attribute: false },
    newest: { state: true },
    fitting: { state: true },
  };
  static override styles = [
    shared,
    eventRowStyles,
    css`
      :host {
        display: flex;
        flex-direction: column;
        min-height: 0;
      }
      .scroll {
        flex: 1;
        min-height: 0;
        position: relative;
      }
      ol {
        list-style: none;
        padding: 2px var(--gap-4) var(--gap-2);
      }
      /* Lines are positioned from the bottom, and a new one moves the whole list, so the browser need not lay out the
         others. If the list is scrolled, the browser's scroll anchoring keeps the lines in place. */
      .newest > ol {
        position: absolute;
        inset-inline: 0;
        inset-block-end: 100%;
        transform: translateY(100%);
      }
      li {
        display: grid;
        grid-template-columns: minmax(5.4em, max-content) minmax(0, 1fr);
        gap: 0.625rem;
        padding: 2.5px 0;
        color: var(--muted);
        cursor: pointer;
      }
      /* All lines exist, but only about ten are visible. */
      .scroll:not(.newest) li {
        content-visibility: auto;
        contain-intrinsic-block-size: auto 1.45em;
      }
      li.turn {
        color: var(--ink);
      }
      li.alarm {
        color: var(--broken);
        font-weight: 650;
      }
      button {
        all: unset;
        /* As high as its line, which is large enough for a finger. */
        display: inline-block;
        margin-block: -2.5px;
        padding-block: 2.5px;
        border-radius: var(--round-1);
        text-decoration: underline;
        text-decoration-style: dotted;
        text-decoration-color: transparent;
        text-underline-offset: 3px;
      }
      li:hover button {
        text-decoration-color: currentcolor;
      }
      p {
        padding: var(--gap-1) var(--gap-4);
      }
    `,
  ];

  /** Newest first. */
  declare happenings: readonly Happening[];
  declare tell: (happening: Happening) => string;
  /** Whether the newest line is visible. */
  declare newest: boolean;
  /** The number of lines that fit. */
  declare fitting: number;

  #lines: Named = new Map();
  #pressed: Happening | undefined;

  constructor() {
    super();
    this.happenings = [];
    this.tell = ({ event }) => event.text;
    this.newest = true;
    this.fitting = 12;
    watchSize(this, ({ height }) => {
      if (0 < height) this.fitting = Math.ceil(height / LINE);
    });
  }

  override render(): TemplateResult {
    if (this.happenings.length === 0) return html`<p class="muted">${this.t('events.empty')}</p>`;
    const lines = this.newest ? this.happenings.slice(0, this.fitting + SPARE) : this.happenings;
    this.#lines = renamed(this.#lines, lines.map(({ event }) => event.sequence));
    return html`<div
      class="scroll more ${this.newest ? 'newest' : ''}"
      role="group"
      tabindex="0"
      aria-label=${this.t('events.lines')}
      data-testid="events"
      @scroll=${this.#scrolled}
      @keydown=${this.#keydown}
    >
      <ol @pointerdown=${this.#held} @click=${this.#clicked}>
        ${repeat(
          lines,
          // Existing lines stay unchanged. At high speed most are new, and refilling a line costs less than creating
          // one.
          ({ event }) => this.#lines.get(event.sequence),
          (happening) => {
            const { event, weight } = happening;
            return html`<li
              class=${4 < weight ? 'alarm' : 2 < weight ? 'turn' : ''}
              data-kind=${event.kind}
            >
              <time><button class="go" tabindex="-1">${timeText(event.tick)}</button></time><span>${this.tell(happening)}</span>
            </li>`;
          },
        )}
      </ol>
    </div>`;
  }

  #scrolled(event: Event): void {
    this.newest = (event.target as HTMLElement).scrollTop <= 0;
  }

  /** While time runs, a line may move before the button is released, so remember which one was pressed. */
  #held(event: Event): void {
    this.#pressed = this.#meantBy(event);
  }

  /** Goes to the moment of a line, which then becomes the first one. */
  #clicked(event: MouseEvent): void {
    const byKey = event.detail === 0;
    const meant = byKey ? this.#meantBy(event) : this.#pressed;
    // Selecting text with the mouse is no click; Enter always counts.
    if (meant === undefined || (!byKey && String(getSelection()) !== '')) return;
    const { sequence, tick } = meant.event;
    // A violation is not an event of the run, so go to its tick.
    if (sequence < 0) stayAt(this, tick);
    else signal(this, 'lab-event', { event: sequence });
    this.renderRoot.querySelector('.scroll')?.scrollTo({ top: 0 });
  }

  #meantBy(event: Event): Happening | undefined {
    const line = (event.target as Element).closest('li');
    return line === null ? undefined : this.happenings[this.#buttons().findIndex((each) => line.contains(each))];
  }

  /** The list has one tab stop: arrow keys move between the lines, and Enter activates one. */
  #keydown(event: KeyboardEvent): void {
    const way = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (way === undefined || !isCommand(event)) return;
    const buttons = this.#buttons();
    const at = buttons.findIndex((each) => each.matches(':focus'));
    buttons[Math.max(0, at + way)]?.focus();
    event.preventDefault();
    event.stopPropagation();
  }

  #buttons(): readonly HTMLButtonElement[] {
    return [...this.renderRoot.querySelectorAll('button')];
  }
}

customElements.define('kvraft-events', KvraftEvents);
