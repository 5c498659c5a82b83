/** One run from its beginning: its engine, and what the reader has done in it. `SimulatedRun` shows one at a time. */
import type { Engine } from '../engine/engine.ts';
import { settingsOf, type Settings, type StartOptions } from '../engine/settings.ts';
import type { CallId } from '../run/command.ts';
import type { Bookmark } from './bookmarks.ts';
import { guideOf, type Beginning, type Origin } from './origin.ts';
import { storyOf, type Story } from './scenario.ts';

export class OpenedRun implements Beginning {
  readonly engine: Engine;
  readonly start: StartOptions;
  readonly settings: Settings;
  /** The narration of its scenario. */
  readonly story: Story | undefined;
  origin: Origin;

  /** Whether it contains actions that its origin does not. */
  touched = false;
  /** The tick of the reader's latest action, and the reader's latest call. */
  actedAt: number | undefined;
  ownCall: CallId | undefined;
  /** The key that the servers show. */
  key: string | undefined;
  /** The bookmarks that it has when it is shown. */
  bookmarks: readonly Bookmark[] = [];
  /** The number of lines in each action, by its tick and its last line. They are undone together. */
  readonly linesOfActions = new Map<string, number>();

  /** A file has its own settings. */
  constructor(engine: Engine, origin: Origin, settings: Settings = {}) {
    this.engine = engine;
    this.origin = origin;
    this.start = {
      servers: engine.servers(),
      clients: engine.clients(),
      seed: engine.seed(),
      revision: engine.revision(),
    };
    this.settings = origin.kind === 'file' ? settingsOf(origin.json) : settings;
    this.story = origin.kind === 'file' ? storyOf(engine) : undefined;
    // A challenge counts every action.
    if (guideOf(origin)?.place === 'challenge') engine.keepWhole();
  }
}

/** What the parts of `SimulatedRun` share. Nothing outside this folder gets it. */
export interface RunSlot {
  /** The run that is shown; undefined before the first one, and after the core has crashed. */
  opened(): OpenedRun | undefined;
  /** Shows another run at its present moment. It `isAgain` if the reader has not left the present run for it. */
  show(run: OpenedRun, isAgain: boolean): void;
}
