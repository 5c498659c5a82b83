/** Directs the run of the page or of a figure: its introduction, its pace, its headline, and actions that wait. No DOM. */
import { FLOWS_FROM } from '../cluster/message-flows.ts';
import type { Step } from '../run/step.ts';
import type { ValueReader } from './value-reader.ts';
import type { Engine, ViolationView } from '../engine/engine.ts';
import { LabError } from '../engine/errors.ts';
import { leaderOf } from '../engine/frame.ts';
import { glyphOf } from '../narration/message-text.ts';
import { runLine, runLines, type LineResult } from '../simulation/command-runner.ts';
import type { Lab } from '../simulation/lab.ts';
import { SPEED_DEFAULT, type Moment } from '../simulation/playback.ts';
import { canAgree, reachesMajority } from '../run/majority.ts';
import { Dare } from './dare.ts';
import { Overture } from './overture.ts';
import { ScenarioPace } from './scenario-pace.ts';
import { situationOf, type Situation, type SituationName } from './situation.ts';
import { isPossible, linesOf } from '../player/steps.ts';
import { carriedBy, type Values } from '../run/values.ts';

/** The least real ms for which a headline stays while time runs, and the same for two leaders. */
const DWELL = 1400;
const DWELL_SURPRISE = 4000;
/** Headlines that do not wait for that, because the picture already shows them. */
const URGENT: readonly SituationName[] = ['two-leaders', 'stuck', 'stuck.leaderless', 'lost', 'candidates', 'elected', 'committed', 'committed.lag', 'read', 'read.lag', 'read.none'];
/**
 * Factors of the speed: while a value travels, while other news does, and while everybody waits for a timer. The timers
 * of challenges are longer.
 */
const PACE = { value: 0.3, news: 0.6, waiting: 2, challenge: 4 };
/** Virtual ms within which an election timer counts as running out by itself. */
const SOON = 5000;

export class Director {
  /** The reader's key: the one of the latest request by hand, or the one chosen since. */
  key: string | undefined;
  situation: Situation | undefined;
  /** The actions that wait for a leader, oldest first. */
  pending: readonly Step[] = [];
  /** The violation for the headline. */
  violation: ViolationView | undefined;
  /** Whether the reader has wiped a disk, in a run without a bug or a scenario. */
  hasWipes = false;
  readonly scenario: ScenarioPace;

  readonly #lab: Lab;
  readonly #reader: ValueReader;
  readonly #dare = new Dare();
  #overture: Overture | undefined;
  #told = { cause: '', at: 0 };
  #judged = '';
  /** The run and the number of actions when the key was last looked for. */
  #keyed: { readonly engine?: Engine | undefined; readonly acted?: number } = {};
  #pendingAt = 0;
  /** The number of actions when the waiting ones were dropped for lack of a majority. */
  #refusedAt: number | undefined;

  constructor(lab: Lab, reader: ValueReader) {
    this.#reader = reader;
    this.#lab = lab;
    this.scenario = new ScenarioPace(lab);
  }

  get values(): Values {
    return this.#reader.values;
  }

  /** Whether the pace follows the events: unless the reader has chosen a speed. */
  get isPaced(): boolean {
    const { playback, ownSpeed } = this.#lab;
    return playback.speed === ownSpeed;
  }

  /** Whether the latest action had no effect, because it needs a leader and none can be elected. */
  get isRefused(): boolean {
    return this.#refusedAt === this.#lab.acted && !canAgree(this.#lab.view);
  }

  /** Switches between that pace and a constant speed. */
  readonly togglePace = (): void => {
    const speed = this.#lab.story?.pace ?? SPEED_DEFAULT;
    this.#lab.ownSpeed = this.isPaced ? undefined : speed;
    this.#lab.playback.speed = speed;
  };

  /** Starts the introduction, or continues one that has played `since` a real time. */
  introduce(isStill: boolean, since?: number): void {
    this.#overture = new Overture(this.#lab, since);
    if (isStill) this.skip();
  }

  skip(): void {
    if (this.#overture?.isInterrupted === false) this.#overture.finish();
  }

  /** Executes a step, at once or when there is a leader, and lets time run. */
  act(step: Step): void {
    const lab = this.#lab;
    const lines = linesOf(step, lab, this.key);
    this.#overture = undefined;
    if (lines === undefined) {
      if (!this.pending.includes(step)) this.pending = [...this.pending, step];
      this.#pendingAt = lab.timeJumpCount;
    } else runLines(lab, lines);
    lab.playback.play();
    lab.onchange();
  }

  /** Sends a request, and lets time run. */
  request(line: string): LineResult {
    const result = runLine(this.#lab, line);
    if (result instanceof LabError) return result;
    this.#followKey();
    this.#lab.playback.play();
    return result;
  }

  /** Chooses the key that the servers show. */
  choose(key: string | undefined): void {
    this.key = key;
    this.#reader.values = { ...this.values, key };
    this.#lab.playback.invalidate();
  }

  #followKey(): void {
    const { engine, acted } = this.#lab;
    const before = this.#keyed;
    if (engine === before.engine && acted === before.acted) return;
    this.#keyed = { engine, acted };
    if (before.engine !== undefined && engine !== before.engine) this.choose(undefined);
    else if (this.#overture?.isInterrupted !== false && 0 < acted) this.choose(engine?.actions().at(-1)?.command?.key ?? this.key);
  }

  /** The virtual ms that pass in `elapsed` real ms; undefined at a constant speed. */
  readonly span = (elapsed: number, fraction: number): number | undefined => {
    if (!this.isPaced && this.#lab.captions.goal === undefined) return undefined;
    if (this.#isChallenge) return elapsed * this.#lab.playback.speed * this.#challengePace();
    if (0 < (this.#lab.story?.title.size ?? 0) + this.#lab.captions.list.length) return this.scenario.span(elapsed, fraction, 1 <= this.#pace() && !this.#lab.touched);
    const played = this.#overture?.isInterrupted === false ? this.#overture.span(elapsed, fraction) : undefined;
    return played ?? elapsed * this.#lab.playback.speed * this.#pace();
  };

  get #isChallenge(): boolean {
    return this.#lab.guide?.place === 'challenge';
  }

  /**
   * A challenge has a time limit, which must not pass while the reader thinks. So time hurries only after the reader
   * has acted, and only towards an election that will come by itself.
   */
  #challengePace(): number {
    const { view, touched } = this.#lab;
    const able = view.servers.filter((each) => reachesMajority(each, view));
    const isComing = able.every(({ role }) => role !== 'leader') && able.some(({ timerDue }) => timerDue < view.now + SOON);
    return isComing && (touched || 0 < this.pending.length) && this.#pace() === PACE.waiting ? PACE.challenge : 1;
  }

  #pace(): number {
    const { view } = this.#lab;
    const news = view.messages.filter((each) => !each.lost && !each.held && !['heartbeat', 'echo'].includes(glyphOf(each, view).kind));
    const isRetry = (from: number): boolean => 1 < (view.clients[-from - 1]?.attempts ?? 0);
    if (news.some((each) => !isRetry(each.from) && carriedBy(each, view, this.values) !== undefined)) return PACE.value;
    if (0 < news.length) return PACE.news;
    const leader = leaderOf(view);
    return leader === undefined || !reachesMajority(leader, view) || view.clients.some(({ waiting }) => waiting) ? PACE.waiting : 1;
  }

  /** Executes the actions that are due; call it before each frame is drawn. */
  follow(): void {
    const lab = this.#lab;
    if (this.#overture?.isInterrupted === true) this.#overture = undefined;
    this.#overture?.follow();
    this.scenario.follow();
    this.#followKey();
    const [first, ...others] = this.pending;
    if (first === undefined) return;
    const lines = this.#pendingAt === lab.timeJumpCount ? linesOf(first, lab, this.key) : [];
    // An action must not strike much later, after a repair or in another run.
    if (lines === undefined && canAgree(lab.view)) return;
    if (lines === undefined) this.#refusedAt = lab.acted;
    this.pending = others;
    runLines(lab, lines ?? []);
    lab.onchange();
  }

  /** Chooses the headline; call it after the events have been read. */
  tell({ realTime, playing }: Moment): Situation {
    const lab = this.#lab;
    const { view, feed, loss, acted, language, t } = lab;
    const judged = `${lab.timeJumpCount} ${view.violations}`;
    if (judged !== this.#judged) {
      const all = lab.engine?.violations() ?? [];
      this.violation = all.find(({ judge }) => judge === 'election-safety') ?? all[0];
    }
    this.#judged = judged;
    // At high speed the values may be older than the request that the headline names.
    if (view.clients.some(({ waiting }) => waiting)) this.#reader.read({ realTime, playing: false, fraction: 0 });
    const wipes = this.#dare.judge(lab, this.values);
    this.hasWipes = wipes !== undefined;
    const usual = situationOf({ view, values: this.values, events: feed.notable, violation: this.violation, loss, wipes, actedAt: lab.actedAt }, t);
    const fresh = this.#overture?.retell(usual) ?? { ...usual, next: this.#next(usual.next, playing) };
    const shown = this.situation;
    const cause = `${judged} ${acted} ${language} ${this.#overture === undefined} ${playing} ${this.pending.length}`;
    const dwell = shown?.name === 'two-leaders' ? DWELL_SURPRISE : DWELL;
    const isSame = fresh.name === shown?.name;
    const isUrgent = isSame ? this.isPaced : dwell === DWELL && URGENT.includes(fresh.name) && lab.playback.speed < FLOWS_FROM;
    const isEarly = playing && cause === this.#told.cause && realTime - this.#told.at < dwell;
    if (shown !== undefined && isEarly && !isUrgent) return shown;
    this.#told = { cause, at: isSame && this.isPaced ? this.#told.at : realTime };
    return (this.situation = fresh);
  }

  #next(usual: Step | undefined, playing: boolean): Step | undefined {
    const lab = this.#lab;
    const { bugs, story, view } = lab;
    if (usual === 'disks') return usual;
    if (this.violation !== undefined) return bugs.length === 1 ? 'beside' : usual;
    if (!playing && (view.now === 0 || view.now === lab.actedAt)) return 'play';
    const isScripted = view.now < (story?.until ?? 0);
    if (isScripted && !playing) return 'play';
    // In a challenge any other step would give the solution away, or be forbidden.
    if (this.#isChallenge || 0 < this.pending.length) return undefined;
    if (story?.until !== undefined && 0 < story.title.size && !isScripted && !lab.touched) return 'scenarios';
    return usual !== undefined && !isScripted && isPossible(usual, lab.view) ? usual : undefined;
  }
}
