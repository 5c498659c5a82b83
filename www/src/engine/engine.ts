/**
 * The one module that knows the wasm. It loads the core when first asked for, wraps a session, and
 * turns every error into a `LabError`.
 */
import type {
  ActionView,
  AnswerView,
  BallotView,
  BranchView,
  Chronicle,
  AttemptView,
  Challenge,
  ChallengeView,
  ClientView,
  CommandView,
  DifferenceView,
  DocumentView,
  EventView,
  ExpectationView,
  History,
  JudgeView,
  LogsView as CoreLogsView,
  MarkView,
  MissingView,
  OperationView,
  Outcome,
  ScenarioView,
  ServerView as CoreServerView,
  Session,
  SnapshotView,
  ToldView,
  ViolationView,
} from '../../../wasm/pkg/page/kvraft_wasm.js';
import type { ExplorationView, FindingView, HistoryFile, Shrinker, ShrinkView } from '../../../wasm/pkg/tools/kvraft_tools.js';
import { branchRecord, goTo, planIn, switchTo, toTick, type BranchRecord, type OwnStep, type Spot } from './branch-record.ts';
import { decisionOf, stationOf, type Decision, type Station } from './decisions.ts';
import { decodeFrame, type ClusterView } from './frame.ts';
import { REQUEST_TIMEOUT, fileOf, type StartOptions } from './settings.ts';
import { playable, typedNames } from './playable.ts';
import { guard, once, toLabError, type LabError } from './errors.ts';
import { atOnce, PORTION_EVENTS, type Portions } from './portions.ts';
import { toolsGate } from './tools-gate.ts';

export type {
  ActionView,
  AnswerView,
  AttemptView,
  BranchView,
  ChallengeView,
  ClientView,
  CommandView,
  DifferenceView,
  DocumentView,
  EventView,
  ExpectationView,
  ExplorationView,
  FindingView,
  HistoryFile,
  JudgeView,
  MarkView,
  MissingView,
  OperationView,
  Outcome,
  ScenarioView,
  ShrinkView,
  SnapshotView,
  ToldView,
  ViolationView,
};

export interface ServerView extends CoreServerView {
  /** A key that was asked for, if `store` does not list all keys. Without a pair, it has no value. */
  readonly asked?: { readonly key: string; readonly pair: CoreServerView['store'][number] | undefined };
}

export interface LogsView extends CoreLogsView {
  /** The term of the committed entry at each index from `from` on, whether or not a server still knows of the commit. */
  readonly committedTerms?: readonly (number | undefined)[];
  /** At each index, more terms that were committed; may repeat `committedTerms`. Two terms take a bug or a lost disk. */
  readonly rivalTerms?: readonly (readonly number[] | undefined)[];
}

/** The life of an entry, read piece by piece; see `Life` in wasm/src/session/life.rs. */
export interface EntryLife {
  /** Reads about this many more events; returns whether it found anything new. */
  read(events: number): boolean;
  /** The moments found from position `since` on, as a flat array. */
  moments(since: number): Float64Array;
  free(): void;
}

/** A line of a scenario that could not be executed. */
export interface Trouble {
  readonly tick: number;
  /** Its place in the file: `steps[3].do[0]`. */
  readonly place: string;
  readonly why: LabError;
}

/** A field of a message. A log entry also has its index and its term. */
export type MessageField = readonly [name: string, value: string] & { readonly entry?: Iterable<number> };

export interface MessageStory {
  /** The events that led to its sending, oldest first. */
  readonly cause: readonly EventView[];
  /** Its arrival or loss, if that has been seen, and what followed at once. */
  readonly effects: readonly EventView[];
}

/** The formats that other tools read: etcd-io/raft's trace validation, and ShiViz. */
export type TraceFormat = 'etcd' | 'shiviz';

/** The core, loaded: it starts sessions. */
export interface Core {
  start(options: StartOptions): Engine;
  /** A run that plays a scenario file. Throws a `LabError` that names the place in it. */
  play(json: string): Engine;
  /** A scenario file as the core writes it. Throws as `play` does. */
  normalised(json: string): string;
  /** The run of a link as a scenario file. */
  scriptOf(link: string): string;
  /** The revision of a link's run, as in `StartOptions`. */
  revisionOf(link: string): number | undefined;
  /** The link of a scenario file. */
  linkOf(json: string): string;
  /** Content that was pasted or dropped: a scenario, a link or a client history. Throws a `LabError` for anything else. */
  recognize(text: string): DocumentView;
  /** The scenario file of a story. Throws a `LabError` whose path is a line. Typed logs need `loadAnswers`. */
  storyFile(story: string): string;
  /** Whether a story has typed logs. Throws as `storyFile` does. */
  hasLogs(story: string): boolean;
  /** A line whose servers have these `names`, as `Engine.run` reads it. Throws a `LabError`. */
  withIds(line: string, names: readonly string[]): string;
  /** The reverse. */
  withNames(line: string, names: readonly string[]): string;
  /** A fresh seed, decimal. */
  randomSeed(): string;
  /** Typed or pasted text, line by line and in plain words. */
  typedLines(text: string): readonly string[];
  /** Reads a challenge. Throws a `LabError` that names the place in it. */
  challenge(json: string): Pick<Challenge, 'view' | 'allows' | 'judge' | 'free'>;
}

/** A scenario file, or a seed with the bugs of its search. */
export type FailingRun = string | { readonly seed: string; readonly bugs: readonly string[] };

/** A separate core, fetched when it is first needed. */
export interface Tools {
  /** Runs seeds from `first` on, at most `count`, within `milliseconds`; at least one. Their servers have these `bugs`. */
  explore(first: string, count: number, milliseconds: number, bugs: readonly string[]): ExplorationView;
  /** A link to the run of a seed that was explored with these bugs. */
  linkOfSeed(seed: string, bugs: readonly string[]): string;
  /** Shrinks a scenario in which a judge reports a violation, or the finding of a seed. */
  shrinker(run: FailingRun): Pick<Shrinker, 'advance' | 'story'>;
  /** A client history from a file, judged. Throws a `LabError` that names the line. */
  historyFile(text: string, isLossy: boolean, progress?: (used: number) => void): HistoryFile;
  /** The history whose `pack` has written these bytes. */
  unpackHistory(packed: Uint8Array): HistoryFile;
}

/**
 * Loads the core, once; as `compile` has it, if it is not fetched from beside its glue. Rejects with code `load` when
 * the browser cannot fetch or run it.
 */
export const loadCore = /* @__PURE__ */ once(async (compile?: () => Promise<WebAssembly.Module>): Promise<Core> => {
  const wasm = await import('../../../wasm/pkg/page/kvraft_wasm.js');
  await (compile === undefined ? wasm.default() : wasm.default({ module_or_path: await compile() }));
  return {
    start: ({ settings = {}, revision, ...start }) =>
      guard(() => {
        const options = revision === undefined ? start : { ...start, revision };
        // It refuses sizes that the page cannot show, whatever the settings.
        const plain = new wasm.Session({ ...options, request_timeout: REQUEST_TIMEOUT });
        if (Object.keys(settings).length === 0) return new Engine(lasting(plain));
        const exported = readOnce(plain, (session) => session.export());
        return new Engine(lasting(wasm.Session.play(fileOf(exported, settings))));
      }),
    play: (json) => guard(() => new Engine(lasting(wasm.Session.play(playable(json))))),
    normalised: (json) => guard(() => readOnce(wasm.Session.play(playable(json)), (session) => session.script() ?? '')),
    scriptOf: (link) => guard(() => readOnce(wasm.Session.open_link(link), (session) => session.script() ?? '')),
    revisionOf: (link) => guard(() => readOnce(wasm.Session.open_link(link), (session) => session.revision())),
    linkOf: (json) => guard(() => readOnce(wasm.Session.play(playable(json)), (session) => session.script_link() ?? '')),
    recognize: (text) => guard(() => wasm.recognize(text)),
    storyFile: (story) =>
      guard(() => {
        const setup = wasm.story_setup(story);
        return wasm.story_with_names(story, typedNames(setup)?.join(' ') ?? '', playable(setup ?? ''));
      }),
    hasLogs: (story) => guard(() => wasm.story_setup(story) !== undefined),
    withIds: (line, names) => guard(() => wasm.line_with_ids(line, names.join(' '))),
    withNames: (line, names) => wasm.line_with_names(line, names.join(' ')),
    randomSeed: () => wasm.random_seed(),
    typedLines: (text) => guard(() => wasm.typed_lines(text)),
    challenge: (json) => guard(() => new wasm.Challenge(playable(json))),
  };
});

let compileTools: (() => Promise<WebAssembly.Module>) | undefined;

/** Sets another source than the file beside the script. */
export function compileToolsWith(source: typeof compileTools): void {
  compileTools = source;
}

/** Loads the tools, once; from `module`, if somebody has compiled it. Rejects as `loadCore` does. */
export const loadTools = /* @__PURE__ */ once(async (module?: WebAssembly.Module): Promise<Tools> => {
  if (import.meta.hot) await toolsGate.wait();
  const [wasm, compiled] = await Promise.all([
    import('../../../wasm/pkg/tools/kvraft_tools.js'),
    module ?? compileTools?.(),
  ]);
  await (compiled === undefined ? wasm.default() : wasm.default({ module_or_path: compiled }));
  return {
    explore: (...slice) => guard(() => wasm.explore(...slice)),
    linkOfSeed: (seed, bugs) => guard(() => wasm.link_of_seed(seed, bugs)),
    shrinker: (run) =>
      guard(() => (typeof run === 'string' ? new wasm.Shrinker(run) : wasm.Shrinker.of_seed(run.seed, run.bugs))),
    historyFile: (...given) => guard(() => new wasm.HistoryFile(...given)),
    unpackHistory: (packed) => guard(() => wasm.HistoryFile.unpack(packed)),
  };
});

/** Any run may be left on a projector for the whole day. */
function lasting(session: Session): Session {
  session.stay_small();
  return session;
}

function readOnce<T>(session: Session, read: (session: Session) => T): T {
  const value = read(session);
  session.free();
  return value;
}

/** The core calls no entry safe in a run with a bug. But given logs are from a time without the bug. */
function safeAtStart(session: Session): Float64Array | undefined {
  const bugs = session.scenario()?.bugs ?? [];
  // This bug shows entries that no leader ever commits.
  if (bugs.includes('no-noop')) return undefined;
  const file = JSON.parse((0 < bugs.length && session.script()) || '{}') as object;
  if (!('logs' in file)) return session.safe_entries();
  const sound = (session.constructor as typeof Session).play(JSON.stringify({ ...file, bugs: [] }));
  return readOnce(sound, (each) => each.safe_entries());
}

/** From about this many events on, the keyframes of a run are far apart. Views read up to `LOOK_BACK` events after a jump. */
const SPARSE_FROM = 200_000;
const LOOK_BACK = 5000;

/** The methods that change a run, or its moment. */
type Changing =
  | 'advance' | 'step' | 'stopWhen' | 'run' | 'plan' | 'switchTo' | 'keepWhole' | 'nameBranch' | 'missingThings' | 'free'
  | 'seek' | 'seekWithin' | 'seekEvent' | 'goTo' | 'stepBack' | 'undo' | 'toTick' | 'toEvent' | 'toPlace' | 'toBranch' | 'toLastAction';

/** An engine for those who only read it. */
export type EngineReader = Omit<Engine, Changing>;

/** An engine for those who also move in its time. They cannot act in it. */
export type TimeCursor = EngineReader & Pick<Engine, 'seek' | 'seekEvent' | 'goTo' | 'step' | 'stepBack' | 'undo' | 'toBranch'>;

/** One run: a thin, typed cover over the core's session. */
export class Engine {
  readonly #session: Session;
  /** Of the logs at the start: the number of entries in their snapshot, then the terms of the entries that no leader can remove. */
  readonly #safe: Float64Array | undefined;

  /** A session that is a copy has the `original` engine. */
  constructor(session: Session, original?: Engine) {
    this.#session = session;
    this.#safe = original ? original.#safe : safeAtStart(session);
  }

  now(): number {
    return this.#session.now();
  }
  /** Advances time by at most `ticks`, within `milliseconds` of real time; returns the ticks that passed. Negative `ticks` pass no time. */
  advance(ticks: number, milliseconds: number): number {
    return this.#session.advance_within(Math.max(0, ticks), milliseconds);
  }
  step(): boolean {
    return this.#session.step();
  }
  /** Sets the condition, as JSON, at which time stops. With none, time passes freely. */
  stopWhen(condition: string | undefined): void {
    guard(() => this.#session.stop_when(condition));
  }
  hasStopped(): boolean {
    return this.#session.has_stopped();
  }
  /** Whether a condition, as JSON, is true now. */
  holds(condition: string): boolean {
    return guard(() => this.#session.holds(condition));
  }
  /** Executes one line of the action language now. Throws `LabError`. */
  run(line: string): Outcome {
    return guard(() => this.#session.run(line));
  }
  records(): readonly BranchRecord[] {
    return this.branches().map((branch) => branchRecord(this.#session, branch));
  }
  /** Gives a run without actions these branches, and goes to one of them. Throws `LabError`. */
  *plan(branches: readonly BranchRecord[], current: number): Portions {
    try {
      yield* planIn(this.#session, branches);
      this.switchTo(current);
    } catch (error) {
      throw toLabError(error);
    }
  }
  /** The tick up to which this branch is planned, if it has not been simulated so far. */
  plannedEnd(): number | undefined {
    return this.#session.planned_end();
  }
  /** The actions of this branch from the start of the run on, without those of the scenario. */
  ownSteps(): readonly OwnStep[] {
    return this.#session.plan_of(this.branch()).steps;
  }
  hasOwnActions(): boolean {
    return this.#session.has_own_actions();
  }
  /** The tick of a person's latest action up to this moment. */
  actedAt(): number | undefined {
    return this.#session.acted_at();
  }
  /** A person's latest call, as far as this branch has been simulated. */
  ownCall(): Pick<OperationView, 'client' | 'number'> | undefined {
    const [client, number] = this.#session.own_call();
    return client === undefined || number === undefined ? undefined : { client, number };
  }
  /** Whether something is still due at this tick. */
  isWithinTick(): boolean {
    return this.#session.is_within_tick();
  }
  /** A second engine with the same branches, at the same moment. */
  copy(): Engine {
    return new Engine(this.#session.copy(), this);
  }
  view(): ClusterView {
    const session = this.#session;
    return { ...decodeFrame(session.frame(), session.majorities()), mayChangeMembers: session.may_change_members() };
  }
  inspect(server: number, key?: string): ServerView {
    const view = guard(() => this.#session.inspect(server));
    for (const pair of view.store) pair.key = pair.whole_key ?? pair.key;
    if (key === undefined || view.store.length === view.store_keys) return view;
    return { ...view, asked: { key, pair: this.#session.pair(server, key) } };
  }
  /** What `Answers.fatesOf` needs. Undefined after a change of members, a violation or a faulty disk, and with a bug. */
  moment(): Float64Array | undefined {
    return this.#session.moment();
  }
  logs(from: number, to: number): LogsView {
    const logs = this.#session.logs(from, to);
    const base = this.#safe?.[0] ?? 0;
    const termAt = (index: number): number | undefined =>
      this.#session.committed_term(index) ?? (base < index ? this.#safe?.[index - base] : undefined);
    const committedTerms = Array.from({ length: logs.to - logs.from + 1 }, (_, i) => termAt(logs.from + i));
    const rivalTerms: number[][] = [];
    for (const log of logs.servers) {
      let i = Math.max(0, log.first_index - logs.from);
      for (const { term } of log.entries) {
        const differs = term !== (committedTerms[i] ?? term);
        if (differs && this.#session.is_committed_rival(logs.from + i, term)) (rivalTerms[i] ??= []).push(term);
        i += 1;
      }
    }
    return { ...logs, committedTerms, rivalTerms };
  }
  /** Every field of a message under way; none once it has arrived. */
  fields(message: number): readonly MessageField[] {
    const flat = this.#session.fields(message);
    let position = 0;
    return Array.from({ length: flat.length / 2 }, (_, i) => {
      const [name = '', value = ''] = flat.slice(2 * i);
      return Object.assign([name, value] as const, { entry: name === 'entry' ? this.#session.carried_entry(message, position++) : [] });
    });
  }
  /** The causes and effects of the message that was sent at a tick; undefined if that part of the past is gone. */
  story(message: number, sent: number): MessageStory | undefined {
    const events = this.#session.story(message, sent);
    if (events === undefined) return undefined;
    const end = events.findIndex(
      ({ kind, message: each }) => (kind === 'delivered' || kind === 'dropped') && each === message,
    );
    const causes = end < 0 ? events.length : end;
    return { cause: events.slice(0, causes), effects: events.slice(causes) };
  }
  /** The decisions in the step that has this event; if `isCorrect`, those of servers without bugs. */
  decisions(event: number, isCorrect = false): readonly Decision[] {
    return this.#session.decisions(event, isCorrect).map(decisionOf);
  }
  stations({ client, number }: Pick<OperationView, 'client' | 'number'>): readonly Station[] {
    return this.#session.stations(client, number, true).map(stationOf);
  }
  snapshot(server: number, last?: number): SnapshotView | undefined {
    return this.#session.snapshot(server, last);
  }
  /** What happened to an entry; undefined if that part of the past is gone. */
  life(index: number, term: number): EntryLife | undefined {
    const session = this.#session;
    const life = session.life(index, term);
    if (life === undefined) return undefined;
    return {
      read: (events) => life.read(session, events),
      moments: (since) => life.moments(since),
      free: () => life.free(),
    };
  }
  /** `calls` limits its history, which costs most of the time. */
  client(id: number, calls?: number): ClientView {
    return guard(() => this.#session.client(id, calls));
  }
  /** The calls of all clients in the order in which they were made, except those that a long run has forgotten. */
  operations(): readonly OperationView[] {
    return this.#session.operations(0);
  }
  operation(client: number, number: number): OperationView | undefined {
    return this.#session.operation(client, number);
  }
  /** A client's current request, without the cost of its history. */
  command(client: number): CommandView | undefined {
    return this.#session.command(client);
  }
  /** The result of a call, with its whole value. */
  result(client: number, number: number): string | undefined {
    return this.#session.result(client, number);
  }
  /** The percentage of messages that the network loses. */
  loss(): number {
    return this.#session.loss();
  }
  /** Whether `calm` would repair something. */
  needsCalming(): boolean {
    return this.#session.needs_calming();
  }
  hasKey(server: number, key: string): boolean {
    return this.#session.pair(server, key) !== undefined;
  }
  /** Whether all clients send requests by themselves. */
  working(): boolean {
    return this.#session.working();
  }
  actionCount(): number {
    return this.#session.action_count();
  }
  /** The actions up to this moment, from position `since` on. */
  actions(since = 0): readonly ActionView[] {
    return this.#session.actions(since);
  }
  /** The events from position `from` up to, but not including, `to`, whatever moment is shown. */
  events(from: number, to: number): readonly EventView[] {
    return this.#session.events_between(from, to);
  }
  /** The remembered events from position `since` on. */
  latest(since: number, limit: number): readonly EventView[] {
    return this.#session.events(since, limit);
  }
  /** The latest from position `since` on, without those of some kinds; undefined where they are not remembered. */
  latestExcept(kinds: readonly string[], since: number, limit: number): readonly EventView[] | undefined {
    return this.#session.latest_except(kinds.join(' '), since, limit);
  }
  judges(): readonly JudgeView[] {
    return this.#session.judges();
  }
  violations(): readonly ViolationView[] {
    return this.#session.violations();
  }
  hash(): string {
    return this.#session.hash();
  }
  complete(line: string, cursor: number): readonly string[] {
    return this.#session.complete(line, cursor);
  }
  /** The number of requests that a client has sent for a call that has returned. */
  attempts(client: number, number: number): number {
    return this.#session.attempts(client, number);
  }
  /** The number of servers at the start. */
  servers(): number {
    return this.#session.servers();
  }
  clients(): number {
    return this.#session.clients();
  }
  seed(): string {
    return this.#session.seed();
  }
  revision(): number | undefined {
    return this.#session.revision();
  }
  /** The actions as a file, `TICK ACTION` in each line. */
  recording(): string {
    return this.#session.recording();
  }

  /** Whether the branch contains `compact auto`. A long run does that by itself, unless `keepWhole` was called. */
  compacts(): boolean {
    return this.#session.compacts();
  }
  keepWhole(): void {
    this.#session.compact_after(Infinity);
  }

  /** The MiB of memory at which the run has stopped; undefined if it can go on. */
  fullAt(): number | undefined {
    return this.#session.is_full() ? this.#session.memory_limit() / 2 ** 20 : undefined;
  }

  /** Goes to the end of a tick, or as far as the memory allows. */
  seek(tick: number): void {
    this.#session.seek_within(tick, Infinity);
  }
  /** The same, if one portion of work gets there; returns whether it has. */
  seekWithin(tick: number): boolean {
    return this.#session.seek_within(tick, PORTION_EVENTS);
  }
  /** Goes to the moment at which this many events have happened. */
  seekEvent(events: number): void {
    this.#session.seek_event(events);
  }
  /** The same at a known tick, also in the future. */
  goTo(tick: number, events: number): void {
    atOnce(this.toPlace({ tick, events }));
  }
  /** `seek`, `seekEvent` and `goTo` in portions. */
  toTick(tick: number): Portions {
    return this.#withPast(() => toTick(this.#session, tick));
  }
  toEvent(events: number): Portions {
    return this.#withPast(() => this.#toEvent(events));
  }
  *#toEvent(events: number): Portions {
    while (!this.#session.seek_event_within(events, PORTION_EVENTS)) yield;
  }
  /**
   * Views read the events just before the moment of a jump. If those lie before its keyframe, the core would simulate from the
   * keyframe before that one, all at once. A visit there leaves keyframes close by.
   */
  *#withPast(go: () => Portions): Portions {
    yield* go();
    const events = this.#session.event_count();
    if (events < SPARSE_FROM || this.hasStopped()) return;
    yield;
    yield* this.#toEvent(events - LOOK_BACK);
    yield* go();
  }
  toPlace(spot: Spot): Portions {
    return spot.events === undefined ? this.toTick(spot.tick) : goTo(this.#session, spot);
  }
  /** Goes to the start of another branch. */
  switchTo(id: number): void {
    switchTo(this.#session, id);
  }
  /** Goes to another branch, at the same tick or, if that branch is shorter, at its end. */
  *toBranch(id: number): Portions {
    const tick = this.now();
    switchTo(this.#session, id);
    yield* this.toTick(Math.min(tick, this.end()));
  }
  /** `undo` in portions. */
  *toLastAction(): Portions<string> {
    const tick = this.actedAt();
    if (tick !== undefined && tick < this.now()) yield* this.toTick(tick);
    if (SPARSE_FROM <= this.#session.event_count()) yield;
    return this.undo();
  }
  stepBack(): boolean {
    return this.#session.step_back();
  }
  /** Goes to just before the person's last action, and returns that action. */
  undo(): string | undefined {
    return this.#session.undo();
  }
  inPast(): boolean {
    return this.#session.in_past();
  }
  /** The last tick of the branch that has been simulated. */
  end(): number {
    return this.#session.end();
  }
  branches(): readonly BranchView[] {
    return this.#session.branches();
  }
  branch(): number {
    return this.#session.branch();
  }
  nameBranch(id: number, name: string): boolean {
    return this.#session.name_branch(id, name);
  }
  /** The first difference between two branches. */
  *compare(one: number, other: number): Portions<DifferenceView> {
    const comparison = guard(() => this.#session.comparison(one, other));
    try {
      while (!comparison.read(this.#session, PORTION_EVENTS)) yield;
      return comparison.difference();
    } finally {
      comparison.free();
    }
  }
  marks(since: number): readonly MarkView[] {
    return this.#session.marks(since);
  }

  scenario(): ScenarioView | undefined {
    return this.#session.scenario();
  }
  /** The scenario played, as a file. */
  script(): string | undefined {
    return this.#session.script();
  }
  /** The same in short. */
  scriptLink(): string | undefined {
    return this.#session.script_link();
  }
  /** The position of the scenario's next step, and its tick unless it waits for a condition. */
  nextStep(): readonly [position: number | undefined, due: number | undefined] {
    return [this.#session.next_step(), this.#session.next_step_due()];
  }
  /** The labels and subjects so far whose things do not exist. Leaves the run at any tick. */
  missingThings(): readonly MissingView[] {
    return this.#session.missing_things();
  }
  /** The votes that a candidate would get in a new term. */
  ballot(candidate: number): BallotView | undefined {
    return this.#session.ballot(candidate);
  }
  told(): readonly ToldView[] {
    return this.#session.told();
  }
  expectations(): readonly ExpectationView[] {
    return this.#session.expectations();
  }
  /** The lines of the scenario that could not be executed, and why. */
  troubles(): readonly Trouble[] {
    return this.#session.troubles().map(({ tick, place, why }) => ({ tick, place, why: toLabError(why) }));
  }
  /** This run as a scenario file. */
  export(): string {
    return this.#session.export();
  }
  /** The run up to now in a format of other tools; in parts, because it may be long. */
  *trace(format: TraceFormat): Generator<string> {
    const trace = this.#session.trace(format);
    try {
      for (let part = trace.part(); part !== undefined; part = trace.part()) yield part;
    } finally {
      trace.free();
    }
  }
  /** The same in short. */
  link(): string {
    return this.#session.link();
  }
  /** Reads the events of the branch in flat pieces, of the session that it is given. */
  chronicle(): readonly [Chronicle, Session] {
    return [this.#session.chronicle(), this.#session];
  }
  /** The clients' calls, and the verdict on them. */
  history(): readonly [History, Session] {
    return [this.#session.history(), this.#session];
  }
  free(): void {
    this.#session.free();
  }
}
