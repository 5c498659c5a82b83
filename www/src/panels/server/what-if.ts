/** Plays an outcome of "What if?" on a new branch, and returns from it to the reader's own run. No DOM. */
import { leaderOf, type ClusterView, type ServerNode } from '../../engine/frame.ts';
import type { TimeCursor } from '../../engine/engine.ts';
import { atOnce } from '../../engine/portions.ts';
import { USUAL_RETRY } from '../../engine/settings.ts';
import { runLines } from '../../player/console.ts';
import { linesOf, repair, requestLine } from '../../player/steps.ts';
import type { Command } from '../../run/command.ts';
import { isCommittedIn } from '../../run/entry-fate.ts';
import { reachesMajority } from '../../run/majority.ts';
import type { SimulatedRun } from '../../simulation/simulated-run.ts';
import { Following } from './following.ts';
import { recordOf, summaryOf, type Causes, type Outcome, type Summary } from './outcomes.ts';
import type { Stop } from './route.ts';

/** The most virtual ms to wait for a leader, and the steps in which that time passes. */
const ELECTION_MAX = 10_000;
const PORTION = 10;
/** A lease needs these options on every server. */
const LEASE_OPTIONS = ['lease_drift 100', 'check_quorum on', 'leader_stickiness on'];

/** Lets time pass until a leader has committed an entry of its term and a client is free, if that happens soon. */
export function awaitLeader(run: SimulatedRun, client?: number): void {
  const isReady = (engine: TimeCursor): boolean => {
    const view = engine.view();
    const leader = leaderOf(view);
    const isFree = client === undefined || view.clients[client - 1]?.waiting === false;
    if (!isFree || leader === undefined || !reachesMajority(leader, view)) return false;
    const { commitIndex, lastIndex, term } = leader;
    return (
      lastIndex <= commitIndex || isCommittedIn(engine.logs(commitIndex, commitIndex), { index: commitIndex, term })
    );
  };
  run.travel.moved((engine) => {
    const end = engine.now() + ELECTION_MAX;
    while (!isReady(engine) && engine.now() < end) engine.seek(engine.now() + PORTION);
  });
}

interface Home {
  readonly branch: number;
  readonly following: Following;
  readonly at: number;
  /** The run of a link may have an outcome already. */
  readonly summary?: Summary | undefined;
}

export class WhatIf {
  /** The call that is followed. An outcome may follow a new call. */
  following: Following;
  /** The outcome that is shown. */
  summary: Summary | undefined;
  /** Whether the latest outcome had to restart the servers with leases. */
  hasSwitchedLeasesOn = false;

  readonly #run: SimulatedRun;
  /** The call that the reader has chosen. Every outcome begins with it. */
  #own: Following;
  /** Where the reader was before the first outcome or action. */
  #home: Home | undefined;
  /** The branch in which the call has none of these outcomes. */
  #plain: number | undefined;
  /** The reader's latest repair. Outcomes begin in its branch if the plain branch has a fault. */
  #repaired: { readonly branch: number; readonly lines: readonly string[] } | undefined;
  /** The number of events before the outcome's fault or request. No earlier stop can be its cause. */
  #caused = 0;

  constructor(run: SimulatedRun, following: Following) {
    this.#run = run;
    this.following = this.#own = following;
  }

  /** The request that the outcomes are about. */
  get request(): Command | undefined {
    const { client, number } = this.#own.call;
    return this.following.engine.operation(client, number)?.request;
  }

  /** Whether the run has left the reader's own branch. */
  get isAway(): boolean {
    return this.#home !== undefined;
  }

  /** The number of the call that the reader has chosen. */
  get ownNumber(): number {
    return this.#own.call.number;
  }

  /** Goes to the cause of an outcome. Returns false if the outcome did not occur. */
  play(outcome: Outcome): boolean {
    this.#noteHome();
    this.hasSwitchedLeasesOn = false;
    this.following = this.#own;
    this.#toPlainBranch();
    const record = recordOf(outcome);
    const causes = this.#causes();
    const isCaused = causes !== undefined && record.cause(causes);
    const { stops, at } = this.following;
    const first = stops.findIndex((stop) => this.#caused < stop.after && record.first(stop));
    this.summary = isCaused ? summaryOf(outcome, stops, first) : undefined;
    this.following.go(this.summary?.first ?? Math.max(0, at));
    return this.summary !== undefined;
  }

  /** Shows an outcome that the run has already, as after a reload. A link has no branch to return to. */
  resume(outcome: Outcome, first: number, ownNumber: number): void {
    const { engine, call, stops } = this.following;
    const { branches } = this.#run;
    this.summary = summaryOf(outcome, stops, first);
    if (this.summary === undefined) return;
    const own =
      ownNumber === call.number ? this.following : new Following(this.#run, engine, { ...call, number: ownNumber });
    if (own.exists) this.#own = own;
    let branch = branches[branches[this.#run.branch]?.origin ?? -1];
    while (branch?.origin !== undefined && this.#called < branch.start) branch = branches[branch.origin];
    this.#home = branch && { branch: branch.id, following: this.#own, at: 0 };
  }

  /** Returns to the reader's own branch, at the stop from which it was left. The other branches stay in the run. */
  leave(): void {
    const home = this.#home;
    this.summary = this.#home = this.#repaired = undefined;
    // Undo may have removed the branch.
    if (home === undefined || this.#run.branches[home.branch] === undefined) return;
    [this.following, this.summary] = [home.following, home.summary];
    this.#toBranch(home.branch);
    this.following.go(Math.max(0, Math.min(home.at, this.following.stops.length - 1)));
  }

  /** Acts at the current stop, and keeps the branch without that action. */
  actHere(lines: readonly string[]): void {
    const { at, current } = this.following;
    this.#noteHome();
    this.summary = undefined;
    this.#plain ??= this.#run.branch;
    if (current !== undefined) {
      this.following.go(this.following.stops.length - 1);
      this.following.go(at);
    }
    this.#act(...lines);
  }

  /** Repairs everything at the current stop. */
  repairHere(): void {
    const lines = linesOf('repair', this.#run) ?? [];
    this.actHere(lines);
    this.#repaired = { branch: this.#run.branch, lines };
  }

  #noteHome(): void {
    this.#home ??= {
      branch: this.#run.branch,
      following: this.following,
      at: this.following.at,
      summary: this.summary,
    };
  }

  get #called(): number {
    return this.#own.stops[0]?.tick ?? 0;
  }

  #toPlainBranch(): void {
    const { branches } = this.#run;
    let branch = branches[this.#run.branch];
    while (branch?.origin !== undefined && this.#called < branch.start) branch = branches[branch.origin];
    this.#plain ??= branch?.id ?? 0;
    if (!this.#isRepairInForce) this.#repaired = undefined;
    this.#toBranch(this.#plain);
    if (this.#repaired === undefined || this.#repaired.branch === this.#plain) return;
    // Without a fault here, the reader has only repaired an outcome.
    if (repair(this.#run.view) === undefined) this.#repaired = undefined;
    else this.#toBranch(this.#repaired.branch);
  }

  /** False if the reader has undone the repair. */
  get #isRepairInForce(): boolean {
    const { branch = -1, lines = [] } = this.#repaired ?? {};
    const actions = this.following.engine.actions();
    return this.#run.branches[branch] !== undefined && actions.some(({ line }) => lines.includes(line));
  }

  /** Also plays the call to its end, so that an action on its way begins a branch. */
  #toBranch(id: number): void {
    const { following } = this;
    this.#move((engine) => atOnce(engine.toBranch(id)));
    following.update(true);
    following.go(following.stops.length - 1);
  }

  /** An outcome that begins before the reader's repair would otherwise undo it. */
  #keepRepair(): void {
    if (this.#repaired === undefined || repair(this.#run.view) === undefined) return;
    this.#act(...(linesOf('repair', this.#run) ?? []));
  }

  #causes(): Causes | undefined {
    const { request } = this;
    const following = (): Following => this.following;
    if (request === undefined) return undefined;
    return {
      request,
      retryAfter: Number(this.#run.settings['clerk.retry_after'] ?? USUAL_RETRY),
      get number() {
        return following().call.number;
      },
      get stops() {
        return following().stops;
      },
      at: (side, stop, lines) => {
        if (stop === undefined) return false;
        if (side === 'after') this.#goAfter(stop);
        else this.#goBefore(stop);
        this.#keepRepair();
        this.#caused = this.#run.view.eventCount;
        this.#act(...lines(this.#run.view));
        return true;
      },
      send: (command, to) => this.#send(command, to),
      retryAtNewLeader: () => this.#retryAtNewLeader(),
    };
  }

  /** The retry must arrive before the new leader has applied the first entry. Later it would get the stored result. */
  #retryAtNewLeader(): boolean {
    const { following } = this;
    const elected = following.stops.slice(following.at).find(({ kind }) => kind === 'leader');
    if (elected === undefined) return false;
    this.#goAfter(elected);
    this.#act(`c${following.call.client} again @${elected.party}`);
    const retries = this.#run.view.messages.filter(
      ({ from, to }) => from === -following.call.client && to === elected.party,
    );
    if (0 < retries.length) this.#act(`deliver m${Math.max(...retries.map(({ id }) => id))}`);
    return true;
  }

  #send(command: Command, to: (view: ClusterView) => number | undefined): boolean {
    const run = this.#run;
    const { client } = this.following.call;
    run.travel.jumpTo(run.end);
    awaitLeader(run, client);
    // Only an action in the past begins a branch.
    this.#move((engine) => {
      engine.seek(engine.now() + 1);
      engine.seek(engine.now() - 1);
    });
    if (command.via === 'lease' && !hasLeases(run)) {
      this.#act(...run.view.servers.flatMap(leaseLines));
      this.hasSwitchedLeasesOn = true;
      awaitLeader(run, client);
    }
    const earlier = run.acted;
    this.#caused = run.view.eventCount;
    this.#act(requestLine(run.view, client, command, to(run.view)));
    const { engine, ownCall } = run;
    if (engine === undefined || ownCall === undefined || run.acted === earlier) return false;
    this.following = new Following(run, engine, ownCall);
    this.following.go(this.following.stops.length - 1);
    return true;
  }

  #move(go: (engine: TimeCursor) => void): void {
    this.#run.travel.moved(go);
  }

  #goAfter({ tick, after }: Stop): void {
    this.#move((engine) => engine.goTo(tick, after));
  }

  /** `goTo` cannot do this: before the first step of a tick, it goes on to the end of that tick. */
  #goBefore({ tick, before, after }: Stop): void {
    this.#move((engine) => {
      engine.goTo(tick, after);
      engine.seekEvent(before);
    });
  }

  #act(...lines: readonly string[]): void {
    void runLines(this.#run, lines);
    this.following.update(true);
  }
}

/** Options take effect at a restart. A server that is down stays down. */
function leaseLines({ id, status }: ServerNode): readonly string[] {
  const options = LEASE_OPTIONS.map((option) => `option ${id} ${option}`);
  return status === 'crashed' ? options : [...options, `crash ${id}`, `restart ${id}`];
}

function hasLeases({ settings, engine }: SimulatedRun): boolean {
  const isSet = typeof settings['config.lease_drift'] === 'number';
  return isSet || (engine?.actions().some(({ line }) => /lease_drift \d/.test(line)) ?? false);
}
