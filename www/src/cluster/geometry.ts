/** Points, places, and the ring: the geometry shared by the layout and the walls. Pure. */

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The position of a server or client, and its radius. */
export interface Place extends Point {
  readonly id: number;
  readonly radius: number;
  /** The direction from the centre, in radians; -π/2 is up. */
  readonly angle: number;
}

/** The ellipse with the servers on it. */
export interface Ring {
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
}

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** Often empty, so a wall crosses this box rather than another one. */
  readonly spare?: boolean;
}

/** The distance of messages from the middle of their link, to the right, so that the two directions do not collide. */
export const LANE = 7;

/** Text grows with the servers, so that a large picture is legible from the back row. */
export function scaleOf(radius: number): number {
  return Math.max(0.92, Math.min(1.3, radius / 36));
}

/** The least radius of a server that has room for a value, and of one that has room for words. */
export const ROOMY = 30;
export const WORDY = 24;

/** The width of the halo around a marked party. It encloses the timer. */
export const HALO = 14;

/** The distance of a server's label below its centre. */
export function labelLine(radius: number): number {
  return radius + 13 + 12 * scaleOf(radius);
}

export function onRing(ring: Ring, angle: number, beyond: number): Point {
  return {
    x: ring.centre.x + (ring.rx + beyond) * Math.cos(angle),
    y: ring.centre.y + (ring.ry + beyond) * Math.sin(angle),
  };
}

function around({ x, y }: Point, half: number, top: number, bottom: number): Box {
  return { left: x - half, right: x + half, top: y + top, bottom: y + bottom };
}

/** The box that reaches this far from a point to each side. */
export function boxAt(at: Point, wide: number, high: number): Box {
  return around(at, wide, -high, high);
}

/** The boxes that a wall must not cross: a server, the marks above it, and last its label. */
export function serverBoxes(place: Place): readonly Box[] {
  const r = place.radius;
  return [
    around(place, r + 10, -r * 0.7, r * 0.7),
    around(place, r * 0.7, -r - 10, r + 10),
    { ...around(place, 0.6 * r, -r - 20, -r - 10), spare: true },
    r < WORDY ? around(place, 0, 0, 0) : around(place, 31 * scaleOf(r), r, labelLine(r) + 1),
  ];
}

/** The box of a client, and of a short text below it. */
export function clientBox(place: Place): Box {
  return around(place, place.radius + 11, -place.radius - 3, place.radius + 19);
}

/** Whether the distance between two boxes is less than `air`. */
export function touch(one: Box, other: Box, air = 0): boolean {
  const across = one.left < other.right + air && other.left < one.right + air;
  return across && one.top < other.bottom + air && other.top < one.bottom + air;
}

/** A quadratic curve; `bend` is its control point. */
export interface Curve {
  readonly from: Point;
  readonly bend: Point;
  readonly to: Point;
}

/** The point of a curve at a parameter from 0 to 1, and its direction there. */
export function onCurve({ from, bend, to }: Curve, share: number): Point & { readonly heading: number } {
  const between = (a: Point, b: Point): Point => ({ x: a.x + share * (b.x - a.x), y: a.y + share * (b.y - a.y) });
  const [a, b] = [between(from, bend), between(bend, to)];
  return { ...between(a, b), heading: Math.atan2(b.y - a.y, b.x - a.x) };
}

export function pointsOf(curve: Curve, count: number): readonly Point[] {
  return Array.from({ length: count }, (_, i) => onCurve(curve, (i + 0.5) / count));
}

export function pathOf({ from, bend, to }: Curve): string {
  return `M${from.x} ${from.y}Q${bend.x} ${bend.y} ${to.x} ${to.y}`;
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** The distance of a point from the line segment between two others. */
export function fromSegment(at: Point, a: Point, b: Point): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const square = dx * dx + dy * dy;
  const along = square === 0 ? 0 : ((at.x - a.x) * dx + (at.y - a.y) * dy) / square;
  const share = Math.max(0, Math.min(1, along));
  return Math.hypot(at.x - a.x - share * dx, at.y - a.y - share * dy);
}
