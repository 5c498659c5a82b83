/**
 * Writes the headline of a simulated run, and keeps it long enough to be read. It may say what a correct Raft does next.
 * The headline of a reader's own program must not, so that has its own module: own-raft/live/headline.ts.
 */
import type { ViolationView, EngineReader } from '../engine/engine.ts';
import { narrate, type Level } from '../narration/event-text.ts';
import { namedIn } from '../narration/violation-text.ts';
import { isPossible } from '../player/steps.ts';
import { changesOf, type Changes } from '../run/changes.ts';
import type { Waiting } from '../run/cluster-run.ts';
import type { Headline } from '../run/headline.ts';
import type { Moment } from '../run/playback.ts';
import type { Step } from '../run/step.ts';
import { lastEventOf, type Happening } from './event-feed.ts';
import { Introduction } from './introduction.ts';
import type { Simulation } from './simulation.ts';
import { inScenario } from './scenario-words.ts';
import { wordsOf, situationOf, type Situation } from './situation.ts';
import { WipeReader, type Wipes } from './wipes.ts';

/** The least real ms for which a headline stays while time runs, and the same for two leaders. */
const DWELL = 1400;
const DWELL_SURPRISE = 4000;
/** Headlines that do not wait for that, because the picture already shows them. */
const URGENT = /^(two-leaders|stuck|minority|lost|candidates|elected|committed|read)\b/;
/** The real ms for which a new branch is announced while time runs. */
const BRANCH_NEWS = 6000;

let reasons: typeof import('./reason-text.ts') | undefined;

/** Fetches the reasons of single steps. Until then, a step names its last event. */
export async function fetchReasons(): Promise<void> {
  reasons ??= await import('./reason-text.ts').catch(() => undefined);
}

export class Narrator {
  level: Level = 'newcomer';
  /** Whether the list of events includes messages. */
  hasAllEvents = false;
  situation: Situation | undefined;
  violation: ViolationView | undefined;
  /** Undefined unless the reader has wiped a disk, in a run without a bug or a scenario. */
  wipes: Wipes | undefined;

  readonly #run: Simulation;
  readonly #changes: () => Changes;
  readonly #wipeReader = new WipeReader();
  #introduction: Introduction | undefined;
  #told = { at: 0, playing: false, pending: 0 };
  /** `branchesBegun` at the last action or jump, and until which real time a new branch is announced. */
  #branched = { count: 0, until: 0 };

  constructor(run: Simulation) {
    this.#run = run;
    this.#changes = changesOf(run);
  }

  get introduction(): Introduction | undefined {
    return this.#introduction?.isInterrupted === false ? this.#introduction : undefined;
  }

  introduce(): void {
    this.#introduction = new Introduction(this.#run);
  }

  toViolation(): void {
    if (this.violation !== undefined) this.#run.travel.toFinding(this.violation.judge, this.violation.tick);
  }

  textOf({ event, context }: Happening): string {
    return narrate(event, context, this.#run.t, this.level).text;
  }

  /** A sentence about the latest important event, or about how the run begins. */
  latest(): string {
    const { t, load, playback, start } = this.#run;
    const { feed } = this.#run.travel;
    if (load.kind === 'loading') return t('load.waiting');
    if (load.kind === 'failed') return t(load.stage === 'load' ? 'load.failed' : 'load.stopped');
    if (feed.told !== undefined) return this.textOf(feed.told);
    return t(
      !playback.playing ? 'narrator.start.still' : start.servers === 5 ? 'narrator.start' : 'narrator.start.other',
    );
  }

  headline(moment: Moment, { pending, remark }: Waiting): Headline {
    const { engine, playback, t } = this.#run;
    if (engine === undefined || !this.#run.isReady) return { title: this.latest(), more: '' };
    const changes = this.#changes();
    if (0 < pending.length) this.#introduction = undefined;
    this.#read(engine, moment, changes);
    const max = engine.fullAt();
    if (max !== undefined) return { title: t('full.title', { max }), more: t('full.more') };
    const situation = (this.situation = this.#choose(moment, changes, pending.length));
    const [{ title, more }, { name, why, next, aside, stuck, call }, isAlarm] = [
      wordsOf(situation, t),
      situation,
      this.violation !== undefined,
    ];
    const second = remark ?? (this.level === 'expert' && !isAlarm ? this.latest() : more);
    const told = inScenario({ title, more: second, isAlarm, why, next }, this.#run, this.violation?.tick);
    const stepped = playback.hasStepped ? this.#lastStep(engine) : undefined;
    const hasBranched = this.#hasBranched(moment, changes);
    const accused = this.wipes ? [] : namedIn(this.violation);
    // A violation keeps the large line.
    const words = stepped && isAlarm ? { more: `${stepped.title ?? ''} ${stepped.more}`.trim() } : stepped;
    return {
      ...told,
      more: hasBranched ? t('calm.branch') : told.more,
      tellsBranch: hasBranched && !words,
      ...(words && { ...words, isTold: false, explained: title }),
      aside,
      accused,
      stuck,
      call,
      invites: name === 'turn',
    };
  }

  #lastStep(engine: EngineReader): { readonly title?: string; readonly more: string } | undefined {
    const { view, t, playback } = this.#run;
    if (reasons === undefined) void fetchReasons().then(() => reasons && playback.invalidate());
    if (view.eventCount === 0) return undefined;
    const said = reasons?.stepText(reasons.explainStep(engine, view.eventCount - 1), t);
    const event = said ? undefined : lastEventOf(engine, view);
    return said ?? (event && { more: this.textOf(event) });
  }

  #read(engine: EngineReader, { realTime, playing }: Moment, changes: Changes): void {
    const { view, feed } = this.#run.travel;
    [feed.least, feed.detailed, feed.playing] = [this.level === 'expert' ? 1 : 2, this.hasAllEvents, playing];
    feed.read(engine, view);
    if (changes.violations) {
      const all = engine.violations();
      this.violation = all.find(({ judge }) => judge === 'election-safety') ?? all[0];
      feed.object(all);
    }
    feed.tell(realTime, playing);
    this.wipes = this.#wipeReader.read(this.#run, this.#run.values, changes);
  }

  #choose({ realTime, playing }: Moment, changes: Changes, pending: number): Situation {
    const [{ view, values, loss, actedAt, playback, t }, { situation: shown, violation, wipes }] = [this.#run, this];
    // At high speed the values may be older than the request that the headline names.
    const requests = view.clients.map(({ id, waiting }) => (waiting ? this.#run.engine?.command(id) : undefined));
    const usual = situationOf(
      { view, values: { ...values, requests }, events: this.#run.travel.feed.notable, violation, loss, wipes, actedAt },
      t,
    );
    const fresh = this.introduction?.retell(usual) ?? { ...usual, next: this.#next(usual.next, playing, 0 < pending) };
    const dwell = shown?.name === 'two-leaders' ? DWELL_SURPRISE : DWELL;
    const isSame = fresh.name === shown?.name;
    const isUrgent = isSame ? playback.isPaced : dwell === DWELL && URGENT.test(fresh.name) && !playback.isFast;
    const hasCause = changes.violations || changes.action || pending !== this.#told.pending;
    const isEarly = playing && this.#told.playing && realTime - this.#told.at < dwell;
    if (shown !== undefined && isEarly && !isUrgent && !hasCause) return shown;
    this.#told = { at: isSame && playback.isPaced ? this.#told.at : realTime, playing, pending };
    return fresh;
  }

  #next(usual: Step | undefined, playing: boolean, isWaiting: boolean): Step | undefined {
    const { bugs, story, view, guide, touched, actedAt, until = 0 } = this.#run;
    const isScripted = view.now < until;
    if (usual === 'disks') return usual;
    if (this.violation !== undefined) return bugs.length === 1 ? 'beside' : usual;
    if (!playing && (isScripted || view.now === 0 || view.now === actedAt)) return 'play';
    // In a challenge any other step would give the solution away, or be forbidden.
    if (guide?.place === 'challenge' || isWaiting || isScripted) return undefined;
    if (story?.until !== undefined && 0 < story.title.size && !touched) return 'scenarios';
    return usual !== undefined && isPossible(usual, view) ? usual : undefined;
  }

  /** Whether the reader's latest action has begun a branch, and that is still news. */
  #hasBranched({ realTime, playing }: Moment, { action, jump }: Changes): boolean {
    const count = this.#run.branchesBegun;
    if (action || jump)
      this.#branched = { count, until: action && this.#branched.count < count ? realTime + BRANCH_NEWS : 0 };
    return 0 < this.#branched.until && (!playing || realTime < this.#branched.until);
  }
}
