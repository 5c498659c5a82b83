/** Turns the wheel, the mouse and fingers on a diagram into panning, zooming, hovering and clicks. */

/** A click may move the pointer by this many pixels. */
const CLICK = 5;

/** The diagram, as gestures use it. Positions are in pixels of the picture. */
export interface GestureTarget {
  /** CSS pixels per pixel of the picture. */
  scale(): number;
  /** The length of the time axis. At least 1. */
  width(): number;
  /** Whether the wheel should scroll the text around the diagram, unless Ctrl is held or the diagram has the focus. */
  isInText(): boolean;
  pan(part: number): void;
  zoom(factor: number, x: number): void;
  hover(x: number, y: number): void;
  leave(): void;
  click(x: number, y: number): void;
}

/** The listeners of a diagram's stage. */
export class PlotGestures {
  readonly #plot: GestureTarget;
  readonly #pointers = new Map<number, { x: number; y: number }>();
  #start: { x: number; y: number; moved: boolean } | undefined;

  constructor(plot: GestureTarget) {
    this.#plot = plot;
  }

  readonly wheel = (event: WheelEvent): void => {
    const meant = event.ctrlKey || event.metaKey || (event.currentTarget as HTMLElement).matches(':focus');
    if (this.#plot.isInText() && !meant) return;
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1;
    const [dx, dy] = [event.deltaX * unit, event.deltaY * unit];
    if (event.shiftKey || Math.abs(dy) < Math.abs(dx)) {
      this.#plot.pan((event.shiftKey && dx === 0 ? dy : dx) / this.#plot.width());
    } else this.#plot.zoom(Math.exp(Math.max(-60, Math.min(60, dy)) * 0.0045), this.#at(event).x);
  };

  #at(event: MouseEvent): { x: number; y: number } {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    return {
      x: (event.clientX - box.left) / this.#plot.scale(),
      y: (event.clientY - box.top) / this.#plot.scale(),
    };
  }

  readonly down = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    const at = this.#at(event);
    this.#pointers.set(event.pointerId, at);
    this.#start = { ...at, moved: this.#pointers.size !== 1 };
  };

  readonly moved = (event: PointerEvent): void => {
    const at = this.#at(event);
    const held = this.#pointers.get(event.pointerId);
    if (held === undefined) {
      if (event.pointerType !== 'touch') this.#plot.hover(at.x, at.y);
      return;
    }
    const start = this.#start;
    if (start === undefined) return;
    if (!start.moved && Math.hypot(at.x - start.x, at.y - start.y) < CLICK) return;
    const stage = event.currentTarget as HTMLElement;
    if (!start.moved) {
      start.moved = true;
      stage.setPointerCapture(event.pointerId);
      stage.classList.add('dragged');
      this.#plot.leave();
    }
    const others = [...this.#pointers].filter(([id]) => id !== event.pointerId).map(([, each]) => each);
    this.#pointers.set(event.pointerId, at);
    const width = this.#plot.width();
    const [other] = others;
    if (other === undefined) {
      this.#plot.pan((held.x - at.x) / width);
      return;
    }
    const [before, after] = [Math.abs(held.x - other.x), Math.abs(at.x - other.x)];
    this.#plot.zoom(Math.max(8, before) / Math.max(8, after), (at.x + other.x) / 2);
    this.#plot.pan((held.x - at.x) / 2 / width);
  };

  readonly up = (event: PointerEvent): void => {
    if (!this.#pointers.delete(event.pointerId)) return;
    (event.currentTarget as HTMLElement).classList.remove('dragged');
    const start = this.#start;
    if (0 < this.#pointers.size) return;
    this.#start = undefined;
    if (start === undefined || start.moved || event.type === 'pointercancel') return;
    this.#plot.click(start.x, start.y);
  };
}
