/** Where the stations of a call are in the picture of a server. Pure. */
import type { Station } from '../../engine/decisions.ts';
import type { OperationView } from '../../engine/engine.ts';

export type Arrow = 'request' | 'start' | 'persist' | 'commit' | 'apply' | 'execute' | 'wake' | 'reply';
export type Card = 'clerk' | 'waiting' | 'sessions' | 'store' | 'log' | 'peers' | 'state' | 'queue' | 'snapshot';

/** For each kind of station: the codes of its reasons, and what it lights. */
const KINDS = {
  request: ['called opens-session session-opened', ['request', 'clerk']],
  retry: ['follows-hint tries-next skips-hint retries reads-again', ['request', 'clerk']],
  timeout: ['no-reply', ['request', 'clerk']],
  start: ['started', ['start', 'waiting', 'log']],
  wait: ['already-waiting queued pauses', []],
  persist: ['persisted', ['persist', 'state']],
  commit: ['committed committed-jointly learns-commit', ['commit', 'log', 'peers']],
  apply: ['applied', ['apply', 'log']],
  execute: ['executed executed-unchecked', ['execute', 'sessions', 'store']],
  skip: ['duplicate no-session', ['execute', 'sessions']],
  reply: ['woken', ['wake', 'waiting']],
  remembered: ['remembered', ['sessions']],
  refuse: ['not-leader no-leader transferring outdated displaced released read-refused stopped', []],
  check: ['read-waits no-lease read-forwarded lease-held', ['start']],
  confirm: ['read-confirmed', ['commit']],
  read: ['read-answered read-at-once', ['store']],
  return: ['returned session-lost gave-up', ['clerk']],
  lost: ['lost lost-at-cut lost-when-down', []],
  crash: ['crashed', []],
  restart: ['restarted', ['state', 'snapshot']],
  leader: ['became-leader', []],
  quorum: ['quorum-lost', []],
  reused: ['index-reused truncated', ['log']],
  ignore: ['late-reply', ['clerk']],
} as const satisfies Record<string, readonly [string, readonly (Arrow | Card)[]]>;
export type StationKind = keyof typeof KINDS;

const BY_CODE = new Map(
  Object.entries(KINDS).flatMap(([kind, [codes]]) => codes.split(' ').map((code) => [code, kind as StationKind])),
);

export const kindOf = ({ code }: Station): StationKind => BY_CODE.get(code) ?? 'ignore';

/** The server that a station is about; 0 if it is only about the Clerk. */
export const serverOf = ({ party, to, peer }: Station): number => (0 < party ? party : to || peer);

export interface RequestPath {
  readonly call: OperationView;
  /** The latest station at each part, with its number. */
  readonly passed: ReadonlyMap<Arrow | Card, Station & { readonly place: number }>;
  /** The parts of the current station. */
  readonly lit: readonly (Arrow | Card)[];
  /** The index of the request's entry, if it has one here. */
  readonly index: number | undefined;
}

/** The path through one server, by the stations so far. If the last one `isCurrent`, its parts are lit. */
export function pathOf(
  call: OperationView,
  stations: readonly Station[],
  server: number,
  isCurrent: boolean,
): RequestPath {
  const passed = new Map<Arrow | Card, Station & { place: number }>();
  let lit: RequestPath['lit'] = [];
  for (const [at, station] of stations.entries()) {
    const isHere = serverOf(station) === server;
    lit = partsOf(station).filter((part) => isHere || part === 'clerk');
    // A new entry begins the path again, and a crash ends it.
    const isAnew = isHere && ['started', 'crashed', 'remembered'].includes(station.code);
    if (isAnew) for (const part of passed.keys()) if (part !== 'request') passed.delete(part);
    if (lit.includes('request')) passed.delete('reply');
    for (const part of lit) passed.set(part, { ...station, place: at + 1 });
  }
  const [log, start] = [passed.get('log'), passed.get('start')];
  // A commit names its last entry, which may be another client's.
  const index = (log && kindOf(log) === 'commit' ? start : log)?.facts['index'];
  return { call, passed, lit: isCurrent ? lit : [], index };
}

function partsOf(station: Station): RequestPath['lit'] {
  const kind = kindOf(station);
  if (kind === 'lost') return [station.party < 0 ? 'reply' : 'request'];
  return station.reply === 0 ? KINDS[kind][1] : [...KINDS[kind][1], 'reply'];
}
