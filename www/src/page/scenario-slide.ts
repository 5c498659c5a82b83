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
import { currentStage, showStep, shows } from '../slides/step-views.ts';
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
  /** The step that the page has rendered. */
  #step = -1;

  constructor(page: PageState, layout: SlideLayout) {
    this.#page = page;
    this.#lab = layout.screen.run.lab;
    this.#layout = layout;
    const { styleSheet } = scenarioSlideStyles;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
  }

  /** Call it with each update of the texts, and after the page has rendered. */
  follow(): void {
    if (this.#step !== this.#lab.captions.index) this.#page.requestUpdate();
    this.#step = this.#lab.captions.index;
    showStep(this.#page.renderRoot, this.#lab, this.#layout.screen.run.values);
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
        <button class="plain" data-testid="take-over" title=${t('scenario.take-over.note')} @click=${this.#layout.takeOver}>${t('scenario.take-over')}</button>
        ${captionWays(captions.ways, t)}
      </div>
    </kvraft-slide>`;
  }

  #stage(t: Translate): TemplateResult {
    const stage = currentStage(this.#lab);
    const hasRing = shows(stage, 'cluster', 'majority');
    const hasLogs = shows(stage, 'logs', 'terms');
    const hasStores = shows(stage, 'stores');
    // A click on a server must not open the inspector in front of an audience.
    return html`<div class="stage" @lab-select=${(event: Event) => event.stopPropagation()}>
      <div class="views">
        ${hasRing ? html`<kvraft-ring .acts=${false}></kvraft-ring>` : nothing}
        <div class="tables" ?hidden=${!hasLogs && !hasStores}>
          ${hasLogs ? html`<kvraft-logs></kvraft-logs>` : nothing}
          ${hasStores ? html`<h3>${t('tab.stores')}</h3>${storeTable(this.#layout.screen.player)}` : nothing}
        </div>
      </div>
      <kvraft-labels ?hidden=${!stage?.labels.length}></kvraft-labels>
    </div>`;
  }
}
