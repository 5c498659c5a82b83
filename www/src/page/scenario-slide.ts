/** A scenario on the whole page, one step at a time. Fetched when a scenario opens. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Translate } from '../i18n/translate.ts';
import { captionWays } from '../panels/headline.ts';
import '../panels/logs.ts';
import { PAUSE, PLAY } from '../panels/transport.ts';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import { storeTable } from '../screen/templates.ts';
import type { Lab } from '../simulation/lab.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import '../slides/slide.ts';
import type { StepPicture } from '../slides/step-picture.ts';
import { currentPicture, showPicture, shows } from '../slides/step-views.ts';
import { withKey } from '../player/actions.ts';
import type { PageState } from './page-state.ts';
import { scenarioSlideStyles } from './scenario-slide.styles.ts';

/** What a slide needs of the layout that shows it. */
interface SlideLayout {
  readonly screen: ClusterScreen<SimulatedRun>;
  readonly act: (step: 'scenarios') => void;
  readonly takeOver: () => void;
}

export class ScenarioSlide {
  readonly #page: PageState;
  readonly #lab: Lab;
  readonly #layout: SlideLayout;
  #picture: StepPicture | undefined;
  /** What the last update has shown. */
  #shown = '';
  #hasAllPanels = false;

  constructor(page: PageState, layout: SlideLayout) {
    this.#page = page;
    this.#lab = layout.screen.run.lab;
    this.#layout = layout;
    const { styleSheet } = scenarioSlideStyles;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
  }

  /** Call it with each update of the texts, and after the page has rendered. */
  follow(): void {
    const lab = this.#lab;
    this.#picture = currentPicture(lab, this.#layout.screen.run.values);
    const shown = JSON.stringify([lab.captions.index, this.#picture?.panels]);
    if (shown !== this.#shown) this.#page.requestUpdate();
    this.#shown = shown;
    showPicture(this.#page.renderRoot, this.#picture, lab);
  }

  render(headline: unknown, ofPage: Record<'language' | 'close', () => void>, t: Translate): TemplateResult {
    const { captions, playback } = this.#lab;
    const top = {
      list: t('story.label'),
      title: this.#lab.title || t('story.unnamed'),
      close: t('scenario.leave'),
      step: captions.index,
      steps: captions.list.length,
    };
    const act = {
      list: () => this.#layout.act('scenarios'),
      go: (step: number) => captions.go(step),
      ...ofPage,
    };
    const play = t(playback.playing ? 'transport.pause' : 'transport.play');
    return html`<kvraft-slide class="slide" .top=${top} .act=${act}>
      <button slot="tools" class="plain" popovertarget="share">${t('share.label')}</button>
      <div class="sheet" data-testid="slide">${headline} ${this.#stage(t)}</div>
      <div class="ways">
        <button class="play" data-testid="play" aria-label=${play} title=${withKey(play, 'play')} @click=${() => playback.toggle()}>
          <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${playback.playing ? PAUSE : PLAY}></path></svg>
        </button>
        <button class="plain" data-testid="all-panels" aria-pressed=${this.#hasAllPanels} @click=${this.#togglePanels}>${t('view.panels')}</button>
        <button class="plain" data-testid="take-over" title=${t('scenario.take-over.note')} @click=${this.#layout.takeOver}>${t('scenario.take-over')}</button>
        ${captionWays(captions.ways, t)}
      </div>
    </kvraft-slide>`;
  }

  #stage(t: Translate): TemplateResult {
    const [picture, all] = [this.#picture, this.#hasAllPanels];
    const hasStores = shows(picture, 'stores') || (all && this.#lab.start.clients > 0);
    const hasLogs = all || shows(picture, 'logs', 'terms');
    const hasRing = all || shows(picture, 'cluster', 'majority') || !(hasLogs || hasStores);
    // A click on a server must not open the inspector in front of an audience.
    return html`<div class="stage" @lab-select=${(event: Event) => event.stopPropagation()}>
      <div class="views">
        ${hasRing ? html`<kvraft-ring .acts=${false}></kvraft-ring>` : nothing}
        <div class="tables" ?hidden=${!hasLogs && !hasStores}>
          ${hasLogs ? html`<kvraft-logs></kvraft-logs>` : nothing}
          ${hasStores ? html`<h3>${t('tab.stores')}</h3>${storeTable(this.#layout.screen.player)}` : nothing}
        </div>
      </div>
      <kvraft-labels></kvraft-labels>
    </div>`;
  }

  readonly #togglePanels = (): void => {
    this.#hasAllPanels = !this.#hasAllPanels;
    this.#page.requestUpdate();
  };
}
