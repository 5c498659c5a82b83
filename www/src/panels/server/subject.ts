/** The server and the call that a step of a scenario or a lesson is about. No DOM. */
import type { EngineReader, OperationView } from '../../engine/engine.ts';
import { leaderOf, type ClusterView } from '../../engine/frame.ts';
import type { Inside } from './inside.ts';
import { entryAfter } from './followed-entry.ts';
import { pathOf } from './request-path.ts';
import { readServer } from './server-state.ts';
import { readWhereabouts } from './whereabouts.ts';

export interface StepSubject {
  /** Whether the Clerks are drawn, although no row is open. */
  readonly hasClerks?: boolean;
  /** The servers and clients that a scenario's step is about, and those of them that have a label. */
  readonly all: readonly number[];
  readonly labelled: readonly number[];
  readonly isAboutSessions?: boolean;
}

/** The first server among the parties, or else the leader. */
export function serverAmong(parties: readonly (number | undefined)[], view: ClusterView): number | undefined {
  return parties.find((party) => view.servers[(party ?? 0) - 1]) ?? leaderOf(view)?.id;
}

/** The latest call of the first client among the parties, of a client that waits, or else of `usual`. */
export function callAmong(
  parties: readonly number[],
  engine: EngineReader,
  { clients }: ClusterView,
  usual = 1,
): OperationView | undefined {
  const client =
    parties.map((party) => clients[-party - 1]).find(Boolean) ??
    clients.find(({ waiting }) => waiting) ??
    clients[usual - 1];
  return client && engine.operation(client.id, client.number);
}

/** A server with the way that a call has taken through it so far. A call that ended earlier has none. */
export function withPath(engine: EngineReader, view: ClusterView, id: number, call: OperationView | undefined): Inside {
  const server = readServer(engine, id);
  const passed = call ? engine.stations(call).filter(({ after }) => after <= view.eventCount) : [];
  const isNow = passed.some(({ tick }) => tick === view.now);
  if (!call || (!isNow && (call.returned ?? view.now) < view.now)) return { server, call };
  // The parts that gave the result are lit, not those that passed it on.
  const results = passed.filter(
    ({ code, party }) => code !== 'woken' && code !== 'returned' && (party === id || party < 0),
  );
  const { lit } = pathOf(call, results, id, results.at(-1)?.tick === view.now);
  const own = entryAfter(passed);
  const entry = own && readWhereabouts(own, engine, view);
  return { server, call, entry, path: { ...pathOf(call, passed, id, false), lit } };
}
