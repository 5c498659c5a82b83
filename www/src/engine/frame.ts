/**
 * The state of the cluster at a moment. The core writes it as one array of numbers, which is ten times as fast as
 * objects, sixty times a second. This module converts it into named, read-only facts.
 */
import * as word from '../../../wasm/src/session/frame-layout.mts';

/** A server (1, 2, …) or a client (-1, -2, …): either end of a message. */
export type Party = number;

export type Role = 'follower' | 'candidate' | 'leader';
export type Health = 'up' | 'crashed' | 'paused';
/** In the order of the core's numbers, in frames and in the chronicle. */
export const MESSAGE_KINDS = [
  'request-vote',
  'vote-response',
  'append-entries',
  'append-response',
  'client-request',
  'client-reply',
  'timeout-now',
  'install-snapshot',
  'snapshot-response',
  'read-index',
  'read-response',
  'pre-vote-request',
  'pre-vote-response',
] as const;
export type MessageKind =
  | (typeof MESSAGE_KINDS)[number]
  /** A kind that this page does not know yet. */
  | 'other';

/** A pre-candidate is shown as a candidate, but has not started a new term. */
const ROLES: readonly Role[] = ['follower', 'candidate', 'leader', 'candidate'];
const ASKS_FIRST = 3;
const HEALTHS: readonly Health[] = ['up', 'crashed', 'paused'];

/** One server as the ring shows it. Ids count from 1; 0 means none. */
export interface ServerNode {
  readonly id: number;
  readonly role: Role;
  readonly status: Health;
  readonly term: number;
  readonly votedFor: number;
  readonly leader: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastIndex: number;
  /** The timer starts at one tick and ends at the other; `timerDue` is -1 if none runs. */
  readonly timerFrom: number;
  readonly timerDue: number;
  /** Bit i-1 is set when server i granted its vote. */
  readonly votes: number;
  readonly durableIndex: number;
  readonly pendingWrites: number;
  readonly storeKeys: number;
  readonly waiting: number;
  /** Whether it is a pre-candidate, which asks for votes before it starts a new term. */
  readonly asksFirst: boolean;
  /** The voters and the learners in its latest membership: bit i-1 is server i. */
  readonly voters: number;
  readonly learners: number;
  /** The sets of voters that each need a majority: one, or two while the members change (§6). */
  readonly majorities: readonly number[];
  /** The speed of its clock, in percent. */
  readonly clock: number;
  readonly disk: DiskFaults;
  /** In a recorded run: texts in place of the numbers and the role, which may be unknown or guessed. */
  readonly labels?: Readonly<Record<'term' | 'role' | 'last' | 'commit', string>>;
  /** In a recorded run: whether its role is unknown or guessed. */
  readonly isUnsure?: boolean;
}

export interface DiskFaults {
  readonly lies: boolean;
  readonly disorder: boolean;
  readonly full: boolean;
}

/** One client as the ring shows it. */
export interface ClientNode {
  readonly id: number;
  readonly waiting: boolean;
  readonly target: number;
  readonly number: number;
  readonly since: number;
  readonly attempts: number;
}

/** A message in flight. `a` and `b` mean what `kind` says; see `describe` in narration/message-text.ts. */
export interface MessageInFlight {
  readonly id: number;
  readonly kind: MessageKind;
  readonly from: Party;
  readonly to: Party;
  readonly term: number;
  readonly sent: number;
  readonly due: number;
  /** The message will be lost half way, at `due`. */
  readonly lost: boolean;
  readonly a: number;
  readonly b: number;
  readonly duplicate: boolean;
  /** The message was stopped by hand and stays where it is: `sent` and `due` advance with each whole tick. */
  readonly held: boolean;
  /** In a recorded run: its description, with only the fields that are known. Only a tooltip needs it. */
  readonly describe?: () => string;
  /** The value that it carries, if the picture shows values. */
  readonly value?: string | undefined;
  /** Whether its last entry is committed, even if its sender does not know. */
  readonly isCommitted?: boolean;
}

/** The fraction of its way that a message has covered, 0 to 1. A held message does not move within a tick. */
export function fractionOf({ sent, due, held }: MessageInFlight, time: number): number {
  const elapsed = (held ? Math.floor(time) : time) - sent;
  return due <= sent ? 1 : Math.min(1, Math.max(0, elapsed / (due - sent)));
}

/** A cut in one direction: no message from `from` reaches `to`. */
export interface Cut {
  readonly from: Party;
  readonly to: Party;
}

/** The cluster at one moment. */
export interface ClusterView {
  readonly now: number;
  /** In a recorded run: the number in the name of the first server. Ids always count from 1. */
  readonly first?: number;
  readonly servers: readonly ServerNode[];
  readonly clients: readonly ClientNode[];
  readonly messages: readonly MessageInFlight[];
  readonly cuts: readonly Cut[];
  readonly eventCount: number;
  /** The tick of the next scheduled event; -1 if there is none. */
  readonly nextDue: number;
  /** Changes whenever any log, commit index or applied index does. */
  readonly logsVersion: number;
  readonly clientVersion: number;
  readonly violations: number;
  /** In the simulator: whether a leader would accept `add` or `remove`. */
  readonly mayChangeMembers?: boolean;
}

export const EMPTY_VIEW: ClusterView = {
  now: 0,
  servers: [],
  clients: [],
  messages: [],
  cuts: [],
  eventCount: 0,
  nextDue: -1,
  logsVersion: 0,
  clientVersion: 0,
  violations: 0,
};

/** A voter for which the ring draws nothing but its name. */
export const PLAIN_SERVER: ServerNode = {
  id: 1,
  role: 'follower',
  status: 'up',
  term: 0,
  votedFor: 0,
  leader: 0,
  commitIndex: 0,
  lastApplied: 0,
  lastIndex: 0,
  timerFrom: 0,
  timerDue: -1,
  votes: 0,
  durableIndex: 0,
  pendingWrites: 0,
  storeKeys: 0,
  waiting: 0,
  asksFirst: false,
  voters: -1,
  learners: 0,
  majorities: [],
  clock: 100,
  disk: { lies: false, disorder: false, full: false },
};

/** Reads a frame. Throws a RangeError when its length contradicts its header. */
export function decodeFrame(words: Float64Array, majorities: Uint32Array = new Uint32Array()): ClusterView {
  // All words are whole numbers. After `trunc`, engines store them inside the objects instead of allocating each one.
  const at = (index: number): number => Math.trunc(words[index] ?? Number.NaN);
  const servers = at(word.HEADER_SERVERS);
  const clients = at(word.HEADER_CLIENTS);
  const messages = at(word.HEADER_MESSAGES);
  const cuts = at(word.HEADER_CUTS);
  const expected = word.HEADER + servers * word.SERVER + clients * word.CLIENT + messages * word.MESSAGE + cuts * word.CUT;
  if (words.length !== expected) {
    throw new RangeError(`a frame of ${words.length} words; its header promises ${expected}`);
  }
  let base = word.HEADER;
  /** Reads `count` records of `width` words each, one after the other. */
  const records = <T>(count: number, width: number, read: (o: number) => T): readonly T[] => {
    const list = new Array<T>(count);
    for (let i = 0; i < count; i++, base += width) list[i] = read(base);
    return list;
  };
  return {
    now: at(word.HEADER_NOW),
    eventCount: at(word.HEADER_EVENTS),
    nextDue: at(word.HEADER_NEXT_DUE),
    logsVersion: at(word.HEADER_LOGS_VERSION),
    clientVersion: at(word.HEADER_CLIENTS_VERSION),
    violations: at(word.HEADER_VIOLATIONS),
    servers: records(servers, word.SERVER, (o) => ({
      id: at(o + word.SERVER_ID),
      role: ROLES[at(o + word.SERVER_ROLE)] ?? 'follower',
      status: HEALTHS[at(o + word.SERVER_STATUS)] ?? 'up',
      term: at(o + word.SERVER_TERM),
      votedFor: at(o + word.SERVER_VOTED_FOR),
      leader: at(o + word.SERVER_LEADER),
      commitIndex: at(o + word.SERVER_COMMIT_INDEX),
      lastApplied: at(o + word.SERVER_LAST_APPLIED),
      lastIndex: at(o + word.SERVER_LAST_INDEX),
      timerFrom: at(o + word.SERVER_TIMER_FROM),
      timerDue: at(o + word.SERVER_TIMER_DUE),
      votes: at(o + word.SERVER_VOTES),
      durableIndex: at(o + word.SERVER_DURABLE_INDEX),
      pendingWrites: at(o + word.SERVER_PENDING_WRITES),
      storeKeys: at(o + word.SERVER_STORE_KEYS),
      waiting: at(o + word.SERVER_WAITING),
      asksFirst: at(o + word.SERVER_ROLE) === ASKS_FIRST,
      voters: at(o + word.SERVER_VOTERS),
      learners: at(o + word.SERVER_LEARNERS),
      majorities: setsOf(majorities[2 * at(o + word.SERVER_ID) - 2], majorities[2 * at(o + word.SERVER_ID) - 1]),
      clock: at(o + word.SERVER_CLOCK),
      disk: faultsOf(at(o + word.SERVER_DISK)),
    })),
    clients: records(clients, word.CLIENT, (o) => ({
      id: at(o + word.CLIENT_ID),
      waiting: at(o + word.CLIENT_WAITING) === 1,
      target: at(o + word.CLIENT_TARGET),
      number: at(o + word.CLIENT_NUMBER),
      since: at(o + word.CLIENT_SINCE),
      attempts: at(o + word.CLIENT_ATTEMPTS),
    })),
    messages: records(messages, word.MESSAGE, (o) => ({
      id: at(o + word.MESSAGE_ID),
      kind: MESSAGE_KINDS[at(o + word.MESSAGE_KIND)] ?? 'other',
      from: at(o + word.MESSAGE_FROM),
      to: at(o + word.MESSAGE_TO),
      term: at(o + word.MESSAGE_TERM),
      sent: at(o + word.MESSAGE_SENT),
      due: at(o + word.MESSAGE_DUE),
      lost: at(o + word.MESSAGE_LOST) === 1,
      a: at(o + word.MESSAGE_A),
      b: at(o + word.MESSAGE_B),
      duplicate: at(o + word.MESSAGE_DUPLICATE) === 1,
      held: at(o + word.MESSAGE_HELD) === 1,
    })),
    cuts: records(cuts, word.CUT, (o) => ({ from: at(o + word.CUT_FROM), to: at(o + word.CUT_TO) })),
  };
}

/** The sets that are not empty. */
function setsOf(first = 0, second = 0): readonly number[] {
  if (first !== 0 && second !== 0) return [first, second];
  return first + second === 0 ? [] : [first + second];
}

function faultsOf(bits: number): DiskFaults {
  return { lies: (bits & 1) !== 0, disorder: (bits & 2) !== 0, full: (bits & 4) !== 0 };
}

/** The role of a server in the leader's membership; in its own without a leader, or with two in one term. */
export function standingOf(server: ServerNode, view: ClusterView): Standing {
  const leader = leaderOf(view);
  const hasRival = view.servers.some((it) => it !== leader && it.role === 'leader' && it.term === leader?.term);
  const { voters, learners } = (hasRival ? undefined : leader) ?? server;
  if (hasBit(voters, server.id)) return 'voter';
  return hasBit(learners, server.id) ? 'learner' : 'outside';
}

export type Standing = 'voter' | 'learner' | 'outside';

export interface Majority {
  /** The servers of the majority, as bits. */
  readonly of: number;
  readonly have: number;
  readonly needed: number;
}

/**
 * Each majority that this server's membership requires, and how many of the servers in `have` (bits) count towards it.
 */
export function majoritiesOf(server: ServerNode, have: number): readonly Majority[] {
  return server.majorities.map((of) => ({
    of,
    have: countBits(of & have),
    needed: Math.floor(countBits(of) / 2) + 1,
  }));
}

function countBits(bits: number): number {
  let count = 0;
  for (let rest = bits; rest !== 0; rest &= rest - 1) count++;
  return count;
}

/** A set of servers as bits. */
export function bitsOf(servers: readonly number[]): number {
  return servers.reduce((bits, id) => bits | (1 << (id - 1)), 0);
}

export function serversOf(bits: number): readonly number[] {
  return Array.from({ length: 32 }, (_, i) => i + 1).filter((id) => hasBit(bits, id));
}

/** Whether a set of servers, as bits, contains this one. */
export function hasBit(bits: number, id: number): boolean {
  return ((bits >>> (id - 1)) & 1) === 1;
}

/** The number by which texts and commands name a server. */
export function numberOf(id: number, { first = 1 }: Pick<ClusterView, 'first'>): number {
  return id + first - 1;
}

/** The leader: of several servers that believe they lead, the one with the highest term. */
export function leaderOf(view: ClusterView): ServerNode | undefined {
  let leader: ServerNode | undefined;
  for (const server of view.servers) {
    if (server.role !== 'leader' || server.status !== 'up') continue;
    if (leader === undefined || leader.term < server.term) leader = server;
  }
  return leader;
}
