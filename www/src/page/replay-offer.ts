/** The strip for a kept run that the page has not restored: it is too long to do that unasked, or it now goes differently. */
import { html, nothing, type TemplateResult } from 'lit';
import { timeText } from '../i18n/translate.ts';
import { isLong, type KeptRun } from '../simulation/kept-run.ts';
import { writeLink } from '../simulation/run-link.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { TICK_MAX } from '../simulation/url-options.ts';
import type { PageState } from './page-state.ts';
import type { ScreenHistory } from './screen-history.ts';

export class ReplayOffer {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #history: ScreenHistory;
  #replay: { readonly kept: KeptRun; percent: number; hasFailed: boolean } | undefined;

  constructor(page: PageState, run: SimulatedRun, history: ScreenHistory) {
    this.#page = page;
    this.#run = run;
    this.#history = history;
  }

  render(): TemplateResult | typeof nothing {
    const kept = this.#history.aside;
    if (kept === undefined) return nothing;
    const { t } = this.#run;
    const replay = this.#replay?.kept === kept ? this.#replay : undefined;
    const canReplay = isLong(kept) && replay?.hasFailed !== true;
    const { link, tick } = kept.moment;
    const text = canReplay
      ? t(replay ? 'kept.replaying' : 'kept.long', { time: timeText(tick) })
      : t('note.not-restored');
    const way = replay
      ? html`<progress max="100" .value=${replay.percent} aria-label=${t('kept.replay')}></progress>`
      : html`<button data-testid="replay" @click=${() => void this.#start(kept)}>${t('kept.replay')}</button>`;
    const address = `${location.pathname}#r=${writeLink(link, { at: Math.min(tick, TICK_MAX), hash: kept.moment })}`;
    return html`<div class="notice" data-testid="kept-run">
      <p><span role="status">${text}</span> <a href=${address} target="_blank">${t('kept.link')}</a></p>
      ${canReplay ? way : nothing}
      <button class="plain" @click=${() => this.#history.dropAside()}>${t('notice.close')}</button>
    </div>`;
  }

  async #start(kept: KeptRun): Promise<void> {
    const replay = { kept, percent: 0, hasFailed: false };
    this.#replay = replay;
    this.#page.requestUpdate();
    const follow = (tick: number): boolean => {
      const percent = Math.floor((100 * tick) / (kept.moment.tick || 1));
      if (replay.percent < percent) this.#page.requestUpdate();
      replay.percent = Math.max(replay.percent, percent);
      return this.#history.aside === kept;
    };
    const result = await this.#run.earlier.restore(kept, follow);
    replay.hasFailed = result === 'failed';
    if (result === 'left') this.#replay = undefined;
    if (result === 'restored') this.#history.dropAside();
    this.#page.requestUpdate();
  }
}
