/** Marks on the time line for the first requests of a run: a call that is stuck, or the reply to a write. No DOM. */
import type { MarkView } from '../engine/engine.ts';
import type { Lab } from '../simulation/lab.ts';
import type { Situation } from './situation.ts';

/** With more requests than this, their marks would hide the crashes and cuts. */
const MOST = 12;

/** None after a violation, where a tick would reassure. */
export function requestMarks({ engine, view }: Lab, { name, params }: Situation): readonly MarkView[] {
  if (engine === undefined || 0 < view.violations || MOST < view.clients.reduce((sum, { number }) => sum + number, 0)) return [];
  return view.clients.flatMap(({ id, number }) =>
    (number === 0 ? [] : engine.client(id).history).flatMap(({ call, returned, answer }) => {
      if (returned == null) return name.startsWith('stuck') && params?.['c'] === `C${id}` ? [{ kind: 'stuck', tick: call, event: 0 }] : [];
      return answer?.kind === 'ok' ? [{ kind: 'committed', tick: returned, event: 0 }] : [];
    }),
  );
}
