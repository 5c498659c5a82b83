/** Follows one call of a simulated run from stop to stop. The core finds the stations. No DOM. */
import type { Station } from '../../engine/decisions.ts';
import type { EngineReader, LogsView } from '../../engine/engine.ts';
import { leaderOf, type ClusterView } from '../../engine/frame.ts';
import type { CallId } from '../../run/command.ts';
import type { EntryRef } from '../../run/entry-fate.ts';
import type { Headline } from '../../run/headline.ts';
import type { Way } from '../../run/run.ts';
import { decisionText, explainStep, type ExplainedStep } from '../../simulation/reason-text.ts';
import type { SimulatedRun } from '../../simulation/simulated-run.ts';
import { exchangeAfter } from './exchange.ts';
import type { Clerk } from './inside.ts';
import { entriesOf, entryAfter } from './followed-entry.ts';
import { routeOf, serverOf, type Stop } from './route.ts';
import { logsBetween, readBefore, stateBetween, type Before, type ServerState } from './server-state.ts';
import { plainReason, stopText } from './station-text.ts';
import { sayIn } from './texts.ts';
import { readWhereabouts, type Whereabouts } from './whereabouts.ts';

export class Following {
  readonly call: CallId;
  readonly engine: EngineReader;
  stops: readonly Stop[] = [];
  /** The position of the latest stop up to this moment; -1 before the call. */
  at = -1;

  readonly #run: SimulatedRun;
  #stations: readonly Station[] = [];
  #before: Before | undefined;
  #step: ExplainedStep | undefined;

  constructor(run: SimulatedRun, engine: EngineReader, { client, number }: CallId) {
    this.#run = run;
    this.engine = engine;
    this.call = { client, number };
    this.#read();
  }

  /** Whether the run has the call. */
  get exists(): boolean {
    return 0 < this.stops.length || this.engine.operation(this.call.client, this.call.number) !== undefined;
  }

  /** Undefined if the reader has acted or moved in time since the latest stop. */
  get current(): Stop | undefined {
    const stop = this.stops[this.at];
    return stop?.after === this.#run.view.eventCount ? stop : undefined;
  }

  /** All stations up to this moment, also those without a stop. */
  get passed(): readonly Station[] {
    const { current } = this;
    if (current !== undefined) return this.#stations.slice(0, current.position + 1);
    return this.#stations.filter(({ after }) => after <= this.#run.view.eventCount);
  }

  /** The stations that follow the current stop in its step. */
  get #coming(): readonly Station[] {
    const { position = Infinity, after } = this.current ?? {};
    return this.#stations.slice(position + 1).filter((each) => each.after === after);
  }

  /** The cluster at the current stop. A response that waits for a write later in this step is not sent yet. */
  get #view(): ClusterView {
    const { view } = this.#run;
    const writer = this.#before?.server.id;
    if (!this.#coming.some(({ code, party }) => code === 'persisted' && party === writer)) return view;
    const messages = view.messages.filter(({ kind, from }) => kind !== 'append-response' || from !== writer);
    return { ...view, messages };
  }

  /** Whether a server is in the middle of a step. No action is possible there. */
  get isWithinStep(): boolean {
    return this.#before !== undefined;
  }

  /** The server that handles the call, or that the Clerk asks. Followers and vain attempts do not count. */
  get server(): number | undefined {
    const isOwn = ({ kind, attempts }: Stop): boolean =>
      !['copy', 'written', 'followers', 'crash', 'leader', 'lost'].includes(kind) && attempts === undefined;
    return this.stops
      .slice(0, Math.max(1, this.at + 1))
      .filter(isOwn)
      .map(serverOf)
      .filter(Boolean)
      .at(-1);
  }

  /** The server beside which the Clerk is drawn, and their messages. A lost message is drawn where it was lost. */
  get clerk(): Pick<Clerk, 'server' | 'exchange'> {
    const { current } = this;
    const server = current?.kind === 'lost' ? serverOf(current) : (this.server ?? 1);
    return { server, exchange: exchangeAfter(this.passed, server, this.#run.view.messages) };
  }

  /** The entries of the call, also those to come. */
  get entries(): readonly EntryRef[] {
    return entriesOf(this.#stations);
  }

  get whereabouts(): Whereabouts | undefined {
    const entry = entryAfter(this.passed);
    return entry && readWhereabouts(entry, this.engine, this.#view, this.logs(entry.index, entry.index));
  }

  /** The position to which Back or Next leads, if any. */
  next(way: Way): number | undefined {
    const at = way < 0 && this.current === undefined ? this.at : this.at + way;
    return this.stops[at] && at;
  }

  go(at: number): void {
    const stop = this.stops[at];
    if (stop === undefined) return;
    const { tick, before, after, party, position } = stop;
    this.at = at;
    this.#before = this.#step = undefined;
    this.#run.playback.pause();
    this.#run.travel.moved((engine) => {
      engine.goTo(tick, after);
      // The core looks only so far ahead.
      if (stop === this.stops.at(-1) && !this.#hasReturned) this.#read();
      if (party < 0 || stop.kind === 'followers' || this.stops[at + 1]?.after !== after) return;
      engine.seekEvent(before);
      const done = this.#stations.slice(0, position + 1).filter((each) => each.after === after);
      this.#before = readBefore(engine, done);
      engine.goTo(tick, after);
    });
    // With the further stations, the last stop may have become part of a series of attempts.
    if (this.stops[at]?.position !== position) this.go(Math.min(at, this.stops.length - 1));
  }

  /** Finds the place again after the run has changed. If the future `isAnother`, so are the stations. */
  update(isAnother: boolean): void {
    if (isAnother) this.#read();
    else if (this.current !== undefined) return;
    this.at = this.stops.filter(({ after }) => after <= this.#run.view.eventCount).length - 1;
    this.#before = this.#step = undefined;
  }

  /** A server at the current stop, given its state at the end of the step. */
  stateOf(after: ServerState): ServerState {
    return this.#before?.server.id === after.id ? stateBetween(this.#before.server, after, this.#coming) : after;
  }

  /** The logs at the current stop. */
  readonly logs = (from: number, to: number): LogsView => {
    const after = this.engine.logs(from, to);
    return this.#before === undefined ? after : logsBetween(this.#before, after, this.#coming);
  };

  headline(usual: Headline): Headline {
    const { current, stops } = this;
    const { t, view } = this.#run;
    const say = sayIn(t);
    if (stops.length === 0) return { title: usual.title, more: say('unreachable') };
    // The usual text names a button of the time line, which the stations replace.
    const usualMore = usual.tellsBranch ? say('branched') : usual.more;
    if (current === undefined) return { title: usual.title, more: usualMore };
    this.#step ??= explainStep(this.engine, current.before);
    const isAnswered = this.passed.some(
      ({ party, number, answer }) => 0 < party && number !== 0 && answer !== undefined,
    );
    const leader = leaderOf(view);
    const { request, reply } = leader ? exchangeAfter(this.passed, leader.id, view.messages) : {};
    const awaitsLeader = request !== undefined && reply !== 'arrived';
    const starts = stops.slice(0, this.at).filter(({ kind, number }) => kind === 'start' && number === current.number);
    const [earlier, isLast] = [starts.at(-1)?.facts['index'], current === stops.at(-1)];
    const facts = { view, entry: this.whereabouts, isAnswered, awaitsLeader, earlier, isLast };
    const { title, more } = stopText(current, plainReason(current, this.#step, t), facts, say);
    const isCut = facts.isLast && !this.#hasReturned;
    const remark = isCut ? say('unfinished') : usual.isAlarm && !this.isWithinStep ? usual.title : '';
    return { title, more: `${more} ${remark}`.trim() };
  }

  /** The current stop in the lab's names, with the paper's rule. */
  labWords(): string | undefined {
    const { current, whereabouts } = this;
    const { t } = this.#run;
    if (current === undefined) return undefined;
    if (current.kind === 'followers') return sayIn(t)('stop.followers.lab');
    this.#step ??= explainStep(this.engine, current.before);
    const { title, more } = decisionText(current, this.#step, t);
    const isDelivered = current.kind === 'apply' && current.code !== 'applied' && whereabouts !== undefined;
    return [...(isDelivered ? [sayIn(t)('stop.apply', { index: whereabouts.index })] : []), title, more].join(' ');
  }

  get #hasReturned(): boolean {
    return this.stops.some(({ kind }) => kind === 'return');
  }

  #read(): void {
    this.#stations = this.engine.stations(this.call);
    this.stops = routeOf(this.#stations);
  }
}
