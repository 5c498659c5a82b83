/** Marks on the time line for requests: the reply to a write, and the call of a client that is stuck. Pure. */
import type { MarkView } from '../engine/engine.ts';
import { hasWritten, type Call } from '../run/command.ts';

export function requestMarks(calls: readonly Call[], stuck: number | undefined): readonly MarkView[] {
  return calls.flatMap((each) => {
    const { client, call, returned } = each;
    if (returned === undefined) return client === stuck ? { kind: 'stuck', tick: call, event: 0 } : [];
    return hasWritten(each) ? { kind: 'committed', tick: Math.floor(returned), event: 0 } : [];
  });
}
