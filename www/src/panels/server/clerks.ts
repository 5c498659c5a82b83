/** The Clerk of a client, as it is drawn beside the rows. No DOM. */
import type { EngineReader } from '../../engine/engine.ts';
import type { ClientNode, ClusterView } from '../../engine/frame.ts';
import type { Values } from '../../run/values.ts';
import { exchangeAfter, exchangeNow } from './exchange.ts';
import type { Clerk } from './inside.ts';
import type { RequestPath } from './request-path.ts';

interface Moment {
  readonly engine: EngineReader;
  readonly view: ClusterView;
  readonly values: Values;
}

/** Only the call of the `path` has stations. Finding them for each Clerk would take too long for a frame. */
export function clerkOf(
  { id: client, target, number }: ClientNode,
  path: RequestPath | undefined,
  { engine, view, values }: Moment,
): Clerk {
  const server = Math.max(1, target);
  const call = engine.operation(client, number);
  if (path?.call.client === client && 0 < path.stations.length) {
    return { client, server, call, exchange: exchangeAfter(path.stations, server, view.messages) };
  }
  const { waiting = [], reads = [] } = values.servers[server - 1] ?? {};
  const holds = [...waiting, ...reads].some((each) => each.client === client && each.number === number);
  return { client, server, call, exchange: call && exchangeNow(call, server, holds, view.messages) };
}
