/** A recording that came in a link: opening it at a moment, and continuing it as the reader's own run. */
import type { Engine } from '../engine/engine.ts';
import type { Lab } from './lab.ts';

/** The longest part of a recording that is simulated in advance, in virtual ms. */
const AHEAD_MOST = 120_000;

/** The length of the current run if it is an untouched recording from a link, not a scenario with a title. */
function recordedLength({ origin, story, touched }: Lab): number | undefined {
  const isLink = origin.kind === 'file' && origin.link !== undefined;
  return isLink && !touched && story?.title.size === 0 ? story.until : undefined;
}

/** Goes to the shared moment, paused. A recording is simulated to its end first, so that the time line shows all of it. */
export async function openAt(lab: Lab, tick: number): Promise<void> {
  const { engine } = lab;
  const end = recordedLength(lab) ?? 0;
  if (tick < end && end - tick <= AHEAD_MOST) await lab.reach(end);
  if (lab.engine === engine) await lab.reach(tick);
}

interface Step {
  readonly at?: number;
  readonly do?: string | readonly string[];
}

/**
 * Turns the actions of a recording into the reader's own, so that a new action before them starts a branch without
 * them. A recording that is too long, or that does not repeat exactly in this way, remains a script.
 */
export function adoptRecording(lab: Lab): void {
  const end = recordedLength(lab);
  if (end === undefined || AHEAD_MOST < end) return;
  const { steps = [], until: _, ...setup } = JSON.parse(lab.file()) as { steps?: readonly Step[]; until?: number };
  const isPlain = steps.every((step) => Object.keys(step).sort().join() === 'at,do');
  if (!isPlain || steps.every(({ at = 0 }) => at <= lab.view.now)) return;
  lab.replaceRun(JSON.stringify(setup), (engine: Engine) => {
    for (const { at = 0, do: lines = [] } of steps) {
      engine.seek(at);
      for (const line of [lines].flat()) engine.run(line);
    }
    engine.seek(end);
  });
}
