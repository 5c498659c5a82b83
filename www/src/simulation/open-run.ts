/** Loads the core, and begins runs from options, files and links. If a run is invalid, a method throws a `LabError`, and the present run goes on. */
import { loadCore, type Core, type DocumentView, type Engine } from '../engine/engine.ts';
import { mistake, toLabError } from '../engine/errors.ts';
import {
  FIRST_REVISION,
  LATEST_REVISION,
  trimmed,
  withSettings,
  type Settings,
  type StartOptions,
} from '../engine/settings.ts';
import { OpenedRun, type RunSlot } from './opened-run.ts';
import type { Beginning, Collection, FileOrigin, Origin } from './origin.ts';
import { readLink } from './run-link.ts';
import { withSeed, withoutCaptions } from './scenario.ts';
import type { LoadState, Simulation } from './simulation.ts';
import { CLIENTS_MAX, SERVERS_MAX } from './url-options.ts';

/** The request of a URL or an element. */
export interface Wanted {
  readonly link?: string | undefined;
  /** A scenario file, and its name in the page's collection. */
  readonly file?: string | Uint8Array | undefined;
  readonly id?: string | undefined;
  readonly settings?: Settings;
  readonly seed?: string | undefined;
  readonly revision?: number | undefined;
  readonly servers: number;
  readonly clients: number;
}

/** A placeholder until the core can choose a random seed. */
export const SEED_UNTIL_LOADED = '1';

export class RunOpener {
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
      this.#state = { kind: 'ready' };
      if (hasBegun) playback.changed();
      else this.restart({ ...size, ...this.seeded(seed, size.revision) });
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

  /** Recognises dropped, pasted or typed content. Throws a `LabError` if it is unknown. */
  recognize(brought: string | Uint8Array): DocumentView {
    return this.core.recognize(typeof brought === 'string' ? new TextEncoder().encode(brought) : brought);
  }

  /** Begins the requested run: a link, a file, or a run with settings. Returns whether all of a link could be read. */
  wanted({ link, file, id, settings = {}, seed, revision, servers, clients }: Wanted): boolean {
    if (link !== undefined) return this.link(link);
    if (file === undefined) {
      this.#options({ servers, clients, ...this.seeded(seed, revision), settings: trimmed(settings) });
      return true;
    }
    const found = typeof file === 'string' ? { kind: 'scenario', text: file } : this.recognize(file);
    if (found.kind === 'link') return this.link(found.text);
    if (found.kind !== 'scenario') {
      throw mistake('file-history', 'This is no scenario. Drop it on the page of KVRaft Lab to see it.');
    }
    this.file(found.text, id);
    const hasSettings = 0 < Object.keys(settings).length;
    if (seed !== undefined || revision !== undefined || (hasSettings && id !== undefined)) {
      this.restart(this.seeded(seed ?? this.#run.start.seed, revision));
    }
    if (hasSettings) this.configure({ ...this.#run.settings, ...settings });
    return true;
  }

  /** Plays a scenario file. */
  file(json: string, id?: string, place: Collection = 'scenario'): void {
    if (this.#core !== undefined) this.#begin(this.#core.play(json), { kind: 'file', json, id, place });
  }

  /** Replays a link. Returns whether all that follows its run could be read. */
  link(text: string): boolean {
    if (this.#core === undefined) return true;
    // The link may be followed by the full stop of a sentence, even in a URL.
    const { run, bookmarks, damaged } = readLink(this.recognize(`#r=${text}`).text);
    const engine = this.#core.openLink(run);
    this.#begin(engine, { kind: 'file', json: engine.script() ?? '', link: run });
    this.#run.bookmarks.adopt(bookmarks);
    return !damaged;
  }

  /** Begins a run as an earlier one began. */
  like({ origin, start, settings }: Beginning): void {
    if (origin.kind === 'options') this.#options({ ...start, settings });
    else if (this.#core !== undefined) this.#begin(this.#core.play(origin.json), origin);
  }

  /** Plays a file that the reader is editing, in place of its last version. */
  draft(json: string): void {
    const engine = this.#core?.play(json);
    if (engine === undefined) return;
    const opened = this.#slot.opened();
    const isAgain = this.#run.draft !== undefined;
    // The editor has its own Undo.
    if (isAgain && opened !== undefined) opened.touched = false;
    const kept = isAgain && opened?.origin.kind === 'file' ? opened.origin.kept : undefined;
    this.#begin(engine, { kind: 'file', json, link: engine.scriptLink(), isDraft: true, kept }, {}, isAgain);
  }

  /** Says whether the file of the present run is a draft, and which one. `json` is another spelling of that file. */
  markDraft(change: Pick<FileOrigin, 'isDraft' | 'kept'> & { readonly json?: string }): void {
    const opened = this.#slot.opened();
    if (opened?.origin.kind === 'file') opened.origin = { ...opened.origin, ...change };
  }

  /** Begins again without actions, with the same seed unless another is given. A given seed brings its own revision. */
  restart(change: Partial<StartOptions> = {}): void {
    if (this.#core === undefined) return;
    const { origin, start, settings } = this.#run;
    const { servers, seed } = change;
    const ofSeed = change.revision ?? this.#revisions.get(seed ?? '');
    if (origin.kind === 'file' && servers === undefined) {
      if (seed === undefined) return this.#beginAgain(this.#core.play(origin.json), origin);
      // Before the page's files had a revision, a URL could name one of them with any seed or settings.
      const revision = origin.id === undefined ? change.revision : (ofSeed ?? FIRST_REVISION);
      const json = withSeed(origin.json, seed, revision);
      const engine = this.#core.play(json);
      const link = origin.id === undefined ? engine.scriptLink() : undefined;
      const reseeded = origin.reseeded === true || engine.seed() !== start.seed;
      const revised = origin.revised === true || engine.revision() !== start.revision;
      return this.#beginAgain(engine, { ...origin, json, link, reseeded, revised });
    }
    // A scenario's settings end with it. The number of members is dropped, because it must fit the number of servers.
    const { members, ...others } = origin.kind === 'file' ? {} : settings;
    const kept = members === undefined || servers !== undefined ? others : settings;
    const own = origin.kind === 'file' ? LATEST_REVISION : start.revision;
    this.#options({ ...start, settings: kept, ...change, revision: seed === undefined ? own : ofSeed });
  }

  /** Leaves the scenario, and begins a run without one. */
  withoutScenario(): void {
    const { servers, clients } = this.#run.start;
    this.restart({ servers: Math.min(SERVERS_MAX, servers), clients: Math.min(CLIENTS_MAX, clients) });
  }

  /** Begins again with the same seed and other settings. An error names the setting. */
  configure(settings: Settings, size: Partial<StartOptions> = {}): void {
    if (this.#core === undefined) return;
    const { origin, start, captions, t } = this.#run;
    if (origin.kind === 'options') return this.#options({ ...start, ...size, settings: trimmed(settings) });
    const changed = withSettings(origin.json, settings);
    if (origin.isDraft) return this.draft(changed);
    if (changed === withSettings(origin.json, this.#run.settings)) return this.restart();
    // The captions tell another run now, and a step may wait for something that no longer happens.
    const json = withoutCaptions(withSettings(captions.recording ?? changed, settings), t('scenario.changed'));
    const engine = this.#core.play(json);
    this.#beginAgain(engine, { kind: 'file', json, link: engine.scriptLink() });
  }

  #options(options: StartOptions): void {
    if (this.#core !== undefined) this.#begin(this.#core.start(options), { kind: 'options' }, options.settings);
  }

  /** Begins the same scenario again. If the reader has left the presentation, it does not start again. */
  #beginAgain(engine: Engine, origin: Origin): void {
    const { captions } = this.#run;
    const { isPresented } = captions;
    this.#begin(engine, origin, {}, true);
    captions.isPresented = isPresented;
  }

  #begin(engine: Engine, origin: Origin, settings: Settings = {}, isAgain = false): void {
    const opened = new OpenedRun(engine, origin, settings);
    const { captions, travel, playback } = this.#run;
    this.#slot.show(opened, isAgain);
    // The first picture belongs to the first words. Without words, it has what a file does at 0 ms, such as a given leader.
    const [first, second] = captions.list;
    if (origin.kind === 'file') engine.seek(first?.tick ?? 0);
    travel.begin();
    // A question waits for the reader, and so does a single picture.
    if (first !== undefined && first.tick === (second?.tick ?? opened.story?.until)) captions.go(0);
    playback.changed();
  }
}
