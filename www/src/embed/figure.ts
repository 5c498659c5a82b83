/**
 * A loaded figure: its run, its views, and the reader's controls. Fetched when the first figure comes near the window,
 * once for all figures of a page.
 */
import { ContextProvider } from '@lit/context';
import { html, nothing, render, type TemplateResult } from 'lit';

import type { Step } from '../run/step.ts';
import { addressOf, scenarioAddress } from '../simulation/run-address.ts';
import '../i18n/english.ts';
import { loadCore, type Engine } from '../engine/engine.ts';
import { mistake, toLabError } from '../engine/errors.ts';
import { readScenariosFrom } from '../simulation/scenario-files.ts';
import { followViews, lookOf, timeActions } from '../controller/view-handlers.ts';
import { loadLanguage, timeText, translator, type Language, type Translate } from '../i18n/translate.ts';
import { isPossible, repair } from '../player/steps.ts';
import { RunScreen } from '../controller/run-screen.ts';
import { isTyping, onPageKey } from '../controller/keyboard.ts';
import { Lab } from '../simulation/lab.ts';
import { readLink } from '../simulation/run-link.ts';
import { fetchNotation } from '../narration/event-text.ts';
import { SPEED_DEFAULT, type Moment } from '../simulation/playback.ts';
import { Presenter, partsOf } from '../controller/presenter.ts';
import { keepRun, recalledRun } from '../simulation/browser-storage.ts';
import { textIn } from '../simulation/scenario.ts';
import { textsContext } from '../ui/translated.ts';
import { embedStyles } from './figure.styles.ts';
import { pastStyles } from '../ui/past-notice.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { tokens } from '../ui/tokens.ts';
import { sceneStyles } from '../ui/scene.styles.ts';
import { actionBar } from '../cluster/action-bar.ts';
import { KvraftRing } from '../cluster/ring.ts';
import type { KvraftSpacetime } from '../diagrams/spacetime.ts';
import type { StepPicture } from '../slides/step-picture.ts';
import { currentPicture, showPicture, shows } from '../slides/step-views.ts';
import { spaceAfterClick } from '../ui/space-key.ts';
import { leaderOf } from '../engine/frame.ts';
import { loadStage } from '../diagrams/stages.ts';
import type { Selection } from '../ui/view-events.ts';
import '../panels/console.ts';
import '../panels/inspector.ts';
import '../panels/logs.ts';
import '../panels/scrubber.ts';
import '../panels/transport.ts';
import { answerTo, outcomeOf, stateOf, traceOf, verdictOf, violationOf } from './api-results.ts';
import type {
  KvraftEvent,
  KvraftExport,
  KvraftOutcome,
  KvraftResult,
  KvraftState,
  KvraftVerdict,
  KvraftView,
} from './api.ts';
import { inRows, rowsOf, sideBySide } from './reserved-height.ts';
import { failureOf, readScenario, readSource, type ScenarioParts } from './scenario-source.ts';
import { say, type Failure } from './failure-texts.ts';
import type { InvalidAttribute, FigureOptions } from './attributes.ts';
import { withOfferedSteps } from './offered-steps.ts';
import type { ActionRuns } from '../ui/actions.ts';

/** The parts of a figure besides its scripts. */
export interface FigureParts extends ScenarioParts {
  /** The page for the link "open in KVRaft Lab", if known. */
  readonly page: string | undefined;
  /** Provides the core, unless it is fetched from beside the script. */
  readonly core?: () => Promise<WebAssembly.Module>;
}

export interface FigurePlace {
  readonly host: HTMLElement;
  readonly root: HTMLElement;
  readonly mount: HTMLElement;
  readonly parts: FigureParts;
  readonly page: () => string;
  /** Called when the run has stopped for good. */
  readonly fail: (failure: Failure) => void;
}

/** The number of clients in a run without a scenario. */
const CLIENTS = 2;
/** The most events reported in one frame. */
const TOLD = 256;
/** The virtual ms for which a figure with a form waits for its first leader. */
const ELECTION_MAX = 5000;
/** The span of an exported diagram that is not visible, in virtual ms. */
const PICTURE = 3000;

export class Figure {
  readonly #place: FigurePlace;
  /** A separate element, so that no event listener outlives the figure. */
  readonly #mount = document.createElement('div');
  readonly #provider = new ContextProvider(this.#mount, { context: textsContext });
  readonly #lab = new Lab();
  readonly #presenter: Presenter;
  readonly #screen: RunScreen;
  readonly #calm = matchMedia('(prefers-reduced-motion: reduce)');
  readonly #listening = new AbortController();
  #options: FigureOptions | undefined;
  #problems: readonly InvalidAttribute[] = [];
  #language: Language = 'en';
  #scheme: 'light' | 'dark' = 'light';
  #selection: Selection | undefined;
  /** Whether the time line has only its play button. */
  #isBrief = true;
  /** The picture of a scenario's step, and whether the reader has asked for the other panels, too. */
  #picture: StepPicture | undefined;
  #hasAllPanels = false;
  #running = false;
  /** Whether the run should play when it is visible. */
  #eager = false;
  #seen = true;
  #rendering = false;
  #announced = '';
  #shownTime = -1;
  #shownPlaying = false;
  /** The last jump in time, and the number of events already reported since then. */
  #timeJumpCount = -1;
  #events = 0;
  #objections = new Set<string>();

  constructor(place: FigurePlace) {
    this.#place = place;
    const { host, root } = place;
    const lab = this.#lab;
    const mount = this.#mount;
    mount.className = 'mount';
    place.mount.append(mount);
    const shadow = host.shadowRoot;
    const sheets = [shared, tokens, pastStyles, sceneStyles, embedStyles].flatMap(({ styleSheet }) => styleSheet ?? []);
    if (shadow !== null) {
      const others = shadow.adoptedStyleSheets.filter((sheet) => !sheets.includes(sheet));
      shadow.adoptedStyleSheets = [...sheets, ...others];
    }
    readScenariosFrom((name) => readScenario(place.parts, name));
    this.#presenter = new Presenter(
      lab,
      partsOf(() => mount),
      (text) => {
        // A figure that has only been scrolled to must not interrupt the text around it.
        if (!this.playing && !host.matches(':focus-within')) return;
        this.#announced = text;
        this.#update();
      },
    );
    this.#screen = new RunScreen(lab, this.#presenter, {
      root: () => mount,
      adapt: (said) => withOfferedSteps(said, this.#options?.controls ?? 'none'),
    });
    const { director, store, tell } = this.#screen;
    director.scenario.stopsAtParts = false;
    lab.playback.pacer = director.span;
    this.#presenter.narrator = (moment) => {
      this.#followStep();
      return tell(moment);
    };
    this.#presenter.otherLists = [store.show];
    this.#presenter.onchange = () => this.#update();
    lab.onchange = () => this.#changed();
    lab.playback.onchange = () => {
      // Time may also be started out of sight, for example by a key.
      if (!this.#seen) this.suspend();
      this.#update();
    };
    lab.onframe = (moment) => this.#frame(moment);
    followViews(mount, lab, {
      select: (selection) => {
        this.#selection = selection;
        this.#update();
      },
      restart: () => void this.reset(),
    });
    const { signal } = this.#listening;
    root.addEventListener('keydown', (event) => this.#key(event), { signal });
    spaceAfterClick(root, () => () => this.#keys.play?.(1), signal);
    for (const type of ['keyup', 'keypress'] as const) {
      root.addEventListener(type, (event) => isTyping(event) && event.stopPropagation(), { signal });
    }
    window.addEventListener('beforeprint', () => this.#print(), { signal });
    window.addEventListener('pagehide', () => this.#keep(), { signal });
  }

  // Starting a run.

  /** Starts the requested run; resolves to the failure, or to undefined. */
  async open(
    options: FigureOptions,
    language: Language,
    scheme: 'light' | 'dark',
    problems: readonly InvalidAttribute[],
  ): Promise<Failure | undefined> {
    const lab = this.#lab;
    this.#keep();
    this.#running = false;
    lab.playback.pause();
    this.#options = options;
    this.#problems = problems;
    this.#language = language;
    this.#scheme = scheme;
    this.#selection = undefined;
    const { source, servers, seed } = options;
    let failure: Failure | undefined;
    const begin = async (): Promise<boolean> => {
      try {
        await Promise.all([loadLanguage(language), ...options.view.map(loadView)]);
        lab.language = language;
        lab.t = translator(language);
        this.setSpeed(options.speed);
        lab.present({ ...(await readSource(source)), seed, servers, clients: CLIENTS });
      } catch (error) {
        failure = await failureOf(error, source);
      }
      return true;
    };
    // The core and the scenario load in parallel.
    const { core } = this.#place.parts;
    try {
      if (core !== undefined) await loadCore(core);
    } catch (error) {
      const { code, message } = toLabError(error);
      return { code, message, name: '' };
    }
    await lab.open({ servers, clients: CLIENTS }, seed, begin);
    if (lab.load.kind === 'failed') return { code: 'load', message: lab.load.detail, name: '' };
    if (failure !== undefined) return failure;
    lab.until = options.until;
    const kept = options.session === '' ? undefined : recalledRun(signatureOf(options), keyOf(options));
    const back = typeof kept === 'object' && lab.resume(kept);
    const at = options.at ?? (source.kind === 'link' ? readLink(source.link).at : undefined);
    if (!back && at !== undefined) await lab.reach(at);
    else if (!back) this.#getReady();
    // A link has its author's actions, and the headline tells the reply to the last one first.
    if (source.kind === 'link') lab.actedAt = lab.engine?.actions().at(-1)?.tick;
    this.chooseKey();
    this.#running = true;
    this.#eager = options.autoplay && !this.#calm.matches;
    this.#objections = new Set();
    this.#shownTime = -1;
    this.#render();
    lab.playback.invalidate();
    return undefined;
  }

  /** With a form and without a scenario, the figure begins once it has a leader, so that the first Put succeeds at once. */
  #getReady(): void {
    const lab = this.#lab;
    if (this.#options?.view.includes('form') !== true || lab.story !== undefined) return;
    const end = Math.min(ELECTION_MAX, lab.until ?? Infinity);
    lab.moved((engine) => {
      const isReady = (view = engine.view()): boolean => leaderOf(view) !== undefined && view.servers.every(({ commitIndex }) => 0 < commitIndex);
      while (!isReady() && engine.now() < end) engine.seek(Math.min(end, engine.now() + 10));
    });
  }

  /** Shows nothing, because a message takes the figure's place. */
  clear(): void {
    this.#running = false;
    this.#lab.playback.pause();
    render(nothing, this.#mount);
  }

  /** Frees the run and all event listeners. */
  free(): void {
    this.#keep();
    this.clear();
    this.#listening.abort();
    this.#lab.onchange = () => {};
    this.#lab.close();
    this.#mount.remove();
  }

  // Options that may change while the run continues.

  show(options: FigureOptions, language: Language, scheme: 'light' | 'dark'): void {
    this.#options = options;
    this.#scheme = scheme;
    const ready = Promise.all([loadLanguage(language), ...options.view.map(loadView)]);
    void ready.then(() => {
      this.#language = language;
      this.#lab.language = language;
      this.#lab.t = translator(language);
      this.#presenter.refill();
      this.#update();
      this.#lab.playback.invalidate();
    });
  }

  complain(problems: readonly InvalidAttribute[]): void {
    this.#problems = problems;
    this.#update();
  }

  setSpeed(speed: number | undefined): void {
    const lab = this.#lab;
    const usual = lab.story?.pace ?? SPEED_DEFAULT;
    lab.ownSpeed = speed === undefined ? usual : undefined;
    lab.playback.speed = speed ?? usual;
  }

  setUntil(until: number | undefined): void {
    this.#lab.until = until;
    this.#lab.playback.invalidate();
  }

  /** Shows the key of the attribute `watch`. */
  chooseKey(): void {
    const { director } = this.#screen;
    // The director forgets the key when it notices another run, so it has to notice first.
    director.follow();
    director.choose(this.#options?.watch);
  }

  /** The figure is visible: continue playing. */
  resume(): void {
    this.#seen = true;
    if (this.#running && this.#eager) this.#lab.playback.play();
    this.#eager = false;
  }

  /** The figure is not visible: pause until it is. */
  suspend(): void {
    this.#seen = false;
    const { playback } = this.#lab;
    if (!playback.playing) return;
    this.#eager = true;
    playback.pause();
  }

  // The public methods.

  get time(): number {
    return this.#lab.view.now;
  }
  get playing(): boolean {
    return this.#lab.playback.playing;
  }

  state(): KvraftState | undefined {
    return stateOf(this.#lab);
  }

  play(): void {
    if (this.#seen) this.#lab.playback.play();
    else this.#eager = true;
  }

  pause(): void {
    this.#eager = false;
    this.#lab.playback.pause();
  }

  step(n: number): void {
    this.pause();
    const lab = this.#lab;
    const times = Number.isFinite(n) ? Math.min(STEPS, Math.abs(Math.trunc(n))) : 0;
    lab.moved((engine) => {
      for (let i = 0; i < times; i++) if (!(n < 0 ? engine.stepBack() : engine.step())) break;
    });
  }

  async seek(time: number): Promise<void> {
    this.pause();
    const tick = Number.isFinite(time) ? Math.round(time) : 0;
    await this.#lab.reach(Math.max(0, Math.min(SEEK_MAX, tick)));
    this.#update();
  }

  reset(): void {
    this.#selection = undefined;
    this.#lab.restart({});
    this.#lab.until = this.#options?.until;
    this.#getReady();
    this.chooseKey();
    this.#update();
  }

  act(line: string): KvraftOutcome {
    return outcomeOf(this.#lab, line);
  }

  submit(command: string): Promise<KvraftResult> {
    return answerTo(this.#lab, command);
  }

  check(): KvraftVerdict {
    return verdictOf(this.#engine(), this.#lab.story !== undefined);
  }

  async export(kind: KvraftExport): Promise<string> {
    const engine = this.#engine();
    switch (kind) {
      case 'json':
        return engine.export();
      case 'link':
        return this.#address() ?? scenarioAddress(this.#lab);
      case 'svg':
        return this.#svg();
      case 'actions':
        return engine.recording();
      case 'etcd':
      case 'shiviz':
        return traceOf(engine, kind);
      default:
        kind satisfies never;
        throw mistake('no-such-export', '“{found}” is none of json, link, svg, actions, etcd, shiviz.', { found: String(kind) });
    }
  }

  #engine(): Engine {
    const { engine } = this.#lab;
    if (engine === undefined) throw mistake('no-run', 'Nothing runs here.');
    return engine;
  }

  // Frames.

  #frame(moment: Moment): void {
    if (!this.#running) return;
    this.#screen.prepare(moment);
    this.#presenter.show(moment);
    this.#tellTime(moment.playing);
    this.#tellEvents();
    this.#tellViolations();
  }

  #followStep(): void {
    const before = this.#views().join();
    this.#picture = currentPicture(this.#lab, this.#screen.director.values);
    showPicture(this.#mount, this.#picture, this.#lab);
    if (this.#views().join() !== before) this.#update();
  }

  /** The views of the attribute, or else those of the scenario's step. */
  #views(): readonly KvraftView[] {
    const [{ view = [], hasView = true } = {}, picture] = [this.#options, this.#picture];
    if (hasView || picture === undefined) return view;
    const own = { ring: shows(picture, 'cluster', 'majority'), log: shows(picture, 'logs', 'terms'), stores: shows(picture, 'stores') };
    return (['ring', 'stores', 'log'] as const).filter((each) => own[each] || (this.#hasAllPanels && view.includes(each)));
  }

  #tellTime(playing: boolean): void {
    const { now } = this.#lab.view;
    if (now === this.#shownTime && playing === this.#shownPlaying) return;
    this.#shownTime = now;
    this.#shownPlaying = playing;
    this.#fire('kvraft-time', Object.freeze({ time: now, playing }));
  }

  #tellEvents(): void {
    const { engine, view, timeJumpCount } = this.#lab;
    if (engine === undefined) return;
    if (timeJumpCount !== this.#timeJumpCount) {
      this.#timeJumpCount = timeJumpCount;
      this.#events = view.eventCount;
      return;
    }
    if (view.eventCount <= this.#events) return;
    const since = Math.max(this.#events, view.eventCount - TOLD);
    this.#events = view.eventCount;
    for (const { sequence, tick, kind, server, client, term, index, text } of engine.latest(since, TOLD)) {
      const event: KvraftEvent = { sequence, time: tick, kind, server, client, term, index, text };
      this.#fire('kvraft-event', Object.freeze(event));
    }
  }

  #tellViolations(): void {
    const { engine, view } = this.#lab;
    if (engine === undefined || view.violations === 0) return;
    if (view.violations <= this.#objections.size) return;
    for (const violation of engine.violations().map(violationOf)) {
      const key = `${violation.judge} ${violation.time} ${violation.text}`;
      if (this.#objections.has(key)) continue;
      this.#objections.add(key);
      this.#fire('kvraft-violation', violation);
    }
  }

  #fire(name: string, detail: unknown): void {
    this.#place.host.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }

  #changed(): void {
    const { load } = this.#lab;
    if (this.#running && load.kind === 'failed') {
      this.#running = false;
      // Report it later, because the run is still in use here.
      queueMicrotask(() => this.#place.fail({ code: 'stopped', message: load.detail, name: '' }));
      return;
    }
    this.#update();
  }

  // Rendering.

  #update(): void {
    if (this.#rendering || !this.#running) return;
    this.#rendering = true;
    queueMicrotask(() => {
      this.#rendering = false;
      if (this.#running) this.#render();
    });
  }

  #render(): void {
    const options = this.#options;
    if (options === undefined) return;
    const mount = this.#mount;
    this.#presenter.selection = this.#selection;
    const view = this.#views();
    this.#provider.setValue(this.#lab.t);
    render(this.#template({ ...options, view }, this.#lab.t), mount, { host: this });
    showPicture(mount, this.#picture, this.#lab);
    if (this.#picture !== undefined) this.#presenter.refill();
    const views = mount.querySelector<HTMLElement>('.views');
    for (const width of ['narrow', 'wide'] as const) {
      const rows = rowsOf(view, width).map(({ view, height }) => (view === 'form' ? 'auto' : `minmax(${LEAST}px, ${height}fr)`));
      views?.style.setProperty(`--rows-${width}`, rows.join(' '));
    }
    this.#presenter.fillViews();
    this.#lab.playback.invalidate();
  }

  #template({ view, hasView, controls }: FigureOptions, t: Translate): TemplateResult {
    const language = this.#language;
    return html`
      <div class="face" data-controls=${controls}>
        <div class="head" part="head">
          <strong class="title" part="title" data-testid="title">${this.#title()}</strong>
          ${hasView || this.#picture === undefined || controls === 'none' ? nothing : this.#panelsButton(t)} ${this.#link()}
        </div>
        ${this.#problems.length === 0 ? nothing : this.#notice()} ${this.#broken(t)}
        <div class="says" part="narrator">
          <kvraft-headline role="group" aria-label=${t('narrator.label')} .act=${this.#screen.act} @keydown=${this.#captionKey}></kvraft-headline>
        </div>
        <div class="hidden-text" role="status">${this.#announced}</div>
        <div class="stage"><div class="views ${this.#picture !== undefined && view.length === 1 ? 'alone' : ''}" part="stage">
          ${inRows(view).map((each) => this.#panel(each, view, t))}
          ${controls === 'full' ? this.#presenter.pastNotice() : nothing}
          ${controls === 'none' ? this.#stop(language) : nothing}
        </div><kvraft-labels></kvraft-labels></div>
        ${controls === 'full' && this.#options?.view.includes('ring') === true ? this.#actions(t) : nothing}
        ${controls === 'none' ? nothing : this.#bar(t)}
        <p class="moment" aria-hidden="true">${this.#moment(t)}</p>
      </div>
    `;
  }

  #panelsButton(t: Translate): TemplateResult {
    const toggle = (): void => {
      this.#hasAllPanels = !this.#hasAllPanels;
      this.#update();
    };
    return html`<button class="plain" data-testid="all-panels" aria-pressed=${this.#hasAllPanels} @click=${toggle}>${t('view.panels')}</button>`;
  }

  #title(): string {
    const { story } = this.#lab;
    const title = story === undefined ? '' : textIn(story.title, this.#language);
    return title === '' ? say(this.#language, 'run') : title;
  }

  /** For printing: the facts needed to open the same run again. */
  #moment(t: Translate): string {
    const { start, view } = this.#lab;
    return [t('title'), `${t('header.seed')} ${start.seed}`, timeText(view.now)].join(' · ');
  }

  #address(): string | undefined {
    const page = this.#place.page();
    if (page === '' || page === 'none') return undefined;
    const absolute = new URL(page, this.#place.host.ownerDocument.baseURI).href;
    return addressOf(this.#lab, absolute, this.#language);
  }

  /** The link to the current moment; the address is created when it is needed. */
  #link(): TemplateResult | typeof nothing {
    const page = this.#place.page();
    if (page === '' || page === 'none') return nothing;
    const aim = (event: Event): void => {
      const address = this.#address();
      if (address !== undefined) (event.currentTarget as HTMLAnchorElement).href = address;
    };
    return html`<a
      part="link"
      class="open"
      target="_blank"
      rel="noopener"
      href=${page}
      @pointerdown=${aim}
      @focus=${aim}
      @click=${aim}
      data-testid="open"
      ><span>${say(this.#language, 'open')}</span
      ><svg viewBox="0 0 16 16" aria-hidden="true"><path d="M6 3.5h6.5V10M12.5 3.5L4 12"></path></svg
    ></a>`;
  }

  #notice(): TemplateResult {
    const language = this.#language;
    return html`<div class="notice" role="alert" data-testid="notice" part="message">
      ${this.#problems.map(({ name, value, expected }) => {
        const shown = 40 < value.length ? `${value.slice(0, 39)}…` : value;
        return html`<p>
          ${say(language, 'attribute', { name, value: shown, expected: say(language, expected) })}
        </p>`;
      })}
      <p>${say(language, 'attribute.default')}</p>
    </div>`;
  }

  /** A warning that the cluster has bugs, so that nobody takes it for a correct one. */
  #broken(t: Translate): TemplateResult | typeof nothing {
    const { bugs } = this.#lab;
    if (bugs.length === 0) return nothing;
    return html`<p class="broken" data-testid="broken">
      ${t('broken.label', { bugs: bugs.join(t('list.comma')) })}
    </p>`;
  }

  #panel(view: KvraftView, all: readonly KvraftView[], t: Translate): TemplateResult {
    const place = sideBySide(all).indexOf(view);
    const side = place < 0 ? '' : place === 0 ? 'left' : 'right';
    const panel = (label: string, content: TemplateResult): TemplateResult =>
      html`<div class="panel ${view} ${side}" part=${view} role="group" aria-label=${label}>${content}</div>`;
    switch (view) {
      case 'ring':
        return panel(
          t('ring.label'),
          html`<div class="scene">
            <kvraft-ring .selection=${this.#selection} .acts=${this.#options?.controls === 'full'}></kvraft-ring>
            ${this.#corners(t)}
          </div>`,
        );
      case 'stores':
        return panel(t('tab.stores'), html`<p><b>${t('tab.stores')}</b> ${t('stores.about')}</p>${this.#screen.store.table()}`);
      case 'form':
        return html`<div class="form" part="form">${this.#screen.store.form()}</div>`;
      case 'log':
        return panel(
          t('logs.label'),
          html`<kvraft-logs .selection=${this.#selection}></kvraft-logs>`,
        );
      case 'inspector':
        return panel(
          t('inspect.label'),
          html`<kvraft-inspector
            class="scroll"
            tabindex="0"
            role="group"
            aria-label=${t('inspect.label')}
          ></kvraft-inspector>`,
        );
      case 'spacetime':
        return panel(
          t('tab.space-time'),
          html`<kvraft-spacetime
            .theme=${this.#scheme}
            .modest=${true}
          ></kvraft-spacetime>`,
        );
      case 'history':
        return panel(
          t('tab.history'),
          html`<kvraft-history
            .theme=${this.#scheme}
            .modest=${true}
          ></kvraft-history>`,
        );
      case 'console':
        return panel(
          t('console.label'),
          html`<kvraft-console></kvraft-console>`,
        );
      default:
        return view satisfies never;
    }
  }

  /** The choice of the key and the way to repair the cluster, in the corners of its picture. */
  #corners(t: Translate): TemplateResult | typeof nothing {
    const { view, loss } = this.#lab;
    if (this.#options?.controls !== 'full') return nothing;
    return html`${this.#screen.store.keyChoice()}
      <div class="corner end" ?hidden=${repair(view) === undefined && loss === 0}>
        <button data-testid="act-repair" @click=${() => this.#screen.act('repair')}>${t('step.repair')}</button>
      </div>`;
  }

  #actions(t: Translate): TemplateResult {
    const lab = this.#lab;
    const { director, act } = this.#screen;
    const has = (step: Step): boolean => isPossible(step, lab.view) && (step !== 'write' || !this.#views().includes('form'));
    const bar = { pending: director.pending, isLossy: 0 < lab.loss, has, isOff: () => false, act };
    return html`<div class="scene try" data-testid="try">${actionBar(bar, t)}</div>`;
  }

  #bar(t: Translate): TemplateResult {
    const label = t('view.controls');
    const pace = this.#screen.director.isPaced ? t('calm.auto') : undefined;
    const toggle = (): void => {
      this.#isBrief = !this.#isBrief;
      this.#update();
    };
    return html`<div class="bar" part="controls">
      <kvraft-transport ?brief=${this.#isBrief} .pace=${pace}>
        <kvraft-scrubber></kvraft-scrubber>
        <button class="plain" data-testid="level" ?hidden=${this.#isBrief} aria-pressed=${this.#presenter.level === 'expert'}
          title=${t('narrator.expert.label')} @click=${this.#switchLevel}>${t('narrator.expert')}</button>
      </kvraft-transport>
      <button class="plain" data-testid="all-controls" aria-expanded=${!this.#isBrief} aria-label=${label} title=${label} @click=${toggle}>⋯</button>
    </div>`;
  }

  async #switchLevel(): Promise<void> {
    this.#presenter.level = this.#presenter.level === 'expert' ? 'newcomer' : 'expert';
    await fetchNotation();
    this.#update();
  }

  /** Even a figure without controls has a button to stop its motion. */
  #stop(language: Language): TemplateResult {
    const { playing } = this;
    const label = say(language, playing ? 'pause' : 'play');
    const toggle = (): void => (playing ? this.pause() : this.play());
    return html`<button class="stop" aria-label=${label} title=${label} data-testid="play" @click=${toggle}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d=${playing ? 'M4 3h3v10h-3zM9 3h3v10h-3z' : 'M4 2.5v11l9 -5.5z'}></path>
      </svg>
    </button>`;
  }

  // The reader's controls.

  readonly #keys: ActionRuns = {
    ...timeActions(this.#lab),
    'next-message': (way) => {
      const ring = this.#mount.querySelector('kvraft-ring');
      if (ring instanceof KvraftRing) ring.nextMessage(way);
    },
    names: () => {
      const ring = this.#mount.querySelector('kvraft-ring');
      if (!(ring instanceof KvraftRing)) return;
      ring.names = !ring.names;
      this.#lab.playback.invalidate();
    },
    deselect: () => {
      this.#selection = undefined;
      this.#update();
    },
  };

  /** Keep typed keys from the surrounding page, which may have shortcuts of its own. */
  #key(event: KeyboardEvent): void {
    if (isTyping(event)) event.stopPropagation();
    if (event.key.startsWith('Page')) this.#captionKey(event);
    else if (this.#running) onPageKey(event, this.#place.host, this.#keys);
    // Space would also turn the slide around the figure.
    if (event.key === ' ' && event.defaultPrevented) event.stopPropagation();
  }

  /** The same keys turn the slides around a figure. So they go on to those beyond the last step, and arrows count only in the headline. */
  #captionKey(event: KeyboardEvent): void {
    const [{ back, next }, runs] = [this.#lab.captions.ways, { ...this.#screen.captionRuns }];
    if (!back) delete runs['previous-caption'];
    if (!next) delete runs['next-caption'];
    onPageKey(event, this.#place.host, runs);
    if (event.defaultPrevented) event.stopPropagation();
  }

  #print(): void {
    if (!this.#running) return;
    this.#lab.playback.pause();
    this.#render();
  }

  /** Stores the run for the next visit to this page. */
  #keep(): void {
    const options = this.#options;
    if (!this.#running || options === undefined || options.session === '') return;
    const moment = this.#lab.moment();
    if (moment === undefined) return;
    keepRun({ ...moment, address: signatureOf(options), playing: false }, keyOf(options));
  }

  /** Exports the visible diagram; if there is none, a temporary one. */
  async #svg(): Promise<string> {
    const shown = this.#mount.querySelector<KvraftSpacetime>('kvraft-spacetime');
    if (shown !== null) return shown.svg();
    await loadStage('space-time');
    const plot = document.createElement('kvraft-spacetime') as KvraftSpacetime;
    const stage = document.createElement('div');
    stage.className = 'offstage';
    plot.t = this.#lab.t;
    plot.theme = this.#scheme;
    stage.append(plot);
    this.#place.root.append(stage);
    try {
      await plot.updateComplete;
      plot.show(lookOf(this.#lab, { fraction: 0, realTime: 0, playing: false }));
      if (this.#engine().end() <= PICTURE) {
        plot.all();
        plot.show(lookOf(this.#lab, { fraction: 0, realTime: 0, playing: false }));
      }
      return plot.svg();
    } finally {
      stage.remove();
    }
  }
}

/** The least height that can show anything, in pixels. */
const LEAST = 120;
/** The most steps at once, and the latest time that can be reached. */
const STEPS = 100_000;
const SEEK_MAX = 3_600_000;

async function loadView(view: KvraftView): Promise<void> {
  if (view === 'spacetime') await loadStage('space-time');
  if (view === 'history') await loadStage('history');
}

/** Identifies a stored run: it is restored only for the same request. */
function signatureOf({ source, seed, servers }: FigureOptions): string {
  return JSON.stringify([source, seed ?? '', servers]);
}

function keyOf({ session }: FigureOptions): string {
  return `run.${location.pathname}#${session}`;
}
