/** What the logs mark for a finding: the entries that its cause removes, or else the entry that it is about. No DOM. */
import type { LogMark } from '../../panels/logs.ts';
import { entryIn } from '../trace/commands.ts';
import type { Recording } from '../trace/recording.ts';
import type { Speech } from '../speech.ts';
import { entryOf } from '../trace/summary.ts';
import type { Visit } from '../trace/visit.ts';

/** The last entries of a log among which removed ones are looked for. The logs show no more as cells. */
const LOOKED_AT = 64;

export interface LogMarks {
  readonly marks: readonly LogMark[];
  readonly notes: ReadonlyMap<number, string> | undefined;
}

export function logMarks(visit: Visit, speech: Speech): LogMarks {
  const { recording, explanation } = visit;
  const step = visit.steps[visit.step];
  const isAtCause = explanation?.class === 'broken-promise' && visit.isAtStep && visit.step === visit.firstStep;
  const lost =
    isAtCause && step?.server !== undefined ? removedBetween(recording, step.record - 1, step.record, step.server) : [];
  const [first] = lost;
  if (first !== undefined) {
    return { marks: lost, notes: new Map([[first.server, speech.say('logs.removed')]]) };
  }
  const entry = explanation && entryOf(explanation.finding);
  if (entry === undefined) return { marks: [], notes: undefined };
  const index = entry.index + recording.shiftAt(visit.record);
  const marks = Array.from({ length: recording.run.servers }, (_, i): LogMark => ({
    kind: 'lit',
    server: i + 1,
    index,
  }));
  return { marks, notes: undefined };
}

/** The entries that a server had at an earlier record, and that are cut off or replaced at a later one. */
export function removedBetween(
  recording: Recording,
  earlier: number,
  record: number,
  server: number,
  nameOf = (text: string): string => text,
): readonly LogMark[] {
  if (earlier < 0) return [];
  const { core } = recording;
  const id = recording.idOf(server);
  const [before, after] = [earlier, record].map((at) => core.moment(at).servers[id - 1]?.last?.[0]);
  if (before === undefined || after === undefined) return [];
  const from = Math.max(0, before - LOOKED_AT + 1);
  const [old = [], now = []] = [earlier, record].map((at) => core.logs(at, from, before - from + 1)[id - 1]?.entries);
  const shift = recording.shiftAt(record);
  return old.flatMap((entry, i): LogMark[] => {
    const isGone = after < from + i || (now[i] !== undefined && now[i][0] !== entry?.[0]);
    if (entry === undefined || !isGone) return [];
    return [
      {
        kind: 'lost',
        server: id,
        index: from + i + shift,
        entry: entryIn(entry[0], nameOf(entry[1])),
      },
    ];
  });
}
