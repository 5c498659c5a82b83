/** A scenario with another seed or other settings. No DOM. */
import type { Core } from '../engine/engine.ts';
import { scenarioOf } from '../engine/playable.ts';
import { FIRST_REVISION, settingsOf, withSettings, type Settings } from '../engine/settings.ts';
import { startIn } from './opened-run.ts';
import { testOf, type FileOrigin } from './origin.ts';
import { withoutCaptions, withSeed } from './scenario.ts';

/** Without a `seed`, the file keeps its own. Throws a `LabError`. */
export function reseeded(core: Core, origin: FileOrigin, seed: string | undefined, wanted?: number): FileOrigin {
  const test = testOf(origin);
  if (test !== undefined) return { ...origin, json: JSON.stringify({ ...test, seed: seed ?? test.seed }) };
  const own = startIn(core, origin);
  // Before the page's files had a revision, a URL could name one of them with any seed or settings.
  const revision = wanted ?? (origin.id === undefined ? undefined : FIRST_REVISION);
  return {
    ...origin,
    json: withSeed(origin.json, seed ?? own.seed, revision),
    reseeded: origin.reseeded === true || (seed ?? own.seed) !== own.seed,
    revised: origin.revised === true || (revision ?? own.revision) !== own.revision,
  };
}

/**
 * The captions tell another run now, so `caption` takes their place. A step may wait for something that no longer
 * happens, so the steps are those of the `recording`, at fixed times.
 */
export function reconfigured(
  origin: FileOrigin,
  settings: Settings,
  caption: string,
  recording = origin.json,
): FileOrigin {
  const file = scenarioOf(origin.json);
  if (withSettings(file, settings) === withSettings(file, settingsOf(file))) return origin;
  return { kind: 'file', json: withoutCaptions(withSettings(recording, settings), caption) };
}
