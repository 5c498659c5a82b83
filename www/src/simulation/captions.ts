/** The captions of a scenario: when each is said, which one holds now, and the way from one to another. No DOM. */
import type { Core, Engine } from '../engine/engine.ts';
import { textIn, type Texts } from './scenario.ts';

export interface Caption {
  readonly tick: number;
  readonly say: Texts;
  /** The part of a figure that begins here: a letter in brackets such as `(a)`, at the start of the text. */
  readonly part: string | undefined;
}

/** The run that the captions belong to. */
export interface CaptionedRun {
  readonly engine: Engine | undefined;
  readonly view: { readonly now: number };
  readonly touched: boolean;
  readonly timeJumpCount: number;
  readonly playback: { pause(): void };
  moved(go: (engine: Engine) => void): void;
}

/** Real ms for playing a reader's own file in advance. It may be a day long. */
const PATIENCE = 300;
const NONE: readonly Caption[] = [];

export class Captions {
  readonly #run: CaptionedRun;
  #known = NONE;
  /** Whether the run may have more captions than are known. */
  #isPartial = false;
  /** The caption that the reader went to, and the count of that jump. Several captions may share a tick. */
  #chosen = { index: -1, jump: -1 };

  constructor(run: CaptionedRun) {
    this.#run = run;
  }

  /** Begins another run. The ticks of its captions depend on the run, so its file is played once in advance. */
  open(scenario: { core: Core; json: string; until: number; isTrusted: boolean } | undefined): void {
    this.#known = NONE;
    this.#isPartial = false;
    if (scenario?.json.includes('"say"') !== true) return;
    const { core, json, until, isTrusted } = scenario;
    const engine = core.play(json);
    if (isTrusted) engine.seek(until);
    else engine.advance(until, PATIENCE);
    this.#known = toldBy(engine);
    this.#isPartial = until === 0 || engine.now() < until;
    engine.free();
  }

  /** Also those to come. None once the reader has acted, because they tell another run. */
  get list(): readonly Caption[] {
    const { engine, touched } = this.#run;
    if (touched) return NONE;
    const told = this.#isPartial && engine !== undefined ? toldBy(engine) : NONE;
    if (this.#known.length < told.length) this.#known = told;
    return this.#known;
  }

  /** The place of the current caption in the list; -1 before the first. */
  get index(): number {
    return this.isChosen ? this.#chosen.index : this.list.filter(({ tick }) => tick <= this.#run.view.now).length - 1;
  }

  /** Whether the reader went to a caption, and time has not moved since. */
  get isChosen(): boolean {
    const { index, jump } = this.#chosen;
    return jump === this.#run.timeJumpCount && this.list[index]?.tick === this.#run.view.now;
  }

  /** Goes to a caption, or with -1 to the start, and pauses. Returns false if there is no such caption. */
  go(index: number): boolean {
    const tick = index === -1 ? 0 : this.list[index]?.tick;
    if (tick === undefined) return false;
    this.#run.playback.pause();
    this.#run.moved((engine) => engine.seek(tick));
    this.#chosen = { index, jump: this.#run.timeJumpCount };
    return true;
  }

  /** Goes to the next or the previous caption. */
  step(way: 1 | -1): void {
    this.go(Math.max(-1, this.index + way));
  }
}

function toldBy(engine: Engine): readonly Caption[] {
  const told = engine.told().filter(({ say }) => 0 < say.size);
  return told.map(({ tick, say }) => ({ tick, say, part: /^\([a-z]\)/.exec(textIn(say, 'en'))?.[0] }));
}

/** The first sentence of a text, and the others. The full stops of "Fig. 8" and "diss. §6.4" end no sentence. */
export function firstSentence(text: string): readonly [first: string, rest: string] {
  const [first = text] = /^.*?(?:[.!?](?=\s+[A-Z(])|[。！？](?![”’）」]))/s.exec(text) ?? [];
  return [first, text.slice(first.length).trim()];
}
