/** Simulates a run again in an engine of its own, while the page shows another one. No DOM. */
import type { Core, Engine } from '../engine/engine.ts';
import type { Portions } from '../engine/portions.ts';
import { engineFor } from './opened-run.ts';
import type { RunHash, RunRecord } from './run-record.ts';

/** An engine with the branches of a record. `onbegin` gets it at once. Throws a `LabError`. */
export function* replay(
  core: Core,
  { origin, branches = [], branch = 0 }: RunRecord,
  onbegin?: (engine: Engine) => void,
): Portions<Engine> {
  const engine = engineFor(core, origin);
  let isWhole = false;
  try {
    onbegin?.(engine);
    yield* engine.plan(branches, branch);
    isWhole = true;
    return engine;
  } finally {
    if (!isWhole) engine.free();
  }
}

/** Goes to the place of a hash, and returns whether the run has that hash. */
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

/** Whether the run of a record comes to this hash. */
export function* repeats(core: Core, record: RunRecord, hash: RunHash): Portions<boolean> {
  const engine = yield* replay(core, record);
  try {
    return engine && (yield* reaches(engine, hash));
  } finally {
    engine?.free();
  }
}
