import { describe, expect, test } from 'vitest';

import { distance, pointsOf } from '../src/cluster/geometry.ts';
import { laneOf, layout, messageAt } from '../src/cluster/ring-layout.ts';
import { aClient, aCluster, aMessage, partition } from './views.ts';
import '../src/cluster/wall-search.ts';

const IDS = [1, 2, 3, 4, 5];

describe.each([
  { width: 880, height: 580 },
  { width: 860, height: 375 },
  { width: 590, height: 330 },
  { width: 366, height: 360 },
  { width: 366, height: 400 },
])('a picture of $width × $height', (size) => {
  const sceneOf = (servers: number, facts: Parameters<typeof aCluster>[1] = {}) => {
    const view = aCluster(servers, { clients: [aClient(1), aClient(2)], ...facts });
    return layout(view, size);
  };

  test.each(IDS.flatMap((id) => [[[id]], [[id, (id % 5) + 1]]]))('the dial stays, clear of the wall around %j', (side) => {
    const scene = sceneOf(5, { cuts: partition(side, IDS.filter((id) => !side.includes(id))) });
    const dial = scene.dial!;
    expect(Math.min(...pointsOf(scene.walls[0]!, 300).map((at) => distance(at, dial)))).toBeGreaterThan(dial.r + 8);
  });

  test.each([4, 5, 7])('messages among %i servers pass beside the dial', (count) => {
    const scene = sceneOf(count);
    const messages = scene.links.map(({ from, to }) => aMessage({ from: from.id, to: to.id, sent: 0, due: 20 }));
    const places = messages.flatMap((each) => Array.from({ length: 20 }, (_, time) => messageAt(each, time, scene)!));
    expect(Math.min(...places.map((at) => distance(at, scene.dial!)))).toBeGreaterThan(scene.dial!.r + 12);
  });

  test.each([3, 5])('the messages of clients cross none of %i servers', (count) => {
    const scene = sceneOf(count);
    const ways = scene.clients.flatMap((a) => scene.servers.flatMap((b) => [[a.id, b.id], [b.id, a.id]] as const));
    const crossing = ways.filter(([from, to]) =>
      pointsOf(laneOf(from, to, scene)!, 50).some((at) => size.height < at.y || scene.servers.some((each) => distance(at, each) < each.radius)),
    );
    expect(crossing).toEqual([]);
  });

  test('a single client is below a single server', () => {
    const clients = [aClient(1)];
    expect(sceneOf(1, { clients }).clients[0]?.x).toBeCloseTo(size.width / 2);
  });
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('%i servers and their clients stay apart on a small phone held sideways', (count) => {
  const view = aCluster(count, { clients: [aClient(1), aClient(2)] });
  const { servers, clients } = layout(view, { width: 275, height: 283 });
  const gapTo = (others: typeof servers): number =>
    Math.min(...servers.flatMap((a) => others.filter((b) => a !== b).map((b) => distance(a, b) - a.radius - b.radius)));
  const timer = 8; // it is drawn around each server
  expect(gapTo(servers)).toBeGreaterThan(2 * timer);
  expect(gapTo(clients)).toBeGreaterThan(timer);
});
