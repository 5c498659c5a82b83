/** Plays any run: it hands each frame on, and holds time while the reader drags or chooses. No DOM. */
import type { Moment } from '../run/playback.ts';
import type { Run } from '../run/run.ts';

export class Player<R extends Run = Run> {
  readonly run: R;
  onframe: (moment: Moment) => void = () => {};
  /** Whether the reader drags the time line. */
  isDragged = false;

  #holds = 0;
  #wasPlaying = false;

  constructor(run: R) {
    this.run = run;
    run.playback.onframe = (moment) => this.frame(moment);
  }

  /** Pauses until each `hold(true)` has had its `hold(false)`. Then time runs again if it ran before. */
  hold(holds: boolean): void {
    const { playback } = this.run;
    if (this.#holds === 0) this.#wasPlaying = playback.playing;
    this.#holds = Math.max(0, this.#holds + (holds ? 1 : -1));
    if (holds) playback.pause();
    else if (this.#holds === 0 && this.#wasPlaying) playback.play();
    playback.changed();
  }

  drag(isDragged: boolean): void {
    if (isDragged === this.isDragged) return;
    this.isDragged = isDragged;
    this.hold(isDragged);
  }

  protected frame(moment: Moment): void {
    this.onframe(moment);
  }
}
