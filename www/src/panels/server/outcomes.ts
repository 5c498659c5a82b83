/** The outcomes of "What if?". Each is one record: when it is offered, how it is caused, and which stops show it. No DOM. */
import { hasBit, leaderOf, type ClusterView } from '../../engine/frame.ts';
import { isWrite, type Command } from '../../run/command.ts';
import { countOf, reachOf } from '../../run/majority.ts';
import type { StationKind, Stop } from './route.ts';

/** What an outcome can do to the run, on a branch of its own. Each method returns false if that is not possible. */
export interface Causes {
  /** The followed request, and the stops of its call. */
  readonly request: Command;
  readonly number: number;
  readonly stops: readonly Stop[];
  /** The ms for which the Clerk waits for a reply, before it asks another server. */
  readonly retryAfter: number;
  /** Acts just before or after a stop. */
  at(side: 'before' | 'after', stop: Stop | undefined, lines: (view: ClusterView) => readonly string[]): boolean;
  /** Sends another request after the call has returned, and follows that one. */
  send(command: Command, to: (view: ClusterView) => number | undefined): boolean;
  /** Lets the Clerk's retry reach the next leader at the moment of its election. */
  retryAtNewLeader(): boolean;
}

type Test = (stop: Stop) => boolean;

interface Offered {
  readonly request: Command;
  readonly voters: number;
}

export interface OutcomeRecord {
  /** A `read` follows a new Get. */
  readonly group: 'fault' | 'read';
  readonly isOffered: (facts: Offered) => boolean;
  readonly cause: (run: Causes) => boolean;
  /** The stop at which the cause is named, the one that shows the outcome, and others worth a step. */
  readonly first: Test;
  readonly result: Test;
  readonly others: readonly Test[];
}

const is =
  (...kinds: readonly StationKind[]): Test =>
  ({ kind }) =>
    kinds.includes(kind);
const isAnswer: Test = ({ party, reply, answer }) => 0 < party && reply !== 0 && answer !== undefined;
const isRetry: Test = ({ party, to }) => party < 0 && to !== 0;
const isTaken = is('start', 'check', 'lease');

const hasEntry = (request: Command): boolean => isWrite(request) || !['index', 'lease'].includes(request.via ?? '');
const canChangeLeader = ({ request, voters }: Offered): boolean => hasEntry(request) && 3 <= voters;
const theLeader = (view: ClusterView): number | undefined => leaderOf(view)?.id;

/** The stop at which a leader takes the request. An attempt before its session was opened is in vain. */
function takenAt({ stops, number }: Causes): Stop | undefined {
  const opened = stops.map(({ code }) => code).lastIndexOf('session-opened');
  return stops.find((stop, at) => opened < at && isTaken(stop) && stop.number === number);
}

/** Acts on the leader that takes the request, at the first stop of this kind from then on. */
function onLeader(
  run: Causes,
  side: 'before' | 'after',
  test: Test,
  lines: (leader: number, view: ClusterView) => readonly string[],
): boolean {
  const taken = takenAt(run);
  if (taken === undefined) return false;
  return run.at(side, run.stops.slice(run.stops.indexOf(taken)).find(test), (view) => lines(taken.party, view));
}

/** The fewest crashes of followers that leave a leader without a majority. */
function majorityCrashes(leader: number, view: ClusterView): readonly string[] {
  const node = view.servers[leader - 1];
  if (node === undefined) return [];
  const reach = reachOf(node, view);
  const { have, needed } = countOf(node, reach);
  const followers = view.servers.filter(({ id }) => id !== leader && hasBit(reach & node.voters, id));
  return followers
    .reverse()
    .slice(0, Math.max(0, have - needed + 1))
    .map(({ id }) => `crash ${id}`);
}

/** A Put that ran twice would leave the same value, so an Append takes its place. With the Put's own value, it would look executed twice. */
function withAppend(run: Causes): boolean {
  const { verb, key, value } = run.request;
  const more = value === 'rain' ? 'bow' : value?.endsWith('!') ? '?' : '!';
  return (verb === 'append' && Boolean(value)) || run.send({ verb: 'append', key, value: more }, theLeader);
}

function aFollower(view: ClusterView): number | undefined {
  return view.servers.find(({ id, status }) => id !== theLeader(view) && status === 'up')?.id;
}

const RECORDS = {
  'reply-lost': {
    group: 'fault',
    isOffered: () => true,
    cause: (run) => {
      const reply = run.stops.find((stop) => isAnswer(stop) && stop.number === run.number);
      return run.at('after', reply, () => [`drop m${reply?.reply}`]);
    },
    first: ({ kind, party }) => kind === 'lost' && party < 0,
    result: ({ kind, party }) => kind === 'lost' && party < 0,
    others: [isRetry, isAnswer],
  },
  'crash-before': {
    group: 'fault',
    isOffered: canChangeLeader,
    cause: (run) => onLeader(run, 'before', isTaken, (leader) => [`crash ${leader} after 0`]),
    first: is('crash'),
    result: is('crash'),
    others: [is('leader'), is('start'), is('commit')],
  },
  'crash-after': {
    group: 'fault',
    isOffered: canChangeLeader,
    cause: (run) => onLeader(run, 'after', is('written'), (leader) => [`crash ${leader}`]),
    first: is('crash'),
    result: is('crash'),
    others: [is('leader'), is('commit'), isAnswer],
  },
  'no-majority': {
    group: 'fault',
    // A lease outlasts the majority for a while.
    isOffered: ({ request, voters }) => request.via !== 'lease' && 2 <= voters,
    cause: (run) => onLeader(run, 'before', isTaken, majorityCrashes),
    first: isTaken,
    result: ({ attempts }) => attempts !== undefined,
    others: [is('lost'), is('confirmed')],
  },
  duplicate: {
    group: 'fault',
    isOffered: ({ request, voters }) => isWrite(request) && 3 <= voters,
    cause: (run) =>
      withAppend(run) &&
      onLeader(run, 'before', is('commit'), (leader) => [`crash ${leader}`]) &&
      run.retryAtNewLeader(),
    first: is('crash'),
    result: ({ code }) => code === 'duplicate',
    others: [is('leader'), is('start'), is('apply')],
  },
  'index-reused': {
    group: 'fault',
    isOffered: canChangeLeader,
    cause: (run) => onLeader(run, 'before', isTaken, (leader) => [`isolate ${leader}`]),
    first: isTaken,
    result: ({ code }) => code === 'index-reused',
    others: [is('leader'), is('start')],
  },
  'handler-timeout': {
    group: 'fault',
    isOffered: canChangeLeader,
    cause: (run) => {
      // The reply must arrive while the Clerk still waits for this server.
      const ticks = Math.min(500, Math.ceil(run.retryAfter / 2));
      const lines = (leader: number): readonly string[] => [
        `isolate ${leader}`,
        `option ${leader} handler_timeout ${ticks}`,
      ];
      return onLeader(run, 'before', isTaken, lines);
    },
    first: isTaken,
    result: ({ code }) => code === 'timed-out',
    others: [({ code }) => code === 'leaves-timed-out', is('leader'), is('commit')],
  },
  'read-index': {
    group: 'read',
    isOffered: () => true,
    cause: (run) => run.send({ verb: 'get', key: run.request.key, via: 'index' }, theLeader),
    first: is('request'),
    result: is('check'),
    others: [is('confirm'), is('read')],
  },
  'read-lease': {
    group: 'read',
    isOffered: () => true,
    cause: (run) => run.send({ verb: 'get', key: run.request.key, via: 'lease' }, theLeader),
    first: is('request'),
    result: is('lease'),
    others: [is('read')],
  },
  'read-follower': {
    group: 'read',
    isOffered: ({ voters }) => 2 <= voters,
    cause: (run) => run.send({ verb: 'get', key: run.request.key }, aFollower),
    first: is('request'),
    // Repeated attempts share one stop. It shows the Clerk's retry, not the refusal.
    result: ({ kind, code }) => kind === 'refuse' || code === 'follows-hint' || code === 'tries-next',
    others: [isRetry, isAnswer],
  },
} satisfies Readonly<Record<string, OutcomeRecord>>;

export type Outcome = keyof typeof RECORDS;
export const OUTCOMES = Object.keys(RECORDS) as readonly Outcome[];

export const recordOf = (outcome: Outcome): OutcomeRecord => RECORDS[outcome];

/** The outcomes that a request and the size of the cluster allow. */
export function outcomesFor(request: Command, { servers }: ClusterView): readonly Outcome[] {
  const voters = servers.filter((each) => hasBit(each.voters, each.id)).length;
  return OUTCOMES.filter((outcome) => recordOf(outcome).isOffered({ request, voters }));
}

/** The few stops that lead from an outcome's cause to the end of the call. All numbers are positions among its stops. */
export interface Summary {
  readonly outcome: Outcome;
  readonly first: number;
  readonly result: number;
  readonly steps: readonly number[];
}

/** Undefined unless the stop `first` can be the outcome's cause, and its result follows. */
export function summaryOf(outcome: Outcome, stops: readonly Stop[], first: number): Summary | undefined {
  const record = recordOf(outcome);
  const find = (test: Test, from: number): number => stops.findIndex((stop, at) => from <= at && test(stop));
  const result = find(record.result, first);
  if (find(record.first, first) !== first || first < 0 || result < 0) return undefined;
  const others = [...record.others, is('return')].map((test) => find(test, first + 1)).filter((at) => 0 <= at);
  return { outcome, first, result, steps: [...new Set([first, result, ...others])].sort((a, b) => a - b) };
}
