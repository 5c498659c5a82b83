/** The layout of a figure. It renders into the element's shadow root, so that `::part` reaches it. */
import { ContextProvider } from '@lit/context';

import { LitElement, nothing, html, type PropertyValues, type TemplateResult } from 'lit';
import '../cluster/ring.ts';
import { timeText, type TextKey } from '../i18n/translate.ts';
import { fetchNotation } from '../narration/event-text.ts';
import '../panels/console.ts';
import '../panels/inspector.ts';
import '../panels/logs.ts';
import '../panels/stepper.ts';
import type { StepActions, Steps } from '../panels/stepper.ts';
import { PAUSE, PLAY } from '../panels/transport.ts';
import { isPossible } from '../player/steps.ts';
import type { Step } from '../run/step.ts';
import { ClusterScreen } from '../screen/cluster-screen.ts';
import { reducedMotion } from '../screen/controls.ts';
import type { OpenServer } from '../screen/open-server.ts';
import { addSimulatorPanels } from '../screen/simulator-panels.ts';
import {
  announcer,
  pastNotice,
  actionBar,
  storeForm,
  keyChoice,
  cornerButtons,
  serverRows,
} from '../screen/templates.ts';
import type { FollowPlace } from '../simulation/follow-place.ts';
import { addressOf, placeToShare } from '../simulation/run-address.ts';
import { SimulatedRun } from '../simulation/simulated-run.ts';
import type { Stage } from '../slides/step-picture.ts';
import { currentStage, historyStep, partiesOfStep, rowPartsOf, showStep, shows } from '../slides/step-views.ts';
import { warnings } from '../slides/warnings.ts';
import { watchSize } from '../ui/resize-controller.ts';
import { textsContext } from '../ui/translated.ts';
import { onSignal, type Selection } from '../ui/view-events.ts';
import type { KvraftView } from './api.ts';
import type { FigureOptions, Problem } from './attributes.ts';
import { say } from './failure-texts.ts';
import type { FigureChallenge } from './figure-challenge.ts';
import { focusWayBack, hasPage, pageLink, problemNotice, wayBack } from './figure-frame.ts';
import { withOfferedSteps } from './offered-steps.ts';
import { inRows, rowsOf, sideBySide } from './reserved-height.ts';
import { factsOf, isOfRows } from '../screen/panels.ts';
import type { RowPart } from '../panels/row-layout.ts';
import '../cluster/wall-search.ts';

/** The least height that can show anything, in pixels. */
const LEAST = 120;
/** The least width of a wide figure, inside its border. */
const WIDE = 638;

export class FigureView extends LitElement {
  static override properties = Object.fromEntries(
    ['options', 'problems', 'note', 'scheme', 'selection', 'hasAllControls', 'left', 'leftSlide', 'isNarrow'].map(
      (name) => [name, { state: true }],
    ),
  );

  /** Undefined while a message takes the figure's place. */
  declare options: FigureOptions | undefined;
  declare problems: readonly Problem[];
  /** What the reader should know of this run. */
  declare note: TextKey | undefined;
  declare scheme: 'light' | 'dark';
  declare selection: Selection | undefined;
  declare hasAllControls: boolean | undefined;
  declare isNarrow: boolean | undefined;
  /** The station that the reader has left for an experiment. */
  declare left: FollowPlace | undefined;
  /** The same for a slide. */
  declare leftSlide: number | undefined;
  /** The page for the link "open in KVRaft Lab". */
  declare page: () => string;

  challenge: FigureChallenge | undefined;
  /** The number of jumps when the run was opened. The author's moment does not count as the past. */
  openedAt = 0;

  readonly screen: ClusterScreen<SimulatedRun> = new ClusterScreen(this, new SimulatedRun());
  readonly #run = this.screen.run;
  readonly #provider = new ContextProvider(this, { context: textsContext });
  /** The stage that is rendered. */
  #stage: Stage | undefined;
  #slide = -1;
  #server: OpenServer | undefined;

  constructor() {
    super();
    addSimulatorPanels(this.screen, this);
    watchSize(
      this,
      ({ width }) => (this.isNarrow = 0 < width && width < WIDE),
      () => this.closest('.root') ?? this,
    );
    onSignal(this, 'lab-follow', (call) => this.#server?.follow(call) && this.#server.focus());
    onSignal(this, 'lab-open', ({ server }) => this.#server?.open(server));
    this.screen.adapt = (said) =>
      withOfferedSteps(said, this.#isAtSlides ? 'none' : (this.options?.controls ?? 'none'));
    this.screen.ontold = () => {
      showStep(this, this.#run, this.screen.run.values);
      if (this.#stage !== currentStage(this.#run) || this.#slide !== this.#run.captions.index) this.requestUpdate();
    };
  }

  /** The URL of the current moment in the page; undefined without a page. */
  get address(): string | undefined {
    return hasPage(this.page())
      ? addressOf(this.#run, new URL(this.page(), this.baseURI).href, placeToShare(this.#run))
      : undefined;
  }

  get server(): OpenServer | undefined {
    return this.#server;
  }

  /** Fetches the code of the view `server`. */
  async loadServer(): Promise<OpenServer> {
    const { OpenServer } = await import('../screen/open-server.ts');
    if (this.#server !== undefined) return this.#server;
    this.#server = new OpenServer(this, this.screen);
    this.#server.subject = () => partiesOfStep(this.#run, this.screen.run.values);
    this.requestUpdate();
    this.screen.refill();
    return this.#server;
  }

  renderNow(): void {
    this.requestUpdate();
    this.performUpdate();
  }

  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    this.#provider.setValue(this.#run.t);
    [this.#stage, this.#slide] = [currentStage(this.#run), this.#run.captions.index];
    // Without its code the panel stays empty, and the others work.
    if (this.#addsServer) this.loadServer().catch(() => undefined);
    if (changed.has('selection') && this.selection?.kind === 'server' && this.#rowParts.includes('server'))
      this.#server?.open(this.selection.id);
  }

  protected override updated(): void {
    showStep(this, this.#run, this.screen.run.values);
    for (const width of ['narrow', 'wide'] as const) {
      const rows = rowsOf(this.#views, width).map(({ view, height }) =>
        view === 'form' ? 'auto' : `minmax(${LEAST}px, ${height}fr)`,
      );
      this.querySelector<HTMLElement>('.views')?.style.setProperty(`--rows-${width}`, rows.join(' '));
    }
    if (this.options !== undefined) this.#run.playback.invalidate();
  }

  /** Whether the scenario has an open server, for which the element has reserved no height. */
  get #addsServer(): boolean {
    return this.options?.hasView === false && shows(this.#stage, 'server');
  }

  /** The views of the attribute, or else those of the scenario. */
  get #views(): readonly KvraftView[] {
    const [{ view = [], hasView = true } = {}, stage] = [this.options, this.#stage];
    if (hasView || stage === undefined) return view;
    // A phone has no room for the ring above an open server. The rows then show the Clerks.
    const hasRoom = !this.isNarrow || !shows(stage, 'server');
    return [
      ...(hasRoom && shows(stage, 'ring', 'majority') ? ['ring' as const] : []),
      ...(rowPartsOf(stage).length === 0 ? [] : ['log' as const]),
    ];
  }

  get #rowParts(): readonly RowPart[] {
    const { view = [], hasView = true } = this.options ?? {};
    return hasView || this.#stage === undefined ? view.filter(isOfRows) : rowPartsOf(this.#stage);
  }

  /** Whether the figure shows only a sentence, a picture, Back and Next. */
  get #isAtSlides(): boolean {
    const { controls = 'none', hasAllControls = false } = this.options ?? {};
    const isPlain = controls !== 'none' && !hasAllControls && this.leftSlide === undefined;
    const { isPresented, list } = this.#run.captions;
    return isPlain && isPresented && 0 < list.length && !this.#server?.following;
  }

  /** Whether the reader can act on the cluster. */
  get #acts(): boolean {
    return this.options?.controls === 'full' && !this.#isAtSlides;
  }

  readonly #stepActions: StepActions = {
    go: (step) => this.#run.captions.go(step),
    move: (way) => this.#run.captions.step(way, !reducedMotion.matches),
    play: () => this.#run.playback.toggle(),
    experiment: () => {
      this.leftSlide = Math.max(0, this.#run.captions.index);
      void focusWayBack(this);
    },
  };

  #stepper(): TemplateResult {
    const { list, index, ways } = this.#run.captions;
    const playback = this.#run.playback.playing ? 'playing' : 'paused';
    // What starts by itself must have a button that stops it.
    const steps: Steps = { count: list.length, at: index, ways, ...(this.options?.autoplay && { playback }) };
    return html`<kvraft-stepper part="controls" .steps=${steps} .act=${this.#stepActions}></kvraft-stepper>`;
  }

  readonly #act = (step: Step): void =>
    step === 'moment' ? this.screen.run.narrator.toViolation() : this.screen.player.act(step);

  protected override render(): TemplateResult | typeof nothing {
    if (this.options === undefined) return nothing;
    const [{ view: asked, controls }, views, { player }] = [this.options, this.#views, this.screen];
    const { t, language, title, faults: bugs, start, origin, view } = this.#run;
    const [isAtSlides, acts, { hasAllControls }] = [this.#isAtSlides, this.#acts, this.options];
    const isAtSteps = isAtSlides || (this.#server?.following !== undefined && !hasAllControls);
    // The title of a built-in scenario is not the author's.
    const isOurs = this.challenge?.isOurs ?? (origin.kind === 'file' && origin.id !== undefined);
    const hasTitle = title !== '' && !isOurs;
    const hasLink = hasPage(this.page()) && !isAtSteps && this.challenge?.hasFile !== false;
    const looks = {
      following: this.#server?.following,
      challenge: this.challenge,
      'all-controls': this.hasAllControls,
      'at-slides': isAtSlides,
      experiment: this.options.hasSteps && (this.left ?? this.leftSlide) !== undefined,
    };
    const has = (step: Step): boolean => isPossible(step, view) && (step !== 'write' || !views.includes('form'));
    return html`<div class="face ${Object.entries(looks)
      .flatMap(([name, is]) => (is ? name : []))
      .join(' ')}" data-controls=${controls}>
      <div class="head" part="head" ?hidden=${!hasTitle && !hasLink}>
        <strong class="title" part="title" data-testid="title" ?hidden=${!hasTitle}>${title}</strong>
        ${hasLink ? pageLink(this.page(), () => this.address ?? '', language) : nothing}
      </div>
      ${problemNotice(this.problems, language)} ${this.#wayBack()}
      ${this.note && html`<p class="notice" role="status" data-testid="note" part="message">${t(this.note)}</p>`}
      ${warnings(this.#run)}
      ${bugs.length === 0 ? nothing : html`<p class="broken" data-testid="broken">${t('broken.label', { bugs: bugs.join(t('list.comma')) })}</p>`}
      ${this.challenge?.panel()}
      <div class="says" part="narrator"><kvraft-headline ?bare=${isAtSlides} role="group" aria-label=${t('narrator.label')} .act=${this.#act}></kvraft-headline></div>
      ${announcer}
      <div class="stage ${this.#stage?.labels.length && views.join() === 'ring' ? 'alone' : ''}"><div class="views" part="stage">
        ${inRows(views).map((each) => this.#panel(each, ['left', 'right'][sideBySide(views).indexOf(each)] ?? ''))}
        ${acts && !this.#server?.following && this.openedAt !== this.#run.jumps ? pastNotice(player) : controls === 'none' ? this.#stop() : nothing}
      </div><kvraft-labels></kvraft-labels>${historyStep(this.#stage)}</div>
      ${acts && !isAtSteps && !this.challenge && asked.includes('ring') && 0 < views.length ? html`<div class="scene try ${views.join() === 'ring' ? '' : 'folds'}" data-testid="try">${actionBar(player, has)}</div>` : nothing}
      ${this.#server?.stepper(controls === 'full', { experiment: this.#experiment })}
      ${isAtSlides ? this.#stepper() : controls === 'none' || isAtSteps ? nothing : this.#bar()}
      <p class="moment" aria-hidden="true">${t('title')} · ${t('header.seed')} ${start.seed} · ${timeText(view.now)}</p>
    </div>`;
  }

  /** Leaves the stations of a followed call. */
  readonly #experiment = (): void => {
    this.left = this.#server?.place;
    this.#server?.stop();
    void focusWayBack(this);
  };

  #wayBack(): TemplateResult | undefined {
    const [{ left, leftSlide }, { t, engine }] = [this, this.#run];
    if (leftSlide !== undefined && !this.#server?.following) {
      const back = (): void => {
        if (this.#run.touched) this.#run.restart();
        this.leftSlide = undefined;
        this.#run.captions.isPresented = true;
        this.#run.captions.go(leftSlide);
        void this.updateComplete.then(() => this.screen.find('kvraft-stepper')?.focus());
      };
      return wayBack(t('experiment.slides'), t('experiment.back.slides'), back);
    }
    if (left === undefined || this.#server?.following || !engine?.operation(left.client, left.number)) return undefined;
    const back = (): void => {
      this.left = undefined;
      if (this.#server?.returnTo(left)) this.#server.focus();
    };
    return wayBack(t('experiment.request'), t('experiment.back.request'), back);
  }

  #panel(view: KvraftView, side: string): TemplateResult {
    const [{ t }, { player }, { selection, scheme }, acts] = [this.#run, this.screen, this, this.#acts];
    const calls = this.#views.includes('server') ? this.#run : undefined;
    if (view === 'form') return html`<div class="form" part="form">${storeForm(player, calls)}</div>`;
    const parts = this.#rowParts;
    if (isOfRows(view)) {
      const opens = parts.includes('server') && this.options?.controls !== 'none';
      const hasRing = this.#views.includes('ring');
      return html`<div class="panel rows ${side} ${this.#addsServer ? 'added' : ''}" part=${parts.join(' ')} role="group" aria-label=${t(factsOf(view).title)}>
        ${serverRows(player, { selection, parts, opens, hasRing })} ${this.#server?.labWords(false)}
      </div>`;
    }
    const hasValues = parts.every((part) => part === 'log');
    const corners = acts ? [hasValues ? keyChoice(player) : nothing, cornerButtons(player)] : nothing;
    const panels = {
      ring: html`<div class="scene"><kvraft-ring .selection=${selection} .acts=${acts}></kvraft-ring>${corners}</div>`,
      inspector: html`<kvraft-inspector class="scroll" tabindex="0" role="group" aria-label=${t('inspect.label')}></kvraft-inspector>`,
      spacetime: html`<kvraft-spacetime .theme=${scheme} .modest=${true}></kvraft-spacetime>`,
      history: html`<kvraft-history .theme=${scheme} .modest=${true}></kvraft-history>`,
      console: html`<kvraft-console></kvraft-console>`,
    };
    return html`<div class="panel ${view} ${side}" part=${view} role="group" aria-label=${t(factsOf(view).title)}>${panels[view]}</div>`;
  }

  #bar(): TemplateResult {
    const { screen, hasAllControls = false } = this;
    const { t, narrator } = screen.run;
    const switchLevel = async (): Promise<void> => {
      narrator.level = narrator.level === 'expert' ? 'newcomer' : 'expert';
      await fetchNotation();
      screen.refill();
    };
    const level = html`<button class="plain" data-testid="level" ?hidden=${!hasAllControls} aria-pressed=${narrator.level === 'expert'}
      title=${t('narrator.expert.label')} @click=${switchLevel}>${t('narrator.expert')}</button>`;
    return html`<div class="bar" part="controls">
      ${screen.transport(hasAllControls ? undefined : ['play'], level)}
      <button class="plain" data-testid="all-controls" aria-expanded=${hasAllControls} aria-label=${t('view.controls')} title=${t('view.controls')}
        @click=${() => (this.hasAllControls = !hasAllControls)}>⋯</button>
    </div>`;
  }

  /** Even a figure without controls has a button to stop its motion. */
  #stop(): TemplateResult {
    const { playback, language } = this.#run;
    const label = say(language, playback.playing ? 'pause' : 'play');
    return html`<button class="stop" aria-label=${label} title=${label} data-testid="play" @click=${() => playback.toggle()}>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${playback.playing ? PAUSE : PLAY}></path></svg>
    </button>`;
  }
}

customElements.define('kvraft-figure', FigureView);
