/** Seats the servers on a ring, the first on top and the others clockwise, and the clients below them. Pure. */
import { isCrowded } from '../run/values.ts';
import {
  HALO,
  WORDY,
  clientBox,
  distance,
  onRing,
  serverBoxes,
  touch,
  type Place,
  type Ring,
  type Size,
} from './geometry.ts';

export interface Seating {
  readonly ring: Ring;
  readonly servers: readonly Place[];
  readonly clients: readonly Place[];
}

/** The room above a server for its star or its votes, and below it for its latest entry and its role. */
const ABOVE = 22;
const BELOW = 32;
const NARROW = 480;
/** The least radius of a server, and the least height of a picture with captions below its clients. */
const SMALLEST = 14;
const CAPTIONED = 150;
/** A flat ring: the least ratio of its picture, its own ratio for each server, the room above it and between servers. */
const FLAT = { from: 1.5, each: 0.64, above: 18, between: 38 };
/** The shares of its width that a ring tries, to leave the corners to the clients. */
const SQUEEZES = [1, 0.9, 0.8, 0.7];
/** The room of a client among many. */
const PILL = { width: 36, height: 24 };

/** page/first-picture.css repeats these measures for five servers. */
export function seat(count: number, clients: number, size: Size): Seating {
  for (const squeeze of clients <= 4 ? SQUEEZES : []) {
    const { ring, servers } = ringIn(count, size, squeeze);
    const corners = inCorners(clients, size, ring.rx + (servers[0]?.radius ?? 0) + 70);
    const boxes = servers.flatMap(serverBoxes);
    const isFree = corners.every((client) => !boxes.some((box) => touch(clientBox(client), box)));
    if (isFree && 1 < count) return { ring, servers, clients: corners };
  }
  const row = inRows(clients, size);
  return { ...ringIn(count, roomAbove(row, size), 1), clients: row };
}

/** The part of the picture that rows of clients leave to the servers. */
export function roomAbove(clients: readonly Place[], { width, height }: Size): Size {
  const top = Math.min(height, ...clients.map(({ y, radius }) => y - radius - 6));
  return { width, height: Math.max(60, top) };
}

type Servers = Omit<Seating, 'clients'>;

function ringIn(count: number, size: Size, squeeze: number): Servers {
  const { width, height } = size;
  const share = Math.min(1, 5 / count);
  const largest = Math.min(60, width / (count === 1 ? 6 : 9)) * share ** 0.75;
  const highest = (share * (height - 50)) / (count === 1 ? 4.4 : count < 5 ? 6.3 : 8);
  const radius = Math.max(SMALLEST, Math.min(largest, highest));
  if (radius < WORDY && 2 < count && FLAT.from * height <= width) {
    return flatRingIn(count, size, squeeze, WORDY - (height < 175 ? 2 : 1));
  }
  const room = height - 2 * radius - ABOVE - (radius < WORDY ? HALO : BELOW);
  // A regular figure with an odd number of servers reaches less far down.
  const depth = count % 2 === 0 || 5 < count ? 2 : 1 + Math.cos(Math.PI / count);
  const widest = Math.max(40, width / 2 - radius - (width < NARROW ? HALO : 30));
  const ry = count < 2 ? 0 : Math.max(30, Math.min(room / depth, 1.25 * widest));
  const centre = { x: width / 2, y: ABOVE + radius + ry + (room - ry * depth) / 2 };
  const ring = { centre, rx: squeeze * Math.min(widest, 1.7 * ry), ry };
  return seatedAt(count <= 5 ? sharesOf(count).map(angleOf) : spreadOn(ring, count), ring, radius);
}

/** In a low picture the ring takes the width. Its servers have no labels, and shrink only to leave room for messages. */
function flatRingIn(count: number, size: Size, squeeze: number, radius: number): Servers {
  // A regular figure whose corners have moved away from the narrow ends, and so from the clients.
  const few = sharesOf(count).map((share) => angleOf(share) - 0.24 * Math.sin(4 * Math.PI * share));
  const depth = count <= 5 ? 1 + Math.max(...few.map(Math.sin)) : 2;
  const ry = Math.max(20, (size.height - 2 * radius - FLAT.above - HALO) / depth);
  const rx = squeeze * Math.max(40, Math.min(size.width / 2 - radius - HALO, FLAT.each * count * ry));
  const ring = { centre: { x: size.width / 2, y: FLAT.above + radius + ry }, rx, ry };
  const { servers } = seatedAt(count <= 5 ? few : spreadOn(ring, count), ring, radius);
  const isTight = servers.some((a) => servers.some((b) => a !== b && distance(a, b) < 2 * radius + FLAT.between));
  return isTight && SMALLEST < radius ? flatRingIn(count, size, squeeze, radius - 1) : { ring, servers };
}

function seatedAt(angles: readonly number[], ring: Ring, radius: number): Servers {
  return { ring, servers: angles.map((angle, i) => ({ id: i + 1, radius, angle, ...onRing(ring, angle, 0) })) };
}

const sharesOf = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i / count);
const angleOf = (share: number): number => 2 * Math.PI * share - Math.PI / 2;

/** Many servers are spread evenly along the circumference, because equal angles would crowd them at the narrow ends. */
function spreadOn({ rx, ry }: Ring, count: number): readonly number[] {
  const steps = 720;
  const lengths = [0];
  let round = 0;
  for (let i = 0.5; i < steps; i++) {
    const angle = angleOf(i / steps);
    round += Math.hypot(rx * Math.sin(angle), ry * Math.cos(angle));
    lengths.push(round);
  }
  return sharesOf(count).map((share) => angleOf(lengths.findIndex((each) => round * share <= each) / steps));
}

/** A client in the lowest row, with room for a line of text unless the picture is tiny. */
function clientAt(i: number, x: number, { width, height }: Size): Place {
  const radius = width < NARROW || height < 400 ? 13 : 18;
  const y = height - radius - (height < CAPTIONED ? 4 : 21);
  return { id: -(i + 1), x, y, radius, angle: Math.PI / 2 };
}

/** Odd clients at the left, even ones at the right; in a wide picture no farther than `far` from the middle. */
function inCorners(count: number, size: Size, far: number): readonly Place[] {
  const { x, y, radius } = clientAt(0, size.width / 2, size);
  const aside = Math.min(x - radius - 12, far);
  return Array.from({ length: count }, (_, i) => ({
    ...clientAt(i, x + (i % 2 === 0 ? -aside : aside), size),
    y: y - Math.floor(i / 2) * (2 * radius + 30),
  }));
}

/** The clients along the bottom. All rows have the same length, so that none looks incomplete. */
export function inRows(count: number, size: Size): readonly Place[] {
  const width = size.width - 16;
  const isSmall = isCrowded(count);
  const rows = isSmall ? Math.ceil(count / Math.max(1, Math.floor(width / PILL.width))) : 1;
  const inRow = Math.ceil(count / rows);
  const pitch = Math.min(isSmall ? 56 : 300, width / inRow);
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / inRow);
    const here = Math.min(inRow, count - row * inRow);
    const place = clientAt(i, size.width / 2 + ((i % inRow) - (here - 1) / 2) * pitch, size);
    const y = size.height - 18 - (rows - 1 - row) * PILL.height;
    return isSmall ? { ...place, y, radius: 9 } : place;
  });
}
