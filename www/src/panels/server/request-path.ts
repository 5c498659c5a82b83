/** Which parts of one server a call has passed. Pure. */
import type { Station } from '../../engine/decisions.ts';
import type { OperationView } from '../../engine/engine.ts';
import { kindOf, serverOf, type StationKind } from './route.ts';

export type Arrow = 'request' | 'start' | 'persist' | 'apply' | 'reply';
export type Card = 'clerk' | 'waiting' | 'sessions' | 'store' | 'state';

const PARTS: Partial<Record<StationKind, readonly (Arrow | Card)[]>> = {
  request: ['request', 'clerk'],
  retry: ['request', 'clerk'],
  timeout: ['request', 'clerk'],
  start: ['start', 'waiting'],
  persist: ['persist', 'state'],
  apply: ['apply', 'sessions', 'store'],
  skip: ['apply', 'sessions'],
  reply: ['waiting'],
  released: ['waiting'],
  remembered: ['sessions'],
  check: ['start', 'waiting'],
  lease: ['start'],
  read: ['store'],
  return: ['clerk'],
  restart: ['state'],
  ignore: ['clerk'],
};

export interface RequestPath {
  readonly call: OperationView;
  /** All its stations so far, also those at other servers. */
  readonly stations: readonly Station[];
  /** The latest station at each part. */
  readonly passed: ReadonlyMap<Arrow | Card, Station>;
  /** The parts of the current station. */
  readonly lit: readonly (Arrow | Card)[];
}

/** The path through one server, by the stations so far. If the last one `isCurrent`, its parts are lit. */
export function pathOf(
  call: OperationView,
  stations: readonly Station[],
  server: number,
  isCurrent: boolean,
): RequestPath {
  const passed = new Map<Arrow | Card, Station>();
  let lit: RequestPath['lit'] = [];
  for (const station of stations) {
    const isHere = serverOf(station) === server;
    lit = partsOf(station).filter((part) => isHere || part === 'clerk');
    // A new entry begins the path again, and a crash ends it.
    const isAgain = isHere && ['started', 'appended', 'crashed', 'remembered', 'session-opened'].includes(station.code);
    if (isAgain) for (const part of passed.keys()) if (part !== 'request') passed.delete(part);
    if (lit.includes('request')) passed.delete('reply');
    for (const part of lit) passed.set(part, station);
  }
  return { call, stations, passed, lit: isCurrent ? lit : [] };
}

function partsOf(station: Station): RequestPath['lit'] {
  const kind = kindOf(station);
  if (kind === 'lost') return [station.party < 0 ? 'reply' : 'request'];
  const parts = PARTS[kind] ?? [];
  return station.reply === 0 ? parts : [...parts, 'reply'];
}
