/** The server and the call that a step of a scenario or a lesson is about. No DOM. */
import type { EngineReader, OperationView } from '../../engine/engine.ts';
import { leaderOf, type ClusterView } from '../../engine/frame.ts';
import type { Inside } from './drawing.ts';
import { pathOf } from './request-path.ts';
import { readServer } from './server-state.ts';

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
  if (!call || (call.returned ?? view.now) < view.now) return { server: readServer(engine, id), view, call };
  const passed = engine.stations(call).filter(({ after }) => after <= view.eventCount);
  const isNow = passed.at(-1)?.tick === view.now;
  // The parts that gave the result are lit, not those that passed it on.
  const { lit } = pathOf(
    call,
    passed.filter(({ code }) => code !== 'woken' && code !== 'returned'),
    id,
    isNow,
  );
  const path = { ...pathOf(call, passed, id, false), lit };
  return { server: readServer(engine, id, path.index), view, call, path };
}
