import { expect, test } from 'vitest';

import { beside, roomFor } from '../src/cluster/menu-placement.ts';
import type { Box } from '../src/cluster/geometry.ts';

const WINDOW = { width: 1024, height: 768 };
const MENU = { width: 210, height: 268 };
/** The top edge of the cluster's picture; the page's header and the narrator are above it. */
const TOP = 150;

const at = (x: number, y: number): Box => ({ left: x - 40, right: x + 40, top: y - 40, bottom: y + 60 });

test("a menu of a server at the top of the ring stays below the page's header", () => {
  for (const x of [120, 292, 480, 980]) {
    for (const y of [195, 270, 380, 600, 730]) {
      const place = beside(at(x, y), MENU, roomFor(MENU, WINDOW, TOP), []);
      expect(place.y).toBeGreaterThanOrEqual(TOP);
      expect(place.y + MENU.height).toBeLessThanOrEqual(WINDOW.height);
      expect(place.x).toBeGreaterThanOrEqual(0);
      expect(place.x + MENU.width).toBeLessThanOrEqual(WINDOW.width);
      // Nor over the server that it belongs to.
      const own = at(x, y);
      const over = place.x < own.right && own.left < place.x + MENU.width && place.y < own.bottom && own.top < place.y + MENU.height;
      expect([x, y, over]).toEqual([x, y, false]);
    }
  }
});

test('a menu that does not fit below the header may use the whole window; a header scrolled out of view takes no room', () => {
  const low = { width: 844, height: 390 };
  expect(roomFor(MENU, low, TOP).top).toBe(0);
  expect(roomFor(MENU, low, -300).top).toBe(0);
  expect(roomFor(MENU, low, 80).top).toBe(80);
});

test('a menu never covers its owner, even in a window that it nearly fills', () => {
  const room = { left: 0, right: 360, top: 0, bottom: 400 };
  for (let x = 0; x < 280; x += 35) {
    for (let y = 0; y < 320; y += 35) {
      const place = beside({ left: x, right: x + 80, top: y, bottom: y + 80 }, { width: 240, height: 380 }, room, []);
      expect(place.x < x + 80 && x < place.x + 240 && place.y < y + 80 && y < place.y + place.height).toBe(false);
      expect(place.height).toBeGreaterThan(150);
    }
  }
});
