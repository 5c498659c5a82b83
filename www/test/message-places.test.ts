/** The text on a message is never under a server, the dial or another text. */
import { expect, test } from 'vitest';

import { boxAt, touch } from '../src/cluster/geometry.ts';
import { glyphScale, placeMessages } from '../src/cluster/message-places.ts';
import { layout } from '../src/cluster/ring-layout.ts';
import { signsOf } from '../src/run/command.ts';
import { THREE_PUTS } from './ordinary-data.ts';
import { aCluster, aMessage } from './views.ts';

const SERVERS = [1, 2, 3, 4, 5];
const VALUES = THREE_PUTS.slice(0, 2).map(signsOf);

test.each([
  { width: 400, height: 370 },
  { width: 366, height: 290 },
  { width: 366, height: 180 },
])('in $width × $height the entries of two requests can be read all the way', (size) => {
  const scene = layout(aCluster(5), size);
  const high = 10 * glyphScale(scene);
  const discs = [...scene.servers, ...(scene.dial ? [{ ...scene.dial, radius: scene.dial.r }] : [])];
  for (const from of SERVERS) {
    const messages = VALUES.flatMap((value, sent) =>
      SERVERS.filter((to) => to !== from).map((to) =>
        aMessage({ kind: 'append-entries', a: 1, from, to, sent, value }),
      ),
    );
    const seen = new Set<string | undefined>();
    for (let time = 0; time <= 20; time++) {
      const placed = placeMessages(messages, time, scene);
      expect(placed).toHaveLength(messages.length);
      const parcels = placed.filter(({ message }) => message.value);
      for (const one of parcels) {
        seen.add(one.message.value);
        const box = boxAt(one, one.half, high);
        expect(parcels.filter((other) => touch(box, boxAt(other, other.half, high)))).toEqual([one]);
        for (const { x, y, radius } of discs) {
          const away = Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
          expect(away).toBeGreaterThan(radius);
        }
      }
    }
    expect(seen, `from S${from}`).toContain(VALUES[0]);
  }
});
