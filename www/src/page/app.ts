import { ContextProvider } from '@lit/context';
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import type { ClusterView } from '../engine/frame.ts';
import type { KvraftOwnRaft } from '../own-raft/room.ts';
import { ClusterScreen } from '../screen/cluster-screen.ts';
import { reducedMotion } from '../screen/controls.ts';
import { addSimulatorPanels } from '../screen/simulator-panels.ts';
import { announcer, serverRows } from '../screen/templates.ts';
import { loadAnswers } from '../engine/answers.ts';
import { LabError } from '../engine/errors.ts';
import type { KvraftLesson } from '../lessons/lesson-panel.ts';
import type { Guide } from '../lessons/open-lesson.ts';
import { loadFirstTexts, timeText, translator, type TextKey, type Translate } from '../i18n/translate.ts';
import { preferredLanguage, type Language } from '../i18n/language.ts';
import { onPageKey, redirectStrayKey } from '../screen/keyboard.ts';
import { testOf, type LessonStep } from '../simulation/origin.ts';
import { SimulatedRun } from '../simulation/simulated-run.ts';
import { spaceAfterClick } from '../ui/space-key.ts';
import { bugName, fetchExhibits, storyId, type Exhibit } from '../simulation/bug-catalog.ts';
import { readOptions, type OptionProblem, type Theme } from '../simulation/url-options.ts';
import { paintInWorker } from '../cluster/painter-thread.ts';
import { textsContext } from '../ui/translated.ts';
import type { HistoryHost } from './history-host.ts';
import type { TestsHost } from './tests-host.ts';
import { changeEntry, coverIn, TESTS, withQuery, type Cover } from '../ui/room-address.ts';
import { appStyles } from './app.styles.ts';
import { pastStyles } from '../ui/past-notice.styles.ts';
import { printStyles } from './print.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { tokens } from '../ui/tokens.ts';
import { clusterPanel, type ClusterActions, type ClusterState } from '../cluster/cluster-panel.ts';
import { brokenBar, noteBar, FIND, noticeBar } from './header.ts';
import '../cluster/ring.ts';
import '../panels/scrubber.ts';
import { onSignal, type Found, type Selection } from '../ui/view-events.ts';
import type { PagePanel } from '../screen/panels.ts';
import type { Trouble } from '../ui/scenario-error.ts';
import { runLine, runCommand } from '../player/console.ts';
import type { PageState } from './page-state.ts';
import { Opener } from './opener.ts';
import { BesideHost } from './beside-host.ts';
import { DialogHost } from './dialog-host.ts';
import { LessonHost } from './lesson-host.ts';
import { FileDrop } from './file-drop.ts';
import { beginFirstLook, firstLookStyles } from './first-look.ts';
import { OwnRaftHost } from './own-raft-host.ts';
import { PageActions } from './page-actions.ts';
import { dialogActions, dialogs } from './dialogs.ts';
import { RunKeeper } from './keep-run.ts';
import type { FigureHost } from './figure-host.ts';
import { openingOf } from './opening.ts';
import { keepEntryOverReload } from './reloaded-entry.ts';
import { recalledLanguage, recalledLevel, recalledTheme } from './preferences.ts';
import type { ReplayOffer } from './replay-offer.ts';
import { historyEntry } from './screen-history.ts';
import { AddressBar } from './address-bar.ts';
import type { ShownPlace } from './shown-address.ts';
import { wayBack } from './way-back.ts';
import { startPage } from './startup.ts';
import { followedCall, wholePage, type Contents } from './layout/whole-page.ts';
import { layoutStyles } from '../ui/layout.styles.ts';
import { menuStyles } from '../ui/menu.styles.ts';
import { paneStyles } from '../ui/panes.styles.ts';
import { sceneStyles } from '../ui/scene.styles.ts';
import { PageLayout } from './layout/page-layout.ts';
import { hasChosenViews } from './layout/view-choices.ts';
import { stepsBar, topBar } from './layout/top-bar.ts';
import { topBarStyles } from './layout/top-bar.styles.ts';
import { withKey, type ActionRuns } from '../player/actions.ts';
import { nextTask } from '../engine/next-task.ts';

const PARTS = 3;

/**
 * The whole page. Everything is accessible through this element, nothing through global variables:
 *
 * - `ready`: resolves when the first run has begun (or loading has failed: see `loadState`)
 * - `run(line)`: executes a command, as if typed into the console
 * - `time`: the virtual time in ms · `playing`, `play()`, `pause()`, `step()`
 * - `seek(ms)`, `stepBack()`, `undo()`: back in time · `end`: the latest simulated time · `branch`
 * - `openScenario(text)`: plays a file or a link; resolves to the error, if any
 * - `view`: the cluster as last drawn · `seed`: the seed of this run · `hash`: the hash of the trace so far
 * - `frameTimes`: main-thread ms of the latest frames
 *
 * It fires `kvraft-language` and `kvraft-theme` (detail: the choice), so that the surrounding document can follow.
 */
export class KvraftApp extends LitElement implements PageState {
  static override properties = {
    language: { state: true },
    theme: { reflect: true },
    wide: { state: true },
    problems: { state: true },
    trouble: { state: true },
    cover: { reflect: true },
    selection: { state: true },
    allEvents: { state: true },
    searching: { state: true },
    found: { state: true },
    exhibits: { state: true },
    note: { state: true },
    guide: { state: true },
    guided: { reflect: true },
    own: { reflect: true, type: Boolean },
    names: { state: true },
    panelsLoaded: { state: true },
  };
  static override styles = [shared, tokens, pastStyles, appStyles, menuStyles, topBarStyles, sceneStyles, paneStyles, layoutStyles, firstLookStyles, printStyles];

  declare language: Language;
  declare theme: Theme;
  declare wide: boolean;
  declare problems: readonly OptionProblem[];
  declare trouble: Trouble | undefined;
  declare note: TextKey | undefined;
  declare cover: Cover | undefined;
  declare selection: Selection | undefined;
  declare allEvents: boolean;
  declare searching: boolean;
  declare guide: Guide | undefined;
  declare own: boolean;
  declare names: boolean;
  declare panelsLoaded: boolean;
  /** The search hits. */
  declare found: Found | null;
  /** The descriptions of the bugs; fetched when a run has one. */
  declare exhibits: ReadonlyMap<string, Exhibit>;
  /** The kind of the open guide, for styles. */
  declare guided: Guide['kind'] | undefined;

  readonly ready: Promise<void>;

  readonly #provider = new ContextProvider(this, { context: textsContext });
  readonly #run = new SimulatedRun();
  readonly #screen: ClusterScreen<SimulatedRun> = new ClusterScreen(this, this.#run);
  readonly #opener = new Opener(this, this.#run);
  readonly #keeper = new RunKeeper(this, this.#run, this.#opener.history);
  readonly #dialogs = new DialogHost(this);
  readonly #beside = new BesideHost(this);
  readonly #ownRaft = new OwnRaftHost(this, this.#run, this.#opener);
  readonly #drop = new FileDrop(this, (files, items) => void this.#ownRaft.drop(files, items));
  readonly #lessons = new LessonHost(this, this.#run, this.#opener, () => void this.#dialogs.open('learn'));
  readonly #actions = new PageActions(this, this.#screen, this.#opener, this.#dialogs, this.#lessons);
  readonly #dialogActions = dialogActions({
    page: this,
    screen: this.#screen,
    opener: this.#opener,
    lessons: this.#lessons,
    beside: this.#beside,
    layout: () => this.#layout,
  });
  readonly #layout: PageLayout;
  readonly #address = new AddressBar(this, this.#screen, () => this.#place());
  #editor: FigureHost | undefined;
  #offer: ReplayOffer | undefined;
  #history: HistoryHost | undefined;
  #tests: TestsHost | undefined;
  /** Removes all event listeners outside the element. */
  #connected = new AbortController();
  /** The bugs whose names were last requested. */
  #named = '';
  readonly #texts: Promise<unknown>;
  /** How many of the page's parts are rendered: the header, the main part, and the dialogs. */
  #parts = 0;

  constructor() {
    super();
    const opening = openingOf({
      search: location.search,
      hash: location.hash,
      kept: this.#opener.history.keptAtStart(readOptions(location.search).options.challenge),
      hasPanels: hasChosenViews(),
      prefersReducedMotion: reducedMotion.matches,
    });
    const { options, problems } = opening;
    this.language = options.lang ?? recalledLanguage() ?? preferredLanguage(navigator.languages);
    this.theme = options.theme ?? recalledTheme() ?? 'auto';
    this.wide = false;
    this.problems = problems;
    this.trouble = undefined;
    this.cover = undefined;
    this.selection = undefined;
    this.allEvents = false;
    this.searching = false;
    this.found = null;
    this.exhibits = new Map();
    this.note = opening.lacksRun ? 'note.no-link' : undefined;
    this.guide = undefined;
    this.guided = undefined;
    this.names = false;
    this.panelsLoaded = false;
    this.#layout = new PageLayout(this, this.#screen, {
      beside: (bug) => void this.#beside.openOrTell(bug),
      lesson: (id) => void this.#lessons.open('lesson', id, true),
      history: this.#opener.history,
    });
    this.#texts = loadFirstTexts(this.language);
    if (recalledLevel() === 'expert') this.#actions.speakTo('expert');
    if (new URLSearchParams(location.search).has('speed')) this.#run.playback.speed = options.speed;
    addSimulatorPanels(this.#screen, this);
    this.#screen.eachFrame.push(({ events, action }) => (events || action) && this.guide?.kind === 'challenge' && this.guide.look());
    onSignal(this, 'lab-widen', () => (this.wide = !this.wide));
    onSignal(this, 'lab-tests', (hash) => void this.openTests(hash));
    onSignal(this, 'lab-found', (found) => (this.found = found));
    this.ready = startPage(opening, { page: this, run: this.#run, opener: this.#opener, lessons: this.#lessons, layout: this.#layout });
    if (opening.source.kind === 'introduction' && opening.isBare) {
      const end = beginFirstLook(this);
      void this.ready.then(() => this.#screen.eachFrame.push(() => this.#run.isIntroduction || end()));
    }
    if (historyEntry().isDraft) void this.makeFigure();
    const { beside, at } = options;
    if (beside !== undefined) void this.ready.then(() => this.#beside.openOrTell(beside, at));
  }

  get time(): number {
    return this.#run.engine?.now() ?? 0;
  }
  get playing(): boolean {
    return this.#run.playback.playing;
  }
  get view(): ClusterView {
    return this.#run.view;
  }
  get seed(): string {
    return this.#run.start.seed;
  }
  get hash(): string {
    return this.#run.engine?.hash() ?? '';
  }
  get loadState(): 'loading' | 'ready' | 'failed' {
    return this.#run.load.kind;
  }
  get frameTimes(): readonly number[] {
    return this.#run.playback.frameTimes;
  }
  get end(): number {
    return this.#run.engine?.end() ?? 0;
  }
  get stage(): PageState['stage'] {
    return this.#layout.shown.stage;
  }
  get branch(): number {
    return this.#run.engine?.branch() ?? 0;
  }
  run(line: string): void {
    void runLine(this.#run, line);
  }
  play(): void {
    this.#run.playback.play();
  }
  pause(): void {
    this.#run.playback.pause();
  }
  step(): boolean {
    return this.#run.playback.step();
  }
  seek(tick: number): void {
    this.#run.travel.jumpTo(tick);
  }
  stepBack(): void {
    this.#run.travel.stepBack();
  }
  undo(): void {
    void runCommand(this.#run, { kind: 'undo' });
  }
  openScenario(brought: string | Blob, name = '', tell = true): Promise<LabError | undefined> {
    return this.#opener.open(brought, name, tell);
  }

  openOwnRaft(file?: File): Promise<void> {
    return file === undefined ? this.#ownRaft.openPlace(false) : this.#ownRaft.open([file]);
  }

  async openHistory(file: Blob, name: string): Promise<void> {
    await (await this.#fetchHistory()).open(file, name);
  }

  async #fetchHistory(): Promise<HistoryHost> {
    const { HistoryHost } = await import('./history-host.ts');
    return (this.#history ??= new HistoryHost(this, this.#run, this.#uncover));
  }

  readonly #uncover = (): void => {
    this.#ownRaft.hide();
    this.#beside.close();
  };

  async openTests(hash = TESTS): Promise<void> {
    (await this.#fetchTests())?.open(hash);
  }

  /** The page has a note for a part that cannot be fetched. */
  async #fetchTests(): Promise<TestsHost | undefined> {
    const part = await import('./tests-host.ts').catch(() => undefined);
    const needs = { page: this, run: this.#run, opener: this.#opener, lessons: this.#lessons, uncover: this.#uncover };
    return part && (this.#tests ??= new part.TestsHost(needs));
  }

  /** Once it is fetched, the host follows the address itself. The page has a note for a part that cannot be fetched. */
  readonly #followHistory = (): void => {
    const cover = coverIn(location.hash);
    if (cover === undefined) return;
    // The address bar is about to remove the run from the query of a URL that was typed or received.
    if (cover === 'tests' && history.state === null) changeEntry('replaceState', null, withQuery(location));
    // Otherwise the address bar would replace the fragment meanwhile.
    this.cover = cover;
    const fetched = cover === 'tests' ? this.#fetchTests() : this.#fetchHistory().catch(() => undefined);
    void fetched.then((host) => host ?? (this.cover = undefined));
  };

  get isCovered(): boolean {
    return this.own || this.cover !== undefined;
  }

  openBuild(): Promise<void> {
    return this.#ownRaft.openPlace(true);
  }

  async followWrite(): Promise<void> {
    await this.ready;
    if (this.own) this.#ownRaft.back();
    this.#history?.leave();
    this.#tests?.leave();
    const leaves = this.#run.title !== '' || this.#run.guide !== undefined;
    if (leaves) await this.#opener.leaveScenario();
    if (this.#run.clients === 0) this.#run.open.restart({ servers: this.#run.start.servers, clients: 2 });
    await this.#layout.follower.begin('append', leaves);
  }

  async makeFigure(): Promise<void> {
    const [{ FigureHost }] = await Promise.all([import('./figure-host.ts'), this.ready, loadAnswers().catch(() => undefined)]);
    (this.#editor ??= new FigureHost(this, this.#screen, this.#dialogs)).open();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#connected = new AbortController();
    const { signal } = this.#connected;
    const page = this.ownerDocument;
    page.addEventListener('keydown', this.#onKey, { signal });
    spaceAfterClick(page, () => this.#spaceRun(), signal);
    this.addEventListener('keydown', redirectStrayKey, { signal, capture: true });
    window.addEventListener('hashchange', this.#ownRaft.followAddress, { signal });
    window.addEventListener('popstate', this.#ownRaft.followHistory, { signal });
    window.addEventListener('popstate', this.#followHistory, { signal });
    this.#followHistory();
    window.addEventListener('beforeprint', this.#onPrint, { signal });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#connected.abort();
    this.#run.playback.pause();
  }

  /**
   * Renders nothing before the texts are loaded, so that no other language flashes up. Then it adds one part in each
   * task, because all at once would block a phone for 300 ms.
   */
  protected override async scheduleUpdate(): Promise<void> {
    if (this.#parts < PARTS) {
      await this.#texts;
      await nextTask();
      this.#parts++;
    }
    super.scheduleUpdate();
    if (this.#parts < PARTS) this.requestUpdate();
  }

  /** The first update is complete when all parts are there. */
  protected override async getUpdateComplete(): Promise<boolean> {
    while (this.#parts < PARTS) await super.getUpdateComplete();
    return super.getUpdateComplete();
  }

  override render(): TemplateResult {
    const run = this.#run;
    const { t } = run;
    const isLesson = !this.#layout.isShown;
    const title = this.#layout.titleOfSteps;
    const cover = this.cover && { history: this.#history, tests: this.#tests }[this.cover];
    const bugs = run.faults.map((bug) => bugName(bug, this.exhibits, this.language));
    const ofTest = title === undefined ? this.#tests?.strip(bugs) : undefined;
    return html`
      ${this.cover ? cover?.bar(this.#actions.header) : title === undefined ? this.#header(t) : stepsBar(title, this.#leaveSteps, this.#actions.header, t)}
      <div class="strips">
        ${noticeBar(this.problems, this.trouble, this.#actions.dismissNotice, this.language, t)}
        ${this.isCovered ? nothing : [title === undefined ? wayBack(run, this.#openLesson) : nothing, this.#offer?.render(title !== undefined), this.#keeper.render()]}
        ${noteBar(this.note, () => (this.note = undefined), t)} ${this.#history?.notice()}
        ${isLesson || this.isCovered ? nothing : (ofTest ?? brokenBar(bugs, this.#actions.mendBugs, this.#trigger(), t))}
      </div>
      ${announcer}
      <main>${this.#parts < 2 ? nothing : isLesson ? this.#lessons.render(t) : this.#layout.isSlide ? this.#layout.slide?.render() : this.#layout.follower.isFollowing ? followedCall(this.#layout) : wholePage(this, this.#layout, this.#contents(t))}</main>
      ${cover?.render()}
      ${this.#parts < PARTS ? nothing : this.#above(t)}
    `;
  }

  /** All that opens above the page. */
  #above(t: Translate): TemplateResult {
    return html`
      ${this.#editor?.render()}
      <kvraft-help></kvraft-help>
      <kvraft-palette .host=${this.#actions.palette}></kvraft-palette>
      ${dialogs(this, this.#run, this.#dialogActions, this.#dialogs.onToggle, t)}
      ${this.#ownRaft.render()}
      ${this.#drop.hovers ? html`<div class="drop" aria-hidden="true">${t('story.drop-here')}</div>` : nothing}
    `;
  }

  /** Opens the scenario whose actions make the run's newest bug show; undefined in a scenario. */
  #trigger(): (() => void) | undefined {
    const bug = this.#run.faults.at(-1);
    if (bug === undefined || this.#run.story !== undefined) return undefined;
    return () => void this.#opener.openScenario(storyId(bug), true);
  }

  readonly #openLesson = ({ id, step }: LessonStep): void => void this.#lessons.openAt('lesson', id, step, true);

  readonly #leaveSteps = (): void => {
    if (this.#layout.follower.isFollowing) this.#layout.follower.leave();
    else this.#opener.closeSlides();
  };

  #header(t: Translate): TemplateResult | undefined {
    const { place } = this.#ownRaft;
    if (place === 'embedded') return undefined;
    const { language, theme, names } = this;
    const state = { ...this.#run.start, language, theme, names, isExpert: this.#run.narrator.level === 'expert' };
    return topBar({ ...state, place, leave: this.own ? this.#ownRaft.back : undefined }, this.#layout, this.#actions.header, t);
  }

  #contents(t: Translate): Contents {
    return {
      panels: this.#panels(t),
      guide: this.#lessons.render(t),
      cluster: clusterPanel(this.#clusterState(), this.#clusterActions, t),
      caption: html`<p class="figure-caption" data-testid="figure-caption">
        ${this.#run.narrator.latest()} <span>${this.#figure(t)}</span>
      </p>`,
    };
  }

  #panels(t: Translate): Contents['panels'] {
    const { theme, wide, selection } = this;
    const loaded = (view: TemplateResult): TemplateResult | typeof nothing => (this.panelsLoaded ? view : nothing);
    const hasStore = 0 < this.#run.clients;
    const search = html`<kvraft-search .level=${this.#run.narrator.level} .all=${this.allEvents} .host=${this.#actions.searchHost}></kvraft-search>`;
    return {
      logs: {
        view: loaded(serverRows(this.#screen.player, { selection, parts: hasStore ? ['log', 'stores'] : ['log'], opens: true, hasRing: true })),
        beside: this.#run.story?.logs
          ? html`<button popovertarget="election">${t('calm.election')}</button>`
          : html`<span class="about">${t('calm.logs.about')}</span>`,
      },
      'so-far': { view: html`<kvraft-so-far></kvraft-so-far>`, beside: this.#promises(t) },
      inspect: {
        view: loaded(html`<kvraft-inspector class="scroll more" tabindex="0" role="group" aria-label=${t('inspect.label')} opens ?closable=${!this.#layout.choices.has('inspect')}></kvraft-inspector>`),
      },
      'space-time': { view: html`<kvraft-spacetime .theme=${theme} .wide=${wide} .found=${this.found}></kvraft-spacetime>` },
      history: { view: html`<kvraft-history .theme=${theme} .wide=${wide}></kvraft-history>` },
      events: { view: html`${this.searching ? search : nothing} ${loaded(html`<kvraft-events></kvraft-events>`)}`, beside: this.#eventTools(t) },
      console: { view: loaded(html`<kvraft-console></kvraft-console>`) },
      judges: { view: loaded(html`<kvraft-judges class="more" .act=${this.#actions.judges} .hasGivenLogs=${!!this.#run.story?.logs}></kvraft-judges>`) },
    };
  }

  /** Whether all promises hold; the button shows their judges. */
  #promises(t: Translate): TemplateResult {
    const { properties: { all, broken }, shown } = this.#layout;
    return html`<button class="plain promises ${broken === 0 ? '' : 'alarm'}" data-testid="promises" aria-expanded=${shown.has('judges')}
      ?hidden=${all === 0} @click=${() => (shown.isTabbed && !shown.has('judges') ? shown.call('judges') : shown.toggle('judges'))}>
      ${broken === 0 ? t(this.#run.story?.logs ? 'calm.promises.given' : 'calm.promises', { all }) : t('calm.promises.broken', { broken, all })}
    </button>`;
  }

  #eventTools(t: Translate): TemplateResult {
    return html`<button
      class="plain find"
      data-testid="search-events"
      aria-pressed=${this.searching}
      aria-label=${t('events.search')}
      title=${withKey(t('events.search'), 'search')}
      @click=${() => void this.#actions.search(!this.searching)}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${FIND}></path></svg>
    </button>
    <button
      class="plain find"
      data-testid="statistics"
      popovertarget="statistics"
      aria-label=${t('events.statistics')}
      title=${t('events.statistics')}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M2 14V9h3v5zM6.5 14V2h3v12zM11 14V6h3v8z"></path></svg>
    </button>
    <label class="all" title=${t('events.all.label')}>
      <input
        type="checkbox"
        .checked=${this.allEvents}
        @change=${(event: Event) => this.#actions.showAllEvents((event.target as HTMLInputElement).checked)}
      />${t('events.all')}
    </label>`;
  }

  /** The caption of a printed figure, with the facts needed to open the same run again. */
  #figure(t: Translate): string {
    const { start, view } = this.#run;
    const facts = [this.#run.title, t('title'), `${t('header.seed')} ${start.seed}`, timeText(view.now)];
    return facts.filter((fact) => fact !== '').join(' · ');
  }

  /** Pause, so that the picture and its caption show the same moment. */
  readonly #onPrint = (): void => {
    this.pause();
    this.requestUpdate();
    this.performUpdate();
    this.#screen.find('kvraft-ring')?.rest();
  };

  choose(panel: PagePanel | 'stores'): void {
    this.#layout.shown.open(panel === 'stores' ? 'logs' : panel);
  }

  /** Fetches the names of the run's bugs once for each set of them. Until then, their ids are shown. */
  protected override willUpdate(): void {
    const t = (this.#run.t = translator(this.language));
    // These screens show other runs, whose servers have the usual names.
    this.#provider.setValue(this.isCovered || this.#beside.shown ? t : this.#run.t);
    void this.#lessons.follow();
    if (this.#run.draft && !this.#editor) void this.makeFigure();
    if (!this.#tests && testOf(this.#run.origin)) void this.#fetchTests();
    if (0 < this.#opener.history.asides.length && !this.#offer) void this.#fetchOffer();
    this.guided = this.guide?.kind;
    const bugs = this.#run.bugs.join(' ');
    if (bugs === this.#named) return;
    this.#named = bugs;
    if (bugs !== '') void fetchExhibits().then((exhibits) => (this.exhibits = exhibits));
  }

  async #fetchOffer(): Promise<void> {
    // The page has a note for a part that cannot be fetched.
    const part = await import('./replay-offer.ts').catch(() => undefined);
    if (part === undefined || this.#offer !== undefined) return;
    this.#offer = new part.ReplayOffer(this, this.#run, this.#opener.history);
    this.requestUpdate();
  }

  #clusterState(): ClusterState {
    const { load } = this.#run;
    return {
      load,
      selection: this.selection,
      names: this.names,
      offersInspector: !this.#layout.shown.has('inspect'),
      allows: this.guide?.kind === 'challenge' ? this.guide.allows : undefined,
    };
  }

  readonly #clusterActions: ClusterActions = {
    // Browsers remember a failed import, and a crashed core may not start again, so reload. The run is restored.
    retry: () => location.reload(),
    paintInWorker,
  };

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('language')) {
      this.dispatchEvent(
        new CustomEvent('kvraft-language', { detail: this.language, bubbles: true }),
      );
    }
    if (changed.has('theme')) {
      this.dispatchEvent(new CustomEvent('kvraft-theme', { detail: this.theme, bubbles: true }));
    }
    this.#address.follow();
    if (this.#run.load.kind === 'ready') this.#run.playback.invalidate();
  }

  #place(): ShownPlace {
    const { captions } = this.#run;
    const { caption, isSlide } = this.#layout;
    const isWholePage = 0 < captions.list.length && !captions.isPresented;
    const inRun = { caption, isSlide, isWholePage, step: this.#lessons.step };
    return { ...inRun, beside: this.#beside.shown, isInRoom: this.isCovered, hasNoRun: this.cover === 'tests', lang: this.language, theme: this.theme };
  }

  /** What Space does; undefined where it is not the page's key. */
  #spaceRun(): (() => void) | undefined {
    if (this.isCovered) return undefined;
    // Playing would end following.
    if (this.#layout.follower.isFollowing) return () => this.#actions.run('next-caption');
    return this.guided === 'lesson' ? () => this.shownActions().play?.(1) : () => this.#actions.run('play');
  }

  readonly #alwaysActions: ActionRuns = { palette: () => this.#actions.run('palette'), help: () => this.#actions.run('help') };

  shownActions(): ActionRuns {
    if (this.cover) return this.#alwaysActions;
    if (!this.own && this.guided !== 'lesson') return this.#screen.actions;
    const shown = this.renderRoot.querySelector<KvraftOwnRaft | KvraftLesson>(this.own ? 'kvraft-own-raft' : 'kvraft-lesson');
    return { ...this.#alwaysActions, ...shown?.actions };
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (this.#dialogs.isModalOpen) return;
    if (!this.isCovered && this.guided !== 'lesson') return onPageKey(event, this, this.#screen.actions, this.#actions.run);
    // The reader's own Raft has its own keys. A lesson has none while a dialog covers it.
    const isInLesson = !this.own && this.renderRoot.querySelector(':popover-open') === null;
    onPageKey(event, this, isInLesson ? this.shownActions() : this.#alwaysActions);
  };
}

keepEntryOverReload();
customElements.define('kvraft-app', KvraftApp);
