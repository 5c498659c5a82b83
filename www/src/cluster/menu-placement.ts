/** Chooses the position of a menu: beside its owner, covering as little else as possible. Pure. */
import type { Box, Point, Size } from './geometry.ts';

/** Things that should stay visible, with the cost of each covered pixel. */
export type Sight = readonly [box: Box, worth: number];

/** The distance from the edges of the room. */
const EDGE = 8;
/**
 * The cost of a pixel of distance from the owner, in covered pixels; in a narrow window every near position covers
 * something.
 */
const FAR = 240;
const FAR_NARROW = 40;
const NARROW = 640;
/** The cost of a pixel of distance from the owner's middle. */
const ASIDE = 6;

/**
 * The position and height for a menu within `room`. It never covers its owner, where a second click would land: if
 * there is no room at either side, it is only as high as the room above or below, and scrolls.
 */
export function beside(own: Box, { width, height: whole }: Size, room: Box, sights: readonly Sight[]): Point & { readonly height: number } {
  const fitsBeside = width <= Math.max(own.left - room.left, room.right - own.right) - EDGE;
  const height = fitsBeside ? whole : Math.min(whole, Math.max(own.top - room.top, room.bottom - own.bottom) - EDGE);
  const inside = (at: number, size: number, least: number, most: number): number =>
    Math.max(least + EDGE, Math.min(at, most - size - EDGE));
  const middle = (own.left + own.right - width) / 2;
  const level = (own.top + own.bottom - height) / 2;
  const far = room.right - room.left < NARROW ? FAR_NARROW : FAR;
  let best: Point = { x: room.left + EDGE, y: room.top + EDGE };
  let least = Infinity;
  // Level with the owner, above and below it, and at the edges of the room.
  for (const top of [own.top, own.bottom - height, own.bottom, own.top - height, room.bottom, room.top]) {
    for (const left of [own.right, own.left - width, own.left, own.right - width, middle]) {
      const x = inside(left, width, room.left, room.right);
      const y = inside(top, height, room.top, room.bottom);
      let cost = ASIDE * (Math.abs(x - middle) + Math.abs(y - level));
      for (const [box, worth] of [[own, Infinity] as const, ...sights]) {
        const wide = Math.min(x + width, box.right) - Math.max(x, box.left);
        const high = Math.min(y + height, box.bottom) - Math.max(y, box.top);
        if (1 <= wide && 1 <= high) cost += worth * wide * high;
        else if (box === own) cost -= far * (Math.min(0, wide) + Math.min(0, high));
      }
      if (cost < least) [least, best] = [cost, { x, y }];
    }
  }
  return { ...best, height };
}

/** The smallest box that contains both. */
export function around(a: Box, b: Box): Box {
  return { left: Math.min(a.left, b.left), right: Math.max(a.right, b.right), top: Math.min(a.top, b.top), bottom: Math.max(a.bottom, b.bottom) };
}

/**
 * The room for a menu of this size: below `top`, where the page's header ends, unless the menu needs the whole window.
 */
export function roomFor({ height }: Size, window: Size, top: number): Box {
  const free = Math.max(0, top);
  const fits = height + 2 * EDGE <= window.height - free;
  return { left: 0, right: window.width, top: fits ? free : 0, bottom: window.height };
}
