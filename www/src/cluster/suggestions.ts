/** Suggests actions: simple first steps, and the way back from each. Pure. */
import { leaderOf, type ClusterView } from '../engine/frame.ts';
import type { Params, TextKey } from '../i18n/translate.ts';
import { teachingPartition } from './menu-items.ts';

export interface Suggestion {
  readonly text: TextKey;
  /** A longer accessible label, if the button's text is too short. */
  readonly label?: TextKey;
  readonly params?: Params;
  /** The command for the console. */
  readonly line: string;
}

/** The reader's relevant actions so far. */
export interface Tried {
  readonly puts: number;
  /** Whether the last value has not been read since it was put. */
  readonly unread: boolean;
}

export const NOTHING_TRIED: Tried = { puts: 0, unread: false };

/** The actions so far, after this suggestion was accepted. */
export function triedAfter({ puts, unread }: Tried, line: string): Tried {
  if (line.startsWith('put ')) return { puts: puts + 1, unread: true };
  return { puts, unread: unread && !line.startsWith('get ') };
}

/**
 * The current suggestions. Their number is constant within a run, because more would take room from the cluster. `loss` is the
 * current percentage of lost messages.
 */
export function suggestions(
  view: ClusterView,
  { puts, unread }: Tried,
  loss: number,
): readonly Suggestion[] {
  const crashed = view.servers.find((server) => server.status === 'crashed');
  const request: Suggestion = unread ? { text: 'try.get', line: 'get x' } : { text: 'try.put', line: `put x ${puts + 1}` };
  return [
    crashed === undefined
      ? { text: 'try.crash-leader', line: 'crash leader' }
      : { text: 'try.restart', line: `restart ${crashed.id}`, params: { s: `S${crashed.id}` } },
    ...(view.clients.length === 0 ? [] : [request]),
    view.cuts.length === 0
      ? { text: 'try.cut', line: teachingPartition(view, leaderOf(view)?.id) }
      : { text: 'try.heal', line: 'heal' },
    loss === 0
      ? { text: 'try.lose', label: 'try.lose.label', line: 'loss 20' }
      : { text: 'try.lose.stop', label: 'try.lose.stop.label', line: 'loss 0' },
  ];
}
