/**
 * Recognises gestures on the cluster from Pointer Events: a stroke, a dragged server, a long press. It only reports the
 * gesture; the ring acts on it.
 */
import { isCommand } from '../ui/command-key.ts';
import type { Point } from './geometry.ts';
import type { Target } from './hit-test.ts';

/** The current gesture. */
export type Gesture =
  | { readonly kind: 'stroke'; readonly path: readonly Point[] }
  | { readonly kind: 'carry'; readonly server: number; readonly at: Point };

export interface HandHost {
  /** Finds the target at a position; a finger reaches farther than a mouse pointer. */
  readonly targetAt: (event: MouseEvent, finger: boolean) => Target | undefined;
  /** The position in the picture. */
  readonly at: (event: MouseEvent) => Point;
  /** Shows the current gesture, or undefined when it ends. */
  readonly show: (gesture: Gesture | undefined) => void;
  readonly finish: (gesture: Gesture) => void;
  /** Opens a menu after a long press or a click with the other mouse button. */
  readonly open: (target: Target, at: Point) => void;
  /** Pauses time while a finger is on a moving message. */
  readonly wait: (waits: boolean) => void;
}

/** The distance in pixels below which a movement is not a drag. */
const HESITATION = 10;
/** The ms after which a press is a long press. */
const LONG = 450;
/** The least distance between two points of a stroke, in pixels. */
const GRAIN = 4;

interface Press {
  readonly from: Point;
  readonly target: Target | undefined;
  readonly timer: number | undefined;
  readonly waits: boolean;
}

export class Hand {
  /** Whether the last press was by a finger. */
  finger = false;
  /** Whether the next click must be ignored because it ends a gesture or a long press. The next press resets it. */
  spent = false;

  readonly #host: HandHost;
  #press: Press | undefined;
  #gesture: Gesture | undefined;
  #listening = new AbortController();

  constructor(host: HandHost) {
    this.#host = host;
  }

  down(event: PointerEvent): void {
    // A second finger means zooming.
    if (!event.isPrimary) return this.cancel();
    this.cancel();
    this.finger = event.pointerType === 'touch';
    if (event.button !== 0) return;
    const target = this.#host.targetAt(event, this.finger);
    const from = this.#host.at(event);
    const waits = this.finger && target?.kind === 'message';
    if (waits) this.#host.wait(true);
    const timer =
      this.finger && target !== undefined
        ? window.setTimeout(() => this.#long(target, from), LONG)
        : undefined;
    this.#press = { from, target, timer, waits };
  }

  move(event: PointerEvent): void {
    const press = this.#press;
    if (press === undefined || event.buttons === 0) return;
    const at = this.#host.at(event);
    if (this.#gesture === undefined) {
      if (Math.hypot(at.x - press.from.x, at.y - press.from.y) < HESITATION) return;
      // Clients cannot be dragged.
      if (press.target?.kind === 'client') return;
      this.#begin(event, press);
    }
    const gesture = this.#gesture;
    if (gesture?.kind === 'carry') this.#gesture = { ...gesture, at };
    else if (gesture !== undefined) this.#gesture = { kind: 'stroke', path: extended(gesture.path, at) };
    this.#host.show(this.#gesture);
  }

  up(): void {
    const gesture = this.#gesture;
    this.#settle();
    if (gesture === undefined) return;
    this.spent = true;
    this.#host.show(undefined);
    this.#host.finish(gesture);
  }

  /** Cancels the gesture. */
  cancel(): void {
    const was = this.#gesture;
    this.#settle();
    if (was !== undefined) this.#host.show(undefined);
  }

  /** The other mouse button or the menu key. A long press has its own timer, because not all browsers report it. */
  context(event: MouseEvent): void {
    event.preventDefault();
    if (this.finger) return;
    const target = this.#host.targetAt(event, false);
    if (target !== undefined) this.#host.open(target, this.#host.at(event));
  }

  #begin(event: PointerEvent, { from, target, timer }: Press): void {
    clearTimeout(timer);
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    this.#listening = new AbortController();
    const { signal } = this.#listening;
    const escape = (key: KeyboardEvent): void => {
      if (key.key !== 'Escape' || !isCommand(key, { allowsCtrl: true })) return;
      key.preventDefault();
      key.stopPropagation();
      this.cancel();
      this.spent = true;
    };
    document.addEventListener('keydown', escape, { signal, capture: true });
    this.#gesture =
      target?.kind === 'server'
        ? { kind: 'carry', server: target.id, at: from }
        : { kind: 'stroke', path: [from] };
  }

  #long(target: Target, at: Point): void {
    this.spent = true;
    this.#settle();
    this.#host.open(target, at);
  }

  #settle(): void {
    clearTimeout(this.#press?.timer);
    if (this.#press?.waits === true) this.#host.wait(false);
    this.#press = undefined;
    this.#gesture = undefined;
    this.#listening.abort();
  }
}

/** Adds a point to a stroke. The last point is the current position; earlier ones keep a minimum distance. */
function extended(path: readonly Point[], at: Point): readonly Point[] {
  const before = path.at(-2);
  const near = before !== undefined && Math.hypot(at.x - before.x, at.y - before.y) < GRAIN;
  return [...(near ? path.slice(0, -1) : path), at];
}
