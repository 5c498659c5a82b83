/** The pace of a scenario: it hurries through silence once its sentence has been read, and stops after each part. */
import type { Lab } from '../../simulation/lab.ts';
import { textIn, type FigurePart } from '../../simulation/scenario.ts';

/** Real ms for reading a sentence: the least, and for each character of its English text. */
const GLANCE = 2000;
const LETTER = 45;
/** The factor of the speed in silence. */
const HURRY = 6;

export class ScenarioPace {
  readonly #lab: Lab;
  #sentence = '';
  #unread = 0;
  /** The tick at which the current frame has to stop. */
  #stop: number | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** The next part, between the last sentence of one part and the first of that one. */
  get coming(): FigurePart | undefined {
    const { parts, view } = this.#lab;
    return parts.find(({ tick }, i) => (parts[i - 1]?.last ?? Infinity) <= view.now && view.now < tick);
  }

  /** The virtual ms that pass in `elapsed` real ms. */
  span(elapsed: number, fraction: number, isSilent: boolean): number {
    const { engine, parts, view, playback, timeJumpCount } = this.#lab;
    const text = textIn(engine?.told().filter(({ say }) => 0 < say.size).at(-1)?.say ?? new Map(), 'en');
    const sentence = `${timeJumpCount} ${text}`;
    this.#unread = sentence === this.#sentence ? this.#unread - elapsed : GLANCE + LETTER * text.length;
    this.#sentence = sentence;
    // The last part ends with the scenario.
    this.#stop = parts.slice(0, -1).find(({ last }) => view.now < last)?.last;
    const span = elapsed * playback.speed * (isSilent && this.#unread < 0 ? HURRY : 1);
    // A sentence that is known to come soon waits until this one has been read.
    const next = parts.flatMap(({ sentences }) => sentences).find((tick) => view.now < tick);
    const legible = next !== undefined && 0 < this.#unread ? (elapsed * (next - view.now)) / this.#unread : span;
    return Math.min(span, legible, (this.#stop ?? Infinity) + 0.5 - view.now - fraction);
  }

  /** Pauses at the end of a part; call it before each frame is drawn. */
  follow(): void {
    if (this.#stop === this.#lab.view.now) this.#lab.playback.pause();
    this.#stop = undefined;
  }

  /** Skips the silence before the next part. */
  goOn(): void {
    const { coming } = this;
    if (coming !== undefined) this.#lab.moved((engine) => engine.seek(coming.tick));
    this.#lab.playback.play();
  }
}
