/** Opens simulated runs from options, files and links, and keeps the current one. `SimulatedRun` gives it to the player. */
import { Bookmarks, type Bookmark } from './bookmarks.ts';
import { Captions } from './captions.ts';
import { readLink, writeLink } from './run-link.ts';
import { loadCore, type Core, type DocumentView, type Engine } from '../engine/engine.ts';
import { mistake, toLabError } from '../engine/errors.ts';
import { Feed } from './event-feed.ts';
import { EMPTY_VIEW, type ClusterView } from '../engine/frame.ts';
import { translator, type Translate } from '../i18n/translate.ts';
import { CLIENTS_MAX, SERVERS_MAX } from './url-options.ts';
import type { Language } from '../i18n/language.ts';
import type { CallId } from '../run/command.ts';
import { Playback, SPEED_DEFAULT } from '../run/playback.ts';
import { CLERK_REVISION, bugsOf, hasFirstClerks, settingsOf, trimmed, withSettings, type Settings, type StartOptions } from '../engine/settings.ts';
import { KEPT_EVENTS_MAX, type KeptRun } from './browser-storage.ts';
import { storyOf, withSeed, withoutCaptions, textIn, type Story } from './scenario.ts';
import { Transcript } from '../run/transcript.ts';
import { Travel } from './time-travel.ts';

export type LoadState =
  | { readonly kind: 'loading' }
  | { readonly kind: 'ready' }
  /** The core could not be loaded, or it stopped while running. */
  | { readonly kind: 'failed'; readonly stage: 'load' | 'run'; readonly detail: string };

/** The source of a run: options, or a file, which may have a name or come from a link. */
export type Origin =
  | { readonly kind: 'options' }
  | {
      readonly kind: 'file';
      readonly json: string;
      /** The name of the page's scenario, lesson or challenge. */
      readonly id?: string | undefined;
      /** The collection that the name belongs to. */
      readonly place?: Collection;
      /** The link that contained the file. */
      readonly link?: string | undefined;
      /** Whether the run uses another seed than the file. */
      readonly reseeded?: boolean;
      /** Whether the reader is editing the file. */
      readonly isDraft?: boolean;
    };

/** The page's collections of files. */
export type Collection = 'scenario' | 'lesson' | 'challenge';

/** The request of an address or an element. */
export interface Wanted {
  readonly link?: string | undefined;
  /** A scenario file, and its name in the page's collection. */
  readonly file?: string | Uint8Array | undefined;
  readonly id?: string | undefined;
  readonly settings?: Settings;
  readonly seed?: string | undefined;
  readonly servers: number;
  readonly clients: number;
}

/** A previous run that can be restored. */
interface StashedRun {
  readonly engine: Engine;
  readonly origin: Origin;
  readonly settings: Settings;
  readonly bookmarks: readonly Bookmark[];
  readonly isGuided: boolean;
}

/** A run that the reader has left, as plain data. */
export interface LeftRun extends Pick<Lab, 'origin' | 'start' | 'settings' | 'touched' | 'key'> {
  readonly moment: ReturnType<Lab['moment']>;
  readonly isPresented: boolean;
  readonly playing: boolean;
}

/** The most runs of each kind of origin that are kept with their branches. */
const STASHED_MOST = 3;
/** Real ms of simulation without a pause for the page. */
const PORTION = 8;
/** A placeholder until the core can choose a random seed. */
const SEED_UNTIL_LOADED = '1';

export class Lab {
  readonly playback = new Playback();
  readonly transcript = new Transcript();
  feed = new Feed();
  load: LoadState = { kind: 'loading' };
  engine: Engine | undefined;
  view: ClusterView = EMPTY_VIEW;
  t: Translate = translator('en');
  readonly travel = new Travel(this);
  readonly bookmarks = new Bookmarks();
  readonly captions: Captions = new Captions(this);
  origin: Origin = { kind: 'options' };
  /** The narration of the current scenario. */
  story: Story | undefined;

  /** The rules of a challenge. `check` throws an error if a line is not allowed now. */
  rules: { allows(line: string): boolean; check(line: string): void } | undefined;
  /** Called when time has stopped by itself. */
  onstop: (() => void) | undefined;
  /** The key that the servers show. */
  key: string | undefined;
  /** The reader's latest call. */
  ownCall: CallId | undefined;

  /** A tick at which playing stops once, in addition to the end of a scenario. */
  until: number | undefined;
  /** Whether the run contains actions that its source does not. */
  touched = false;
  /** The tick of the reader's latest action in this run. */
  actedAt: number | undefined;
  /**
   * The number of commands in each action with several, by the tick and the last command, because they are undone
   * together.
   */
  readonly linesOfActions = new Map<string, number>();
  /** Counts jumps in time and new runs; earlier data are invalid after each. */
  timeJumpCount = 0;

  /** Called before a run from another file, or without one, takes the place of this one. */
  onleave: () => void = () => {};
  /** Called before the core executes a command. */
  onaction: () => void = () => {};

  #core: Core | undefined;
  /** Earlier runs with actions, newest first. */
  #stashed: StashedRun[] = [];
  #settings: Settings = {};
  #hasToldCompaction = false;
  #start: StartOptions = { servers: 5, clients: 2, seed: SEED_UNTIL_LOADED };

  /** Whether the core is still on its way. Until it has arrived, no run can begin. */
  get awaitsCore(): boolean {
    return this.#core === undefined && this.load.kind === 'loading';
  }

  /** The reader's latest call; without one, a call of the scenario that is under way. */
  callToFollow(): CallId | undefined {
    const client = this.story && this.view.clients.find(({ waiting }) => waiting);
    return this.ownCall ?? (client && { client: client.id, number: client.number });
  }

  get start(): StartOptions {
    return this.#start;
  }

  get language(): Language {
    return this.t.language;
  }

  /** The title of the scenario; empty for a run without one. */
  get title(): string {
    return this.story === undefined ? '' : textIn(this.story.title, this.language);
  }

  /**
   * Loads the core and starts a run: `first` if given, or a plain one if that fails. Never rejects, because a failure is
   * a state that the page shows.
   */
  async open(
    options: Pick<StartOptions, 'servers' | 'clients'>,
    seed: string | undefined,
    first?: () => Promise<boolean>,
  ): Promise<void> {
    this.load = { kind: 'loading' };
    this.playback.changed();
    try {
      this.#core = await loadCore();
      const begun = (await first?.()) ?? false;
      this.load = { kind: 'ready' };
      if (begun) this.playback.changed();
      else this.restart({ ...options, seed: seed ?? this.#core.randomSeed() });
    } catch (error) {
      this.fail('load', error);
    }
  }

  /** Records a failure after which the run cannot continue. */
  fail(stage: 'load' | 'run', error: unknown): void {
    this.load = { kind: 'failed', stage, detail: toLabError(error).message };
    this.playback.changed();
  }

  /** Starts a new run from the beginning, with the same seed unless another is given. */
  restart(change: Partial<StartOptions>): void {
    if (this.#core === undefined) return;
    const { origin } = this;
    const { servers, seed } = change;
    if (origin.kind === 'file' && servers === undefined) {
      const file = seed === undefined ? origin : reseeded(origin, seed);
      const engine = this.#core.play(file.json);
      const link = file.id === undefined ? engine.scriptLink() : undefined;
      this.#beginAgain(engine, seed === undefined ? file : { ...file, link });
      return;
    }
    // A scenario's settings end with it. The number of members is dropped, because it must fit the number of servers.
    const { members, ...others } = origin.kind === 'file' ? {} : this.#settings;
    const kept = members === undefined || servers !== undefined ? others : this.#settings;
    this.#run({ ...this.#start, settings: kept, ...change });
  }

  /**
   * Restarts with the same seed under other settings; a scenario is played under them. Throws a `LabError` that names
   * the setting, and then the current run continues.
   */
  configure(settings: Settings, size: Partial<StartOptions> = {}): void {
    if (this.#core === undefined) return;
    const { origin } = this;
    if (origin.kind === 'options') {
      this.#run({ ...this.#start, ...size, settings: trimmed(settings) });
      return;
    }
    let json = withSettings(origin.json, settings);
    if (origin.isDraft) return this.revise(json);
    if (json !== withSettings(origin.json, this.#settings)) {
      // The captions tell another run now, and a step may wait for something that no longer happens.
      json = withoutCaptions(withSettings(this.captions.recording ?? json, settings), this.t('scenario.changed'));
    }
    const engine = this.#core.play(json);
    this.#beginAgain(engine, { kind: 'file', json, link: engine.scriptLink() });
  }

  /** Plays a file that the reader is editing, in place of its last version. Throws as `playFile` does. */
  revise(json: string): void {
    const [engine, isAgain] = [this.#core?.play(json), this.draft !== undefined];
    if (engine === undefined) return;
    // The editor has its own Undo.
    if (isAgain) this.touched = false;
    this.#begin(engine, { kind: 'file', json, link: engine.scriptLink(), isDraft: true }, {}, isAgain);
  }

  /** That file. */
  get draft(): string | undefined {
    return this.origin.kind === 'file' && this.origin.isDraft ? this.origin.json : undefined;
  }

  #run(options: StartOptions): void {
    const engine = this.#core?.start(options);
    if (engine !== undefined) this.#begin(engine, { kind: 'options' }, options.settings);
  }

  /** The run as a scenario file; an untouched scenario keeps its original file with its narration. */
  file(): string {
    return (this.touched ? undefined : this.engine?.script()) ?? this.engine?.export() ?? '';
  }

  /** The settings of the run besides its size and seed. */
  get settings(): Settings {
    return this.#settings;
  }

  /** The bugs of the run's servers. */
  get bugs(): readonly string[] {
    return bugsOf(this.#settings);
  }

  /** Plays a scenario file. Throws a `LabError` if it is invalid, and then the current run continues. */
  playFile(json: string, id?: string, place: Collection = 'scenario'): void {
    if (this.#core !== undefined) this.#begin(this.#core.play(json), { kind: 'file', json, id, place });
  }

  /** The lesson or challenge that the run belongs to, if any. */
  get guide(): { readonly place: 'lesson' | 'challenge'; readonly id: string } | undefined {
    return guideOf(this.origin);
  }

  /** Parses a challenge. */
  challenge(json: string): ReturnType<Core['challenge']> {
    if (this.#core === undefined) throw mistake('load', 'The core is not there yet.');
    return this.#core.challenge(json);
  }

  /** Recognises dropped, pasted or typed content. Throws a `LabError` if it is unknown. */
  recognize(brought: string | Uint8Array): DocumentView {
    if (this.#core === undefined) throw mistake('load', 'The core is not there yet.');
    return this.#core.recognize(typeof brought === 'string' ? new TextEncoder().encode(brought) : brought);
  }

  /** The commands in typed or pasted text. */
  typedLines(text: string): readonly string[] | undefined {
    return this.#core?.typedLines(text);
  }

  /** Replays a link. Returns whether all of it could be read; throws if the run itself is invalid. */
  playLink(text: string): boolean {
    if (this.#core === undefined) return true;
    // The link may be followed by the full stop of a sentence, even in an address.
    const { run, bookmarks, damaged } = readLink(this.recognize(`#r=${text}`).text);
    const engine = this.#core.openLink(run);
    this.#begin(engine, { kind: 'file', json: engine.script() ?? '', link: run });
    this.bookmarks.adopt(bookmarks);
    return !damaged;
  }

  /** The run and its bookmarks as a link. */
  link(): string {
    return writeLink(this.engine?.link() ?? '', this.bookmarks.list);
  }

  /** The run of a link as a scenario file. */
  scriptOf(link: string): string {
    const engine = this.#core?.openLink(link);
    const script = engine?.script() ?? '';
    engine?.free();
    return script;
  }

  /** The data for returning to the current moment; undefined if there is no run. */
  moment(): Omit<KeptRun, 'address' | 'playing'> | undefined {
    const { engine } = this;
    if (engine === undefined) return undefined;
    const { eventCount } = engine.view();
    const isShort = engine.branches().reduce((sum, { events }) => sum + events, 0) <= KEPT_EVENTS_MAX;
    return { link: engine.link(), tick: engine.now(), events: eventCount, hash: engine.hash(), record: isShort ? engine.record() : undefined };
  }

  /** Returns to a stored moment, in this run or in a restored one. Returns false if that is impossible. */
  resume(kept: Omit<KeptRun, 'address' | 'playing'>): boolean {
    if (this.engine === undefined || this.#core === undefined) return false;
    if (this.origin.kind === 'options' && this.#hasFirstClerks(kept.link)) {
      const settings = { ...this.#settings, [CLERK_REVISION]: 1 };
      this.#begin(this.#core.start({ ...this.#start, settings }), this.origin, this.#settings);
    }
    const isSame = (kept.record === undefined || this.engine.repeat(kept.record)) && reached(this.engine, kept);
    if (isSame) this.touched = kept.record !== undefined;
    else {
      const { origin } = this;
      // A link has no goals or rules.
      const engine = this.guide === undefined ? linked(this.#core, kept) : undefined;
      if (engine === undefined) {
        this.restart({});
        return false;
      }
      const json = engine.script() ?? '';
      const file: Origin = { kind: 'file', json, link: kept.link };
      this.#begin(engine, origin.kind === 'options' ? origin : file, this.#settings);
    }
    // The actions are in the link, not in the options.
    if (this.origin.kind === 'options') this.touched = 0 < this.engine.actionCount();
    this.#arrived(this.engine, new Feed(true));
    this.playback.moved();
    this.playback.changed();
    return true;
  }

  /** Options do not say which Clerks a stored run had, but its link does. */
  #hasFirstClerks(link: string): boolean {
    try {
      return hasFirstClerks(this.scriptOf(link));
    } catch {
      // The record of the run may still be whole.
      return false;
    }
  }

  left(): LeftRun {
    const { origin, start, settings, touched, key, captions, playback } = this;
    return { origin, start, settings, touched, key, moment: this.moment(), isPresented: captions.isPresented, playing: playback.playing };
  }

  /**
   * A recent run with actions is still in memory. Any other is simulated again; the caller has opened a lesson or a
   * challenge. Returns whether all actions are there.
   */
  returnTo({ origin, start, settings, touched, key, moment, isPresented, playing }: LeftRun): boolean {
    let isThere = touched && this.#swapFor(this.#stashed.find(({ engine }) => engine.link() === moment?.link));
    if (!isThere) {
      const isGuided = guideOf(origin) !== undefined;
      if (isGuided && !touched) return true;
      if (origin.kind === 'options') this.#run({ ...start, settings });
      else if (this.#core !== undefined && !isGuided) this.#begin(this.#core.play(origin.json), origin);
      isThere = moment !== undefined && moment.events <= KEPT_EVENTS_MAX && this.resume(moment);
    }
    [this.key, this.captions.isPresented] = [key, isPresented];
    if (playing) this.playback.play();
    else this.playback.pause();
    return isThere;
  }

  /** Continues in a run of another file, on which `prepare` acts, if that run is the same up to the current moment. */
  replaceRun(json: string, prepare: (engine: Engine) => void): void {
    const moment = this.moment();
    if (moment === undefined || this.#core === undefined) return;
    const engine = this.#core.play(json);
    let isSame = false;
    try {
      prepare(engine);
      isSame = reached(engine, moment);
    } catch {
      // An action was refused, so the runs differ.
    }
    (isSame ? this.engine : engine)?.free();
    if (!isSame) return;
    const bookmarks = this.bookmarks.list;
    this.#take(engine, this.origin, this.#settings);
    this.touched = true;
    this.bookmarks.adopt(bookmarks);
    this.#arrived(engine, new Feed(true));
  }

  /**
   * Starts the requested run: a link, a file, or a run with settings. Throws a `LabError` if it is invalid, and then
   * the current run continues. Returns whether all of a link could be read.
   */
  present({ link, file, id, settings = {}, seed, servers, clients }: Wanted): boolean {
    if (link !== undefined) return this.playLink(link);
    if (file === undefined) {
      this.#run({ servers, clients, seed: seed ?? this.randomSeed(), settings: trimmed(settings) });
      return true;
    }
    const found = typeof file === 'string' ? { kind: 'scenario', text: file } : this.recognize(file);
    if (found.kind === 'link') return this.playLink(found.text);
    if (found.kind !== 'scenario') {
      throw mistake('file-history', 'This is no scenario. Drop it on the page of KVRaft Lab to see it.');
    }
    this.playFile(found.text, id);
    if (seed !== undefined) this.restart({ seed });
    if (0 < Object.keys(settings).length) this.configure({ ...this.settings, ...settings });
    return true;
  }

  /** Leaves the scenario and starts a run without one. */
  leaveStory(): void {
    const { servers, clients } = this.#start;
    this.restart({
      servers: Math.min(SERVERS_MAX, servers),
      clients: Math.min(CLIENTS_MAX, clients),
    });
  }

  #begin(engine: Engine, origin: Origin, settings: Settings = {}, isAgain = false): void {
    const isLeft = !isAgain && nameOf(origin) !== nameOf(this.origin);
    if (isLeft) this.onleave();
    const kept = this.#stashRun(isLeft);
    this.#take(engine, origin, settings);
    // The first picture belongs to the first words.
    const [first, second] = this.captions.list;
    if (first !== undefined) engine.seek(first.tick);
    if (kept) this.transcript.add({ kind: 'info', text: this.t('console.kept') });
    this.#arrived(engine, new Feed());
    // A question waits for the reader, and so does a single picture.
    if (first !== undefined && first.tick === (second?.tick ?? this.story?.until)) this.captions.go(0);
    this.playback.changed();
  }

  /** Begins the same scenario again. A reader who has taken over stays in the whole page. */
  #beginAgain(engine: Engine, origin: Origin): void {
    const isPresented = this.captions.isPresented;
    this.#begin(engine, origin, {}, true);
    this.captions.isPresented = isPresented;
  }

  /** Prepares for another run. Keeps the current one if it contains actions; returns whether Undo leads back to it. */
  #stashRun(isLeft: boolean): boolean {
    const { engine, origin } = this;
    const isGuided = this.guide !== undefined;
    if (engine === undefined) return false;
    if (!this.touched || (isGuided && !isLeft)) {
      engine.free();
      return false;
    }
    this.#stashed.unshift({ engine, origin, isGuided, settings: this.#settings, bookmarks: this.bookmarks.list });
    // Runs of files do not push the reader's own runs out.
    const oldest = this.#stashed.filter((each) => each.origin.kind === origin.kind)[STASHED_MOST];
    oldest?.engine.free();
    this.#stashed = this.#stashed.filter((each) => each !== oldest);
    return !isGuided;
  }

  /** Restores the previous run; returns false if there is none. */
  resumeStashedRun(): boolean {
    return this.guide === undefined && this.#swapFor(this.#stashed.find(({ isGuided }) => !isGuided));
  }

  #swapFor(kept: StashedRun | undefined): boolean {
    if (kept === undefined) return false;
    if (nameOf(kept.origin) !== nameOf(this.origin)) this.onleave();
    this.#stashed = this.#stashed.filter((each) => each !== kept);
    this.#stashRun(true);
    const { engine, origin, settings, bookmarks } = kept;
    this.#take(engine, origin, settings);
    this.touched = true;
    this.bookmarks.adopt(bookmarks);
    this.playback.pause();
    this.#arrived(engine, new Feed(true));
    this.playback.moved();
    this.playback.changed();
    return true;
  }

  #take(engine: Engine, origin: Origin, settings: Settings): void {
    this.engine = engine;
    this.origin = origin;
    this.touched = false;
    this.actedAt = undefined;
    this.linesOfActions.clear();
    this.onstop = this.key = this.ownCall = undefined;
    if (this.guide?.place !== 'challenge') this.rules = undefined;
    else engine.keepWhole(); // a challenge counts every action
    this.#hasToldCompaction = false;
    this.story = origin.kind === 'file' ? storyOf(engine) : undefined;
    const core = this.guide === undefined ? this.#core : undefined;
    const { until = 0, delay = 0 } = this.story ?? {};
    this.captions.open(core && origin.kind === 'file' ? { core, json: origin.json, until, delay, isTrusted: origin.id !== undefined } : undefined);
    this.#settings = origin.kind === 'file' ? settingsOf(origin.json) : settings;
    this.#start = { servers: engine.servers(), clients: engine.clients(), seed: engine.seed() };
    this.playback.usualSpeed = this.story?.pace ?? SPEED_DEFAULT;
    this.travel.forget();
    const run = origin.kind === 'file' ? origin.json : settings;
    this.bookmarks.open(JSON.stringify([this.#start, run]));
    this.transcript.abandon();
    this.playback.attach({
      advance: (ticks, milliseconds) =>
        this.#watched(() => this.#advance(engine, ticks, milliseconds)) ?? ticks,
      step: () => this.#watched(() => engine.step()) ?? false,
      retreat: (ticks) => this.#watched(() => this.#retreat(engine, ticks)) ?? false,
    });
  }

  /** Time stops at the end of a scenario; playing on continues after it. */
  #advance(engine: Engine, ticks: number, milliseconds: number): number {
    const now = engine.now();
    const end = this.until ?? this.story?.until ?? 0;
    const left = now < end ? end - now : Number.POSITIVE_INFINITY;
    const wanted = Math.min(ticks, left);
    const passed = engine.advance(wanted, milliseconds);
    if (!this.#hasToldCompaction && engine.compacts()) {
      this.#hasToldCompaction = true;
      this.transcript.add({ kind: 'info', text: this.t('console.compacts') });
    }
    const isThere = engine.hasStopped() || (wanted === left && passed === left);
    if (!isThere) return passed;
    this.playback.pause();
    this.onstop?.();
    return ticks;
  }

  #retreat(engine: Engine, ticks: number): boolean {
    const tick = engine.now() - ticks;
    engine.seek(Math.max(0, tick));
    this.#arrived(engine, new Feed(true));
    return 0 < tick;
  }

  /** Everything must be read again after a jump in time. */
  #arrived(engine: Engine, feed: Feed): void {
    this.feed = feed;
    this.view = engine.view();
    this.timeJumpCount += 1;
  }

  /**
   * Goes to a tick, simulating up to it if necessary, in short portions so that the page stays responsive. Ends early
   * if time starts to run or another run begins.
   */
  async reach(tick: number): Promise<void> {
    const { engine } = this;
    if (engine === undefined) return;
    this.playback.pause();
    // A moment that somebody has named need not be that of a step.
    this.captions.isPresented = false;
    if (tick <= engine.end()) {
      this.moved(() => engine.seek(tick));
      return;
    }
    while (this.engine === engine && engine.now() < tick && !this.playback.playing) {
      this.moved(() => engine.advance(tick - engine.now(), PORTION));
      if (engine.now() < tick) await new Promise((resolve) => setTimeout(resolve));
    }
  }

  /** Moves through time; see `Travel`. */
  moved(go: (engine: Engine) => void): void {
    const { engine } = this;
    if (engine === undefined) return;
    this.#watched(() => {
      const branch = engine.branch();
      go(engine);
      if (engine.branch() !== branch) this.transcript.abandon(engine.now());
      this.#arrived(engine, new Feed(true));
    });
    this.playback.moved();
  }

  /** Runs a call of the core. If the core crashes, the page continues, shows the failure and offers to start again. */
  #watched<T>(call: () => T): T | undefined {
    try {
      return call();
    } catch (error) {
      reportError(error);
      this.playback.pause();
      this.engine = undefined;
      this.fail('run', error);
      return undefined;
    }
  }

  /** A random seed. */
  randomSeed(): string {
    return this.#core?.randomSeed() ?? SEED_UNTIL_LOADED;
  }

  /** Frees the engine when the page is closed. */
  close(): void {
    this.playback.stop();
    this.playback.attach(undefined);
    this.playback.stop();
    this.engine?.free();
    this.engine = undefined;
    for (const { engine } of this.#stashed.splice(0)) engine.free();
  }

  /** Reads the current moment, and draws it. */
  frame(draw: () => void): void {
    if (this.engine === undefined) return draw();
    const { engine } = this;
    this.#watched(() => {
      this.travel.read(engine);
      this.view = engine.view();
      const { transcript, timeJumpCount } = this;
      if (transcript.waiting) transcript.readReplies(this.view, timeJumpCount, engine);
      draw();
    });
  }
}

export function guideOf(origin: Origin): Lab['guide'] {
  if (origin.kind !== 'file' || origin.id === undefined) return undefined;
  const { place = 'scenario', id } = origin;
  return place === 'scenario' ? undefined : { place, id };
}

function nameOf(origin: Origin): string {
  return origin.kind === 'options' ? '' : `${origin.place} ${origin.id ?? origin.json}`;
}

/** Goes to a stored moment; returns whether the run there is the same. */
function reached(engine: Engine, { tick, events, hash }: Pick<KeptRun, 'tick' | 'events' | 'hash'>): boolean {
  engine.seek(tick);
  engine.seekEvent(events);
  return engine.hash() === hash;
}

/** The run of a link, at its stored moment. */
function linked(core: Core, kept: Omit<KeptRun, 'address' | 'playing'>): Engine | undefined {
  try {
    const engine = core.openLink(kept.link);
    if (reached(engine, kept)) return engine;
    engine.free();
  } catch {
    // A damaged link, or one from another version, cannot be restored.
  }
  return undefined;
}

function reseeded(origin: Origin & { readonly kind: 'file' }, seed: string): typeof origin {
  return { ...origin, json: withSeed(origin.json, seed), link: undefined, reseeded: true };
}
