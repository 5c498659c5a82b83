/** Puts the names of messages beside them, where they cover no server, no wall, no other message and no other name. */
import { fitted } from '../run/letters.ts';
import { boxAt, clientBox, pointsOf, serverBoxes, touch, type Point } from './geometry.ts';
import type { Scene } from './ring-layout.ts';

export interface NamedMessage {
  readonly name: SVGElement;
  readonly at: Point;
  /** Half the width of its drawing. */
  readonly half: number;
}

/** The width of a letter, and half the height of a name or a message. */
const LETTER = 6;
const HALF = 8;

/** A name that has no room gets the class `covers`. */
export function placeNames(
  messages: readonly NamedMessage[],
  { servers, clients, dial, walls, broken, size }: Scene,
): void {
  const taken = [
    ...servers.flatMap(serverBoxes),
    ...clients.map(clientBox),
    ...messages.map(({ at, half }) => boxAt(at, half, HALF + 2)),
    ...walls.flatMap((wall) => pointsOf(wall, 40)).map((at) => boxAt(at, 3, 3)),
    ...broken.map(({ middle }) => boxAt(middle, HALF, HALF)),
  ];
  if (dial !== undefined) taken.push(boxAt(dial, dial.r, dial.r));
  for (const { name, at, half } of messages) {
    const wide = (LETTER * fitted(name.textContent ?? '', Infinity).width) / 2;
    const beside = wide + half + 5;
    const shifts = [0, 19, -19].flatMap((y) =>
      [beside, -beside, ...(y === 0 ? [] : [0, wide, -wide])].map((x) => ({ x, y })),
    );
    const boxes = shifts.map(({ x, y }) => boxAt({ x: at.x + x, y: at.y + y }, wide, HALF));
    const box = boxes.find(
      (each) =>
        0 < Math.min(each.left, each.top, size.height - each.bottom) &&
        each.right < size.width &&
        !taken.some((other) => touch(each, other)),
    );
    name.classList.toggle('covers', box === undefined);
    if (box === undefined) continue;
    taken.push(box);
    name.setAttribute('transform', `translate(${box.left.toFixed(1)} ${(box.bottom - 4).toFixed(1)})`);
  }
}
