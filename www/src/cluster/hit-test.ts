/** Finds the target of a touch: the nearest thing within reach, because a finger cannot hit a single pixel. Pure. */
import type { MessageInFlight } from '../engine/frame.ts';
import { fromSegment, type Place, type Point } from './geometry.ts';
import { placeMessages } from './message-places.ts';
import type { Scene } from './ring-layout.ts';

/** The things in the cluster that react to a press. */
export type Target =
  | { readonly kind: 'server'; readonly id: number }
  | { readonly kind: 'client'; readonly id: number }
  | { readonly kind: 'message'; readonly message: MessageInFlight }
  | { readonly kind: 'link'; readonly link: readonly [number, number] };

/** Half the least size of a target for a finger (WCAG 2.5.5: 44 px). */
export const REACH = 22;
/** Half the size of a message as a target for a mouse pointer; equals its drawing. */
const POINT = 16;

/**
 * The nearest thing within reach. Servers and clients take precedence over messages that pass them. Links come last,
 * because they are long and easy to hit. Servers in rows have no visible links.
 */
export function nearest(
  at: Point,
  messages: readonly MessageInFlight[],
  time: number,
  scene: Scene,
): Target | undefined {
  const server = closest(scene.servers, (place) => outside(place, at));
  if (server !== undefined && server.distance <= 0) return { kind: 'server', id: server.what.id };
  const message = closestMessage(at, messages, time, scene);
  const client = closest(scene.clients, (place) => outside(place, at));
  if (client !== undefined && client.distance <= 0) return { kind: 'client', id: -client.what.id };
  if (message !== undefined && message.distance <= REACH) return { kind: 'message', message: message.what };
  if (server !== undefined && server.distance <= REACH / 2) return { kind: 'server', id: server.what.id };
  if (client !== undefined && client.distance <= REACH / 2) return { kind: 'client', id: -client.what.id };
  const links = scene.links.filter(({ from, to }) => from.id < to.id);
  const link = closest(links, ({ from, to }) => fromSegment(at, from, to));
  if (link === undefined || REACH < link.distance) return undefined;
  return { kind: 'link', link: [link.what.from.id, link.what.to.id] };
}

/** The message under the pointer. Messages on the canvas have no elements that could receive events. */
export function messageUnder(
  at: Point,
  messages: readonly MessageInFlight[],
  time: number,
  scene: Scene,
): MessageInFlight | undefined {
  const found = closestMessage(at, messages, time, scene);
  return found !== undefined && found.distance <= POINT ? found.what : undefined;
}

function closestMessage(at: Point, messages: readonly MessageInFlight[], time: number, scene: Scene) {
  const found = closest(placeMessages(messages, time, scene), ({ x, y }) => Math.hypot(x - at.x, y - at.y));
  const what = messages.find(({ id }) => id === found?.what.message.id);
  return found && what && { what, distance: found.distance };
}

function closest<T>(
  all: readonly T[],
  far: (each: T) => number,
): { readonly what: T; readonly distance: number } | undefined {
  let best: { readonly what: T; readonly distance: number } | undefined;
  for (const what of all) {
    const distance = far(what);
    if (best === undefined || distance < best.distance) best = { what, distance };
  }
  return best;
}

/** The distance of a point from the timer's circle around a place; negative inside it. */
function outside(place: Place, at: Point): number {
  return Math.hypot(place.x - at.x, place.y - at.y) - Math.max(REACH, place.radius + 9);
}
