/** The reader's program as a feed: its cluster in the sandbox, and the branches of its run, each made by a replay. */
import type { Branch } from '../../dialogs/branch-tree.ts';
import { toLabError } from '../../engine/errors.ts';
import { newGrowingRun } from '../../engine/evidence.ts';
import { loadLiveTools, type Live } from '../../engine/live-tools.ts';
import type { Saying } from '../trace/joining.ts';
import type { Program } from '../program/program.ts';
import { openCluster, type Cluster } from '../sandbox/cluster.ts';
import { explain, type Trouble } from '../sandbox/trouble.ts';
import { hashOf } from '../program/ticket.ts';
import type { Feed, Steering } from './feed.ts';
import { driverOf, remarkOn, type Start } from './start.ts';
import { sayLive } from './texts.ts';
import { Track } from './track.ts';

/** The ms of one order in a replay. */
const SLICE = 250;

interface Replay {
  /** The branch that it continues, or the one that it leaves. */
  readonly branch?: number;
  readonly origin?: number;
  readonly stopsIfBroken?: boolean;
  /** Whether it goes on until its scenario has an outcome. */
  readonly awaitsOutcome?: boolean;
}

export class ProgramFeed implements Feed, Steering {
  readonly kind = 'program';
  readonly steering = this;
  program: Program;
  /** Gives the program that has taken the place of this one, if its text has changed in the editor. */
  newer = async (): Promise<Program | undefined> => undefined;
  onchange = (): void => {};
  start: Start;
  progress: number | undefined;
  branch = 0;
  remark: Saying | undefined;
  /** Why the program cannot be loaded. */
  refusal: Trouble | undefined;
  /** It ends when the first run has begun, or cannot. */
  readonly ready: Promise<void>;

  readonly #life = new AbortController();
  #cluster: Cluster | undefined;
  #track: Track | undefined;
  #branches: (Branch & { readonly live: Live })[] = [];
  #failure: Saying | undefined;
  /** The verbs of the cluster. They stay after its end, because the reader can still act in the past. */
  #verbs: readonly string[] = [];
  /** The work is done in turn. A new start ends a replay of an earlier one. */
  #queue: Promise<unknown> = Promise.resolve();
  #waiting = 0;
  #starts = 0;
  /** Whether the reader has done or undone an action since the start. */
  #hasActed = false;
  /** The number of lines of each action, by its time and its last line. */
  readonly #sizes = new Map<string, number>();
  #size = 0;

  constructor(program: Program, start: Start) {
    [this.program, this.start] = [program, start];
    this.ready = this.begin(start);
  }

  get module(): string {
    return hashOf(this.program.bytes);
  }
  get recording(): Feed['recording'] {
    return this.#track?.recording;
  }
  get end(): number {
    return this.#track?.view.now ?? 0;
  }
  get stores(): Feed['stores'] {
    return this.#track?.stores;
  }

  get hasService(): boolean {
    return this.#track?.view.service === true;
  }
  get clients(): number {
    return Math.max(this.hasService ? 2 : 1, ...this.calls.map(({ client }) => client));
  }
  get calls(): Feed['calls'] {
    return this.#track?.calls.all ?? [];
  }
  get queued(): Feed['queued'] {
    return this.#track?.queued ?? [];
  }
  get isBusy(): boolean {
    return this.#waiting > 0;
  }
  get seed(): string {
    return this.#track?.view.seed ?? '';
  }
  /** How another build begins, so that it meets what this one has met. */
  get again(): Start {
    const [track, { start }] = [this.#track, this];
    if (track === undefined) return start;
    const hasFailed = track.isBroken || (track.view.ended && this.end > 0);
    if (this.scenario !== undefined) {
      const isOver = hasFailed || this.scenario.outcome !== undefined;
      return start.kind === 'scenario' && isOver ? { ...start, isTrial: true } : start;
    }
    // The file lacks the actions that did not fit this build, and they may fit the next.
    const hasMisfits = track.view.actions.some(({ refused }) => refused !== undefined);
    if (start.kind === 'saved' && hasMisfits && !this.#hasActed) return start;
    const isPlain = start.kind === 'fresh' && track.view.actions.length === 0 && !hasFailed;
    return isPlain ? start : { kind: 'saved', text: track.live.file() };
  }
  get actions(): Steering['actions'] {
    return this.#track?.view.actions.filter(({ done, refused }) => done && refused === undefined) ?? [];
  }
  get scenario(): Steering['scenario'] {
    return this.actions.length > 0 ? undefined : this.#track?.view.scenario;
  }
  get branches(): readonly Branch[] {
    return this.#branches.map((each) => (each.id === this.branch ? { ...each, end: Math.floor(this.end) } : each));
  }
  /** The driver of the current branch, which has its file and its link. */
  get live(): Live | undefined {
    return this.#track?.live;
  }

  get trouble(): Saying | undefined {
    const [why, track] = [this.refusal ?? this.#cluster?.trouble, this.#track];
    if (why !== undefined) return ({ language }) => explain(why, this.program.name, language);
    if (track?.error !== undefined) return ({ error }) => error(toLabError(track.error));
    if (this.#failure !== undefined || track?.view.ended !== true) return this.#failure;
    return (speech) => sayLive(speech)(track.isGivenUp ? 'live.limit' : 'live.ended');
  }
  get hasEnded(): boolean {
    return this.trouble !== undefined;
  }
  get isGivenUp(): boolean {
    return this.#cluster?.trouble === undefined && this.#track?.isGivenUp === true;
  }

  allows(line: string): boolean {
    const [, verb = ''] = /^\s*(?:c\d+\s+)?([a-z]+)/i.exec(line) ?? [];
    return this.#verbs.includes(verb.toLowerCase());
  }

  complete(line: string): readonly string[] {
    return this.live?.complete(line) ?? [];
  }

  /** Begins another run, and forgets all branches. */
  begin(start: Start): Promise<void> {
    const mine = ++this.#starts;
    return this.#surely(async () => {
      if (mine === this.#starts) await this.#takeNewer();
      await this.#begin(start, mine);
    });
  }

  async #begin(start: Start, mine: number): Promise<void> {
    const [tools, cluster] = await Promise.all([
      loadLiveTools(),
      this.#cluster ?? openCluster(this.program, this.#life.signal),
    ]);
    if ('why' in cluster) {
      [this.refusal, this.start] = [cluster, start];
      return this.#free();
    }
    this.#cluster = cluster;
    if (mine !== this.#starts) return;
    const live = driverOf(start, tools.Live, this.module);
    [this.start, this.#hasActed] = [start, false];
    const awaitsOutcome = start.kind === 'scenario' && start.isTrial === true;
    const track = await this.#replay(live, start.kind === 'found' ? start.time : live.view().end, {
      stopsIfBroken: start.kind === 'saved' || awaitsOutcome,
      awaitsOutcome,
    });
    // The remark may say that no promise is broken, which needs hindsight.
    if (start.kind === 'saved' && track?.view.ended === false) track.run.examine();
    this.remark = track && remarkOn(start, track.view, track.isBroken);
  }

  /** Returns whether there is a newer program. The next run is then one of that program. */
  async #takeNewer(): Promise<boolean> {
    const program = await this.newer();
    if (program === undefined) return false;
    this.#cluster?.close();
    [this.program, this.#cluster, this.refusal] = [program, undefined, undefined];
    return true;
  }

  /** Plays the run so far on a newer program, so that an action never reaches code that the reader has replaced. */
  async #catchUp(): Promise<boolean> {
    if (!(await this.#takeNewer())) return false;
    const { again, end } = this;
    await this.#begin(again, this.#starts);
    await this.#skipTo(end);
    return true;
  }

  restart(seed = this.seed): Promise<void> {
    return this.begin({ kind: 'fresh', seed });
  }

  reach(time: number, isStep: boolean): void {
    const track = this.#track;
    if (track === undefined || time <= this.end || this.trouble !== undefined) return;
    void this.#surely(() => {
      if (isStep) track.live.step(time);
      else track.live.run_until(time);
      return track.pump();
    });
  }

  skipTo(time: number): Promise<void> {
    return this.#surely(() => this.#skipTo(time));
  }

  async #skipTo(time: number): Promise<void> {
    const track = this.#track;
    if (track !== undefined && this.end < time) await this.#hurry(track, time, { stopsIfBroken: !track.isBroken });
    this.progress = undefined;
  }

  async settled(): Promise<void> {
    await this.#queue;
  }

  act(line: string, past?: number, joins = false): Promise<string> {
    const seen = this.#track;
    return this.#inTurn(async () => {
      const isNewer = await this.#catchUp();
      const [track, origin] = [this.#track, this.branch];
      const hasPast = past !== undefined && (isNewer ? past < this.end : track === seen);
      if (!hasPast || track === undefined) return this.#do(line, track, joins);
      // A line that cannot be read needs no replay. A driver that has not begun only reads it.
      const reader = track.live.branch(past);
      try {
        reader.act(line, track.run);
      } finally {
        reader.free();
      }
      const fork = await this.#replay(track.live.branch(past), past, { origin });
      const before = this.actions.length;
      try {
        return await this.#do(line, fork, joins);
      } catch (error) {
        if (this.actions.length === before) await this.#abandon(origin);
        throw error;
      }
    });
  }

  async #do(line: string, track: Track | undefined, joins: boolean): Promise<string> {
    const done = (await track?.act(line)) ?? line;
    [this.remark, this.#hasActed] = [undefined, true];
    // A request is undone by itself, and is no action at all while it is queued.
    if (track?.view.actions.at(-1)?.client !== undefined) this.#size = 0;
    else this.#sizes.set(`${this.end} ${done}`, (this.#size = joins ? this.#size + 1 : 1));
    return done;
  }

  /** Gives up the newest branch, in which nothing was done, for the one that it has left. */
  async #abandon(origin: number): Promise<void> {
    await this.#switchTo(origin);
    if (this.branch === origin) this.#branches.pop()?.live.free();
  }

  undo(at: number): ReturnType<Steering['undo']> {
    return this.#inTurn(async () => {
      await this.#catchUp();
      const last = this.actions.filter((action) => Math.floor(action.at) <= at).at(-1);
      let live = last && this.live?.branch(last.at);
      if (last === undefined || live === undefined) return undefined;
      for (let left = this.#sizes.get(`${last.at} ${last.line}`) ?? 1; left > 0; left--) {
        const shorter: Live | undefined = live.undone();
        if (shorter === undefined) break;
        live.free();
        live = shorter;
      }
      await this.#replay(live, last.at, { origin: this.branch });
      this.#hasActed = true;
      return { line: last.line, time: last.at };
    });
  }

  switchTo(branch: number): Promise<void> {
    return this.#surely(() => this.#switchTo(branch));
  }

  async #switchTo(branch: number): Promise<void> {
    const { live, end = 0 } = this.#branches[branch] ?? {};
    if (live !== undefined && branch !== this.branch) await this.#replay(live.branch(end), end, { branch });
  }

  name(branch: number, name: string): void {
    this.#branches = this.#branches.map(({ name: old, ...each }) => {
      const kept = each.id === branch ? name : old;
      return kept ? { ...each, name: kept } : each;
    });
  }

  trace(): Blob {
    return new Blob([this.#track?.run.trace() ?? '']);
  }

  close(): void {
    this.#starts++;
    this.#life.abort();
    this.onchange = (): void => {};
    void this.#inTurn(async () => this.#free());
  }

  #free(): void {
    this.#track?.free();
    for (const { live } of this.#branches) live.free();
    [this.#track, this.#branches] = [undefined, []];
  }

  /** Plays a driver's actions on a new cluster. The screen keeps the track before until this one has got there. */
  async #replay(live: Live, goal: number, how: Replay): Promise<Track | undefined> {
    const [mine, cluster] = [this.#starts, this.#cluster];
    if (cluster === undefined) return undefined;
    const track = new Track(live, await newGrowingRun(), cluster);
    await this.#hurry(track, goal, how);
    this.#take(track, how);
    return mine === this.#starts ? track : undefined;
  }

  async #hurry(track: Track, goal: number, { stopsIfBroken = false, awaitsOutcome = false }: Replay): Promise<void> {
    const [mine, from] = [this.#starts, track.view.now];
    let time = from;
    do {
      this.progress = goal <= from ? undefined : (time - from) / (goal - from);
      this.onchange();
      time = Math.min(goal, Math.max(time, track.view.now) + SLICE);
      track.live.run_until(time);
      await track.pump();
      if (track.view.offered.length > 0) this.#verbs = track.view.offered;
      // Recorded actions may wait for their leader, and delay all that follow.
      const isWaiting =
        track.view.actions.some(({ done, at }) => !done && at <= time) ||
        (awaitsOutcome && track.view.scenario?.outcome === undefined);
      if (track !== this.#track) goal = Math.max(goal, track.view.end, isWaiting ? time + SLICE : 0);
    } while (time < goal && mine === this.#starts && !track.view.ended && !(stopsIfBroken && track.isBroken));
  }

  #take(track: Track, { branch, origin }: Replay): void {
    const { live, view } = track;
    const left = this.#branches.map((each) => (each.id === this.branch ? { ...each, end: this.end } : each));
    const kept = branch === undefined && origin === undefined ? [] : left;
    const id = branch ?? kept.length;
    const fresh = { id, start: Math.floor(origin === undefined ? 0 : view.now), end: view.now };
    kept[id] = { ...(kept[id] ?? fresh), ...(origin !== undefined && { origin }), live };
    for (const old of this.#branches) if (!kept.some((each) => each.live === old.live)) old.live.free();
    this.#track?.free();
    [this.#track, this.#branches, this.branch] = [track, kept, id];
    this.progress = this.remark = this.#failure = undefined;
  }

  /** For work whose error is no answer to an action. */
  #surely(work: () => Promise<void>): Promise<void> {
    return this.#inTurn(() =>
      work().catch((error: unknown) => {
        this.progress = undefined;
        this.#failure = (speech) => speech.error(toLabError(error));
      }),
    );
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    this.#waiting++;
    const done = this.#queue.then(work).finally(() => {
      this.#waiting--;
      this.onchange();
    });
    this.#queue = done.catch(() => undefined);
    return done;
  }
}
