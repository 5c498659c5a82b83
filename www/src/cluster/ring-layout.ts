/** Computes the position of everything in the picture, in pixels, from a cluster and a size. Pure: no DOM, no clock. */
import { fractionOf, type ClusterView, type MessageInFlight, type Party, type ServerNode } from '../engine/frame.ts';
import { isCrowded } from '../run/values.ts';
import { detour } from './detours.ts';
import { besideDial, dialBox, dialPlace, type DialPlace } from './dial-place.ts';
import {
  LANE,
  clientBox,
  distance,
  onCurve,
  serverBoxes,
  type Curve,
  type Place,
  type Point,
  type Size,
} from './geometry.ts';
import { RING_MOST, gridIn } from './grid-layout.ts';
import {
  brokenLinks,
  brokenWays,
  partitionSides,
  wallBetween,
  wallsAround,
  type BrokenLink,
  type Wall,
} from './partition-walls.ts';
import { inRows, roomAbove, seat, type Seating } from './seating.ts';

export interface Scene extends Seating {
  readonly size: Size;
  readonly links: readonly Link[];
  readonly walls: readonly Wall[];
  readonly broken: readonly BrokenLink[];
  /** Undefined if there is no room for it. */
  readonly dial: DialPlace | undefined;
}

/** The way from one server to another. */
export interface Link {
  readonly from: Place;
  readonly to: Place;
  /** The point at which a wall ends it. */
  readonly stop: Point | undefined;
}

/** The distance from a server at which messages start and end, outside its timer. */
const CLEARANCE = 12;
/** A held message stays this much further away, where no star or label of a server takes its clicks. */
const HELD_CLEARANCE = 20;

/** In pictures beyond this size the cluster is drawn larger instead of further apart, for large screens. */
const LARGE: Size = { width: 760, height: 580 };
const LARGE_FOR_ONE: Size = { width: 360, height: 340 };

/** The scale of the cluster, including text and strokes, in a picture of this size. */
export function magnification({ width, height }: Size, servers: number): number {
  const large = servers === 1 ? LARGE_FOR_ONE : LARGE;
  return Math.max(1, Math.min(width / large.width, height / large.height));
}

/** Lays out the whole scene. Messages move in every frame, so `messageAt` places them one by one. */
export function layout(view: ClusterView, size: Size): Scene {
  const sides = partitionSides(view.servers, view.cuts);
  const scene = (RING_MOST < view.servers.length ? grid : circle)(view, sides, size);
  const { servers, clients } = scene;
  const whole = { ...scene, size, broken: brokenLinks(view.cuts, sides, servers) };
  const ways = brokenWays(view.cuts, servers, clients, (from, to) => laneOf(from, to, whole));
  return { ...whole, broken: [...whole.broken, ...ways] };
}

type Sides = ReturnType<typeof partitionSides>;
type Arrangement = Omit<Scene, 'size' | 'broken'>;

function circle(view: ClusterView, sides: Sides, size: Size): Arrangement {
  const { ring, servers, clients } = seat(view.servers.length, view.clients.length, size);
  const boxes = [...servers.flatMap(serverBoxes), ...clients.map(clientBox), dialBox(ring, servers[0]?.radius ?? 0)];
  const walls = wallsAround(servers, sides, ring, boxes, size);
  const links = servers.flatMap((from) => {
    const side = sides.find((each) => each.includes(from.id));
    const others = servers.filter((to) => to !== from);
    return others.map((to) => ({ from, to, stop: side?.includes(to.id) ? undefined : wallBetween(from, to, walls) }));
  });
  return { ring, servers, clients, walls, links, dial: dialPlace(ring, servers, walls) };
}

/** Places the servers in rows, without lines for the hundreds of links. */
function grid(view: ClusterView, sides: Sides, size: Size): Arrangement {
  const clients = inRows(view.clients.length, size);
  const room = roomAbove(clients, size);
  const centre = { x: room.width / 2, y: room.height / 2 };
  const ring = { centre, rx: centre.x, ry: centre.y };
  return { ...gridIn(view.servers.length, sides, room), ring, clients, links: [], dial: undefined };
}

/** The lane from one server or client to another: to the right of their link, outside both timers. */
export function laneOf(
  sender: Party,
  receiver: Party,
  scene: Scene,
): (Curve & { readonly heading: number }) | undefined {
  const from = placeOf(sender, scene);
  const to = placeOf(receiver, scene);
  if (from === undefined || to === undefined) return undefined;
  const [client, server] = sender < 0 ? [from, to] : [to, from];
  const mayBend = client.id < 0 && scene.servers.length <= RING_MOST && !isCrowded(scene.clients.length);
  const bend = mayBend ? detour(client, server, scene.servers, scene.size) : undefined;
  const start = from.radius + CLEARANCE;
  const first = onLane(from, bend ?? to, start);
  const last = onLane(
    bend ?? from,
    to,
    Math.max(bend ? 0 : start + 0.01, distance(bend ?? from, to) - to.radius - CLEARANCE),
  );
  return {
    from: first,
    bend: bend ?? { x: (first.x + last.x) / 2, y: (first.y + last.y) / 2 },
    to: last,
    heading: last.heading,
  };
}

/** The point at this distance on the way from one point to another, in the right-hand lane. */
function onLane(from: Point, to: Point, far: number): Point & { readonly heading: number } {
  const heading = Math.atan2(to.y - from.y, to.x - from.x);
  const [cos, sin] = [Math.cos(heading), Math.sin(heading)];
  return { x: from.x + far * cos - LANE * sin, y: from.y + far * sin + LANE * cos, heading };
}

/** The position of a message at `time`. */
export function messageAt(
  message: MessageInFlight,
  time: number,
  scene: Scene,
): (Point & { readonly heading: number; readonly progress: number }) | undefined {
  const lane = laneOf(message.from, message.to, scene);
  if (lane === undefined) return undefined;
  const progress = fractionOf(message, time);
  const share = message.lost ? progress * reachOf(message, lane, scene) : progress;
  const margin = message.held ? Math.min(0.5, HELD_CLEARANCE / distance(lane.from, lane.to)) : 0;
  const at = onCurve(lane, Math.min(1 - margin, Math.max(margin, share)));
  return { ...at, ...besideDial(at, scene.dial), progress };
}

/** The share of its lane that a lost message has covered when it is due: up to a wall, or else half. */
function reachOf({ from, to }: MessageInFlight, lane: Curve, { links }: Scene): number {
  const stop = links.find((link) => link.from.id === from && link.to.id === to)?.stop;
  if (stop === undefined) return 0.5;
  return Math.max(0, Math.min(1, (distance(lane.from, stop) - CLEARANCE) / distance(lane.from, lane.to)));
}

/** The remaining fraction of a timer, 0 to 1; 0 if none runs. */
export function timerLeft(server: ServerNode, time: number): number {
  const span = server.timerDue - server.timerFrom;
  if (server.timerDue < 0 || span <= 0) return 0;
  return Math.min(1, Math.max(0, (server.timerDue - time) / span));
}

function placeOf(party: Party, scene: Scene): Place | undefined {
  return party < 0 ? scene.clients[-party - 1] : scene.servers[party - 1];
}
