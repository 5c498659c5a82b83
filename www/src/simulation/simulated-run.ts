/**
 * The simulator as a run for the player, and the only way to its state. It shows one `OpenedRun` at a time. `open`
 * begins another, `earlier` brings one back, and `travel` moves in time.
 */
import type { BranchView, Engine, EngineReader, MarkView, OperationView, ServerView } from '../engine/engine.ts';
import { mistake } from '../engine/errors.ts';
import { leaderOf, type ClusterView } from '../engine/frame.ts';
import { bugsOf, faultsOf, type Settings, type StartOptions } from '../engine/settings.ts';
import type { Language } from '../i18n/language.ts';
import { translator, type Translate } from '../i18n/translate.ts';
import { linesOf } from '../player/steps.ts';
import type { Branching, Logs, Waiting, Accepted } from '../run/cluster-run.ts';
import { callsIn, type Command, type Call, type CallId } from '../run/command.ts';
import type { Headline } from '../run/headline.ts';
import { Playback, SPEED_DEFAULT, type Moment } from '../run/playback.ts';
import { after, type Soon, type Way, type Turn } from '../run/run.ts';
import type { Step } from '../run/step.ts';
import { Transcript } from '../run/transcript.ts';
import { NO_VALUES, readValues, callsOf, comingEntry } from '../run/values.ts';
import { Bookmarks } from './bookmarks.ts';
import { Captions } from './captions.ts';
import { EarlierRuns } from './earlier-runs.ts';
import { Narrator } from './narrator.ts';
import { RunOpener, SEED_UNTIL_LOADED } from './open-run.ts';
import type { OpenedRun, RunSlot } from './opened-run.ts';
import { guideOf, isSameSource, type Beginning, type GuideName, type Origin } from './origin.ts';
import { SimulatorPace } from './pace.ts';
import { adoptedRecording } from './recording.ts';
import { isProof, textIn, type Story } from './scenario.ts';
import type { LoadState, Simulation } from './simulation.ts';
import { Travel } from './time-travel.ts';

export type { LoadState };

/** The rules of a challenge. `check` throws an error if a line is not allowed now. */
export interface Rules {
  allows(line: string): boolean;
  check(line: string): void;
}

const BEFORE_FIRST: Beginning = {
  origin: { kind: 'options' },
  start: { servers: 5, clients: 2, seed: SEED_UNTIL_LOADED },
  settings: {},
};

export class SimulatedRun implements Simulation, Branching {
  /** The reader's language. */
  t: Translate = translator('en');
  /** They end with the challenge. */
  rules: Rules | undefined;
  /** Whether an action makes the actions of a shared recording the reader's own; see `recording.ts`. */
  adoptsRecordings = false;
  /** Called before a run from another file, or without one, takes the place of this one. */
  onleave: () => void = () => {};
  /** Called before the core executes a line. */
  onaction: () => void = () => {};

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
  };
  readonly playback = new Playback();
  readonly transcript = new Transcript();
  readonly bookmarks = new Bookmarks();
  readonly branching = this;
  readonly open: RunOpener = new RunOpener(this, this.#slot);
  readonly earlier: EarlierRuns = new EarlierRuns(this, this.#slot, () => this.open.core);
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
  /** The bugs to warn of. A proof may need a leader without a no-op, which Raft allows. Only the museum shows that as a bug. */
  get faults(): readonly string[] {
    const { story, settings } = this;
    return story !== undefined && isProof(story) ? faultsOf(settings, true) : faultsOf(settings);
  }
  get story(): Story | undefined {
    return this.#opened?.story;
  }
  /** The title of the scenario; empty for a run without one. */
  get title(): string {
    return this.story === undefined ? '' : textIn(this.story.title, this.language);
  }
  get until(): number | undefined {
    return this.story?.until;
  }
  get guide(): GuideName | undefined {
    return guideOf(this.origin);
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
  get isWorking(): boolean {
    return this.engine?.working() ?? false;
  }

  get touched(): boolean {
    return this.#opened?.touched ?? false;
  }
  /** Whether this is the introduction, to which the reader has added nothing. */
  get isIntroduction(): boolean {
    return this.narrator.introduction !== undefined && this.bookmarks.list.length === 0;
  }
  /** Whether the reader has added an action or a bookmark. */
  get isReaders(): boolean {
    return (this.touched && !this.isIntroduction) || 0 < this.bookmarks.list.length;
  }
  get acted(): number {
    return this.#acted;
  }
  get actedAt(): number | undefined {
    return this.#opened?.actedAt;
  }
  /** The reader's latest call. */
  get ownCall(): CallId | undefined {
    return this.#opened?.ownCall;
  }
  get commands(): readonly Command[] {
    return this.engine?.actions().flatMap(({ command }) => command ?? []) ?? [];
  }
  get key(): string | undefined {
    return this.#opened?.key;
  }
  set key(key: string | undefined) {
    if (this.#opened !== undefined) this.#opened.key = key;
  }

  /** The reader's latest call; without one, a call of the scenario that is under way. */
  callToFollow(): CallId | undefined {
    const client = this.story && this.view.clients.find(({ waiting }) => waiting);
    return this.ownCall ?? (client && { client: client.id, number: client.number });
  }

  disownCall(): void {
    if (this.#opened !== undefined) this.#opened.ownCall = undefined;
  }

  /** Lets the headline tell the result of the last action so far, as it does for the reader's own. */
  tellLastAction(): void {
    if (this.#opened !== undefined) this.#opened.actedAt = this.engine?.actions().at(-1)?.tick;
  }

  /** The run as a scenario file. An untouched scenario keeps its own file, with its narration. */
  file(): string {
    return (this.touched ? undefined : this.engine?.script()) ?? this.engine?.export() ?? '';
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
    return client <= this.view.clients.length && 0 < (this.engine?.client(client).queued ?? 0);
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

  readonly complete = (line: string, cursor: number): readonly string[] => this.engine?.complete(line, cursor) ?? [];

  linesIn(text: string): readonly string[] {
    return this.engine === undefined ? [text] : this.open.core.typedLines(text);
  }

  /** Does what must come before an action of the reader. It may replace the engine. */
  prepareAction(): void {
    this.travel.stop();
    this.onaction();
    const opened = this.#slot.opened();
    const adopted = opened && this.adoptsRecordings ? adoptedRecording(this.open.core, opened) : undefined;
    if (adopted === undefined) return;
    adopted.bookmarks = this.bookmarks.list;
    this.#show(adopted, true);
    this.travel.continueHere();
  }

  act(line: string, joins: boolean): Accepted {
    this.prepareAction();
    const opened = this.#slot.opened();
    if (opened === undefined) throw mistake('load', 'The core is not there yet.');
    const { engine } = opened;
    const branch = engine.branch();
    this.rules?.check(line);
    const outcome = engine.run(line);
    const { now } = this.travel.readView();
    opened.touched = true;
    opened.actedAt = now;
    this.playback.hasStepped = false;
    this.#acted++;
    if (engine.branch() !== branch) this.transcript.abandon(now);
    if (outcome.kind === 'done') {
      this.#lines = joins ? this.#lines + 1 : 1;
      opened.linesOfActions.set(`${now} ${outcome.line}`, this.#lines);
      return outcome;
    }
    opened.ownCall = outcome;
    opened.key = engine.actions().at(-1)?.command?.key;
    const { patience } = engine.client(outcome.client);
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
    return after(this.travel.undo(this.#opened?.linesOfActions), (undone) => {
      if (undone === undefined || this.identity !== identity) return 'interrupted';
      if (undone.line !== undefined) return { line: undone.line, time: this.now };
      return this.earlier.previous() ? { time: this.now } : undefined;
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
    this.earlier.free();
  }

  #show(opened: OpenedRun, isAgain: boolean): void {
    const { engine, origin, start, settings, story } = opened;
    const left = this.#slot.opened();
    const isLeft = !isAgain && !isSameSource(origin, this.origin);
    if (isLeft) this.onleave();
    if (left !== undefined) left.bookmarks = this.bookmarks.list;
    const isStashed = left !== undefined && this.earlier.stash(left, isLeft);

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
    // Earlier releases have stored bookmarks without a revision.
    this.bookmarks.open(
      JSON.stringify([{ ...start, revision: undefined }, origin.kind === 'file' ? origin.json : settings]),
    );
    this.bookmarks.adopt(opened.bookmarks);
    this.transcript.abandon();
    if (isStashed && !opened.touched) this.transcript.add({ kind: 'info', text: this.t('console.kept') });
  }
}
