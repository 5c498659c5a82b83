/** Plays a film for an element, frame by frame. With reduced motion, a film starts at its end. */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { Playback } from '../run/playback.ts';
import type { Film } from './film.ts';

export class Projector implements ReactiveController {
  /** The position in the film, in real ms. */
  position = 0;
  /** Whether the film has been at its end. */
  seen = false;

  readonly #host: ReactiveControllerHost;
  readonly #known = new WeakSet<Film>();
  #film: Film | undefined;
  readonly #playback = new Playback();

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    host.addController(this);
    this.#playback.speed = 1;
    this.#playback.attach({
      advance: (ms) => {
        this.#show(this.position + ms);
        return ms;
      },
    });
  }

  hostDisconnected(): void {
    this.#playback.stop();
  }

  /** Shows a film. It plays only the first time, and only if it is `wanted`. */
  load(film: Film, wanted: boolean): void {
    if (film === this.#film) return;
    this.#film = film;
    this.seen = false;
    if (wanted && !this.#known.has(film) && !matchMedia('(prefers-reduced-motion: reduce)').matches) this.play();
    else this.seek(Infinity);
    this.#known.add(film);
  }

  play(from = 0): void {
    this.#playback.play();
    this.#show(from);
  }

  /** Pauses, or plays on; at the end, plays again. */
  toggle(): void {
    if (this.#playback.playing) this.seek(this.position);
    else this.play(this.position === this.#film?.length ? 0 : this.position);
  }

  /** Stops at a position. */
  seek(position: number): void {
    this.#playback.pause();
    this.#show(position);
  }

  #show(position: number): void {
    const length = this.#film?.length ?? 0;
    this.position = Math.min(position, length);
    this.seen ||= this.position === length;
    if (this.position === length) this.#playback.pause();
    this.#host.requestUpdate();
  }
}
