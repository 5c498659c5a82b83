/** A scenario on the whole page, one step at a time. Fetched when a scenario opens. */
import { html, nothing, type TemplateResult } from 'lit';

import '../panels/logs.ts';
import type { ClusterScreen } from '../screen/cluster-screen.ts';
import { reducedMotion } from '../screen/controls.ts';
import type { OpenServer } from '../screen/open-server.ts';
import { serverRows } from '../screen/templates.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { givenLogs, withoutTerms } from '../slides/given-logs.ts';
import '../panels/stepper.ts';
import type { StepActions, Steps } from '../panels/stepper.ts';
import { warnings } from '../slides/warnings.ts';
import {
  currentStage,
  hasClerkRows,
  historyStep,
  partiesOfStep,
  rowPartsOf,
  showStep,
  shows,
} from '../slides/step-views.ts';
import type { Selection } from '../ui/view-events.ts';
import type { PageState } from './page-state.ts';
import { scenarioSlideStyles } from './scenario-slide.styles.ts';
import type { FollowHost } from './follow-host.ts';
import { fill } from '../ui/fill.ts';

/** What a slide needs of the layout that shows it. */
interface SlideLayout {
  readonly screen: ClusterScreen<SimulatedRun>;
  readonly act: (step: 'scenarios') => void;
  readonly experiment: () => void;
  readonly follower: FollowHost;
}

export class ScenarioSlide {
  readonly #page: PageState;
  readonly #run: SimulatedRun;
  readonly #layout: SlideLayout;
  /** The step that the page has rendered. */
  #step = -1;
  #server: Promise<OpenServer | undefined> | undefined;

  constructor(page: PageState, layout: SlideLayout) {
    this.#page = page;
    this.#run = layout.screen.run;
    this.#layout = layout;
    const { styleSheet } = scenarioSlideStyles;
    if (styleSheet !== undefined) page.shadowRoot?.adoptedStyleSheets.push(styleSheet);
    // The page has a note for a part that cannot be fetched.
    import('./handout.ts').then(({ printAsHandout }) => printAsHandout(page, this.#run)).catch(() => undefined);
  }

  /** Call it with each update of the texts, and after the page has rendered. */
  follow(isSlide: boolean): void {
    if (!isSlide) fill(this.#layout.screen.find('kvraft-ring'), { termless: withoutTerms(this.#run) });
    if (!isSlide) return fill(this.#layout.screen.find('kvraft-logs'), givenLogs(this.#run));
    if (this.#step !== this.#run.captions.index) this.#page.requestUpdate();
    this.#step = this.#run.captions.index;
    showStep(this.#page.renderRoot, this.#run, this.#layout.screen.run.values);
  }

  render(): TemplateResult {
    const { captions, playback, t } = this.#run;
    const steps: Steps = {
      count: captions.list.length,
      at: captions.index,
      ways: captions.ways,
      nextText: captions.ways.next ? undefined : t('scenario.onward'),
      playback: playback.playing ? 'playing' : 'paused',
    };
    return html`<div class="slide">
      <div class="sheet" data-testid="slide">
        ${warnings(this.#run)} <kvraft-headline bare role="region" aria-label=${t('narrator.label')}></kvraft-headline> ${this.#stage()}
      </div>
      <kvraft-stepper .steps=${steps} .act=${this.#act}></kvraft-stepper>
    </div>`;
  }

  readonly #act: StepActions = {
    go: (step) => this.#run.captions.go(step),
    move: (way) => this.#run.captions.step(way, !reducedMotion.matches),
    onward: () => this.#layout.act('scenarios'),
    play: () => this.#run.playback.toggle(),
    experiment: () => this.#layout.experiment(),
  };

  async #fetchServer(): Promise<OpenServer | undefined> {
    const { screen, follower } = this.#layout;
    const panel = await follower.fetch();
    if (panel) panel.subject = () => partiesOfStep(this.#run, screen.run.values);
    screen.refill();
    return panel;
  }

  /** A click on a server opens it on the slide. It must not open the inspector in front of an audience. */
  readonly #select = (event: CustomEvent<{ selection: Selection | undefined }>): void => {
    const { selection } = event.detail;
    event.stopPropagation();
    if (selection?.kind === 'server') void this.#server?.then((panel) => panel?.open(selection.id));
  };

  #stage(): TemplateResult {
    const stage = currentStage(this.#run);
    const hasRing = shows(stage, 'ring', 'majority');
    const parts = rowPartsOf(stage);
    const hasServer = parts.includes('server');
    if (hasServer || hasClerkRows(stage)) this.#server ??= this.#fetchServer();
    const ring = hasRing ? html`<kvraft-ring .acts=${false}></kvraft-ring>` : nothing;
    const rows =
      parts.length === 0 ? nothing : serverRows(this.#layout.screen.player, { parts, hasRing, opens: hasServer });
    const looks = [hasRing ? 'has-ring' : '', parts.length === 0 ? '' : 'has-rows', hasServer ? 'inside' : ''];
    return html`<div class="stage ${looks.join(' ')}" @lab-select=${this.#select}>${ring} ${rows} <kvraft-labels></kvraft-labels>${historyStep(stage)}</div>`;
  }
}
