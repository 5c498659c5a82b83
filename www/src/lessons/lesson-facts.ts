/** Facts that a lesson can ask about besides the core's conditions, such as `S1.nextIndex[3] = 7`. Pure. */
import type { EventView } from '../engine/engine.ts';
import type { Shot } from './film.ts';
import type { Schedule } from './goroutines.ts';

/** The event of a step. */
export interface Observed {
  readonly before: Shot;
  readonly after: Shot;
  /** The votes that were granted or refused in it. */
  readonly votes: readonly EventView[];
  readonly schedule: Schedule | undefined;
}

export const FACTS = '`S1.commitIndex = 2`';
const FACT =
  /^(?:goroutines|S(\d+)\.(?:(term|commitIndex|lastApplied|lastIndex|entries|vote|timer)|(nextIndex|matchIndex)\[(\d+)\])) = (\w+)$/;

export function isFact(text: string): boolean {
  return FACT.test(text);
}

export function factHolds(fact: string, { before, after, votes, schedule }: Observed): boolean {
  const [, id, name, ofPeer, peerId, wanted] = FACT.exec(fact) ?? [];
  if (id === undefined) return schedule?.end === wanted;
  const at = Number(id) - 1;
  const server = after.servers[at];
  if (server === undefined) return false;
  const peer = server.peers.find((each) => each.server === Number(peerId));
  const values: Readonly<Record<string, number | string | undefined>> = {
    term: server.current_term,
    commitIndex: server.commit_index,
    lastApplied: server.last_applied,
    lastIndex: server.last_index,
    entries: server.last_index + 1 - server.first_index,
    vote: votes.find((vote) => vote.server === server.id)?.kind.replace('vote-', ''),
    timer: before.view.servers[at]?.timerDue === after.view.servers[at]?.timerDue ? 'running' : 'restarted',
    nextIndex: peer?.next_index,
    matchIndex: peer?.match_index,
  };
  return String(values[name ?? ofPeer ?? '']) === wanted;
}
