/** The captions of a live scenario, which become known as it runs. Time rests at each, and stops at the outcome. No DOM. */
import type { RunCaptions, Way } from '../../run/run.ts';
import type { Feed } from '../feed/feed.ts';
import { plain, type Speech } from '../speech.ts';
import type { Playhead } from '../feed/playhead.ts';

/** The real ms for which a caption is shown before time goes on, and the further ms for each of its letters. */
const DWELL = 1200;
const DWELL_LETTER = 30;
/** The pace on the way to the next caption, when the reader has asked for it. */
const HURRY = 5;

export class LiveCaptions implements RunCaptions {
  readonly #feed: Feed;
  readonly #playhead: Playhead;
  #caption = -1;
  #dwellsUntil = 0;
  /** The position of the caption to stop at. */
  #wanted: number | undefined;
  #hasStopped = false;
  readonly #speech: () => Speech;

  constructor(feed: Feed, playhead: Playhead, speech: () => Speech) {
    [this.#feed, this.#playhead, this.#speech] = [feed, playhead, speech];
  }

  get list(): RunCaptions['list'] {
    return this.#feed.steering?.scenario?.captions.map(({ at }) => ({ tick: at })) ?? [];
  }

  get index(): number {
    return this.list.filter(({ tick }) => tick <= this.#playhead.now).length - 1;
  }

  textOf(index: number): string {
    const caption = this.#feed.steering?.scenario?.captions[index];
    return caption ? plain(this.#speech().tell(caption.text)) : '';
  }

  /** Another run or branch has begun. It does not stop again for what its replay has passed. */
  begin(): void {
    this.#hasStopped = this.#feed.steering?.scenario?.outcome !== undefined;
    [this.#caption, this.#wanted, this.#dwellsUntil] = [-1, undefined, 0];
  }

  /** Call it after each frame's picture. */
  follow(realTime: number): void {
    const [playhead, scenario] = [this.#playhead, this.#feed.steering?.scenario];
    if (scenario === undefined) return;
    const at = this.index;
    const { captions, outcome } = scenario;
    if (at !== this.#caption)
      this.#dwellsUntil = realTime + DWELL + DWELL_LETTER * (captions[at]?.text.text.length ?? 0);
    this.#caption = at;
    if (outcome !== undefined && outcome.at <= playhead.now && !this.#hasStopped) {
      [this.#hasStopped, this.#wanted] = [true, undefined];
      playhead.playback.pause();
    } else if (this.#wanted !== undefined) {
      if (this.#wanted < captions.length) this.go(this.#wanted);
      else if (playhead.playback.playing) playhead.pace = HURRY;
      else this.#wanted = undefined;
    } else if (realTime < this.#dwellsUntil) playhead.pace = 0;
  }

  /** Goes to a caption. After the last one so far, it runs to the next, or to the scenario's end. */
  go(index: number): void {
    const playhead = this.#playhead;
    const { captions = [], outcome } = this.#feed.steering?.scenario ?? {};
    const time = captions[index]?.at ?? (index < 0 ? 0 : outcome?.at);
    this.#wanted = time === undefined ? index : undefined;
    if (time === undefined) return playhead.playback.play();
    playhead.playback.pause();
    playhead.seek(time);
  }

  step(way: Way): void {
    this.go(way < 0 ? this.list.filter(({ tick }) => tick < this.#playhead.now).length - 1 : this.index + 1);
  }
}
