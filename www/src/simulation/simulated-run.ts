/**
 * The simulator as a run for the player, and the only way to its state. It shows one `OpenedRun` at a time. `open`
 * begins another, `earlier` brings one back, and `travel` moves in time.
 */
import type { BranchView, Engine, EngineReader, MarkView, OperationView, ServerView } from '../engine/engine.ts';
import { mistake } from '../engine/errors.ts';
import { leaderOf, type ClusterView } from '../engine/frame.ts';
import { bugsOf, faultsOf, type Settings, type StartOptions } from '../engine/settings.ts';
import type { Language } from '../i18n/language.ts';
import { translator, withServerNames, type Translate } from '../i18n/translate.ts';
import { linesOf } from '../player/steps.ts';
import type { Branching, Logs, Waiting, Accepted } from '../run/cluster-run.ts';
import { callsIn, type Command, type Call, type CallId, type FormValues } from '../run/command.ts';
import type { Headline } from '../run/headline.ts';
import { Playback, SPEED_DEFAULT, type Moment } from '../run/playback.ts';
import { after, type Soon, type Way, type Turn } from '../run/run.ts';
import type { Step } from '../run/step.ts';
import { Transcript } from '../run/transcript.ts';
import { NO_VALUES, readValues, callsOf, comingEntry } from '../run/values.ts';
import { Bookmarks } from './bookmarks.ts';
import { Captions } from './captions.ts';
import { EarlierRuns } from './earlier-runs.ts';
import type { FollowPlace } from './follow-place.ts';
import { isEarlier, type KeptRun } from './kept-run.ts';
import { Narrator } from './narrator.ts';
import { RunOpener, SEED_UNTIL_LOADED, type OpenOptions } from './open-run.ts';
import type { OpenedRun, RunSlot } from './opened-run.ts';
import { guideOf, type GuideName, type LessonStep, type Origin } from './origin.ts';
import { SimulatorPace } from './pace.ts';
import {
  hashAt,
  hasWork,
  momentOf,
  UNASKED_EVENTS_MAX,
  type Place,
  type RunHash,
  type RunRecord,
} from './run-record.ts';
import { isProof, textIn, wordsOfActions, type Story } from './scenario.ts';
import type { LoadState, Simulation } from './simulation.ts';
import { Travel } from './time-travel.ts';

export type { LoadState, OpenOptions };

/** The rules of a challenge. `check` throws an error if a line is not allowed now. */
export interface Rules {
  allows(line: string): boolean;
  check(line: string): void;
}

const FIRST_START = { servers: 5, clients: 2, seed: SEED_UNTIL_LOADED };
const BEFORE_FIRST = { origin: { kind: 'options', ...FIRST_START }, start: FIRST_START, settings: {} } as const;

export class SimulatedRun implements Simulation, Branching {
  #t = translator('en');
  #named: Translate | undefined;
  /** They end with the challenge. */
  rules: Rules | undefined;
  /** Called before another run takes the place of this one; see `OpenOptions` for `isAgain`. */
  onleave: (next: Origin, isAgain: boolean) => void = () => {};
  /** Opens the run that this one has replaced, for an Undo without an action to undo. False if there is none. */
  takeBack = (): Soon<boolean> => {
    const { previous } = this.#earlier;
    return previous !== undefined && this.open.record(previous, { isAgain: true });
  };
  /** Whether the reader's last step has replaced another run by this one. */
  isReplacedLast = (): boolean => false;
  /** The station of the call that the screen follows. */
  station: () => FollowPlace | undefined = () => undefined;
  /** Called before the core executes a line. */
  onaction: () => void = () => {};
  branchesBegun = 0;

  #opened: OpenedRun | undefined;
  #values = NO_VALUES;
  #read = { jumps: -1, events: -1 };
  #acted = 0;
  /** The number of lines in the latest action so far. */
  #lines = 0;
  /** The result of the latest Undo. */
  #undone: ReturnType<Branching['undo']>;

  readonly #slot: RunSlot = {
    opened: () => (this.#hasCrashed ? undefined : this.#opened),
    show: (opened, isAgain) => this.#show(opened, isAgain),
    recall: (record) => this.#earlier.recall(record),
  };
  readonly #earlier = new EarlierRuns();
  readonly playback = new Playback();
  readonly transcript = new Transcript();
  readonly bookmarks = new Bookmarks();
  readonly branching = this;
  readonly open: RunOpener = new RunOpener(this, this.#slot);
  readonly travel: Travel = new Travel(this, this.#slot, (error) => this.open.fail('run', error));
  readonly captions: Captions = new Captions(this);
  readonly narrator: Narrator = new Narrator(this);
  readonly pace: SimulatorPace = new SimulatorPace(this);

  constructor() {
    this.playback.pacer = (elapsed, fraction) =>
      (this.playback.isPaced ? this.narrator.introduction?.span(elapsed, fraction) : undefined) ??
      this.pace.span(elapsed, fraction, this.values);
  }

  get engine(): EngineReader | undefined {
    return this.#engine;
  }
  get #engine(): Engine | undefined {
    return this.#slot.opened()?.engine;
  }
  /** After a crash of the core, no engine may be used or freed. */
  get #hasCrashed(): boolean {
    return this.load.kind === 'failed' && this.load.stage === 'run';
  }
  get load(): LoadState {
    return this.open.state;
  }
  get identity(): unknown {
    return this.engine;
  }
  get isReady(): boolean {
    return this.load.kind === 'ready' && this.engine !== undefined;
  }
  /** The reader's language, with the names of this run's servers. */
  get t(): Translate {
    const list = this.story?.names;
    if (list === undefined) return this.#t;
    if (this.#named?.serverNames?.list !== list) {
      const line = (each: string): string => this.open.core.withNames(each, list);
      this.#named = withServerNames(this.#t, { list, line });
    }
    return this.#named;
  }
  set t(t: Translate) {
    if (t !== this.#t) [this.#t, this.#named] = [t, undefined];
  }
  get serverNames(): Translate['serverNames'] {
    return this.t.serverNames;
  }
  get language(): Language {
    return this.t.language;
  }

  get origin(): Origin {
    return (this.#opened ?? BEFORE_FIRST).origin;
  }
  get start(): StartOptions {
    return (this.#opened ?? BEFORE_FIRST).start;
  }
  get settings(): Settings {
    return (this.#opened ?? BEFORE_FIRST).settings;
  }
  get clients(): number {
    return this.start.clients;
  }
  get seed(): string {
    return this.start.seed;
  }
  get bugs(): readonly string[] {
    return bugsOf(this.settings);
  }
  get shownBugs(): readonly string[] {
    return this.guide?.place === 'lesson' ? [] : this.lesson ? this.faults : this.bugs;
  }
  /** The bugs to warn of. A proof or a lesson may need a leader without a no-op, which Raft allows. Only the museum shows that as a bug. */
  get faults(): readonly string[] {
    const { story, settings, lesson } = this;
    return lesson !== undefined || (story !== undefined && isProof(story))
      ? faultsOf(settings, true)
      : faultsOf(settings);
  }
  get story(): Story | undefined {
    return this.#opened?.story;
  }
  /** The title of the scenario; empty for a run without one. */
  get title(): string {
    return this.story === undefined ? '' : textIn(this.story.title, this.language);
  }
  get until(): number | undefined {
    return this.engine?.plannedEnd() ?? this.story?.until;
  }
  get guide(): GuideName | undefined {
    return guideOf(this.origin);
  }
  get lesson(): LessonStep | undefined {
    return this.origin.kind === 'file' ? this.origin.lesson : undefined;
  }
  get draft(): string | undefined {
    const { origin } = this;
    return origin.kind === 'file' && origin.isDraft ? origin.json : undefined;
  }

  get now(): number {
    return this.engine?.now() ?? 0;
  }
  get end(): number {
    return this.engine?.end() ?? 0;
  }
  get inPast(): boolean {
    return this.travel.inPast;
  }
  get isJumping(): boolean {
    return this.travel.isUnderWay;
  }
  get jumps(): number {
    return this.travel.jumps;
  }
  get view(): ClusterView {
    return this.travel.view;
  }
  get values(): typeof NO_VALUES {
    return this.#values;
  }
  get marks(): readonly MarkView[] {
    return this.travel.readMarks();
  }
  get branch(): number {
    return this.engine?.branch() ?? 0;
  }
  get branches(): readonly BranchView[] {
    return this.engine?.branches() ?? [];
  }
  get loss(): number {
    return this.engine?.loss() ?? 0;
  }
  get repairs(): readonly string[] {
    if (!this.engine?.needsCalming() || !this.allows('calm')) return [];
    // `calm` brings back the loss of the settings, which the reader may have switched off.
    return ['calm', ...(this.loss < Number(this.settings['network.loss'] ?? 0) ? [`loss ${this.loss}`] : [])];
  }
  get isWorking(): boolean {
    return this.engine?.working() ?? false;
  }

  get touched(): boolean {
    return this.engine?.hasOwnActions() ?? false;
  }
  /** Whether this is the introduction, to which the reader has added nothing. */
  get isIntroduction(): boolean {
    return this.narrator.introduction !== undefined && this.bookmarks.list.length === 0;
  }
  /** Whether the reader has added an action or a bookmark. */
  get isReaders(): boolean {
    const hasActed = this.touched || 1 < this.travel.branches;
    return (hasActed && !this.isIntroduction) || 0 < this.bookmarks.list.length;
  }
  get acted(): number {
    return this.#acted;
  }
  get actedAt(): number | undefined {
    return this.engine?.actedAt();
  }
  /** The latest call in this branch that a person has made. */
  get ownCall(): CallId | undefined {
    return this.engine?.ownCall();
  }
  get commands(): readonly Command[] {
    return this.engine?.actions().flatMap(({ command }) => command ?? []) ?? [];
  }
  get key(): string | undefined {
    return this.#opened?.key;
  }
  set key(key: string | undefined) {
    if (this.#opened === undefined || key === this.#opened.key) return;
    this.#opened.key = key;
    this.#opened.form.key = key ?? this.#opened.form.key;
  }
  get form(): FormValues | undefined {
    return this.#opened?.form;
  }
  /** The form shows these values at the page's next update. */
  fillForm(values: Partial<FormValues>): void {
    if (this.#opened !== undefined) this.#opened.form = { ...this.#opened.form, ...values };
  }

  /** The latest call in this branch that a person has made. Without one, a call that is under way, or else the newest. */
  callToFollow(): CallId | undefined {
    this.travel.lookAhead();
    const calls = this.view.clients.flatMap(({ id, number }) => this.engine?.operation(id, number) ?? []);
    const call = calls.find(({ returned }) => returned === undefined) ?? calls.sort((a, b) => b.call - a.call)[0];
    return this.ownCall ?? (call && { client: call.client, number: call.number });
  }

  /** This key if no log, store, request or later step of the scenario has it, and otherwise the first such key with a number after it. */
  unusedKey(wanted: string): string {
    const { engine, view, commands } = this;
    const given = JSON.stringify(this.story?.logs ?? {});
    const words = wordsOfActions(engine?.script());
    const isUsed = (key: string): boolean =>
      words.has(key) ||
      commands.some((command) => command.key === key) ||
      given.includes(`"key":${JSON.stringify(key)}`) ||
      view.servers.some(({ id }) => engine?.hasKey(id, key));
    let key = wanted;
    for (let number = 2; isUsed(key); number++) key = wanted + number;
    return key;
  }

  get place(): Place {
    const { engine, captions } = this;
    const follow = this.station();
    const isPresented = captions.isPresented && 0 < captions.list.length && follow === undefined;
    const slide = (isPresented || captions.isChosen) && 0 <= captions.index ? captions.index + 1 : undefined;
    return { ...(engine && momentOf(engine)), slide, isPresented, follow };
  }

  /** The present run as plain data. */
  record(): RunRecord {
    const { engine, origin, branch, place, form, key, bookmarks } = this;
    const branches = engine?.records();
    return {
      origin,
      branches,
      branch,
      place,
      form: form && { ...form },
      key,
      bookmarks: bookmarks.list,
      hash: this.hashToShare(),
    };
  }

  /** Keeps the run in memory as it is now, so that opening its record needs no replay. */
  remember(): void {
    const opened = this.#slot.opened();
    if (opened !== undefined) this.#earlier.stashCopy(opened, this.record());
  }

  remembers(kept: KeptRun): boolean {
    return !isEarlier(kept) && this.#earlier.has(kept);
  }

  furthestHash(): RunHash | undefined {
    const { branches, branch, touched, captions } = this;
    const { end: tick = 0, events = 0, hash = '' } = branches[branch] ?? {};
    if (!touched && events < (captions.end?.events ?? 0)) return captions.end;
    return events === 0 ? undefined : { tick, events, hash };
  }

  /** That hash, or the one of the present moment if that is too far to be compared. A lesson has a random seed, so it has none. */
  hashToShare(): RunHash | undefined {
    const { engine, guide } = this;
    const furthest = this.furthestHash();
    if (engine === undefined || guide?.place === 'lesson') return undefined;
    return UNASKED_EVENTS_MAX < (furthest?.events ?? 0) ? hashAt(engine) : furthest;
  }

  frame(moment: Moment, draw: (moment: Moment) => void): void {
    this.travel.frame((engine) => {
      if (engine !== undefined && this.transcript.waiting) this.transcript.readReplies(this.view, this.jumps, engine);
      this.narrator.introduction?.follow();
      this.pace.follow();
      draw(moment);
    });
  }

  readValues(): void {
    const { engine, view, key, jumps } = this;
    const isSame = jumps === this.#read.jumps && view.eventCount === this.#read.events && key === this.values.key;
    if (engine === undefined || isSame) return;
    this.#read = { jumps, events: view.eventCount };
    this.#values = readValues(engine, view, key);
  }

  calls(): readonly Call[] {
    return this.view.clients.flatMap(({ id, number }) =>
      number === 0 ? [] : callsIn(this.engine?.client(id).history ?? []),
    );
  }

  latestCalls(): readonly (Call | undefined)[] {
    return this.engine ? callsOf(this.engine, this.view) : [];
  }

  isQueued(client: number): boolean {
    return client <= this.view.clients.length && 0 < (this.engine?.client(client, 0).queued ?? 0);
  }

  logs(): Logs & {
    leader: ServerView | undefined;
    readCall: (client: number, number: number) => OperationView | undefined;
  } {
    const leader = leaderOf(this.view);
    return {
      view: this.view,
      leader: leader && this.engine?.inspect(leader.id),
      read: this.#readLogs,
      hasTraffic: this.isWorking,
      coming: this.ownCall && comingEntry(this.ownCall, this.view, this.values),
      readCall: (client, number) => this.engine?.operation(client, number),
    };
  }

  readonly #readLogs: Logs['read'] = (from, to) => this.engine?.logs(from, to);

  headline(moment: Moment, waiting: Waiting): Headline {
    return this.narrator.headline(moment, waiting);
  }

  readonly allows = (line: string): boolean => this.rules?.allows(line) ?? true;

  /** In a challenge, a step that chooses its servers or its value could be the solution. */
  offers(step: Step): boolean {
    return this.rules === undefined || (step === 'repair' && linesOf(step, this)?.every(this.allows) === true);
  }

  readonly complete = (line: string, cursor: number): readonly string[] => {
    const [words, names] = [this.engine?.complete(line, cursor) ?? [], this.story?.names];
    return names === undefined ? words : words.map((word) => names[Number(word) - 1] ?? word);
  };

  withIds(line: string): string {
    const names = this.story?.names;
    return names === undefined ? line : this.open.core.withIds(line, names);
  }

  linesIn(text: string): readonly string[] {
    return this.engine === undefined ? [text] : this.open.core.typedLines(text);
  }

  act(line: string, joins: boolean): Accepted {
    this.travel.stop();
    this.onaction();
    const opened = this.#slot.opened();
    if (opened === undefined) throw mistake('load', 'The core is not there yet.');
    const { engine } = opened;
    const branch = engine.branch();
    this.rules?.check(line);
    const outcome = engine.run(line);
    const { now } = this.travel.readView();
    this.playback.hasStepped = false;
    this.#acted++;
    if (engine.branch() !== branch) {
      this.branchesBegun++;
      this.transcript.abandon(now);
    }
    if (outcome.kind === 'done') {
      this.#lines = joins ? this.#lines + 1 : 1;
      opened.linesOfActions.set(`${now} ${outcome.line}`, this.#lines);
      return outcome;
    }
    this.key = engine.actions(engine.actionCount() - 1)[0]?.command?.key;
    const { patience } = engine.client(outcome.client, 0);
    const note = leaderOf(this.view) === undefined ? 'no-leader' : this.playback.playing ? undefined : 'paused';
    return {
      ...outcome,
      kind: 'request',
      call: now,
      note,
      until: patience === undefined ? undefined : now + patience,
      reply: undefined,
    };
  }

  /** An Undo during another one waits for it, and is interrupted with it. */
  undo(): ReturnType<Branching['undo']> {
    const earlier = this.travel.isUndoing ? this.#undone : undefined;
    this.#undone = after(earlier, (result) => (result === 'interrupted' ? result : this.#undoNow()));
    return this.#undone;
  }

  #undoNow(): ReturnType<Branching['undo']> {
    const { identity } = this;
    const goBack = (): ReturnType<Branching['undo']> =>
      after(this.takeBack(), (isBack) => (isBack ? { time: this.now } : undefined));
    if (this.isReplacedLast()) return goBack();
    return after(this.travel.undo(this.#opened?.linesOfActions), (undone) => {
      if (undone === undefined || this.identity !== identity) return 'interrupted';
      if (undone.line !== undefined) return { line: undone.line, time: this.now };
      return goBack();
    });
  }

  restart(seed?: string): void {
    this.open.restart(seed === undefined ? {} : { seed });
  }

  nameBranch(id: number, name: string): void {
    this.#engine?.nameBranch(id, name);
  }

  seek(time: number): void {
    this.travel.seek(time);
  }

  reach(time: number): Soon<void> {
    return this.travel.reach(time);
  }

  /** Goes to a moment that somebody has named. It need not be the moment of a step, so the slides end. */
  async showMoment(tick: number): Promise<void> {
    this.captions.isPresented = false;
    await this.reach(tick);
  }

  step(way: Way): boolean {
    return 0 < way ? this.playback.step() : this.travel.stepBack();
  }

  turn(turn: Turn | 'mark', way: Way): Soon<boolean> {
    return this.travel.turn(turn, way);
  }

  toEvent(event: number): void {
    this.travel.toEvent(event + 1);
  }

  toEnd(): void {
    this.travel.toEnd();
  }

  async playUntil(line: string): Promise<void> {
    const { conditionIn, runUntil } = await import('./run-until.ts');
    runUntil(this, conditionIn(line));
  }

  /** Frees all engines, when the element is removed. */
  close(): void {
    this.travel.stop();
    this.playback.attach(undefined);
    this.playback.stop();
    this.#engine?.free();
    this.#opened = undefined;
    this.#earlier.free();
  }

  #show(opened: OpenedRun, isAgain: boolean): void {
    const { engine, origin, story } = opened;
    const left = this.#slot.opened();
    if (left !== undefined) this.onleave(origin, isAgain);
    // The editor has its own Undo, and the introduction is nobody's work.
    const record = left && this.draft === undefined && this.isReaders ? this.record() : undefined;
    if (left && record && hasWork(record)) this.#earlier.stash(left, record);
    else left?.engine.free();
    const isKept = record !== undefined && this.guide === undefined;

    this.#opened = opened;
    this.travel.attach(engine);
    if (this.guide?.place !== 'challenge') this.rules = undefined;
    const { until = 0, delay = 0 } = story ?? {};
    const hasCaptions = origin.kind === 'file' && this.guide === undefined;
    const { core } = this.open;
    this.captions.open(
      hasCaptions ? { core, json: origin.json, until, delay, isTrusted: origin.id !== undefined } : undefined,
    );
    this.playback.usualSpeed = story?.pace ?? SPEED_DEFAULT;
    this.transcript.abandon();
    if (isKept && !this.touched) this.transcript.add({ kind: 'info', text: this.t('console.kept') });
  }
}
