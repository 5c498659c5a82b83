/** Chooses the stations at which a reader stops, from all that the core reports about a call. Pure. */
import type { Station } from '../../engine/decisions.ts';

/** The codes of the reasons for each kind of station. */
const CODES = {
  request: 'called opens-session session-opened',
  retry: 'follows-hint tries-next skips-hint leaves-timed-out retries reads-again',
  timeout: 'no-reply',
  start: 'started',
  wait: 'already-waiting queued pauses',
  persist: 'persisted',
  copy: 'appended',
  written: '',
  confirmed: 'matched',
  commit: 'committed committed-jointly learns-commit',
  apply: 'applied executed executed-unchecked',
  skip: 'duplicate no-session',
  reply: 'woken',
  remembered: 'remembered',
  refuse: 'not-leader no-leader transferring outdated read-refused stopped',
  released: 'displaced released timed-out',
  check: 'read-waits no-lease read-forwarded',
  lease: 'lease-held',
  confirm: 'read-confirmed',
  read: 'read-answered read-at-once',
  return: 'returned session-lost gave-up',
  followers: '',
  lost: 'lost lost-at-cut lost-when-down',
  crash: 'crashed',
  restart: 'restarted',
  leader: 'became-leader',
  quorum: 'quorum-lost',
  reused: 'index-reused truncated',
  ignore: 'late-reply',
} as const;
export type StationKind = keyof typeof CODES;

const KINDS = new Map(
  Object.entries(CODES).flatMap(([kind, codes]) => codes.split(' ').map((code) => [code, kind as StationKind])),
);

/** The kind by the reason alone. A stop may have a more exact one. */
export const kindOf = ({ code }: Pick<Station, 'code'>): StationKind => KINDS.get(code) ?? 'ignore';

/** The server that a station is about; 0 if it is only about the Clerk. */
export const serverOf = ({ party, to, peer }: Station): number => (0 < party ? party : to || peer);

export interface Stop extends Station {
  readonly kind: StationKind;
  /** Its position among all stations. */
  readonly position: number;
  /** The number of the Clerk's attempts, if this stop replaces several of them. */
  readonly attempts?: number;
}

/** A retry at the right server, after one refusal, is easier to read as two stations. */
const UNFOLDED_MAX = 2;

/** The kinds of stops on a way without faults. */
const PLAIN = new Set('request start persist copy written confirmed commit apply skip reply'.split(' '));

export function routeOf(stations: readonly Station[]): readonly Stop[] {
  const stops: Stop[] = [];
  /** The servers whose own new entry is not on disk yet, and the kinds that the latest entry has had. */
  const writing = new Set<number>();
  let shown = new Set<StationKind>();
  let lastApplying: Stop | undefined;
  for (const [position, station] of stations.entries()) {
    const { party, code } = station;
    const later = restOfStep(stations, position);
    let kind = kindOf(station);
    if (kind === 'start') {
      writing.add(party);
      shown = new Set();
    }
    if (kind === 'persist' && !writing.delete(party)) kind = 'written';
    if (kind === 'crash') writing.delete(party);
    if (isFollowersApplying(stations, position)) {
      lastApplying = { ...station, kind: 'followers', position };
      continue;
    }
    // Only the first follower has stations of its own. The picture shows the others.
    const isRepeated = ['copy', 'written', 'confirmed'].includes(kind) && shown.has(kind);
    const isInNext =
      (code === 'applied' &&
        later[0] !== undefined &&
        ['apply', 'skip'].includes(kindOf(later[0])) &&
        later[0].code !== 'applied') ||
      (kind === 'confirmed' && later.some((each) => kindOf(each) === 'commit'));
    // What a server decides in the step of its crash is not carried out.
    const isVoid = later.some((each) => each.code === 'crashed');
    shown.add(kind);
    if (!isRepeated && !isInNext && !isVoid) stops.push({ ...station, kind, position });
  }
  return [...folded(afterSession(stops)), ...lastStop(stops, lastApplying)];
}

/** The later decisions of the same party in the same step. */
function restOfStep(stations: readonly Station[], position: number): readonly Station[] {
  const { after, party } = stations[position] ?? {};
  let end = position + 1;
  while (end < stations.length && stations[end]?.after === after) end++;
  return stations.slice(position + 1, end).filter((each) => each.party === party);
}

/** The core reports `applied` only for the servers on which a reply may depend. */
function isFollowersApplying(stations: readonly Station[], position: number): boolean {
  const code = stations[position]?.code ?? '';
  return /^(executed|duplicate)/.test(code) && stations[position - 1]?.code !== 'applied';
}

/** The followers come last, also if they had applied the entry before the call returned. */
function lastStop(stops: readonly Stop[], applying: Stop | undefined): readonly Stop[] {
  const last = stops.at(-1);
  if (applying === undefined || last?.kind !== 'return') return [];
  const { tick, before, after, position } = last;
  return [position < applying.position ? applying : { ...applying, tick, before, after, position }];
}

/** Opening a session takes two entries with the same stations as the request. Unless it meets a fault, they are left out. */
function afterSession(stops: readonly Stop[]): readonly Stop[] {
  const opened = stops.findIndex(({ code }) => code === 'session-opened');
  return 0 < opened && stops.slice(0, opened).every(({ kind }) => PLAIN.has(kind)) ? stops.slice(opened) : stops;
}

function isAttempt(stop: Stop, firstCheck: Stop | undefined): boolean {
  const { kind, party, code } = stop;
  // This retry ends the story of a handler's timeout, so it keeps its stop.
  if (code === 'leaves-timed-out') return false;
  // A read outside the log is checked again for each attempt.
  if (kind === 'check') return stop !== firstCheck;
  return ['timeout', 'retry', 'refuse', 'wait', 'ignore'].includes(kind) || (kind === 'lost' && 0 < party);
}

/**
 * Joins each longer series of attempts into one stop, at the first moment at which the Clerk notices a delay. The first
 * message that is lost before that moment explains the delay, and keeps its stop.
 */
export function folded(stops: readonly Stop[]): readonly Stop[] {
  const groups: Stop[][] = [];
  const firstCheck = stops.find(({ kind }) => kind === 'check');
  for (const stop of stops) {
    const group = groups.at(-1);
    // A lost reply has a stop of its own, unless it was the refusal of an attempt.
    const continues = isAttempt(stop, firstCheck) || stop.kind === 'lost';
    if (group?.[0] !== undefined && isAttempt(group[0], firstCheck) && continues) group.push(stop);
    else groups.push([stop]);
  }
  return groups.flatMap((group): readonly Stop[] => {
    const first = group.find(({ party, kind }) => party < 0 && kind !== 'lost');
    const attempts = group.filter(({ party, to }) => party < 0 && to !== 0).length;
    if (first === undefined || attempts === 0 || group.length <= UNFOLDED_MAX) return group;
    const cause = group.find(({ kind, position }) => kind === 'lost' && position < first.position);
    const wait: Stop = { ...first, kind: 'wait', attempts };
    return cause === undefined ? [wait] : [cause, wait];
  });
}
