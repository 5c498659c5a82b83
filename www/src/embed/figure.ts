/** The element's attributes and methods on a player. Fetched when the first figure of a page comes near the window. */
import type { KvraftSpacetime } from '../diagrams/spacetime.ts';
import { factsOf } from '../screen/panels.ts';
import { fill } from '../ui/fill.ts';
import { loadedAnswers } from '../engine/answers.ts';
import { prepareFor } from '../engine/playable.ts';
import { loadCore, type EngineReader } from '../engine/engine.ts';
import { toLabError, mistake } from '../engine/errors.ts';
import { leaderOf } from '../engine/frame.ts';
import '../i18n/english.ts';
import type { Language } from '../i18n/language.ts';
import { loadLanguage, translator } from '../i18n/translate.ts';
import { reducedMotion } from '../screen/controls.ts';
import { onPageKey } from '../screen/keyboard.ts';
import { lookOf } from '../screen/simulator-panels.ts';
import { linkAddress, placeToShare } from '../simulation/run-address.ts';
import { fileOf } from '../simulation/run-file.ts';
import type { RunRecord } from '../simulation/run-record.ts';
import { readScenariosFrom } from '../simulation/scenario-files.ts';
import { fetchReader, wantedRun } from '../simulation/wanted-run.ts';
import { currentStage, hasClerkRows } from '../slides/step-views.ts';
import { hasCtrl } from '../ui/command-key.ts';
import { pastStyles } from '../ui/past-notice.styles.ts';
import { sceneStyles } from '../ui/scene.styles.ts';
import { spaceAfterClick } from '../ui/space-key.ts';
import { stateOf, outcomeOf, answerTo, verdictOf, traceOf } from './api-results.ts';
import type { KvraftState, KvraftOutcome, KvraftResult, KvraftVerdict, KvraftExport, KvraftView } from './api.ts';
import { wantedBy, type FigureOptions, type Problem } from './attributes.ts';
import { blocks } from './blocks.ts';
import { decisiveStep } from './decisive-step.ts';
import type { Failure } from './failure-texts.ts';
import { eventsOf } from './figure-events.ts';
import { adoptStyles } from './figure-frame.ts';
import type { FigurePlace } from './figure-place.ts';
import { FigureView } from './figure-view.ts';
import { embedStyles } from './figure.styles.ts';
import { KeptSession } from './kept-session.ts';
import { addPrintedPicture, printing, removePrintedPicture } from './printed-picture.ts';
import { failureOf, inBlock, readScenario, readSource } from './scenario-source.ts';
import { typedLogs } from './typed-logs.ts';
import { keepUsedKeys } from './used-keys.ts';

/** The most steps at once, and the latest time that can be reached. */
const STEPS = 100_000;
const SEEK_MAX = 3_600_000;
/** The virtual ms for which a figure with a form waits for its first leader. */
const ELECTION_MAX = 5000;
/** The span of an exported diagram that is not visible, in virtual ms. */
const PICTURE = 3000;
/** Real ms from an action until the run of a `session` is kept. */
const KEEP_DELAY = 500;

/** Kept, because even a repeated import takes a task, for which printing does not wait. */
const languages: Partial<Record<Language, Promise<void>>> = {};

export class Figure {
  readonly #place: FigurePlace;
  readonly #view = new FigureView();
  readonly #run = this.#view.screen.run;
  readonly #listening = new AbortController();
  #session: KeptSession | undefined;
  #keeps: ReturnType<typeof setTimeout> | undefined;
  #running = false;
  /** Whether the run should play when it is visible. */
  #eager = false;
  #seen = true;
  /** Whether the author, the reader or a script has chosen the moment that is shown. */
  #isMomentChosen = false;
  /** Returns to the moment that was shown before printing. */
  #afterPrint: (() => void) | undefined;
  /** The attributes that do not fit the typed logs. */
  #aboutLogs: readonly Problem[] = [];
  /** The end of the recording that the figure plays, if it plays one. */
  #end: number | undefined;

  constructor(place: FigurePlace) {
    this.#place = place;
    const [{ host, root, page }, { screen }, { signal }] = [place, this.#view, this.#listening];
    place.mount.append(Object.assign(this.#view, { className: 'mount', page }));
    adoptStyles(host, [pastStyles, sceneStyles, embedStyles]);
    readScenariosFrom((name) => readScenario(place.parts, name));
    const fireEvents = eventsOf(this.#run, host);
    screen.eachFrame.push(() => this.#running && fireEvents());
    screen.eachFrame.push(() => this.#running && this.#view.challenge?.look());
    screen.eachFrame.push(({ action }) => {
      if (action && this.#session !== undefined) this.#keeps ??= setTimeout(() => this.#keep(), KEEP_DELAY);
    });
    // A figure that has only been scrolled to must not interrupt the text around it.
    screen.speaks = () => this.playing || host.matches(':focus-within');
    screen.ownActions = { ...screen.ownActions, reset: () => this.reset(), names: () => this.#toggleNames() };
    this.#run.pace.stopsAtParts = false;
    this.#run.open.ondiffer = () => (this.#view.note = 'note.differs');
    this.#run.playback.onchange = () => this.#changed();
    keepUsedKeys(root);
    this.#view.addEventListener('keydown', (event) => this.#key(event));
    spaceAfterClick(root, () => () => this.#run.playback.toggle(), signal);
    printing.addEventListener('beforeprint', () => this.#print(), { signal });
    window.addEventListener('afterprint', () => this.#endPrint(), { signal });
    root.addEventListener('click', () => (this.#isMomentChosen = true), { signal, capture: true });
    window.addEventListener('pagehide', () => this.#keep(), { signal });
  }

  /** Starts the requested run; resolves to the failure, or to undefined. */
  async open(
    options: FigureOptions,
    language: Language,
    scheme: 'light' | 'dark',
    problems: readonly Problem[],
  ): Promise<Failure | undefined> {
    const run = this.#run;
    this.#keep();
    this.#running = false;
    run.playback.pause();
    this.#view.scheme = scheme;
    this.#view.challenge?.close();
    this.#view.challenge = undefined;
    const { source, servers, clients, seed, revision } = options;
    let failure: Failure | undefined;
    let opened: RunRecord | 'restored' | undefined;
    // The rows must be there first.
    let station: FigureOptions['follow'];
    run.open.onstation = (wish) => (station = wish);
    if (source.kind !== 'own' && source.kind !== 'name') fetchReader().catch(() => undefined);
    const begin = async (): Promise<boolean> => {
      try {
        languages[language] ??= loadLanguage(language);
        await Promise.all([languages[language], ...options.view.map((view) => loadView(view, this.#view))]);
        run.t = translator(language);
        this.setSpeed(options.speed);
        if (source.kind === 'challenge') {
          const { FigureChallenge } = await import('./figure-challenge.ts');
          const challenge = (this.#view.challenge = await FigureChallenge.open(run, source.text, this.#place));
          opened = await this.#begin(options, challenge.record);
          challenge.look();
          return true;
        }
        const read = await readSource(source);
        await prepareFor(
          typeof read.file === 'object' ? run.open.core.recognize(read.file.text).text : (read.file ?? ''),
        );
        const answers = options.isTyped ? loadedAnswers() : undefined;
        const typed = answers && typeof read.file === 'string' ? typedLogs(read.file, options, answers) : undefined;
        this.#aboutLogs = typed?.problems ?? [];
        opened = await this.#begin(
          options,
          (await wantedRun(run, wantedBy(options, { ...read, file: typed?.file ?? read.file }))).record,
        );
      } catch (error) {
        const block = source.kind === 'url' ? undefined : blocks.get(this.#place.host);
        const isTyped = options.isTyped || source.kind === 'story';
        failure = { ...(await failureOf(block ? inBlock(toLabError(error), block) : error, source)), isTyped };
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
    await run.open.first({ servers, clients, revision }, seed, begin);
    if (run.load.kind === 'failed') return { code: 'load', message: run.load.detail, name: '' };
    if (failure !== undefined) return failure;
    this.setUntil(options.until);
    const { at, slide } = (typeof opened === 'object' && opened.place) || {};
    if (opened !== 'restored' && at === undefined && slide === undefined) this.#getReady(options);
    run.captions.isPresented ||= run.captions.list.some(({ tick }) => tick === at);
    const hasStation = typeof station === 'object' && 1 < station.station;
    this.#isMomentChosen = opened === 'restored' || at !== undefined || slide !== undefined || hasStation;
    fill(this.#view, { options, selection: undefined, left: undefined, leftSlide: undefined });
    this.complain(problems);
    this.#view.screen.player.choose(run.key);
    if (station !== undefined && options.view.includes('server')) await this.follow(station);
    this.#view.openedAt = run.jumps;
    this.#running = true;
    this.#eager = options.autoplay && !reducedMotion.matches;
    this.#view.renderNow();
    return undefined;
  }

  /** Opens the run of the `session`, or else the figure's own. */
  async #begin(options: FigureOptions, own: RunRecord): Promise<RunRecord | 'restored'> {
    const { open } = this.#run;
    const [recording] = own.branches ?? [];
    this.#end = recording?.until;
    open.restartsWith = recording && { ...own, place: {}, hash: undefined };
    this.#view.note = undefined;
    this.#session = options.session === '' ? undefined : new KeptSession(this.#run, options);
    const restored = await this.#session?.restore(own);
    if (restored === 'restored') return restored;
    if (restored === 'failed') this.#view.note = 'note.not-restored';
    await open.record(own);
    // The rows of a story show its Clerks from the start.
    if (hasClerkRows(currentStage(this.#run))) await this.#view.loadServer();
    return own;
  }

  /** With a form and without a scenario, the figure begins once it has a leader, so that the first Put succeeds at once. */
  #getReady(options = this.#view.options): void {
    const run = this.#run;
    if (options?.view.includes('form') !== true || run.story !== undefined || this.#end !== undefined) return;
    const end = Math.min(ELECTION_MAX, run.travel.pausesAt ?? Infinity);
    run.travel.moved((engine) => {
      const isReady = (view = engine.view()): boolean =>
        leaderOf(view) !== undefined && view.servers.every(({ commitIndex }) => 0 < commitIndex);
      while (!isReady() && engine.now() < end) engine.seek(Math.min(end, engine.now() + 10));
    });
  }

  /** Shows nothing, because a message takes the figure's place. */
  clear(): void {
    this.#running = false;
    this.#run.playback.pause();
    this.#view.options = undefined;
    this.#view.renderNow();
  }

  /** Frees the run and all event listeners. */
  free(): void {
    this.#keep();
    this.clear();
    this.#listening.abort();
    this.#view.challenge?.close();
    this.#run.close();
    this.#view.remove();
  }

  show(options: FigureOptions, language: Language, scheme: 'light' | 'dark'): void {
    this.#view.scheme = scheme;
    if (this.#running) this.#view.options = options;
    void Promise.all([loadLanguage(language), ...options.view.map((view) => loadView(view, this.#view))]).then(() => {
      this.#run.t = translator(language);
      return this.#view.requestUpdate();
    });
  }

  complain(problems: readonly Problem[]): void {
    this.#view.problems = [...problems, ...this.#aboutLogs];
  }

  setSpeed(speed: number | undefined): void {
    this.#run.playback.speed = speed;
  }

  setUntil(until: number | undefined): void {
    this.#run.travel.pausesAt = until ?? this.#end;
  }

  goToSlide(slide: number): void {
    this.keepMoment();
    this.#run.captions.isPresented = true;
    this.#run.captions.go(slide - 1);
  }

  /** Without a wish, following ends. */
  async follow(wish: FigureOptions['follow']): Promise<void> {
    const rows = await this.#view.loadServer().catch(() => undefined);
    if (rows === undefined) return;
    if (wish === undefined) return rows.stop();
    if (!rows.resume(wish)) this.#view.note = 'note.no-call';
  }

  /** Shows the key of the attribute `watch`. */
  chooseKey(): void {
    this.#view.screen.player.choose(this.#view.options?.watch);
  }

  /** The figure is visible: continue playing. */
  resume(): void {
    this.#seen = true;
    if (this.#running && this.#eager) this.#run.playback.play();
    this.#eager = false;
  }

  /** The figure is not visible: pause until it is. */
  suspend(): void {
    this.#seen = false;
    const { playback } = this.#run;
    if (!playback.playing) return;
    this.#eager = true;
    playback.pause();
  }

  get time(): number {
    return this.#run.view.now;
  }
  get playing(): boolean {
    return this.#run.playback.playing;
  }

  state(): KvraftState | undefined {
    return stateOf(this.#run);
  }

  /** A script has used the figure, which therefore prints the moment that it shows. */
  keepMoment(): void {
    this.#isMomentChosen = true;
  }

  play(): void {
    if (this.#seen) this.#run.playback.play();
    else this.#eager = true;
  }

  pause(): void {
    this.#eager = false;
    this.#run.playback.pause();
  }

  step(n: number): void {
    this.pause();
    const run = this.#run;
    const times = Number.isFinite(n) ? Math.min(STEPS, Math.abs(Math.trunc(n))) : 0;
    run.travel.moved((engine) => {
      for (let i = 0; i < times; i++) if (!(n < 0 ? engine.stepBack() : engine.step())) break;
    });
  }

  async seek(time: number): Promise<void> {
    this.pause();
    const tick = Number.isFinite(time) ? Math.round(time) : 0;
    await this.#run.showMoment(Math.max(0, Math.min(SEEK_MAX, tick)));
    this.#view.requestUpdate();
  }

  reset(): void {
    this.#view.selection = undefined;
    this.#run.restart();
    this.setUntil(this.#view.options?.until);
    this.#getReady();
    this.chooseKey();
    this.#view.openedAt = this.#run.jumps;
    this.#view.requestUpdate();
  }

  act(line: string): KvraftOutcome {
    return outcomeOf(this.#run, line);
  }

  submit(command: string): Promise<KvraftResult> {
    return answerTo(this.#run, command);
  }

  check(): KvraftVerdict {
    return verdictOf(this.#engine(), this.#run.story !== undefined);
  }

  async export(kind: KvraftExport): Promise<string> {
    const engine = this.#engine();
    switch (kind) {
      case 'json':
        return fileOf(this.#run, placeToShare(this.#run));
      case 'link':
        return this.#view.address ?? linkAddress(this.#run, placeToShare(this.#run));
      case 'svg':
        return this.#svg();
      case 'actions':
        return engine.recording();
      case 'etcd':
      case 'shiviz':
        return traceOf(engine, kind);
      default:
        kind satisfies never;
        throw mistake('no-such-export', '“{found}” is none of json, link, svg, actions, etcd, shiviz.', {
          found: String(kind),
        });
    }
  }

  #engine(): EngineReader {
    const { engine } = this.#run;
    if (engine === undefined) throw mistake('no-run', 'Nothing runs here.');
    return engine;
  }

  #changed(): void {
    const { load } = this.#run;
    // Time may also be started out of sight, for example by a key.
    if (!this.#seen) this.suspend();
    if (!this.#running) return;
    if (load.kind !== 'failed') return this.#view.requestUpdate();
    this.#running = false;
    // Report it later, because the run is still in use here.
    queueMicrotask(() => this.#place.fail({ code: 'stopped', message: load.detail, name: '' }));
  }

  #toggleNames(): void {
    const ring = this.#view.screen.find('kvraft-ring');
    if (ring !== null) ring.names = !ring.names;
    this.#run.playback.invalidate();
  }

  /** Slides around a figure have the same keys. So those of captions go on to them after the last one, and arrows count only beside the words. */
  #key(event: KeyboardEvent): void {
    const { bookmark: _, ...actions } = this.#view.screen.actions;
    const turns =
      event.key.startsWith('Page') || (event.target as Element).matches('kvraft-headline, .face > kvraft-stepper');
    const stations = this.#view.server?.following && this.#view.screen.find('kvraft-stepper')?.steps;
    const { ways } = stations ?? this.#run.captions;
    if (!turns || !ways.back) delete actions['previous-caption'];
    if (!turns || !ways.next) delete actions['next-caption'];
    if (this.#running) onPageKey(event, this.#place.host, actions);
    this.#isMomentChosen ||=
      event.key !== 'Tab' && !hasCtrl(event) && !['Control', 'Meta', 'Shift'].includes(event.key);
  }

  #print(): void {
    if (!this.#running) return;
    this.#run.playback.pause();
    if (!this.#isMomentChosen) this.#afterPrint ??= this.#showPoint();
    this.#view.renderNow();
    addPrintedPicture(this.#place.root, this.#run.playback);
  }

  /** Goes to the decisive step of a scenario, or to the last station of a followed call. Returns the way back. */
  #showPoint(): (() => void) | undefined {
    const [{ captions, travel, now }, { server, options }] = [this.#run, this.#view];
    const place = server?.place;
    if (server !== undefined && place !== undefined) {
      server.follow(place, Infinity);
      return () => server.follow(place, place.station);
    }
    const { index } = captions;
    const isAtStep = captions.list[index]?.tick === now;
    if (!captions.go(decisiveStep(captions.list, options?.until))) return undefined;
    return () => (isAtStep ? captions.go(index) : travel.jumpTo(now));
  }

  #endPrint(): void {
    removePrintedPicture(this.#place.root);
    if (this.#running) this.#afterPrint?.();
    this.#afterPrint = undefined;
  }

  /** Stores the run for the next visit to this page. */
  #keep(): void {
    clearTimeout(this.#keeps);
    this.#keeps = undefined;
    if (!this.#running || this.#session === undefined) return;
    this.#session.keep();
    const { standing } = this.#session;
    const isAtRisk = standing === 'refused' || standing === 'temporary';
    if (isAtRisk && this.#run.touched) this.#view.note = `note.figure-${standing}`;
  }

  /** Exports the visible diagram; if there is none, a temporary one. */
  async #svg(): Promise<string> {
    const shown = this.#view.querySelector<KvraftSpacetime>('kvraft-spacetime');
    if (shown !== null) return shown.svg();
    await factsOf('spacetime').load?.();
    const plot = document.createElement('kvraft-spacetime') as KvraftSpacetime;
    const stage = document.createElement('div');
    stage.className = 'offstage';
    plot.t = this.#run.t;
    plot.theme = this.#view.scheme;
    stage.append(plot);
    this.#place.root.append(stage);
    try {
      await plot.updateComplete;
      plot.show(lookOf(this.#run));
      if (this.#engine().end() <= PICTURE) {
        plot.all();
        plot.show(lookOf(this.#run));
      }
      return plot.svg();
    } finally {
      stage.remove();
    }
  }
}

async function loadView(view: KvraftView, figure: FigureView): Promise<void> {
  if (view === 'server') await figure.loadServer();
  await factsOf(view).load?.();
}
