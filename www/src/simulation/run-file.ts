/**
 * Writes a run as a file: a scenario that `kvraft-lab` can play, with the rest of the record under `page`.
 * `received-run.ts` reads it. No DOM.
 */
import type { Fields } from '../storage/browser.ts';
import { scenarioIdOf } from './origin.ts';
import { additionsOf, queryOf, recordingOf } from './run-address.ts';
import { writeLink } from './run-link.ts';
import type { Place } from './run-record.ts';
import { isRecording } from './scenario.ts';
import type { SimulatedRun } from './simulated-run.ts';

/** An untouched scenario keeps its own file, with its narration. Throws a `LabError` if the file would not open again. */
export function fileOf(run: SimulatedRun, place: Place): string {
  const { engine, origin, touched, story, guide } = run;
  if (engine === undefined) return '';
  const { branches = [], branch } = run.record();
  const script = story && !touched && guide === undefined ? engine.script() : undefined;
  const id = scenarioIdOf(origin);
  const { recording, additions } =
    script === undefined || isRecording(script)
      ? recordingOf(run, engine)
      : { recording: script, additions: { of: id === undefined ? undefined : { place: 'scenario' as const, id } } };
  const file = JSON.parse(recording) as Fields;
  const opens = `${queryOf(place)}#${writeLink('', { ...additionsOf(run, place), ...additions }).slice(1)}`;
  const page = { opens, checksum: checksumOf(file), ...(1 < branches.length && { branch, branches }) };
  const json = `${JSON.stringify({ ...file, page }, undefined, 2)}\n`;
  run.open.core.normalised(json);
  return json;
}

/** FNV-1a of a file's values, whatever its spaces and the order of its keys. */
export function checksumOf(file: Fields): string {
  const sorted = (_: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
      : value;
  const text = JSON.stringify(file, sorted);
  let sum = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) sum = Math.imul(sum ^ text.charCodeAt(at), 0x1000193);
  return (sum >>> 0).toString(16);
}
