/** One run from its beginning: its engine, and what the reader has done in it. `SimulatedRun` shows one at a time. */
import type { Core, Engine } from '../engine/engine.ts';
import { scenarioOf } from '../engine/playable.ts';
import { settingsOf, withRunningTimers, type Settings, type StartOptions } from '../engine/settings.ts';
import { FIRST_FORM, type FormValues } from '../run/command.ts';
import { guideOf, type Origin } from './origin.ts';
import type { RunRecord } from './run-record.ts';
import { storyOf, type Story } from './scenario.ts';

function startOf(engine: Engine): StartOptions {
  return { servers: engine.servers(), clients: engine.clients(), seed: engine.seed(), revision: engine.revision() };
}

/** The size, the seed and the revision of a run. Throws a `LabError`. */
export function startIn(core: Core, origin: Origin): StartOptions {
  const engine = engineFor(core, origin);
  const start = startOf(engine);
  engine.free();
  return start;
}

/** An engine at the beginning of a run. Throws a `LabError`. */
export function engineFor(core: Core, origin: Origin): Engine {
  const { kind: _, ...start } = origin;
  const engine = origin.kind === 'file' ? core.play(origin.json) : core.start(start as StartOptions);
  // A challenge counts every action.
  if (guideOf(origin)?.place === 'challenge') engine.keepWhole();
  return engine;
}

export class OpenedRun {
  readonly engine: Engine;
  readonly start: StartOptions;
  /** The settings of the run besides its size and seed. */
  readonly settings: Settings;
  /** The narration of its scenario. */
  readonly story: Story | undefined;
  origin: Origin;

  /** The key that the servers show. */
  key: string | undefined;
  form: FormValues = { ...FIRST_FORM };
  /** The number of lines in each action, by its tick and its last line. They are undone together. */
  readonly linesOfActions: Map<string, number>;

  constructor(engine: Engine, origin: Origin, linesOfActions?: ReadonlyMap<string, number>) {
    this.engine = engine;
    this.origin = origin;
    this.start = startOf(engine);
    const settings = origin.kind === 'file' ? settingsOf(scenarioOf(origin.json)) : (origin.settings ?? {});
    this.settings = origin.kind === 'file' && origin.lesson ? withRunningTimers(settings) : settings;
    this.story = origin.kind === 'file' ? storyOf(engine, origin.isDraft) : undefined;
    this.linesOfActions = new Map(linesOfActions);
  }
}

/** What the parts of `SimulatedRun` share. Nothing outside this folder gets it. */
export interface RunSlot {
  /** The run that is shown; undefined before the first one, and after the core has crashed. */
  opened(): OpenedRun | undefined;
  /** Shows another run at its present moment. It `isAgain` if the reader has not left the present run for it. */
  show(run: OpenedRun, isAgain: boolean): void;
  /** Takes a run out of memory, if one has this origin and these branches. */
  recall(record: RunRecord): OpenedRun | undefined;
}
