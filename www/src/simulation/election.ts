/** Who can be elected at this moment, and playing one such election. The core decides both. No DOM. */
import type { EngineReader, TimeCursor } from '../engine/engine.ts';
import type { ClusterView, MessageKind, ServerNode } from '../engine/frame.ts';
import { runLines } from '../player/console.ts';
import { isCut } from '../run/majority.ts';
import { USUAL_DELAY } from './scenario.ts';
import type { SimulatedRun } from './simulated-run.ts';

export interface Candidacy {
  readonly id: number;
  readonly last: { readonly term: number; readonly index: number };
  readonly verdict: NonNullable<ReturnType<EngineReader['ballot']>>['verdict'];
  readonly answers: readonly { readonly voter: number; readonly grants: boolean; readonly isAbsent: boolean }[];
}

export interface Election {
  readonly candidate: number;
  readonly term: number;
  readonly isWon: boolean;
  /** Whether the servers were restarted with other options. */
  readonly hasRestarted: boolean;
  /** Its branch, and the tick at which the logs have stopped changing. */
  readonly branch: number;
  readonly end: number;
  /** The moment of the question. */
  readonly from: { readonly branch: number; readonly tick: number; readonly events: number };
}

/** The options with which servers may turn a candidate down before they look at its log. */
const GUARDS = ['pre_vote', 'leader_stickiness'];
/** The most steps of the simulator for an election and the repair of the logs. */
const STEPS = 3000;
/** The most terms by which a candidate catches up. */
const TERMS = 1000;
/** The most steps for which a disk is waited for. */
const WRITE_STEPS = 100;
const CHANGES_LOG = new Set<MessageKind>(['append-entries', 'install-snapshot', 'client-request', 'vote-response']);

const isWriting = ({ status, pendingWrites }: ServerNode): boolean => status === 'up' && 0 < pendingWrites;

/** The servers that take part in a played election. */
const reachedBy = (candidate: number, view: ClusterView): ServerNode[] =>
  view.servers.filter(({ id, status }) => id === candidate || (status === 'up' && !isCut(view, candidate, id)));

export function candidacies(engine: EngineReader): readonly Candidacy[] {
  return engine.view().servers.flatMap(({ id, lastIndex }) => {
    const ballot = engine.ballot(id);
    if (ballot === undefined) return [];
    const { last_term: term, asked, votes, absent, verdict } = ballot;
    const answers = asked.map((voter) => ({ voter, grants: votes.includes(voter), isAbsent: absent.includes(voter) }));
    return [{ id, last: { term, index: lastIndex }, verdict, answers }];
  });
}

/** Lets a server stand in a new term, on a new branch. Leaves the run paused at the end of that election. */
export function playElection(run: SimulatedRun, candidate: number): Election | undefined {
  let election: Election | undefined;
  run.playback.pause();
  run.travel.moved((engine) => (election = elect(run, engine, candidate)));
  return election;
}

function elect(run: SimulatedRun, engine: TimeCursor, candidate: number): Election {
  const view = engine.view();
  const from = { branch: engine.branch(), tick: view.now, events: view.eventCount };
  // Only an action in the past begins a branch, and the first one may have to wait for a disk.
  for (let left = WRITE_STEPS; 0 < left && engine.view().servers.some(isWriting); left--) engine.step();
  engine.seek(engine.now() + 1);
  engine.goTo(from.tick, from.events);

  const { deviations = {} } = JSON.parse(engine.script() ?? engine.export()) as {
    readonly deviations?: Record<string, Record<string, unknown>>;
  };
  const isSwitchedOn = (name: string): boolean =>
    run.settings[`config.${name}`] === true ||
    Object.values(deviations).some((options) => options[name] === true) ||
    engine.actions().some(({ line }) => line.endsWith(`${name} on`));
  const hasRestarted = GUARDS.some(isSwitchedOn);
  const term = stand(run, engine, candidate, hasRestarted);

  const isWon = runToOutcome(engine, candidate, term);
  return { candidate, term, isWon, hasRestarted, from, branch: engine.branch(), end: engine.now() };
}

/** Starts the election, and returns its term. In a busy run, the voters hear its requests before anything else. */
function stand(run: SimulatedRun, engine: TimeCursor, candidate: number, isGuarded: boolean): number {
  const { now, servers, messages, clients } = engine.view();
  const soon = now + (run.story?.delay ?? USUAL_DELAY) * 3;
  const due = servers.filter(({ status, timerDue }) => status === 'up' && timerDue < soon);
  const isBusy = 0 < messages.length + due.length || clients.some(({ waiting }) => waiting) || servers.some(isWriting);
  // A restart must not lose an entry.
  dropUntil(run, engine, (view) => !view.servers.some(isWriting));
  void runLines(run, preparations(candidate, engine.view(), isGuarded));

  // A rival whose timer is about to expire takes the next term.
  const hasRival = due.some(({ id, role }) => id !== candidate && role !== 'leader');
  const term = Math.max(...engine.view().servers.map((each) => each.term)) + (hasRival ? 2 : 1);
  const behind = Math.min(TERMS, term - engine.inspect(candidate).current_term);
  void runLines(run, Array<string>(behind).fill(`timeout ${candidate}`));
  if (!isBusy) return term;
  dropUntil(run, engine, (view) => view.servers[candidate - 1]?.pendingWrites === 0);
  const requests = engine
    .view()
    .messages.filter((each) => each.kind === 'request-vote' && each.term === term && !each.lost);
  void runLines(
    run,
    requests.map(({ id }) => `deliver m${id}`),
  );
  return term;
}

/** Lets the disks write, while no message changes a log. */
function dropUntil(run: SimulatedRun, engine: TimeCursor, isDone: (view: ClusterView) => boolean): void {
  for (let left = WRITE_STEPS, view = engine.view(); 0 < left && !isDone(view); left--, view = engine.view()) {
    void runLines(
      run,
      view.messages.flatMap(({ id, kind }) => (CHANGES_LOG.has(kind) ? `drop m${id}` : [])),
    );
    engine.step();
  }
}

/** A candidate has to be a running follower. */
function preparations(candidate: number, view: ClusterView, isGuarded: boolean): string[] {
  return reachedBy(candidate, view).flatMap(({ id, status, role }) => {
    const options = isGuarded ? GUARDS.map((name) => `option ${id} ${name} off`) : [];
    if (isGuarded || (id === candidate && role === 'leader')) return [...options, `crash ${id}`, `restart ${id}`];
    return status === 'paused' ? [`resume ${id}`] : [];
  });
}

/** Runs until the candidate has lost, or all whom it reaches have its log. Returns whether it has won. */
function runToOutcome(engine: TimeCursor, candidate: number, term: number): boolean {
  let isWon = false;
  for (let left = STEPS; 0 < left; left--) {
    const view = engine.view();
    const [own, reached] = [engine.inspect(candidate), reachedBy(candidate, view)];
    if (own.current_term !== term || own.status !== 'up') break;
    isWon ||= own.role === 'leader';
    const goesOn = isWon
      ? own.peers.some(
          ({ server, match_index: match }) => match < own.last_index && reached.some(({ id }) => id === server),
        )
      : view.messages.some((each) => each.term === term) || reached.some(isWriting);
    if (!goesOn || !engine.step()) break;
  }
  engine.seek(engine.now());
  return isWon;
}
