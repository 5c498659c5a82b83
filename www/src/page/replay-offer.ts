/**
 * The strip for each kept run that the page has not restored: it belongs to an earlier visit of the URL, it is too
 * long to do that unasked, the reader has ended the wait, or the run now goes differently.
 */
import { html, nothing, type TemplateResult } from 'lit';
import { timeText } from '../i18n/translate.ts';
import { isLong, type KeptRun } from '../simulation/kept-run.ts';
import { writeLink } from '../simulation/run-link.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { TICK_MAX } from '../simulation/url-options.ts';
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

  render(): TemplateResult {
    return html`${this.#history.asides.map((aside) => this.#strip(aside))}`;
  }

  #strip({ screen, hasFailed }: Aside): TemplateResult | typeof nothing {
    const kept = runOf(screen);
    if (kept === undefined) return nothing;
    const { t } = this.#run;
    const replay = this.#replay?.screen === screen ? this.#replay : undefined;
    const { link, tick } = kept.moment;
    const text = hasFailed
      ? t('note.not-restored')
      : t(replay ? 'kept.replaying' : isLong(kept) ? 'kept.long' : 'kept.earlier', { time: timeText(tick) });
    const way = replay
      ? html`<progress max="100" .value=${replay.percent} aria-label=${t('kept.replay')}></progress>`
      : html`<button data-testid="replay" @click=${() => void this.#start(screen, kept)}>${t('kept.replay')}</button>`;
    const address = `${location.pathname}#r=${writeLink(link, { at: Math.min(tick, TICK_MAX), hash: kept.moment })}`;
    return html`<div class="notice" data-testid="kept-run">
      <p><span role="status">${text}</span> <a href=${address} target="_blank">${t('kept.link')}</a></p>
      ${hasFailed ? nothing : way}
      <button class="plain" @click=${() => this.#history.dropAside(screen)}>${t('notice.close')}</button>
    </div>`;
  }

  async #start(screen: number, kept: KeptRun): Promise<void> {
    const replay = { screen, percent: 0 };
    this.#replay = replay;
    this.#page.requestUpdate();
    const follow = (tick: number): boolean => {
      const percent = Math.floor((100 * tick) / (kept.moment.tick || 1));
      if (replay.percent < percent) this.#page.requestUpdate();
      replay.percent = Math.max(replay.percent, percent);
      return this.#replay === replay && this.#history.asides.some((aside) => aside.screen === screen);
    };
    const result = await this.#run.earlier.restore(kept, follow);
    if (this.#replay === replay) this.#replay = undefined;
    if (result === 'failed') this.#history.failAside(screen);
    if (result === 'restored') this.#history.dropAside(screen);
    this.#page.requestUpdate();
  }
}
