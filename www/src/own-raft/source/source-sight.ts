/** What the source shows at the current moment: a line, the lines that ran with it, and what they wrote. No DOM. */
import type { ChangeView, SectionView, SuspectPlaceView } from '../../engine/evidence.ts';
import { placesIn } from '../trace/place-link.ts';
import type { Recording } from '../trace/recording.ts';
import type { Visit } from '../trace/visit.ts';

/** The records before a moment among which a place is looked for. */
const RECENT = 30;

export interface Sight {
  /** The marked line; undefined if the trace names none for this moment. */
  readonly at: string | undefined;
  /** That line as a place of the finding. */
  readonly place: SuspectPlaceView | undefined;
  /** The record whose lines are lit, and the server on which they ran. */
  readonly record: number;
  readonly server: number | undefined;
  readonly section: SectionView | undefined;
  readonly changes: readonly ChangeView[];
}

export function splitPlace(at: string): { readonly file: string; readonly line: number } {
  const colon = at.lastIndexOf(':');
  const line = Number(at.slice(colon + 1));
  return colon < 0 || !Number.isInteger(line) ? { file: at, line: 0 } : { file: at.slice(0, colon), line };
}

/** While the cursor moves it has no changes, because they take a reading of the run from its start. */
export function sightOf(visit: Visit, isMoving = false): Sight {
  const { recording, asked } = visit;
  const step = asked === undefined && visit.isAtStep ? visit.steps[visit.step] : undefined;
  const moment = step?.record ?? visit.record;
  const place = placeOf(visit, moment);
  const record = place?.record ?? moment;
  const [line, section] = [recording.core.line(record), recording.core.section(record)];
  const changes = isMoving ? [] : recording.changes(record);
  const written = changes.filter(({ at }) => at !== undefined);
  const changed = written.find(({ variable, before, after }) => variable !== 'reply' && before !== after);
  // The place of a state is where the lock was released, which says least.
  const own = line?.kind === 'state' ? undefined : line?.at;
  const named = step && placesIn(step.text.text)[0];
  const isFirst = step !== undefined && visit.step === visit.firstStep;
  const usual =
    place?.at ??
    (isFirst ? visit.explanation?.finding.at : undefined) ??
    named ??
    changed?.at ??
    own ??
    written[0]?.at ??
    section?.lock ??
    line?.at;
  const server = asked?.kind === 'write' ? asked.server : (section?.server ?? line?.server);
  return { at: asked === undefined ? usual : asked.at, place, record, server, section, changes };
}

/** The last place that the trace names shortly before a record. */
export function recentPlace({ core }: Recording, record: number): string | undefined {
  for (let at = record; at >= Math.max(0, record - RECENT); at--) {
    const place = core.line(at)?.at;
    if (place !== undefined) return place;
  }
  return undefined;
}

function placeOf(visit: Visit, record: number): SuspectPlaceView | undefined {
  const { asked } = visit;
  const places = visit.explanation?.places ?? [];
  if (asked !== undefined) return places.find((place) => place.at === asked.at && place.record === visit.record);
  if (visit.isAtStep && visit.step === visit.firstStep) return places[0];
  return places.find((place) => place.record === record);
}
