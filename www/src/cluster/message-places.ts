/**
 * Places all messages of a moment so that each text can be read. A parcel moves aside from servers and older parcels.
 * Where that is not enough, it drops its command, and then its number of entries. Pure.
 */
import type { MessageInFlight } from '../engine/frame.ts';
import { WORDY, boxAt, labelLine, scaleOf, type Box, type Point } from './geometry.ts';
import { PARCEL, parcelOf } from './message-glyphs.ts';
import { messageAt, type Scene } from './ring-layout.ts';

export interface PlacedMessage extends Point {
  /** Its value is the text that has room. */
  readonly message: MessageInFlight;
  readonly heading: number;
  readonly progress: number;
  /** Half the width of its drawing. */
  readonly half: number;
}

/** The most parcels that look for room. Further ones have no text. */
const PARCELS_MOST = 16;
/** The vertical shifts that a parcel tries, up to its own height. */
const SHIFTS = Array.from({ length: 17 }, (_, i) => 3 * Math.ceil(i / 2) * (-1) ** i);
/** How far a timer reaches beyond its server. */
const RIM = 10;

/** Messages shrink together with the servers. */
export function glyphScale(scene: Scene): number {
  return Math.max(0.5, Math.min(1, (scene.servers[0]?.radius ?? 30) / 27));
}

/** The messages from bottom to top: those with a text are last. Without a `time`, all are half way. */
export function placeMessages(
  messages: readonly MessageInFlight[],
  time: number | undefined,
  scene: Scene,
): readonly PlacedMessage[] {
  const scale = glyphScale(scene);
  const [plain, parcels]: [PlacedMessage[], PlacedMessage[]] = [[], []];
  const taken = labelsIn(messages, scene);
  let count = 0;
  for (const message of messages) {
    const at =
      time === undefined
        ? messageAt({ ...message, held: false }, (message.sent + message.due) / 2, scene)
        : messageAt(message, time, scene);
    if (at === undefined) continue;
    const placed = { ...at, message, half: 12 };
    const hasEntries = message.kind === 'append-entries' && 0 < message.a;
    // The cross of a lost message stays on its way.
    if ((!hasEntries && message.value === undefined) || isDying(message, at.progress)) {
      plain.push(placed);
      continue;
    }
    const texts = count++ < PARCELS_MOST ? [message.value, hasEntries ? `+${message.a}` : undefined] : [];
    const parcel = withText(placed, texts, scene, taken);
    if (parcel === undefined) plain.push({ ...placed, message: { ...message, value: hasEntries ? '' : undefined } });
    else {
      parcels.push(parcel);
      taken.push(boxAt(parcel, parcel.half + 2, scale * PARCEL + 1));
    }
  }
  return [...plain, ...parcels];
}

/** A lost message shows its cross during the last part of its way. */
export function isDying(message: MessageInFlight, progress: number): boolean {
  return message.lost && 0.62 < progress;
}

/** The word "leader" below each server that sends entries. */
function labelsIn(messages: readonly MessageInFlight[], { servers }: Scene): Box[] {
  return servers
    .filter(
      ({ id, radius }) =>
        WORDY <= radius && messages.some(({ kind, from }) => from === id && kind === 'append-entries'),
    )
    .map(({ x, y, radius }) => boxAt({ x, y: y + labelLine(radius) - 5 }, 21 * scaleOf(radius), 7));
}

/** The parcel with the first of these texts that has room. */
function withText(
  placed: PlacedMessage,
  texts: readonly (string | undefined)[],
  scene: Scene,
  taken: readonly Box[],
): PlacedMessage | undefined {
  const scale = glyphScale(scene);
  for (const value of texts) {
    if (value === undefined) continue;
    const half = scale * parcelOf(value).half;
    for (const shift of SHIFTS) {
      const y = placed.y + scale * shift;
      const [left, right] = roomAround({ x: placed.x, y }, scale * PARCEL, scene, taken);
      const x = Math.max(left + half, Math.min(right - half, placed.x));
      const isNear = Math.abs(x - placed.x) <= half + RIM;
      if (2 * half <= right - left && isNear) return { ...placed, x, y, half, message: { ...placed.message, value } };
    }
  }
  return undefined;
}

/** The nearest obstacles to the left and to the right, in a strip that reaches `high` above and below a point. */
function roomAround(
  { x, y }: Point,
  high: number,
  { servers, clients, dial, size }: Scene,
  taken: readonly Box[],
): readonly [number, number] {
  if (y < high || size.height < y + high) return [x, x];
  let [left, right] = [1, size.width - 1];
  const block = (from: number, to: number): void => {
    if (from + to < 2 * x) left = Math.max(left, to);
    else right = Math.min(right, from);
  };
  const blockDisc = (centre: Point, radius: number): void => {
    const away = Math.max(0, Math.abs(centre.y - y) - high);
    if (radius <= away) return;
    const half = Math.sqrt(radius ** 2 - away ** 2);
    block(centre.x - half, centre.x + half);
  };
  for (const each of servers) blockDisc(each, each.radius + RIM);
  for (const each of clients) blockDisc(each, each.radius + RIM);
  if (dial !== undefined) blockDisc(dial, 1.1 * dial.r);
  for (const box of taken) if (box.top < y + high && y - high < box.bottom) block(box.left, box.right);
  return [left, right];
}
