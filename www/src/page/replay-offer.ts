/**
 * The strip for each kept run that the page offers: another run has replaced it, it belongs to an earlier visit of the
 * URL, it is too long to be restored unasked, the reader has ended the wait, or the core refuses it.
 */
import { html, nothing, type TemplateResult } from 'lit';

import { timeText } from '../i18n/translate.ts';
import { isLong, tickOf } from '../simulation/kept-run.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { PageState } from './page-state.ts';
import type { Aside, ScreenHistory } from './screen-history.ts';
import { runOf } from './tab-runs.ts';

export class ReplayOffer {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #history: ScreenHistory;
  /** The replay that is under way. Another replay ends it. */
  #replay: { readonly screen: number; percent: number } | undefined;

  constructor(page: PageState, run: SimulatedRun, history: ScreenHistory) {
    this.#page = page;
    this.#run = run;
    this.#history = history;
  }

  /** Of the replaced runs, only the newest has a strip. Slides and a followed call have their own way back, so they `hideReplaced`. */
  render(hidesReplaced: boolean): TemplateResult {
    const { asides } = this.#history;
    const newest = hidesReplaced ? undefined : asides.filter(({ replaced }) => replaced).at(-1);
    return html`${asides.filter((aside) => !aside.replaced || aside === newest).map((aside) => this.#strip(aside))}`;
  }

  #strip({ screen, hasFailed, replaced }: Aside): TemplateResult | typeof nothing {
    const kept = runOf(screen);
    if (kept === undefined) return nothing;
    const { t } = this.#run;
    const replay = this.#replay?.screen === screen ? this.#replay : undefined;
    const about = replaced ? 'kept.replaced' : isLong(kept) ? 'kept.long' : 'kept.earlier';
    const text = t(hasFailed ? 'note.not-restored' : replay ? 'kept.replaying' : about, {
      time: timeText(tickOf(kept)),
    });
    const label = t(replaced ? 'kept.back' : 'kept.replay');
    const way = replay
      ? html`<progress max="100" .value=${replay.percent} aria-label=${label}></progress>`
      : html`<button data-testid="replay" @click=${() => void this.#start(screen, tickOf(kept))}>${label}</button>`;
    const close = (): void => {
      const closed = this.#history.asides.filter((aside) => aside.screen === screen || (replaced && aside.replaced));
      for (const aside of closed) this.#history.dropAside(aside.screen);
    };
    return html`<div class="notice" data-testid="kept-run">
      <p role="status">${text}</p>
      ${hasFailed ? nothing : way}
      <button class="plain" @click=${close}>${t('notice.close')}</button>
    </div>`;
  }

  async #start(screen: number, end: number): Promise<void> {
    const replay = { screen, percent: 0 };
    this.#replay = replay;
    this.#page.requestUpdate();
    const follow = (tick: number): boolean => {
      const percent = Math.floor((100 * tick) / (end || 1));
      if (replay.percent < percent) this.#page.requestUpdate();
      replay.percent = Math.max(replay.percent, percent);
      return this.#replay === replay && this.#history.asides.some((aside) => aside.screen === screen);
    };
    await this.#history.takeAside(screen, follow);
    if (this.#replay === replay) this.#replay = undefined;
    this.#page.requestUpdate();
  }
}
