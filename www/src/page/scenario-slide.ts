/** A scenario on the whole page, one step at a time. Fetched when a scenario opens. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Director } from '../controller/director.ts';
import type { StoreHost } from '../controller/store-host.ts';
import type { Translate } from '../i18n/translate.ts';
import { captionWays } from '../panels/headline.ts';
import '../panels/logs.ts';
import type { Lab } from '../simulation/lab.ts';
import { textIn } from '../simulation/scenario.ts';
import '../slides/slide.ts';
import type { StepPicture } from '../slides/step-picture.ts';
import { currentPicture, showPicture, shows } from '../slides/step-views.ts';
import { withKey } from '../ui/actions.ts';
import type { PageState } from './page-state.ts';
import { scenarioSlideStyles } from './scenario-slide.styles.ts';

const [PLAY, PAUSE] = ['M4 2.5v11l9 -5.5z', 'M4 3h3v10h-3zM9 3h3v10h-3z'];

/** What a slide needs of the screen that shows it. */
interface SlideScreen {
  readonly director: Director;
  readonly store: StoreHost;
  readonly act: (step: 'scenarios') => void;
  readonly takeOver: () => void;
}

export class ScenarioSlide {
  readonly #page: PageState;
  readonly #lab: Lab;
  readonly #screen: SlideScreen;
  #picture: StepPicture | undefined;
  /** What the last update has shown. */
  #shown = '';
  #hasAllPanels = false;

  constructor(page: PageState, lab: Lab, screen: SlideScreen) {
    this.#page = page;
    this.#lab = lab;
    this.#screen = screen;
    const { styleSheet } = scenarioSlideStyles;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
  }

  /** Call it with each update of the texts, and after the page has rendered. */
  follow(): void {
    const lab = this.#lab;
    this.#picture = currentPicture(lab, this.#screen.director.values);
    const shown = JSON.stringify([lab.captions.index, this.#picture?.panels]);
    if (shown !== this.#shown) this.#page.requestUpdate();
    this.#shown = shown;
    showPicture(this.#page.renderRoot, this.#picture, lab);
  }

  render(headline: unknown, switchLanguage: () => void, t: Translate): TemplateResult {
    const { captions, story, language, playback } = this.#lab;
    const top = {
      list: t('story.label'),
      title: textIn(story?.title ?? new Map(), language) || t('story.unnamed'),
      close: t('scenario.leave'),
      step: captions.index,
      steps: captions.list.length,
    };
    const act = {
      list: () => this.#screen.act('scenarios'),
      go: (step: number) => captions.go(step),
      language: switchLanguage,
      close: () => this.#lab.leaveStory(),
    };
    const play = t(playback.playing ? 'transport.pause' : 'transport.play');
    return html`<kvraft-slide class="slide" .top=${top} .act=${act}>
      <button slot="tools" class="plain" popovertarget="share">${t('share.label')}</button>
      <div class="sheet" data-testid="slide">${headline} ${this.#stage(t)}</div>
      <div class="ways">
        <button class="play" data-testid="play" aria-label=${play} title=${withKey(play, 'play')} @click=${() => (playback.playing ? playback.pause() : playback.play())}>
          <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${playback.playing ? PAUSE : PLAY}></path></svg>
        </button>
        <button class="plain" data-testid="all-panels" aria-pressed=${this.#hasAllPanels} @click=${this.#togglePanels}>${t('view.panels')}</button>
        <button class="plain" data-testid="take-over" title=${t('scenario.take-over.note')} @click=${this.#screen.takeOver}>${t('scenario.take-over')}</button>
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
          ${hasStores ? html`<h3>${t('tab.stores')}</h3>${this.#screen.store.table()}` : nothing}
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
