/** Leads the messages of a client around the servers that are in their way. Pure. */
import { distance, fromSegment, pointsOf, type Place, type Point, type Size } from './geometry.ts';

/** The wanted distance from the body of a server: its timer, a lane and half a message. */
const BERTH = 22;
/** The control points that are tried: along the direct line and beside it, as fractions of its length. */
const ALONG = [0.5, 0.25, 0, -0.2, 0.75];
const BESIDE = [0.08, 0.15, 0.22, 0.3, 0.45, 0.6, 0.8, 1].flatMap((each) => [each, -each]);

/** The results for each client's place, by server; a new layout has new places. */
const known = new WeakMap<Place, Map<Place, Point | undefined>>();

/** The control point of the way between a client and a server; undefined if the direct line is free. */
export function detour(client: Place, server: Place, servers: readonly Place[], size: Size): Point | undefined {
  const own = known.get(client) ?? new Map<Place, Point | undefined>();
  if (!own.has(server)) known.set(client, own.set(server, search(client, server, servers.filter((each) => each !== server), size)));
  return own.get(server);
}

function search(from: Point, to: Point, others: readonly Place[], { width, height }: Size): Point | undefined {
  if (others.every((each) => each.radius + BERTH <= fromSegment(each, from, to))) return undefined;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  let best: Point | undefined;
  let least = Infinity;
  for (const beside of BESIDE) {
    for (const along of ALONG) {
      const bend = { x: from.x + along * dx - beside * dy, y: from.y + along * dy + beside * dx };
      // A way starts towards its control point, so one next to the client would make it start sideways.
      if (distance(from, bend) < 2 * BERTH) continue;
      let cost = distance(from, bend) + distance(bend, to);
      for (const at of cost < least ? pointsOf({ from, bend, to }, 20) : []) {
        cost += Math.max(0, BERTH - Math.min(at.x, at.y, width - at.x, height - at.y)) ** 2;
        for (const each of others) cost += Math.max(0, each.radius + BERTH - distance(at, each)) ** 2;
      }
      if (cost < least) [best, least] = [bend, cost];
    }
  }
  return best;
}
