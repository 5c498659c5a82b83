/**
 * Loads the core, and opens runs. `record` is the one way in; the other methods only make a record for it. If a run is
 * invalid, a method throws a `LabError`, and the present run goes on.
 */
import { loadCore, type Core, type Engine } from '../engine/engine.ts';
import { mistake, toLabError } from '../engine/errors.ts';
import { scenarioOf } from '../engine/playable.ts';
import { inTasks } from '../engine/portions.ts';
import {
  faultsOf,
  LATEST_REVISION,
  presetOf,
  trimmed,
  withBugs,
  withSettings,
  type Settings,
  type StartOptions,
} from '../engine/settings.ts';
import { FIRST_FORM } from '../run/command.ts';
import { after, type Soon } from '../run/run.ts';
import { reconfigured, reseeded } from './changed-origin.ts';
import type { FollowWish } from './follow-place.ts';
import { OpenedRun, type RunSlot } from './opened-run.ts';
import { testOf, type Collection, type FileOrigin, type Origin } from './origin.ts';
import { repeats, replay } from './replay.ts';
import { UNASKED_EVENTS_MAX, type RunRecord } from './run-record.ts';
import type { LoadState, Simulation } from './simulation.ts';
import { CLIENTS_MAX, SERVERS_MAX } from './url-options.ts';

/** A placeholder until the core can choose a random seed. */
export const SEED_UNTIL_LOADED = '1';

export interface OpenOptions {
  /** Whether the run takes the place of the present one, as after a restart. Otherwise the reader leaves that one. */
  readonly isAgain?: boolean;
  /** Gets the tick that is reached while several branches are simulated, and may end that. */
  readonly goesOn?: (tick: number) => boolean;
}

export class RunOpener {
  /** Shows the station of a record that has been opened. */
  onstation: (wish: FollowWish) => unknown = () => {};
  /** Called if the present run is not the one that was recorded. */
  ondiffer: () => void = () => {};
  /** What a plain restart opens, in place of the present run without its actions. */
  restartsWith: RunRecord | undefined;

  readonly #run: Simulation;
  readonly #slot: RunSlot;
  /** The revisions that seeds have had here, so that the reader can type such a seed again. */
  readonly #revisions = new Map<string, number | undefined>();
  #core: Core | undefined;
  #state: LoadState = { kind: 'loading' };

  constructor(run: Simulation, slot: RunSlot) {
    this.#run = run;
    this.#slot = slot;
  }

  get state(): LoadState {
    return this.#state;
  }

  /** Whether the core is still on its way. Until it has arrived, no run can begin. */
  get awaitsCore(): boolean {
    return this.#core === undefined && this.#state.kind === 'loading';
  }

  /** Throws until the core has arrived. */
  get core(): Core {
    if (this.#core === undefined) throw mistake('load', 'The core is not there yet.');
    return this.#core;
  }

  /** Loads the core and begins a run: `first`, or a plain one if that returns false. Never rejects: a failure is a `state`. */
  async first(
    size: Pick<StartOptions, 'servers' | 'clients' | 'revision'>,
    seed: string | undefined,
    first?: () => Promise<boolean>,
  ): Promise<void> {
    const { playback } = this.#run;
    this.#state = { kind: 'loading' };
    playback.changed();
    try {
      this.#core = await loadCore();
      const hasBegun = (await first?.()) ?? false;
      if (this.#state.kind === 'loading') this.#state = { kind: 'ready' };
      if (hasBegun) playback.changed();
      else void this.record({ origin: { kind: 'options', ...size, ...this.seeded(seed, size.revision) } });
    } catch (error) {
      this.fail('load', error);
    }
  }

  /** Records a failure after which the run cannot go on. */
  fail(stage: 'load' | 'run', error: unknown): void {
    this.#state = { kind: 'failed', stage, detail: toLabError(error).message };
    this.#run.playback.changed();
  }

  /** The given seed and revision. Without a seed, the run gets a random one, and by default the latest revision. */
  seeded(seed?: string, revision?: number): Pick<StartOptions, 'seed' | 'revision'> {
    const chosen =
      seed === undefined ? { seed: this.#randomSeed(), revision: revision ?? LATEST_REVISION } : { seed, revision };
    this.#revisions.set(chosen.seed, chosen.revision);
    return chosen;
  }

  /** A random seed for the present run. The reader's own file keeps its revision. */
  newSeed(): Pick<StartOptions, 'seed' | 'revision'> {
    const { origin } = this.#run;
    return origin.kind === 'file' && origin.id === undefined ? { seed: this.#randomSeed() } : this.seeded();
  }

  #randomSeed(): string {
    return this.#core?.randomSeed() ?? SEED_UNTIL_LOADED;
  }

  /**
   * Opens a run at its place, and pauses there if the record has a moment. A short run opens at once. The result is
   * false if the reader has opened another run meanwhile.
   */
  record(record: RunRecord, { isAgain = false, goesOn }: OpenOptions = {}): Soon<boolean> {
    return after(this.#slot.recall(record) ?? this.#replay(record, goesOn), (opened) => {
      if (opened === undefined) return false;
      this.#show(opened, record, isAgain);
      const isShown = (): boolean => this.#slot.opened() === opened;
      return after(this.#goToPlace(record), () => {
        if (!isShown()) return false;
        void after(this.differs(record), (differs) => differs && isShown() && this.ondiffer());
        const follow = record.place?.follow;
        return follow === undefined || Promise.resolve(this.onstation(follow)).then(isShown);
      });
    });
  }

  /** Whether a record is known to give another run than when it was made. A hash that is too far into the run is not compared. */
  differs(record: RunRecord): Soon<boolean> {
    const { hash, origin } = record;
    if (hash === undefined || UNASKED_EVENTS_MAX < hash.events) return false;
    const run = this.#run;
    const { identity } = run;
    const known = origin === run.origin ? run.furthestHash() : undefined;
    if (known?.tick === hash.tick && known.events === hash.events) return !known.hash.startsWith(hash.hash);
    const isSame = inTasks(repeats(this.core, record, hash), (portion) => {
      if (run.identity === identity) portion();
    });
    return after(isSame, (result) => result === false);
  }

  #replay(record: RunRecord, goesOn: OpenOptions['goesOn']): Soon<OpenedRun | undefined> {
    const { identity } = this.#run;
    let begun: Engine | undefined;
    const work = replay(this.core, record, (engine) => (begun = engine));
    const replayed = inTasks(work, (portion) => {
      if (this.#run.identity === identity && goesOn?.(begun?.now() ?? 0) !== false) portion();
    });
    return after(replayed, (engine) => engine && new OpenedRun(engine, record.origin));
  }

  #show(opened: OpenedRun, { origin, place = {}, form, key, bookmarks }: RunRecord, isAgain: boolean): void {
    const { captions, travel, playback } = this.#run;
    const { engine, start, story } = opened;
    [opened.origin, opened.key, opened.form] = [origin, key, { ...FIRST_FORM, ...form }];
    this.#slot.show(opened, isAgain);
    if (this.#state.kind === 'loading') this.#state = { kind: 'ready' };
    if (origin.kind === 'options') this.#revisions.set(start.seed, start.revision);
    this.#run.bookmarks.open(bookmarks);
    captions.isPresented = place.isPresented ?? (place.at === undefined && place.follow === undefined);
    // The first picture belongs to the first words. Without words, it has what a file does at 0 ms, such as a given leader.
    const [first, second] = captions.list;
    const isAtStart = place.at === undefined;
    if (isAtStart && (origin.kind === 'file' || this.#run.touched)) engine.seek(first?.tick ?? 0);
    travel.begin();
    // A question waits for the reader, and so does a single picture.
    if (isAtStart && first !== undefined && first.tick === (second?.tick ?? story?.until)) captions.go(0);
    playback.changed();
  }

  #goToPlace({ branches, branch = 0, place = {} }: RunRecord): Soon<void> {
    const { captions, travel } = this.#run;
    const { at, within, slide = 0 } = place;
    const arrived = at === undefined ? undefined : travel.reach(at, within, branches?.[branch]?.seen);
    return after(arrived, () => {
      // A kept run may have played on since its slide.
      const isAtSlide = at === undefined || (within === undefined && captions.list[slide - 1]?.tick === at);
      if (isAtSlide) captions.go(slide - 1);
    });
  }

  /** Plays a scenario file. */
  file(json: string, id?: string, place: Collection = 'scenario', isAgain = false): void {
    void this.record({ origin: { kind: 'file', json, id, place } }, { isAgain });
  }

  /** Plays a file that the reader is editing, in place of its last version. */
  draft(json: string): void {
    const { origin, draft, captions } = this.#run;
    const isAgain = draft !== undefined;
    const kept = isAgain && origin.kind === 'file' ? origin.kept : undefined;
    const place = { isPresented: !isAgain || captions.isPresented };
    void this.record({ origin: { kind: 'file', json, isDraft: true, kept }, place }, { isAgain });
  }

  /** Says whether the file of the present run is a draft, and which one. `json` is another spelling of that file. */
  markDraft(change: Pick<FileOrigin, 'isDraft' | 'kept'> & { readonly json?: string }): void {
    const opened = this.#slot.opened();
    if (opened?.origin.kind === 'file') opened.origin = { ...opened.origin, ...change };
  }

  /** Begins again without actions, with the same seed unless another is given. A given seed brings its own revision. */
  restart(change: Partial<StartOptions> = {}): void {
    if (this.#core === undefined) return;
    const { origin, start, story, guide, lesson } = this.#run;
    const settings = this.#withoutLesson(this.#run.settings);
    const { servers, seed } = change;
    if (this.restartsWith && servers === undefined && seed === undefined)
      return void this.record(this.restartsWith, { isAgain: true });
    const ofSeed = change.revision ?? this.#revisions.get(seed ?? '');
    // A challenge counts only with its own seed.
    const staysFile = servers === undefined && lesson === undefined && (guide === undefined || seed === undefined);
    if (origin.kind === 'file' && staysFile) {
      const revision = origin.id === undefined ? change.revision : ofSeed;
      return this.#again(seed === undefined ? origin : reseeded(this.#core, origin, seed, revision));
    }
    // A scenario's settings end with it. The number of members is dropped, because it must fit the number of servers.
    const { members, ...others } = story === undefined ? settings : {};
    const kept = members === undefined || servers !== undefined ? others : settings;
    const own = story === undefined ? start.revision : LATEST_REVISION;
    const options = { ...start, settings: kept, ...change, revision: seed === undefined ? own : ofSeed };
    this.#again({ kind: 'options', ...options });
  }

  /** Leaves the scenario, and begins a run without one. */
  withoutScenario(): void {
    const { servers, clients, seed } = this.#run.start;
    const size = { servers: Math.min(SERVERS_MAX, servers), clients: Math.min(CLIENTS_MAX, clients) };
    void this.record({ origin: { kind: 'options', ...size, seed, revision: LATEST_REVISION } });
  }

  /** Begins again with the same seed and other settings. An error names the setting. */
  configure(settings: Settings, size: Partial<StartOptions> = {}): void {
    if (this.#core === undefined) return;
    const { origin, start, captions, story, lesson, t } = this.#run;
    if (origin.kind === 'options' || lesson !== undefined)
      return this.#again({ kind: 'options', ...start, ...size, settings: trimmed(this.#withoutLesson(settings)) });
    if (origin.isDraft) return this.draft(withSettings(origin.json, settings));
    if (story !== undefined) {
      const recording = captions.recording ?? scenarioOf(origin.json);
      return this.#again(reconfigured(origin, settings, t('scenario.changed'), recording));
    }
    this.#again({
      kind: 'file',
      json: JSON.stringify({ ...JSON.parse(withSettings(origin.json, settings)), ...size }),
    });
  }

  /**
   * Begins again with these bugs. A scenario, a lesson and a challenge have setups for their own purpose, so there a
   * further bug gets a plain cluster for itself. One of the lab's tests is run again with them.
   */
  setBugs(bugs: readonly string[]): void {
    const { origin, settings, story, guide, lesson, shownBugs } = this.#run;
    const test = testOf(origin);
    if (origin.kind === 'file' && test) return this.#again({ ...origin, json: JSON.stringify({ ...test, bugs }) });
    const added = bugs.filter((bug) => !shownBugs.includes(bug));
    if (added.length === 0 || (story ?? guide ?? lesson) === undefined) return this.configure(withBugs(settings, bugs));
    const options = { servers: 5, clients: 2, ...this.seeded(), settings: withBugs({}, added) };
    void this.record({ origin: { kind: 'options', ...options } });
  }

  /** A lesson leaves out the leader's no-op, which would be a bug in a run of the reader. */
  #withoutLesson(settings: Settings): Settings {
    const hides = this.#run.lesson !== undefined && presetOf(settings) !== 'lab';
    return hides ? withBugs(settings, faultsOf(settings, true)) : settings;
  }

  /** The form stays. The bookmarks stay if the run does, and slides that the reader has left do not start again. */
  #again(origin: Origin): void {
    const { origin: before, story, form, bookmarks, captions } = this.#run;
    const isSame = origin === before || JSON.stringify(origin) === JSON.stringify(before);
    const record = {
      origin,
      form,
      bookmarks: isSame ? bookmarks.list : [],
      place: { isPresented: captions.isPresented },
    };
    void this.record(record, { isAgain: story === undefined || origin.kind === 'file' });
  }
}
