/** Which entry of a call the picture follows. Each retry may add one. Pure. */
import type { Station } from '../../engine/decisions.ts';
import type { EntryRef } from '../../run/entry-fate.ts';
import { kindOf } from './route.ts';

const entryOf = ({ facts: { index = 0, term = 0, own = term } }: Station): EntryRef => ({ index, term: own });

/** The entries up to the opening of a session have no effect on the store, and do not count after it. */
function inSession(stations: readonly Station[]): readonly Station[] {
  return stations.slice(stations.map(({ code }) => code).lastIndexOf('session-opened') + 1);
}

export function entriesOf(stations: readonly Station[]): readonly EntryRef[] {
  return inSession(stations)
    .filter(({ code }) => code === 'started')
    .map(entryOf);
}

/**
 * The entry that the last station is about, or else the live entry that was last started or applied. An entry is live
 * until another one is committed at its index. A dead entry is followed only while the call has no newer one.
 */
export function entryAfter(all: readonly Station[]): EntryRef | undefined {
  const stations = inSession(all);
  const dead = stations.filter(({ code }) => code === 'index-reused').map(entryOf);
  const isLive = ({ facts }: Station): boolean =>
    !dead.some(({ index, term }) => index === facts['index'] && term === facts['term']);
  const starts = stations.filter((each) => each.code === 'started' && isLive(each));
  const last = stations.filter((each) => ['started', 'applied', 'woken'].includes(each.code) && isLive(each)).at(-1);
  // A step wakes its handlers after it has applied all entries, and `woken` has no term.
  const isWoken = ({ code, facts }: Station): boolean => code === 'applied' && facts['index'] === last?.facts['index'];
  const named = replicatedAt(stations.at(-1), starts) ?? (last?.code === 'woken' ? all.filter(isWoken).at(-1) : last);
  const [live, lost] = [named && entryOf(named), dead.at(-1)];
  const isLoss = stations.at(-1)?.code === 'index-reused' && (live?.term ?? 0) <= (lost?.term ?? 0);
  return isLoss ? lost : (live ?? lost);
}

/** The start of the newest entry that a station writes, copies, confirms or commits. */
function replicatedAt(station: Station | undefined, starts: readonly Station[]): Station | undefined {
  if (station === undefined || !['persist', 'copy', 'confirmed', 'commit'].includes(kindOf(station))) return undefined;
  const { first = 0, index = 0 } = station.facts;
  const covered = starts.filter((each) => first <= entryOf(each).index && entryOf(each).index <= index);
  // Two leaders may each have an entry of the call.
  const leader = station.code === 'appended' ? station.peer : station.party;
  const own = kindOf(station) === 'commit' ? [] : covered.filter(({ party }) => party === leader);
  return own.at(-1) ?? covered.sort((a, b) => entryOf(a).term - entryOf(b).term).at(-1);
}
