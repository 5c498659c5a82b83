/** A recording that came in a link, and how it becomes the reader's own run. No DOM. */
import type { Core } from '../engine/engine.ts';
import { atOnce } from '../engine/portions.ts';
import { hashAt } from './kept-run.ts';
import { OpenedRun } from './opened-run.ts';
import { reaches } from './replay.ts';

/** The longest part of a recording that is simulated in advance, in virtual ms. */
export const AHEAD_MAX = 120_000;

interface Step {
  readonly at?: number;
  readonly do?: string | readonly string[];
}

/** The length of a run if it is an untouched recording from a link, and not a scenario with a title or a draft. */
export function recordedLength({
  origin,
  story,
  touched,
}: Pick<OpenedRun, 'origin' | 'story' | 'touched'>): number | undefined {
  const isLink = origin.kind === 'file' && origin.link !== undefined && !origin.isDraft;
  return isLink && !touched && story?.title.size === 0 ? story.until : undefined;
}

/**
 * The same run at the same moment, with the actions of the recording as the reader's own. A new action before them then
 * starts a branch without them. Undefined if the recording is too long, or does not repeat exactly in this way.
 */
export function adoptedRecording(core: Core, recording: OpenedRun): OpenedRun | undefined {
  const end = recordedLength(recording);
  if (end === undefined || AHEAD_MAX < end) return undefined;
  const file = JSON.parse(recording.engine.script() ?? '{}') as { steps?: readonly Step[]; until?: number };
  const { steps = [], until: _, ...setup } = file;
  const here = hashAt(recording.engine);
  const isPlain = steps.every((step) => Object.keys(step).sort().join() === 'at,do');
  if (!isPlain || steps.every(({ at = 0 }) => at <= here.tick)) return undefined;

  const engine = core.play(JSON.stringify(setup));
  try {
    for (const { at = 0, do: lines = [] } of steps) {
      engine.seek(at);
      for (const line of [lines].flat()) engine.run(line);
    }
    engine.seek(end);
    if (atOnce(reaches(engine, here))) {
      return Object.assign(new OpenedRun(engine, recording.origin), { touched: true });
    }
  } catch {
    // An action was refused, so the runs differ.
  }
  engine.free();
  return undefined;
}
