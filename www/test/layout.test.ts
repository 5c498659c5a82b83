import { expect, test } from 'vitest';

import { clientBox, distance, pointsOf, serverBoxes, touch, type Box, type Point } from '../src/cluster/geometry.ts';
import { laneOf, layout, messageAt, timerLeft, type Scene } from '../src/cluster/ring-layout.ts';
import { partitionSides } from '../src/cluster/partition-walls.ts';
import { crossings } from '../src/cluster/wall-search.ts';
import { partedByStroke } from '../src/cluster/partition-gesture.ts';
import { aClient, aCluster, aMessage, aServer, partition } from './views.ts';

const size = { width: 560, height: 440 };

test('the servers are on the ring, the first at the top, clockwise', () => {
  const { servers, ring } = layout(aCluster(5), size);
  expect(servers).toHaveLength(5);
  expect(servers[0]?.x).toBeCloseTo(ring.centre.x);
  expect(servers[0]?.y).toBeCloseTo(ring.centre.y - ring.ry);
  expect(servers[1]!.x).toBeGreaterThan(ring.centre.x);
  expect(servers[4]!.x).toBeLessThan(ring.centre.x);
});

test('a single server is in the middle', () => {
  const { servers, ring } = layout(aCluster(1), size);
  expect(servers[0]).toMatchObject(ring.centre);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('%i servers are inside the picture and apart', (count) => {
  const clients = [aClient(1), aClient(2)];
  for (const box of [size, { width: 372, height: 420 }, { width: 366, height: 280 }]) {
    const { servers } = layout(aCluster(count, { clients: box.height < 300 ? [] : clients }), box);
    for (const [i, a] of servers.entries()) {
      expect(a.x - a.radius).toBeGreaterThan(0);
      expect(a.x + a.radius).toBeLessThan(box.width);
      expect(a.y - a.radius).toBeGreaterThan(0);
      expect(a.y + a.radius + 9).toBeLessThan(box.height);
      for (const b of servers.slice(i + 1)) {
        expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(a.radius + b.radius);
      }
    }
  }
});

test('a message starts at its sender, is half way at half its time, and ends at its receiver', () => {
  const scene = layout(aCluster(5), size);
  const [a, b] = scene.servers;
  const message = aMessage({ from: 1, to: 2, sent: 100, due: 120 });
  const at = (time: number) => messageAt(message, time, scene)!;
  const near = (p: { x: number; y: number }, q: { x: number; y: number }) =>
    Math.hypot(p.x - q.x, p.y - q.y);
  expect(near(at(100), a!)).toBeLessThan(a!.radius + 16);
  expect(near(at(120), b!)).toBeLessThan(b!.radius + 16);
  expect(near(at(110), a!)).toBeCloseTo(near(at(110), b!), 1);
  expect(at(90)).toEqual(at(100));
});

test('a held message stays in its place at any fraction of a tick', () => {
  const scene = layout(aCluster(5), size);
  const place = messageAt(aMessage({ sent: 100, due: 110 }), 104, scene);
  for (const ticks of [0, 1, 160]) {
    const held = aMessage({ sent: 100 + ticks, due: 110 + ticks, held: true });
    for (const fraction of [0, 0.5, 0.99]) expect(messageAt(held, 104 + ticks + fraction, scene)).toEqual(place);
  }
});

test('a message that is held at either end of its way is clear of the server and its star', () => {
  const scene = layout(aCluster(5), size);
  for (const time of [100, 110]) {
    const place = messageAt(aMessage({ from: 4, to: 5, sent: 100, due: 110, held: true }), time, scene)!;
    for (const server of scene.servers) expect(distance(place, server) - server.radius).toBeGreaterThan(28);
  }
});

test('a lost message gets only half way', () => {
  const scene = layout(aCluster(5), size);
  const whole = messageAt(aMessage({ from: 1, to: 2 }), 10, scene)!;
  const lost = messageAt(aMessage({ from: 1, to: 2, lost: true, due: 20 }), 20, scene)!;
  expect(lost.x).toBeCloseTo(whole.x);
  expect(lost.y).toBeCloseTo(whole.y);
});

test('the two directions of a link have separate lanes', () => {
  const scene = layout(aCluster(5), size);
  const there = messageAt(aMessage({ from: 1, to: 2 }), 10, scene)!;
  const back = messageAt(aMessage({ from: 2, to: 1 }), 10, scene)!;
  expect(Math.hypot(there.x - back.x, there.y - back.y)).toBeCloseTo(14);
});

test('messages from clients start at the clients', () => {
  const scene = layout(aCluster(5, { clients: [aClient(1), aClient(2)] }), size);
  const at = messageAt(aMessage({ from: -2, to: 1, sent: 0 }), 0, scene)!;
  expect(Math.hypot(at.x - scene.clients[1]!.x, at.y - scene.clients[1]!.y)).toBeLessThan(36);
  expect(messageAt(aMessage({ from: -9, to: 1 }), 0, scene)).toBeUndefined();
});

test('without cuts there is one side, with a partition there are several', () => {
  const servers = aCluster(5).servers;
  expect(partitionSides(servers, [])).toEqual([[1, 2, 3, 4, 5]]);
  expect(partitionSides(servers, partition([1, 2], [3, 4, 5]))).toEqual([
    [1, 2],
    [3, 4, 5],
  ]);
  expect(partitionSides(servers, partition([1, 4], [2, 3, 5]))).toEqual([
    [1, 4],
    [2, 3, 5],
  ]);
});

test('if only one direction is cut, the servers stay on one side and the link is drawn as broken', () => {
  const view = aCluster(3, { cuts: [{ from: 1, to: 2 }] });
  expect(partitionSides(view.servers, view.cuts)).toHaveLength(1);
  const scene = layout(view, size);
  expect(scene.walls).toEqual([]);
  expect(scene.broken.map(({ from, to }) => [from, to])).toEqual([[1, 2]]);
});

test('a partition is one wall around its smaller side, without broken links', () => {
  const scene = layout(aCluster(5, { cuts: partition([1, 2], [3, 4, 5]) }), size);
  expect(scene.walls.map((wall) => wall.side)).toEqual([[1, 2]]);
  expect(scene.broken).toEqual([]);
});

test('if a side is scattered around the ring, each of its parts has a wall', () => {
  const scene = layout(aCluster(5, { cuts: partition([1, 3], [2, 4, 5]) }), size);
  expect(scene.walls.map((wall) => wall.side)).toEqual([
    [1, 3],
    [1, 3],
  ]);
});

/** Every way to divide a ring of servers into two arcs. */
function runs(count: number): readonly (readonly [number[], number[]])[] {
  return Array.from({ length: count }, (_, first) => first).flatMap((first) =>
    Array.from({ length: Math.floor(count / 2) }, (_, i) => i + 1).map((length) => {
      const ids = Array.from({ length: count }, (_, k) => ((first + k) % count) + 1);
      return [ids.slice(0, length), ids.slice(length)] as const;
    }),
  );
}

/** The boxes of everything drawn for a scene's servers and clients. */
function boxesOf(scene: Scene): readonly Box[] {
  return [...scene.servers.flatMap(serverBoxes).filter(({ spare }) => spare !== true), ...scene.clients.map(clientBox)];
}

/** A wall keeps a distance of its own width where there is room, and never crosses anything. */
const drawn = ({ left, right, top, bottom }: Box): Box => {
  return { left: left + 4, right: right - 4, top: top + 4, bottom: bottom - 4 };
};

/** The ring's box above the rows of a phone. */
const LOW = [165, 180, 200].map((height) => ({ width: 366, height }));

/** The ring's box beside the rows, on a laptop, with all panels, on a tall phone, beside Figure 7, and in the element. */
const SCREENS = [
  ...LOW,
  { width: 400, height: 370 },
  { width: 760, height: 520 },
  { width: 560, height: 320 },
  { width: 370, height: 290 },
  { width: 430, height: 560 },
  { width: 694, height: 330 },
];
const two = [aClient(1), aClient(2)];

test.each([2, 3, 4, 5, 6])('with %i servers no wall is over a server, a client, or what is written below them', (count) => {
  for (const box of [...SCREENS, size]) {
    for (const [side, rest] of runs(count)) {
      const scene = layout(aCluster(count, { clients: two, cuts: partition(side, rest) }), box);
      const boxes = boxesOf(scene).map(drawn);
      for (const wall of scene.walls) expect([box, side, crossings(wall, boxes)]).toEqual([box, side, 0]);
    }
  }
});

test.each(SCREENS)('in $width × $height both handles of a wall are in the picture, and links and messages end at it', (box) => {
  for (const [side, rest] of runs(5)) {
    const scene = layout(aCluster(5, { clients: two, cuts: partition(side, rest) }), box);
    const wall = scene.walls[0]!;
    for (const { x, y } of [wall.from, wall.to]) expect(Math.min(x, y, box.width - x, box.height - y)).toBeGreaterThan(8);
    for (const { from, to, stop } of scene.links) {
      expect(stop !== undefined, `${from.id} to ${to.id} with ${side.join()} apart`).toBe(side.includes(from.id) !== side.includes(to.id));
      if (stop === undefined) continue;
      expect(Math.min(...pointsOf(wall, 400).map((at) => distance(at, stop)))).toBeLessThan(2);
      const end = messageAt(aMessage({ from: from.id, to: to.id, lost: true }), 20, scene)!;
      expect(distance(from, end)).toBeLessThan(distance(from, stop));
    }
  }
});

test.each([...SCREENS, { width: 250, height: 280 }])('in $width × $height no label is over another server or its votes', (box) => {
  for (const count of [3, 5, 7]) {
    const { servers } = layout(aCluster(count), box);
    for (const one of servers) {
      const others = servers.filter((other) => other !== one).flatMap(serverBoxes);
      expect(others.some((each) => touch(serverBoxes(one).at(-1)!, each)), `S${one.id} of ${count}`).toBe(false);
    }
  }
});

test.each(SCREENS)('in $width × $height two clients have the lower corners, clear of servers and their labels', (box) => {
  for (const count of [2, 3, 4, 5, 6, 7]) {
    const scene = layout(aCluster(count, { clients: two }), box);
    const [left, right] = scene.clients;
    expect(left!.x + right!.x).toBeCloseTo(box.width);
    expect(left!.x, `${count} servers`).toBeLessThan(box.width / 4);
    expect(box.height - left!.y).toBeLessThan(40);
    const ofServers = boxesOf({ ...scene, clients: [] });
    for (const client of scene.clients) expect(ofServers.some((each) => touch(clientBox(client), each)), `${count} servers`).toBe(false);
  }
});

test.each(LOW)('in $width × $height servers have room for their terms and timers, and clients for their captions', (box) => {
  for (const count of [3, 4, 5, 6, 7, 8, 9]) {
    const { servers, clients } = layout(aCluster(count, { clients: two }), box);
    for (const client of clients) expect(clientBox(client).bottom).toBeLessThanOrEqual(box.height);
    for (const [i, a] of servers.entries()) {
      if (count <= 5) expect(a.radius).toBeGreaterThanOrEqual(22);
      expect(Math.min(a.x, a.y, box.width - a.x, box.height - a.y) - a.radius).toBeGreaterThan(13);
      for (const b of servers.slice(i + 1)) expect(distance(a, b) - 2 * a.radius, `${count} servers`).toBeGreaterThan(24);
    }
  }
});

test.each([9, 20, 50])('%i clients are in the picture, apart, and below the servers', (count) => {
  const clients = Array.from({ length: count }, (_, i) => aClient(i + 1));
  for (const box of [size, { width: 372, height: 420 }]) {
    const scene = layout(aCluster(5, { clients }), box);
    const lowest = Math.max(...scene.servers.map((each) => each.y + each.radius));
    for (const [i, a] of scene.clients.entries()) {
      expect(a.x - 16).toBeGreaterThanOrEqual(0);
      expect(a.x + 16).toBeLessThanOrEqual(box.width);
      expect(a.y + a.radius).toBeLessThan(box.height);
      expect(a.y - a.radius).toBeGreaterThan(lowest);
      for (const b of scene.clients.slice(i + 1)) {
        expect(Math.abs(a.x - b.x) >= 32 || Math.abs(a.y - b.y) >= 18).toBe(true);
      }
    }
  }
});

test('a timer runs from one to zero', () => {
  const server = aServer(1, { timerFrom: 100, timerDue: 200 });
  expect([50, 100, 150, 200, 250].map((time) => timerLeft(server, time))).toEqual([
    1, 1, 0.5, 0, 0,
  ]);
  expect(timerLeft(aServer(1, { timerDue: -1 }), 50)).toBe(0);
});

test("a lane is to the right of the link's middle, outside both servers, and messages travel on it", () => {
  const scene = layout(aCluster(5), size);
  const [there, back] = [laneOf(1, 3, scene), laneOf(3, 1, scene)];
  if (there === undefined || back === undefined) throw new Error('both are there');
  expect(Math.hypot(there.from.x - back.to.x, there.from.y - back.to.y)).toBeCloseTo(14);
  const message = aMessage({ from: 1, to: 3, sent: 0, due: 20 });
  const [start, end] = [messageAt(message, 0, scene), messageAt(message, 20, scene)];
  expect([start?.x, start?.y]).toEqual([there.from.x, there.from.y]);
  expect([end?.x, end?.y]).toEqual([there.to.x, there.to.y]);
  expect(laneOf(1, 9, scene)).toBeUndefined();
});

test('a stroke across the ring separates the servers on its two sides, and no others', () => {
  const { servers } = layout(aCluster(5), { width: 600, height: 400 });
  const across = { from: { x: 0, y: 200 }, to: { x: 600, y: 200 } };
  const partedBy = (from: Point, to: Point) => {
    const wish = partedByStroke([from, to], servers);
    return wish?.kind === 'part' ? wish.sides : undefined;
  };
  const sides = partedBy(across.from, across.to);
  const above = servers.filter(({ y }) => y < 200).map(({ id }) => id);
  expect(above.length).toBeGreaterThan(0);
  expect(sides?.map((side) => [...side])).toEqual([above, servers.map(({ id }) => id).filter((id) => !above.includes(id))]);
  // The direction of the stroke does not matter. A stroke beside the ring, or a very short one, separates nothing.
  expect(partedBy(across.to, across.from)).toEqual(sides);
  expect(partedBy({ x: 0, y: 1 }, { x: 600, y: 1 })).toBeUndefined();
  expect(partedBy({ x: 300, y: 200 }, { x: 320, y: 200 })).toBeUndefined();
});

test('a curved stroke separates the servers where it was drawn', () => {
  const { servers } = layout(aCluster(5), { width: 600, height: 400 });
  const { x, y } = servers[0]!;
  const underS1 = ([[-130, -40], [-70, 50], [0, 70], [70, 50], [130, -40]] as const).map(([dx, dy]) => ({ x: x + dx, y: y + dy }));
  for (const path of [underS1, [...underS1].reverse()]) {
    expect(partedByStroke(path, servers)).toEqual({ kind: 'part', sides: [[1], [2, 3, 4, 5]] });
  }
});
