/** A lesson's film as a run for the player. Its times are real ms of the film. No DOM. */
import { Playback } from '../run/playback.ts';
import type { Run } from '../run/run.ts';
import type { Film } from './film.ts';

export class FilmRun implements Run {
  readonly playback = new Playback();
  readonly marks = [];
  now = 0;
  end = 0;
  until = 0;
  /** Whether the film has been at its end. */
  seen = false;

  readonly #known = new WeakSet<Film>();
  #film: Film | undefined;

  constructor() {
    this.playback.speed = 1;
    this.playback.attach({
      advance: (ms) => {
        this.seek(this.now + ms);
        return ms;
      },
    });
  }

  get isReady(): boolean {
    return 0 < this.end;
  }
  get isOver(): boolean {
    return this.now === this.end;
  }

  /** Shows a film. It plays only the first time, and only if that is `wanted`. */
  load(film: Film, wanted: boolean): void {
    if (film === this.#film) return;
    [this.#film, this.end, this.until, this.seen] = [film, film.length, film.length, false];
    const plays = wanted && !this.#known.has(film);
    this.#known.add(film);
    if (plays) this.playback.play();
    this.seek(plays ? 0 : this.end);
  }

  seek(time: number): void {
    this.now = Math.max(0, Math.min(time, this.end));
    this.seen ||= this.isOver;
    if (this.isOver) this.playback.pause();
    this.playback.onchange();
  }

  /** A film has pictures, and no events. */
  step(): boolean {
    return false;
  }
}
