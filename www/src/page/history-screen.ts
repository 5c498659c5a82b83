/** A history from a file on the whole page: its verdict, its diagram, and the calls that contradict each other. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';

import '../diagrams/history.ts';
import type { KvraftHistory } from '../diagrams/history.ts';
import { heightFor } from '../diagrams/lanes.ts';
import type { Heading } from '../diagrams/slide.ts';
import { NOTHING } from '../diagrams/time-plot.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { sayIn, type JudgedHistory } from './history-file.ts';
import { historyScreenStyles } from './history-screen.styles.ts';

/** The most contradicting calls that the screen lists at a time, and that an exported picture lists. */
const LISTED = 50;
const EXPORTED = 12;

/** It shows one history for its whole life. The default slot takes what the page says about keeping the file. */
export class KvraftHistoryScreen extends Translated {
  static override properties = {
    theme: { attribute: false },
    name: { attribute: false },
    first: { state: true },
    chosen: { state: true },
  };
  static override styles = [shared, historyScreenStyles];

  /** Undefined if this browser does not have the history. */
  declare judged: JudgedHistory | undefined;
  declare name: string;
  declare theme: string;
  /** The position of the first listed call among the contradicting ones. */
  declare first: number;
  declare chosen: number | undefined;

  constructor() {
    super();
    this.first = 0;
  }

  get #diagram(): KvraftHistory | null {
    return this.renderRoot.querySelector('kvraft-history');
  }

  protected override render(): TemplateResult {
    const { judged, language } = this;
    const say = sayIn(this);
    if (judged === undefined)
      return html`<h2 tabindex="-1">${say('file.absent')}</h2><p class="why">${say('file.absent.why')}</p>`;
    const { verdict, details, premises } = judged.text(language);
    const more = [...details, ...premises].join(language === 'en' ? ' ' : '');
    return html`<h2 tabindex="-1" class=${judged.verdict} data-testid="history-verdict">${verdict}</h2>
      <p class="why" data-testid="history-premises">${more}</p>
      <p class="muted">${judged.sizeText(language)} <slot></slot></p>
      <div class="diagram">
        <kvraft-history style="min-height: ${heightFor(judged.drawn.names.length) / 16 + 3}rem"
          .theme=${this.theme} .modest=${true} .heading=${this.#heading(judged)}></kvraft-history>
      </div>
      ${this.#list(judged)}`;
  }

  /** The same words for an exported picture. It has no times, because those of some formats are only numbers of lines. */
  #heading(judged: JudgedHistory): Heading {
    const { language } = this;
    const { verdict, details, premises } = judged.text(language);
    const contradiction = judged.contradictionText(language);
    const count = (judged.contradiction?.culprits.length ?? 0) - EXPORTED;
    return {
      title: verdict,
      subtitle: `${this.name} · ${judged.sizeText(language)}`,
      notes: [
        ...details,
        ...premises,
        ...(contradiction === undefined ? [] : [contradiction]),
        ...judged.culprits(0, EXPORTED, language).flatMap(({ call, could }) => (could ? [call, could] : [call])),
        ...(0 < count ? [sayIn(this)('file.more', { count })] : []),
      ],
    };
  }

  #list(judged: JudgedHistory): TemplateResult | typeof nothing {
    const { first, language } = this;
    const count = judged.contradiction?.culprits.length;
    if (count === undefined) return nothing;
    const say = sayIn(this);
    const end = Math.min(count, first + LISTED);
    const turn = (text: string, to: number): TemplateResult => {
      const isThere = 0 <= to && to < count;
      return html`<button aria-disabled=${!isThere} @click=${() => isThere && this.#turn(to)}>${text}</button>`;
    };
    return html`<section aria-labelledby="culprits" data-testid="history-culprits">
      <h3 id="culprits">${judged.contradictionText(language)}</h3>
      <ol>
        ${judged.culprits(first, end, language).map(
          ({ at, call, times, could }) => html`<li>
            <button class="plain" aria-current=${at === this.chosen} @click=${() => this.#choose(at)}>
              <b>${call}</b> <span class="muted">${times}</span> <span>${could}</span>
            </button>
          </li>`,
        )}
      </ol>
      ${
        count <= LISTED
          ? nothing
          : html`<p class="turn">
              ${turn(say('file.earlier'), first - LISTED)}
              <span role="status">${say('file.range', { from: first + 1, to: end, count })}</span>
              ${turn(say('file.later'), end)}
            </p>`
      }
    </section>`;
  }

  #turn(first: number): void {
    this.first = first;
    this.renderRoot.querySelector('ol')?.scrollTo(0, 0);
  }

  #choose(at: number): void {
    this.chosen = at;
    void this.#diagram?.showCall(at);
  }

  protected override firstUpdated(changed: PropertyValues): void {
    super.firstUpdated(changed);
    const file = this.judged?.drawn;
    if (file !== undefined) this.#diagram?.show({ ...NOTHING, file, now: file.end, end: file.end, story: file.name });
    this.renderRoot.querySelector('h2')?.focus();
  }
}

customElements.define('kvraft-history-screen', KvraftHistoryScreen);
