/** Lets an open dialog follow a run without any work while the run stands still. Every change of a run draws a frame. */

let frames = 0;
const waiting = new Set<() => void>();

/** Any run has drawn a frame. */
export function noteFrame(): void {
  frames += 1;
  if (waiting.size === 0) return;
  for (const wake of waiting) wake();
  waiting.clear();
}

export class Poll {
  readonly #read: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(read: () => void) {
    this.#read = read;
  }

  /** Reads again in the next task. */
  readonly soon = (): void => {
    this.stop();
    this.#timer = setTimeout(this.#read);
  };

  /** Reads again when this many ms have passed, and a frame has been drawn. */
  afterChange(milliseconds: number): void {
    const seen = frames;
    this.stop();
    this.#timer = setTimeout(() => (seen === frames ? waiting.add(this.soon) : this.#read()), milliseconds);
  }

  stop(): void {
    clearTimeout(this.#timer);
    waiting.delete(this.soon);
  }
}
