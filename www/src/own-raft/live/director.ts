/** Directs the time of a live run: its pace, its stops at captions and at a broken promise. No DOM. */
import type { Feed } from '../feed/feed.ts';
import { captionAt } from './headline.ts';
import { paceOf } from './pace.ts';
import type { Player } from '../feed/playhead.ts';
import type { Viewer } from './viewer.ts';

/** The real ms for which a caption is shown before time goes on, and the further ms for each of its letters. */
const DWELL = 1200;
const DWELL_LETTER = 30;
/** The pace on the way to the next caption, when the reader has asked for it. */
const HURRY = 5;

export class Director {
  readonly #feed: Feed;
  readonly #player: Player;
  #caption = -1;
  #dwellsUntil = 0;
  /** The position of the caption to stop at. */
  #wanted: number | undefined;
  #hasStopped = { atBroken: false, atOutcome: false };

  constructor(feed: Feed, player: Player) {
    [this.#feed, this.#player] = [feed, player];
  }

  /** Another run or branch has begun. It does not stop again for what its replay has passed. */
  begin({ broken }: Viewer): void {
    this.#hasStopped = {
      atBroken: broken !== undefined,
      atOutcome: this.#feed.steering?.scenario?.outcome !== undefined,
    };
    [this.#caption, this.#wanted, this.#dwellsUntil] = [-1, undefined, 0];
  }

  /** Call it after each frame's picture. */
  follow({ broken, picture, marks }: Viewer, realTime: number): void {
    const player = this.#player;
    const scenario = this.#feed.steering?.scenario;
    const isFirst = !marks.some(({ kind, tick }) => kind === 'leader' && tick <= player.now);
    player.pace = paceOf(picture.view, isFirst, scenario !== undefined);
    if (broken !== undefined && !this.#hasStopped.atBroken && broken.record <= player.record) {
      this.#hasStopped.atBroken = true;
      // The reader may have skipped ahead, and real servers do not wait.
      return player.goTo(broken.record);
    }
    if (scenario === undefined) return;
    const at = captionAt(scenario, player.now);
    const { captions, outcome } = scenario;
    if (at !== this.#caption)
      this.#dwellsUntil = realTime + DWELL + DWELL_LETTER * (captions[at]?.text.text.length ?? 0);
    this.#caption = at;
    if (outcome !== undefined && outcome.at <= player.now && !this.#hasStopped.atOutcome) {
      [this.#hasStopped.atOutcome, this.#wanted] = [true, undefined];
      player.playback.pause();
    } else if (this.#wanted !== undefined) {
      if (this.#wanted < captions.length) this.toCaption(this.#wanted);
      else if (player.playback.playing) player.pace = HURRY;
      else this.#wanted = undefined;
    } else if (realTime < this.#dwellsUntil) player.pace = 0;
  }

  /** Goes to a caption. After the last one so far, it runs to the next, or to the scenario's end. */
  toCaption(index: number): void {
    const player = this.#player;
    const { captions = [], outcome } = this.#feed.steering?.scenario ?? {};
    const time = captions[index]?.at ?? (index < 0 ? 0 : outcome?.at);
    this.#wanted = time === undefined ? index : undefined;
    if (time === undefined) return player.playback.play();
    player.playback.pause();
    player.seek(time);
  }

  toNextCaption(way: 1 | -1): void {
    const scenario = this.#feed.steering?.scenario;
    if (scenario === undefined) return;
    const { now } = this.#player;
    const before = scenario.captions.filter(({ at }) => at < now).length - 1;
    this.toCaption(way < 0 ? before : captionAt(scenario, now) + 1);
  }
}
