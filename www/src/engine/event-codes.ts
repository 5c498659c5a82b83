/** The kinds of events, and the core's numbers for events and messages; wasm/src/session/chronicle.rs defines the columns. */

/** How important an event is: 0 traffic, 1 detail, 2 step, 3 turn, 4 event, 5 alarm. */
export type Weight = 0 | 1 | 2 | 3 | 4 | 5;

/** The properties of a kind of event. */
export interface EventTraits {
  readonly weight: Weight;
  /** A reader's action: it is told at once, as feedback. */
  readonly byHand?: true;
  /** Its mark in the space-time diagram: a sign on its lane, or a line across all lanes. */
  readonly mark?: 'sign' | 'line';
}

/** Kinds as in `EventView.kind`, in the order of the core's numbers. */
const NUMBERED = {
  other: { weight: 2 },
  sent: { weight: 0 },
  delivered: { weight: 0 },
  dropped: { weight: 0 },
  duplicated: { weight: 0 },
  held: { weight: 4, byHand: true },
  released: { weight: 4, byHand: true },
  'election-started': { weight: 3, mark: 'sign' },
  'became-leader': { weight: 4, mark: 'sign' },
  'stepped-down': { weight: 3, mark: 'sign' },
  'vote-granted': { weight: 2 },
  'vote-refused': { weight: 2 },
  'pre-vote-started': { weight: 3 },
  appended: { weight: 1 },
  truncated: { weight: 3, mark: 'sign' },
  'append-refused': { weight: 2 },
  committed: { weight: 3, mark: 'sign' },
  applied: { weight: 1 },
  persisted: { weight: 1 },
  crashed: { weight: 4, byHand: true, mark: 'sign' },
  restarted: { weight: 4, byHand: true, mark: 'sign' },
  paused: { weight: 4, byHand: true, mark: 'sign' },
  resumed: { weight: 4, byHand: true, mark: 'sign' },
  cut: { weight: 4, byHand: true, mark: 'line' },
  mended: { weight: 4, byHand: true, mark: 'line' },
  partitioned: { weight: 4, byHand: true, mark: 'line' },
  bridged: { weight: 4, byHand: true, mark: 'line' },
  'cut-one-way': { weight: 4, byHand: true, mark: 'line' },
  healed: { weight: 4, byHand: true, mark: 'line' },
  calmed: { weight: 4, byHand: true, mark: 'line' },
  tuned: { weight: 4, byHand: true },
  called: { weight: 3 },
  returned: { weight: 3 },
  'gave-up': { weight: 4, mark: 'sign' },
  compacted: { weight: 3, byHand: true },
  'snapshot-installed': { weight: 4, mark: 'sign' },
  restored: { weight: 2 },
  'membership-entered': { weight: 4 },
  'quorum-lost': { weight: 4 },
  'writes-lost': { weight: 4 },
  'disk-full': { weight: 4, mark: 'sign' },
} as const satisfies Readonly<Record<string, EventTraits>>;

/** Kinds that all have the number of `other`. */
const UNNUMBERED = {
  'pre-vote-granted': { weight: 2 },
  'pre-vote-refused': { weight: 2 },
  'transfer-started': { weight: 4, byHand: true },
  'transfer-abandoned': { weight: 4 },
  'follower-lost-entries': { weight: 4 },
  'change-abandoned': { weight: 4 },
  ignored: { weight: 1 },
  skipped: { weight: 3 },
  written: { weight: 1 },
} as const satisfies Readonly<Record<string, EventTraits>>;

/** Not events of the core, but told in the same way. */
const TOLD: Readonly<Record<string, EventTraits>> = { quiet: { weight: 2 }, violation: { weight: 5 } };

export type EventKind = keyof typeof NUMBERED;

/** Kinds of events by their numbers. */
export const KINDS = Object.keys(NUMBERED) as readonly EventKind[];

/** The number of each kind. */
export const KIND = Object.fromEntries(KINDS.map((kind, i) => [kind, i])) as Readonly<Record<EventKind, number>>;

/** All possible values of `EventView.kind`. */
export const EVENT_KINDS: readonly string[] = Object.keys({ ...NUMBERED, ...UNNUMBERED }).filter((kind) => kind !== 'other');

const TRAITS: Readonly<Record<string, EventTraits>> = { ...NUMBERED, ...UNNUMBERED, ...TOLD };

/** The properties of a kind; an unknown kind counts as a step. */
export function traitsOf(kind: string): EventTraits {
  return TRAITS[kind] ?? NUMBERED.other;
}

/** The kinds of messages, as numbered in a frame. */
export const MESSAGE = {
  requestVote: 0,
  voteResponse: 1,
  appendEntries: 2,
  appendResponse: 3,
  request: 4,
  reply: 5,
  timeoutNow: 6,
  installSnapshot: 7,
  snapshotResponse: 8,
  readIndex: 9,
  readResponse: 10,
  preVoteRequest: 11,
  preVoteResponse: 12,
} as const;

/** Added to the kind of a response that grants or accepts. */
export const GRANTED = 100;

/** The numbers per event, as written by the core; wasm/src/session/chronicle.rs defines the columns. */
export const RECORD = 8;
