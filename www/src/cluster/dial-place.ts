/** The place of the dial: the middle of the ring, or the nearest place that is free of walls and labels. Pure. */
import { distance, pointsOf, type Box, type Curve, type Place, type Point, type Ring } from './geometry.ts';

export interface DialPlace extends Point {
  readonly r: number;
}

/** The least radius with legible words, and the distance from walls and timers. */
const SMALLEST = 26;
const AIR = 10;
/** The least distance of the middle of a message from the dial. */
const BERTH = 20;
/** In a ring with a smaller vertical radius, the dial would look like one more server. */
const LOWEST = 72;
const STEPS = Array.from({ length: 21 }, (_, i) => (i - 10) / 16);

function radiusIn({ rx, ry }: Ring, server: number): number {
  return Math.min(Math.max(38, 0.85 * server), Math.min(rx, ry) - server - 35);
}

/** The middle of the ring, which a wall leaves free if it can. */
export function dialBox(ring: Ring, server: number): Box {
  const { x, y } = ring.centre;
  const r = radiusIn(ring, server) + AIR / 2;
  return { left: x - r, right: x + r, top: y - r, bottom: y + r, spare: true };
}

/** Undefined if there is no room. */
export function dialPlace(ring: Ring, servers: readonly Place[], walls: readonly Curve[]): DialPlace | undefined {
  const { centre, rx, ry } = ring;
  const inMiddle = radiusIn(ring, servers[0]?.radius ?? 0);
  const most = Math.max(inMiddle, SMALLEST + 4);
  if (servers.length < 2 || ry < LOWEST) return undefined;
  if (walls.length === 0 && most === inMiddle) return { ...centre, r: most };
  const taken = [
    ...walls.flatMap((wall) => pointsOf(wall, 60)).map((at) => ({ ...at, radius: 0 })),
    // Each server, and the role below it.
    ...servers.flatMap(({ x, y, radius }) => [
      { x, y, radius: radius + 4 },
      ...[-20, 0, 20].map((dx) => ({ x: x + dx, y: y + radius + 24, radius: 3 })),
    ]),
  ];
  const places = STEPS.flatMap((across) =>
    STEPS.map((down) => {
      const at = { x: centre.x + across * rx, y: centre.y + down * ry };
      return { ...at, r: taken.reduce((r, each) => Math.min(r, distance(at, each) - each.radius - AIR), most) };
    }),
  );
  const cost = (place: DialPlace): number => distance(place, centre) - 4 * place.r;
  return places.filter(({ r }) => SMALLEST <= r).sort((a, b) => cost(a) - cost(b))[0];
}

/** The place of a message: on its way, or moved sideways to the rim of the dial if the way crosses that. */
export function besideDial(at: Point & { readonly heading: number }, dial: DialPlace | undefined): Point {
  if (dial === undefined || dial.r + BERTH <= distance(at, dial)) return at;
  const [cos, sin, dx, dy] = [Math.cos(at.heading), Math.sin(at.heading), at.x - dial.x, at.y - dial.y];
  const along = dx * cos + dy * sin;
  const across = (dy * cos < dx * sin ? -1 : 1) * Math.sqrt((dial.r + BERTH) ** 2 - along ** 2);
  return { x: dial.x + along * cos - across * sin, y: dial.y + along * sin + across * cos };
}
