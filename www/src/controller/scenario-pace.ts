/** The pace of a scenario: it hurries through silence once its sentence has been read, and stops after each part. */
import type { Lab } from '../simulation/lab.ts';
import { textIn } from '../simulation/scenario.ts';

/** Real ms for reading a sentence: the least, and for each character of its English text. */
const GLANCE = 2000;
const LETTER = 45;
/** The factor of the speed in silence. */
const HURRY = 6;

export class ScenarioPace {
  /** False in a figure, which plays until the moment that its author has chosen. */
  stopsAtParts = true;

  readonly #lab: Lab;
  #sentence = '';
  #unread = 0;
  /** The tick at which the current frame has to stop. */
  #stop: number | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** The virtual ms that pass in `elapsed` real ms. */
  span(elapsed: number, fraction: number, isSilent: boolean): number {
    const { captions, view, playback, timeJumpCount } = this.#lab;
    const { list, index } = captions;
    const text = textIn(list[index]?.say ?? new Map(), 'en');
    const sentence = `${timeJumpCount} ${text}`;
    this.#unread = sentence === this.#sentence ? this.#unread - elapsed : GLANCE + LETTER * text.length;
    this.#sentence = sentence;
    // A part ends with the caption before the next part; the last one ends with the scenario.
    const ends = list.filter((_, i) => list[i + 1]?.part !== undefined && list.slice(0, i + 1).some(({ part }) => part !== undefined));
    this.#stop = this.stopsAtParts ? ends.find(({ tick }) => view.now < tick)?.tick : undefined;
    const span = elapsed * playback.speed * (isSilent && this.#unread < 0 ? HURRY : 1);
    // A sentence that is known to come soon waits until this one has been read.
    const next = list.find(({ tick }) => view.now < tick)?.tick;
    const legible = next !== undefined && 0 < this.#unread ? (elapsed * (next - view.now)) / this.#unread : span;
    return Math.min(span, legible, (this.#stop ?? Infinity) + 0.5 - view.now - fraction);
  }

  /** Pauses at the end of a part; call it before each frame is drawn. */
  follow(): void {
    if (this.#stop === this.#lab.view.now) this.#lab.playback.pause();
    this.#stop = undefined;
  }
}
