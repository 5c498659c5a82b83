/** Simulates a run again in an engine of its own, while the page shows another one. No DOM. */
import type { Core, Engine } from '../engine/engine.ts';
import { LabError } from '../engine/errors.ts';
import type { Portions } from '../engine/portions.ts';
import type { KeptMoment, RunHash } from './kept-run.ts';
import { OpenedRun } from './opened-run.ts';
import { guideOf, type Beginning } from './origin.ts';
import { withSeed } from './scenario.ts';

/** Goes to the place of a hash, and returns whether the run has that hash. A link has only the first digits. */
export function* reaches(engine: Engine, { tick, events, hash }: RunHash): Portions<boolean> {
  for (const _ of engine.toTick(tick)) {
    yield;
    // The number of events bounds the work, whatever tick a link names.
    if (events < engine.view().eventCount) break;
  }
  // A jump to an event ends at that event's tick, which may be much earlier.
  if (engine.view().eventCount !== events) yield* engine.toEvent(events);
  return engine.hash().startsWith(hash);
}

/** Whether a run that begins in this way comes to this hash. */
export function* repeats(core: Core, { origin, start, settings }: Beginning, hash: RunHash): Portions<boolean> {
  const engine = origin.kind === 'file' ? core.play(origin.json) : core.start({ ...start, settings });
  try {
    return yield* reaches(engine, hash);
  } finally {
    engine.free();
  }
}

/**
 * A kept run at its moment: with all its branches, or else the one branch of its link. Undefined if neither gives the
 * same run. `onbegin` gets each engine that is tried.
 */
export function* replay(
  core: Core,
  { origin, start, settings }: Beginning,
  moment: KeptMoment,
  onbegin: (engine: Engine) => void,
): Portions<OpenedRun> {
  const { link, record } = moment;
  const script = unlessInvalid(() => core.scriptOf(link));
  const whole = (): OpenedRun => {
    // The beginning may come from today's URL or element. The link has the revision with which the run was kept.
    const revision = script === undefined ? start.revision : core.revisionOf(link);
    if (origin.kind === 'options') return new OpenedRun(core.start({ ...start, revision, settings }), origin, settings);
    const engine = core.play(origin.json);
    if (revision === undefined || revision === engine.revision()) return new OpenedRun(engine, origin);
    const json = withSeed(origin.json, engine.seed(), revision);
    engine.free();
    return new OpenedRun(core.play(json), { ...origin, json, revised: true });
  };
  const first = yield* attempt(unlessInvalid(whole), moment, onbegin);
  if (first !== undefined) first.touched = record !== undefined;
  // A link has no goals or rules.
  if (first !== undefined || script === undefined || guideOf(origin) !== undefined) return first;

  const linked = origin.kind === 'file' ? { kind: origin.kind, json: script, link } : origin;
  const run = new OpenedRun(core.play(script), linked, settings);
  // Options lack the actions of the link.
  run.touched = origin.kind === 'options';
  return yield* attempt(run, { ...moment, record: undefined }, onbegin);
}

/** Frees the run unless it is returned. */
function* attempt(
  run: OpenedRun | undefined,
  moment: KeptMoment,
  onbegin: (engine: Engine) => void,
): Portions<OpenedRun> {
  if (run === undefined) return undefined;
  let isSame: boolean | undefined;
  try {
    onbegin(run.engine);
    const isRepeated = moment.record === undefined || (yield* run.engine.repeat(moment.record));
    isSame = isRepeated && (yield* reaches(run.engine, moment));
    return isSame ? run : undefined;
  } finally {
    if (!isSame) run.engine.free();
  }
}

/** What is kept may be damaged, or come from a later release. */
function unlessInvalid<T>(open: () => T): T | undefined {
  try {
    return open();
  } catch (error) {
    if (error instanceof LabError) return undefined;
    throw error;
  }
}
