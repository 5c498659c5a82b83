/** Shows where the network is broken: walls between the sides of a partition, and marks on single links. Pure. */
import type { Cut, ServerNode } from '../engine/frame.ts';
import { LANE, distance, fromSegment, onCurve, onRing, pointsOf, type Box, type Curve, type Place, type Point, type Ring, type Size } from './geometry.ts';

/** A wall between a side of a partition and the rest: a curve through the middle of the ring. */
export interface Wall extends Curve {
  /** The servers behind the wall. */
  readonly side: readonly number[];
}

/** A link with a cut direction that no wall explains. */
export interface BrokenLink {
  readonly from: number;
  readonly to: number;
  readonly start: Point;
  readonly end: Point;
  readonly middle: Point;
  /** The control point of its curve, if it leads around other servers. */
  readonly bend?: Point;
  /** Whether both directions are cut. */
  readonly both: boolean;
}

/**
 * The sides of a partition: servers are on one side if they can communicate in at least one direction, directly or
 * through others. A single side means that there is no partition.
 */
export function partitionSides(
  servers: readonly ServerNode[],
  cuts: readonly Cut[],
): readonly (readonly number[])[] {
  const silent = new Set(cuts.map((cut) => `${cut.from} ${cut.to}`));
  const parted = (a: number, b: number): boolean =>
    silent.has(`${a} ${b}`) && silent.has(`${b} ${a}`);
  const sides: number[][] = [];
  const seen = new Set<number>();
  for (const { id } of servers) {
    if (seen.has(id)) continue;
    const side = [id];
    seen.add(id);
    for (const member of side) {
      for (const other of servers) {
        if (seen.has(other.id) || parted(member, other.id)) continue;
        seen.add(other.id);
        side.push(other.id);
      }
    }
    sides.push(side.sort((a, b) => a - b));
  }
  return sides;
}

/** The room for the handle at a wall's end. */
const HANDLE = 9;
/** Below this height of a picture, its ring is flat. */
const LOW = 242;

/**
 * Draws a wall around each group of neighbours that is not on the largest side. It runs half way between the servers if
 * possible, and leads around `boxes` if necessary.
 */
export function wallsAround(
  places: readonly Place[],
  sides: readonly (readonly number[])[],
  ring: Ring,
  boxes: readonly Box[],
  size: Size,
): readonly Wall[] {
  if (sides.length < 2) return [];
  const largest = sides.reduce((best, side) => (best.length < side.length ? side : best));
  const sideOf = new Map(sides.flatMap((side) => side.map((id) => [id, side] as const)));
  const count = places.length;
  const walls: Wall[] = [];
  for (let i = 0; i < count; i++) {
    const first = places[i];
    const before = places[(i + count - 1) % count];
    if (first === undefined || before === undefined) continue;
    const side = sideOf.get(first.id);
    if (side === undefined || side === largest || sideOf.get(before.id) === side) continue;
    let length = 1;
    while (sideOf.get(places[(i + length) % count]?.id ?? 0) === side) length += 1;
    walls.push({ ...clearest(places, ring, i + count - 1, i + length - 1, boxes, size), side });
  }
  return walls;
}

/** The point at which the straight way from one point to another first meets a wall; half way if the wall is too short. */
export function wallBetween(from: Point, to: Point, walls: readonly Wall[]): Point {
  const met = walls.flatMap((wall) => pointsOf(wall, 200)).filter((at) => fromSegment(at, from, to) < 3);
  return met.sort((a, b) => distance(a, from) - distance(b, from))[0] ?? { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
}

/**
 * The parameters of a wall: for each end the position between two servers and the distance from the ring; then its
 * bend.
 */
export type Shape = readonly [share: number, reach: number, share: number, reach: number, x: number, y: number];

export type WallSearch = (curveOf: (shape: Shape) => Curve, boxes: readonly Box[]) => Shape;

/** Half way between the servers, and through the middle. */
export const PLAIN_WALL: Shape = [0.5, 1, 0.5, 1, 0, 0];

let search: WallSearch = () => PLAIN_WALL;

/** The first screen has no wall, so `wall-search.ts` loads later, and calls this. */
export function searchWallsWith(better: WallSearch): void {
  search = better;
}

/** Of all walls that begin after server `from` and end after `to`, the one that crosses the least. */
function clearest(
  places: readonly Place[],
  ring: Ring,
  from: number,
  to: number,
  boxes: readonly Box[],
  { width, height }: Size,
): Curve {
  const count = places.length;
  const isLow = height < LOW;
  const beyond = (places[0]?.radius ?? 0) + 30;
  /** The angle at a fraction of the way from a server to the next one. */
  const after = (i: number, share: number): number => {
    const here = places[i % count]?.angle ?? 0;
    const next =
      (places[(i + 1) % count]?.angle ?? 0) + (i % count === count - 1 ? 2 * Math.PI : 0);
    return here + share * (next - here);
  };
  const inSight = ({ x, y }: Point): Point => ({
    x: Math.max(HANDLE, Math.min(width - HANDLE, x)),
    // The page has buttons in the upper corners, unless the picture is low.
    y: Math.max(isLow ? HANDLE : Math.min(44, height / 7), Math.min(height - HANDLE, y)),
  });
  // In a flat ring, a wall that ends inside would miss the link between two neighbours.
  const outside = (reach: number): number => beyond * (isLow ? Math.max(0, reach) : reach);
  const curveOf = ([first, out, second, away, x, y]: Shape): Curve => ({
    from: inSight(onRing(ring, after(from, first), outside(out))),
    // In a flat ring, the bend around one server lies beyond the opposite side.
    bend: { x: ring.centre.x + x * ring.rx, y: ring.centre.y + y * Math.max(ring.ry, ring.rx / 1.7) },
    to: inSight(onRing(ring, after(to, second), outside(away))),
  });
  return curveOf(search(curveOf, boxes));
}

/** The cut links within a side, which no wall explains. */
export function brokenLinks(
  cuts: readonly Cut[],
  sides: readonly (readonly number[])[],
  places: readonly Place[],
): readonly BrokenLink[] {
  const links: BrokenLink[] = [];
  for (const { from, to } of cuts) {
    if (!sides.some((side) => side.includes(from) && side.includes(to))) continue;
    const a = places[from - 1];
    const b = places[to - 1];
    if (a === undefined || b === undefined) continue;
    links.push(around(broken(a, b), a, b, places));
  }
  return links;
}

/** The cut links between clients and servers. */
export function brokenWays(
  cuts: readonly Cut[],
  servers: readonly Place[],
  clients: readonly Place[],
  laneOf: (from: number, to: number) => Curve | undefined,
): readonly BrokenLink[] {
  const place = (party: number): Place | undefined =>
    party < 0 ? clients[-party - 1] : servers[party - 1];
  const isCut = (from: number, to: number): boolean =>
    cuts.some((cut) => cut.from === from && cut.to === to);
  return cuts.flatMap(({ from, to }) => {
    const [a, b] = [place(from), place(to)];
    const both = isCut(to, from);
    // A link cut in both directions is drawn only once.
    if (a === undefined || b === undefined || 0 < from * to || (both && 0 < from)) return [];
    // The cut lies on the way of the messages, which leads around other servers.
    const lane = laneOf(from, to);
    return [{ ...broken(a, b), ...(lane && { start: lane.from, bend: lane.bend, end: lane.to, middle: onCurve(lane, 0.5) }), both }];
  });
}

/**
 * In a row there may be other servers between the two. Then the link bends around them on its own side, so that all of
 * it is visible.
 */
function around(link: BrokenLink, a: Place, b: Place, places: readonly Place[]): BrokenLink {
  const between = places.filter((each) => each !== a && each !== b && fromSegment(each, a, b) < each.radius + LANE);
  if (between.length === 0) return link;
  const heading = Math.atan2(b.y - a.y, b.x - a.x);
  // A quadratic curve reaches only half as far as its control point.
  const out = 2 * (Math.max(...between.map((each) => each.radius)) + 2 * LANE);
  const bend = { x: link.middle.x - out * Math.sin(heading), y: link.middle.y + out * Math.cos(heading) };
  const middle = { x: (link.middle.x + bend.x) / 2, y: (link.middle.y + bend.y) / 2 };
  return { ...link, bend, middle };
}

/** On the right-hand lane, like the messages. */
function broken(a: Place, b: Place, lane = LANE): BrokenLink {
  const heading = Math.atan2(b.y - a.y, b.x - a.x);
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const along = (distance: number): Point => ({
    x: a.x + distance * Math.cos(heading) - lane * Math.sin(heading),
    y: a.y + distance * Math.sin(heading) + lane * Math.cos(heading),
  });
  return {
    from: a.id,
    to: b.id,
    start: along(a.radius + 12),
    end: along(length - b.radius - 12),
    middle: along(length / 2),
    both: false,
  };
}
