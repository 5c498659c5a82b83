/** Computes the position of everything in the picture, in pixels, from a cluster and a size. Pure: no DOM, no clock. */
import type { ClusterView, MessageInFlight, Party, ServerNode } from '../engine/frame.ts';
import { detour } from './detours.ts';
import {
  LANE,
  clientBoxes,
  distance,
  halfOf,
  labelLines,
  onCurve,
  onRing,
  scaleOf,
  serverBoxes,
  touch,
  type Box,
  type Curve,
  type Label,
  type Place,
  type Point,
  type Ring,
  type Size,
} from './geometry.ts';
import { RING_MOST, gridIn } from './grid-layout.ts';
import { brokenLinks, brokenWays, partitionSides, wallsAround, type BrokenLink, type Wall } from './partition-walls.ts';

export interface Scene {
  readonly size: Size;
  readonly ring: Ring;
  /** Whether labels have only one line. */
  readonly compact: boolean;
  readonly servers: readonly Place[];
  readonly clients: readonly Place[];
  readonly links: readonly (readonly [Point, Point])[];
  readonly walls: readonly Wall[];
  readonly broken: readonly BrokenLink[];
}

/** The places of servers and clients on a ring. */
export type Seating = Pick<Scene, 'ring' | 'servers' | 'clients' | 'compact'> & {
  /** Other things that walls avoid. */
  readonly obstacles?: readonly Box[];
};

/** The room above a server for its star or its votes, and below the last line of its label. */
const ROOM_ABOVE = 34;
const ROOM_BELOW = 6;
/** The room beside a server or its label. */
const ROOM_BESIDE = 6;
const CLIENT_RADIUS = 15;
/** Panels are usually wide, so the ring may be this many times wider than high. */
const STRETCH = 2.1;
/** Half the width that a very low ring needs to keep its labels apart. */
const LOW_RING = 190;
/**
 * Two clients fit into the corners below the ring if the picture has at least this width, or this ratio of width to
 * height.
 */
const CORNERS = 480;
const FLAT = 1.3;
/**
 * Labels and requests of normal length never collide. Longer ones may come close to each other, but stay in the
 * picture.
 */
const USUAL_LABEL: Label = { digits: 2 };
const ROOMY_LABEL: Label = { digits: 4 };
const USUAL_REQUEST = 9;
/** A server is not drawn smaller than this radius just to make room for both lines. */
const LABELLED = 26;
/** The width of a wall, and the least distance between labels. */
const WALL = 14;
const AIR = 4;
/** The distance between the lowest servers and the clients, if the corners are far away. */
const ASIDE = 40;

/** Whether there are many servers: then they are spread evenly, and only servers that differ have labels. */
export function isDense(servers: number): boolean {
  return 6 < servers;
}
/** The distance from a server at which messages start and end, outside its timer. */
const CLEARANCE = 12;

/** In pictures beyond this size the cluster is drawn larger instead of further apart, for large screens. */
const LARGE: Size = { width: 760, height: 580 };

/** The scale of the cluster, including text and strokes, in a picture of this size. */
export function magnification({ width, height }: Size): number {
  return Math.max(1, Math.min(width / LARGE.width, height / LARGE.height));
}

/** Lays out the whole scene. Messages move in every frame, so `messageAt` places them one by one. */
export function layout(view: ClusterView, size: Size, seating?: Seating): Scene {
  const count = view.servers.length;
  if (RING_MOST < count) return rows(view, size);
  const { ring, servers, compact } = seating ?? standing(count, view.clients.length, size);
  const clients = seating?.clients ?? clientPlaces(view.clients.length, size, servers, compact);
  const sides = partitionSides(view.servers, view.cuts);
  const scale = scaleOf(servers[0]?.radius ?? 0);
  const label: Label = compact ? 'role' : { digits: digitsOf(view) };
  const boxes = [
    ...servers.flatMap((each) => serverBoxes(each, label)),
    ...clients.flatMap((each) => clientBoxes(each, scale)),
    ...(seating?.obstacles ?? []),
  ];
  return {
    size,
    ring,
    compact,
    servers,
    clients,
    links: everyPair(servers),
    walls: wallsAround(servers, sides, ring, boxes),
    broken: [...brokenLinks(view.cuts, sides, servers), ...brokenWays(view.cuts, servers, clients)],
  };
}

/** The number of digits of the largest index in a label. */
export function digitsOf(view: ClusterView): number {
  return String(Math.max(0, ...view.servers.map(({ lastIndex }) => lastIndex))).length;
}

/** Places the servers in rows, without lines for the hundreds of links. */
function rows(view: ClusterView, size: Size): Scene {
  const clients = clientPlaces(view.clients.length, size, [], true);
  const top = clients.reduce((least, each) => Math.min(least, each.y - each.radius - 14), size.height);
  const sides = partitionSides(view.servers, view.cuts);
  const room = { width: size.width, height: Math.max(60, top) };
  const { servers, walls } = gridIn(view.servers.length, sides, room);
  const centre = { x: room.width / 2, y: room.height / 2 };
  return {
    size,
    ring: { centre, rx: centre.x, ry: centre.y },
    compact: true,
    servers,
    clients,
    links: [],
    walls,
    broken: [...brokenLinks(view.cuts, sides, servers), ...brokenWays(view.cuts, servers, clients)],
  };
}

type Standing = Pick<Scene, 'ring' | 'servers' | 'compact'>;

/**
 * Places servers with two-line labels on the largest ring that fits. If the labels collide with anything, the servers
 * shrink a little; if that is not enough, or if there are many servers, the second line is omitted.
 */
function standing(count: number, clients: number, size: Size): Standing {
  const most = nodeRadius(count, size);
  const place = (radius: number, compact: boolean): Standing => {
    const ring = ringIn(count, clients, radius, size, compact);
    const servers = anglesOn(ring, count).map((angle, i): Place => {
      return { id: i + 1, radius, angle, ...onRing(ring, angle, 0) };
    });
    return { ring, servers, compact };
  };
  if (isDense(count) || size.width < CORNERS) return place(most, true);
  for (let radius = most; radius === most || LABELLED <= radius; radius--) {
    const whole = place(radius, false);
    if (areLabelsClear(whole.servers)) return whole;
  }
  return place(most, true);
}

/** Whether there is room for a wall between each label and the other servers, and no label touches a star. */
function areLabelsClear(servers: readonly Place[]): boolean {
  const star = ({ x, y, radius }: Place): Box => {
    return { left: x - 12, right: x + 12, top: y - radius - 22, bottom: y };
  };
  return servers.every((one) => {
    const label = serverBoxes(one, USUAL_LABEL).at(-1);
    return servers.every((other) => {
      const boxes = serverBoxes(other, USUAL_LABEL).filter(({ spare }) => spare !== true);
      if (one === other || label === undefined) return true;
      return !boxes.some((box) => touch(label, box, WALL)) && !touch(label, star(other), AIR);
    });
  });
}

function nodeRadius(count: number, size: Size): number {
  const wish = count <= 5 ? 46 : count <= 7 ? 38 : 30;
  return Math.max(22, Math.min(wish, Math.min(size.width, size.height) / (count <= 5 ? 11.5 : 14)));
}

function angleOf(index: number, count: number): number {
  return (2 * Math.PI * index) / Math.max(1, count) - Math.PI / 2;
}

/**
 * The angles of the servers on the ring. A few servers form a regular figure. Many are spread evenly along the
 * circumference, because equal angles would crowd them at the narrow ends of the ellipse.
 */
export function anglesOn(ring: Ring, count: number): readonly number[] {
  if (!isDense(count)) return Array.from({ length: count }, (_, i) => angleOf(i, count));
  const steps = 720;
  const lengths = [0];
  for (let i = 1; i <= steps; i++) {
    const middle = angleOf(i - 0.5, steps);
    const pace = Math.hypot(ring.rx * Math.sin(middle), ring.ry * Math.cos(middle));
    lengths.push((lengths[i - 1] ?? 0) + pace);
  }
  const round = lengths[steps] ?? 0;
  return Array.from({ length: count }, (_, i) => {
    const at = lengths.findIndex((length) => (round * i) / count <= length);
    return angleOf(at, steps);
  });
}

/**
 * The largest ring that fits with its servers and labels. A ring with an odd number of servers reaches less far down.
 */
function ringIn(count: number, clients: number, radius: number, size: Size, compact: boolean): Ring {
  const row = clients === 0 ? 0 : takeCorners(clients, size) ? 12 : 56 + (clientRows(clients, size) - 1) * PILL.height;
  const lowest = Math.max(
    ...Array.from({ length: Math.max(1, count) }, (_, i) => Math.sin(angleOf(i, count))),
  );
  const [first, second] = labelLines(radius);
  const below = (compact ? first : second) - radius + ROOM_BELOW;
  const height = size.height - row - 2 * radius - ROOM_ABOVE - below;
  const ry = count <= 1 ? 0 : Math.max(40, Math.min(230, height / (1 + lowest)));
  const beside = compact ? radius + 20 : halfOf(ROOMY_LABEL) * scaleOf(radius);
  const widest = Math.max(40, size.width / 2 - beside - ROOM_BESIDE);
  const rx = count <= 1 ? 0 : Math.min(widest, cornersRoom(count, clients, radius, size, compact), Math.max(ry * STRETCH, LOW_RING));
  const used = ry * (1 + (count <= 1 ? 0 : lowest));
  const top = Math.max(0, (height - used) / 2);
  return { centre: { x: size.width / 2, y: top + ROOM_ABOVE + radius + ry }, rx, ry };
}

/**
 * Half the width of the ring at which the lowest servers and their labels still leave room for clients in the corners.
 */
function cornersRoom(count: number, clients: number, radius: number, size: Size, compact: boolean): number {
  if (clients === 0 || isDense(count) || !takeCorners(clients, size)) return Infinity;
  const angles = Array.from({ length: count }, (_, i) => angleOf(i, count));
  const lowest = Math.max(...angles.map(Math.sin));
  const aside = Math.max(...angles.filter((each) => lowest - 0.01 < Math.sin(each)).map((each) => Math.abs(Math.cos(each))));
  const label = compact ? 'role' : USUAL_LABEL;
  const half = rightOf(serverBoxes({ id: 1, x: 0, y: 0, radius, angle: 0 }, label).filter(({ spare }) => spare !== true));
  const client: Place = { id: -1, x: cornerMargin(clients, size), y: 0, radius: CLIENT_RADIUS, angle: 0 };
  const room = size.width / 2 - rightOf(clientBoxes(client, scaleOf(radius), USUAL_REQUEST)) - half - AIR;
  return aside < 0.01 ? Infinity : Math.max(40, room / aside);
}

function rightOf(boxes: readonly Box[]): number {
  return Math.max(...boxes.map(({ right }) => right));
}

/** More clients than this become small labels, close together, in as many rows as needed. */
const ROOMY = 8;
/** The distance between clients in a row, if there is room. */
const PITCH = 100;
const PILL = { width: 36, height: 24 };

export function isCrowded(clients: number): boolean {
  return ROOMY < clients;
}

function pillsInRow(size: Size): number {
  return Math.max(1, Math.floor((size.width - 16) / PILL.width));
}

function clientRows(count: number, size: Size): number {
  return isCrowded(count) ? Math.ceil(count / pillsInRow(size)) : 1;
}

/** Whether the clients fit into the two corners below the ring; more than two need a row of their own. */
function takeCorners(clients: number, size: Size): boolean {
  return clients <= 2 && (CORNERS <= size.width || FLAT * size.height <= size.width);
}

/**
 * Places the clients in a row at the bottom, as wide as the ring or as needed. Two clients use the free corners below
 * the ring, or positions closer to the lowest servers.
 */
function clientPlaces(count: number, size: Size, servers: readonly Place[], compact: boolean): readonly Place[] {
  if (isCrowded(count)) return crowdedPlaces(count, size);
  const at = (i: number, x: number): Place => {
    return { id: -(i + 1), x, y: size.height - 40, radius: CLIENT_RADIUS, angle: Math.PI / 2 };
  };
  const margin = cornerMargin(count, size);
  if (takeCorners(count, size)) {
    const near = at(0, isCentred(count, servers.length) ? size.width / 2 : nearCorner(margin, servers, compact));
    const boxes = servers.flatMap((each) => serverBoxes(each, compact ? 'role' : USUAL_LABEL));
    const scale = scaleOf(servers[0]?.radius ?? 0);
    const isFree = !clientBoxes(near, scale, USUAL_REQUEST).some((one) => boxes.some((other) => touch(one, other, AIR)));
    const x = isFree ? near.x : margin;
    return Array.from({ length: count }, (_, i) => at(i, i === 0 ? x : size.width - x));
  }
  const ring = Math.max(0, ...servers.map(({ x }) => 2 * Math.abs(x - size.width / 2)));
  const pitch = Math.min(size.width - 2 * margin, Math.max(ring, PITCH * (count - 1))) / Math.max(1, count - 1);
  return Array.from({ length: count }, (_, i) => at(i, size.width / 2 + (i - (count - 1) / 2) * pitch));
}

/** Whether a single client has room below the middle of the ring. */
export function isCentred(clients: number, servers: number): boolean {
  return clients === 1 && (servers === 1 || servers === 3);
}

/** The position beside the lowest server on the left, if the corner is farther away. */
function nearCorner(margin: number, servers: readonly Place[], compact: boolean): number {
  const lowest = Math.max(...servers.map(({ y }) => y));
  const first = servers.reduce<Place | undefined>(
    (best, each) => (each.y < lowest - 1 || (best !== undefined && best.x <= each.x) ? best : each),
    undefined,
  );
  if (first === undefined) return margin;
  const scale = scaleOf(first.radius);
  const left = Math.min(...serverBoxes(first, compact ? 'role' : USUAL_LABEL).map((box) => box.left));
  const half = rightOf(clientBoxes({ id: -1, x: 0, y: 0, radius: CLIENT_RADIUS, angle: 0 }, scale, USUAL_REQUEST));
  return Math.max(margin, left - ASIDE - half);
}

function cornerMargin(clients: number, size: Size): number {
  const isTight = takeCorners(clients, size) && size.width < CORNERS;
  return isTight ? 44 : Math.min(52, size.width / 5);
}

/** All rows have the same length, so that none looks incomplete. */
function crowdedPlaces(count: number, size: Size): readonly Place[] {
  const rows = clientRows(count, size);
  const inRow = Math.ceil(count / rows);
  const pitch = Math.min(56, (size.width - 16) / inRow);
  return Array.from({ length: count }, (_, i): Place => {
    const row = Math.floor(i / inRow);
    const here = Math.min(inRow, count - row * inRow);
    return {
      id: -(i + 1),
      x: size.width / 2 + ((i % inRow) - (here - 1) / 2) * pitch,
      y: size.height - 18 - (rows - 1 - row) * PILL.height,
      radius: 9,
      angle: Math.PI / 2,
    };
  });
}

/** The lane from one server or client to another: to the right of their link, outside both timers. */
export function laneOf(sender: Party, receiver: Party, scene: Scene): (Curve & { readonly heading: number }) | undefined {
  const from = placeOf(sender, scene);
  const to = placeOf(receiver, scene);
  if (from === undefined || to === undefined) return undefined;
  const [client, server] = sender < 0 ? [from, to] : [to, from];
  const mayBend = client.id < 0 && scene.servers.length <= RING_MOST && !isCrowded(scene.clients.length);
  const bend = mayBend ? detour(client, server, scene.servers, scene.size) : undefined;
  const start = from.radius + CLEARANCE;
  const first = onLane(from, bend ?? to, start);
  const last = onLane(bend ?? from, to, Math.max(bend ? 0 : start + 0.01, distance(bend ?? from, to) - to.radius - CLEARANCE));
  return { from: first, bend: bend ?? { x: (first.x + last.x) / 2, y: (first.y + last.y) / 2 }, to: last, heading: last.heading };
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
  // A lost message ends half way, at the tick when it was due.
  return { ...onCurve(lane, message.lost ? progress / 2 : progress), progress };
}

/** The fraction of its way that a message has covered, 0 to 1. */
export function fractionOf(message: MessageInFlight, time: number): number {
  const span = message.due - message.sent;
  return span <= 0 ? 1 : Math.min(1, Math.max(0, (time - message.sent) / span));
}

/** The remaining fraction of a timer, 0 to 1; 0 if none runs. */
export function timerLeft(server: ServerNode, time: number): number {
  const span = server.timerDue - server.timerFrom;
  if (server.timerDue < 0 || span <= 0) return 0;
  return Math.min(1, Math.max(0, (server.timerDue - time) / span));
}

/**
 * The lengths of a server's log bar: its last index and its commit index, 0 to 1, within the latest entries of all
 * logs.
 */
export function logShares(
  server: ServerNode,
  servers: readonly ServerNode[],
): { readonly last: number; readonly commit: number } {
  const longest = servers.reduce((most, each) => Math.max(most, each.lastIndex), 0);
  const shown = Math.min(LOG_SHOWN, longest);
  const share = (index: number): number =>
    shown === 0 ? 0 : Math.max(0, Math.min(1, 1 - (longest - index) / shown));
  return { last: share(server.lastIndex), commit: share(server.commitIndex) };
}

/** The number of entries that a full bar represents. */
const LOG_SHOWN = 10;

function placeOf(party: Party, scene: Scene): Place | undefined {
  return party < 0 ? scene.clients[-party - 1] : scene.servers[party - 1];
}

function everyPair(places: readonly Place[]): readonly (readonly [Point, Point])[] {
  return places.flatMap((a, i) => places.slice(i + 1).map((b) => [a, b] as const));
}
