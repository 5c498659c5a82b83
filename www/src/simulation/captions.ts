/** The captions of a scenario: when each is said, which one holds now, and the way from one to another. No DOM. */
import type { Core, Engine, EngineReader, ExpectationView, LogsView, MissingView, Trouble } from '../engine/engine.ts';
import type { Language } from '../i18n/language.ts';
import { spreadAt } from './caption-moment.ts';
import { hashAt, type RunHash } from './run-record.ts';
import { textIn, USUAL_END, type Texts } from './scenario.ts';

export interface Caption {
  readonly tick: number;
  readonly say: Texts;
  /** The field `show` of its step, as JSON. */
  readonly show: string | undefined;
  /** The part of a figure that begins here: a letter in brackets such as `(a)`, at the start of the text. */
  readonly part: string | undefined;
  /** The ends of the logs at its tick. Only the first `SPREAD_MAX` captions have them. */
  readonly logs?: LogsView | undefined;
}

/** What its author should know of a reader's own file, after it was played in advance. */
export interface Rehearsal {
  /** The position of the first step that never comes. */
  readonly untaken: number | undefined;
  readonly expectations: readonly ExpectationView[];
  readonly troubles: readonly Trouble[];
  readonly missing: readonly MissingView[];
}

/** The run that the captions belong to. */
export interface CaptionedRun {
  readonly engine: EngineReader | undefined;
  readonly view: { readonly now: number };
  readonly language: Language;
  readonly touched: boolean;
  readonly jumps: number;
  readonly playback: { readonly playing: boolean; pause(): void; play(): void };
  readonly travel: { jumpTo(tick: number): void };
}

/** Real ms for playing a reader's own file in advance. It may be a day long. */
const PATIENCE = 300;
/** The captions after so many stay at the ticks of their steps, because moving them would take too long. */
const SPREAD_MAX = 40;
/** The number of indexes that a caption keeps of the logs. */
const INDEXES = 64;
const NONE: readonly Caption[] = [];

export class Captions {
  /** Whether the page shows one step at a time. False once the reader has left the slides. */
  isPresented = true;
  /** The scenario with each action at a fixed time, if it has captions and was played to its end. */
  recording: string | undefined;
  rehearsal: Rehearsal | undefined;
  /** The furthest place to which the scenario was played in advance. */
  end: RunHash | undefined;

  readonly #run: CaptionedRun;
  #known = NONE;
  /** Whether the run may have more captions than are known. */
  #isPartial = false;
  /** The caption that the reader went to, and the count of that jump. Several captions may share a tick. */
  #chosen: { index: number; jump: number; isOnItsWay?: boolean; isUnread?: boolean } = { index: -1, jump: -1 };

  constructor(run: CaptionedRun) {
    this.#run = run;
  }

  /** Begins another run. The ticks of its captions depend on the run, so its file is played once in advance. `delay` is that of a usual message. */
  open(scenario: { core: Core; json: string; until: number; delay: number; isTrusted: boolean } | undefined): void {
    this.#known = NONE;
    this.#isPartial = false;
    this.isPresented = true;
    this.recording = this.rehearsal = this.end = undefined;
    if (scenario?.json.includes('"say"') !== true) return;
    const { core, json, until, delay, isTrusted } = scenario;
    const engine = core.play(json);
    if (isTrusted) engine.seek(until);
    else engine.advance(until || USUAL_END, PATIENCE);
    const [told, end] = [toldBy(engine), engine.now()];
    this.end = hashAt(engine);
    this.#isPartial = until === 0 || end < until;
    if (!this.#isPartial) this.recording = engine.export();
    if (!isTrusted) {
      const [next, due] = engine.nextStep();
      const isLost = (until || USUAL_END) <= end && (0 < until || due === undefined);
      const [expectations, troubles] = [engine.expectations(), engine.troubles()];
      this.rehearsal = { untaken: isLost ? next : undefined, expectations, troubles, missing: engine.missingThings() };
    }
    let before = 0;
    this.#known = told.map((caption, index) => {
      const { wait } = JSON.parse(caption.show ?? '{}') as { readonly wait?: number };
      const latest = (told.find(({ tick }) => caption.tick < tick)?.tick ?? end + 1) - 1;
      const within = (ticks: number): number => Math.min(latest, caption.tick + ticks);
      const tick =
        wait !== undefined || SPREAD_MAX <= index ? within(wait ?? 0) : spreadAt(engine, caption.tick, within(delay));
      before = Math.max(before, tick);
      return { ...caption, tick: before, logs: index < SPREAD_MAX ? logsAt(engine, before) : undefined };
    });
    engine.free();
  }

  /** Also those to come. None once the reader has acted, because they tell another run. */
  get list(): readonly Caption[] {
    const { engine, touched } = this.#run;
    if (touched) return NONE;
    const told = this.#isPartial && engine !== undefined ? toldBy(engine) : NONE;
    if (this.#known.length < told.length) this.#known = [...this.#known, ...told.slice(this.#known.length)];
    return this.#known;
  }

  /** The place of the current caption in the list; -1 before the first. */
  get index(): number {
    if (this.#isAtChosen || this.goal !== undefined) return this.#chosen.index;
    // Of several captions at this tick, the first comes first.
    const [{ list }, { now }] = [this, this.#run.view];
    const past = list.filter(({ tick }) => tick < now).length;
    return list[past]?.tick === now ? past : past - 1;
  }

  /** Whether the reader went to a caption, and time has not moved since. */
  get isChosen(): boolean {
    return this.#isAtChosen && !this.#chosen.isUnread;
  }

  get #isAtChosen(): boolean {
    const { index, jump } = this.#chosen;
    return jump === this.#run.jumps && this.list[index]?.tick === this.#run.view.now;
  }

  /** Whether there is a caption in each direction. */
  get ways(): { readonly back: boolean; readonly next: boolean } {
    return { back: 0 < this.index, next: this.index + 1 < this.list.length };
  }

  /** The tick of the caption to which the run is playing after Next, if it is. */
  get goal(): number | undefined {
    const { index, jump, isOnItsWay } = this.#chosen;
    return isOnItsWay && jump === this.#run.jumps && this.#run.playback.playing ? this.list[index]?.tick : undefined;
  }

  textOf(index: number): string {
    return textIn(this.list[index]?.say ?? new Map(), this.#run.language);
  }

  /** Goes to a caption, and pauses. Returns false if there is no such caption. */
  go(index: number): boolean {
    const tick = this.list[index]?.tick;
    if (tick === undefined) return false;
    this.#run.playback.pause();
    this.#run.travel.jumpTo(tick);
    this.#chosen = { index, jump: this.#run.jumps };
    return true;
  }

  /** Goes to the next or the previous caption. If it `plays` there, a second call jumps instead. */
  step(way: 1 | -1, plays = false): void {
    const index = this.index + way;
    if (plays && way === 1 && this.goal === undefined && this.#run.view.now < (this.list[index]?.tick ?? 0)) {
      this.#chosen = { index, jump: this.#run.jumps, isOnItsWay: true };
      this.#run.playback.play();
    } else this.go(Math.max(0, Math.min(this.list.length - 1, index)));
  }

  /** While the run plays: shows the next caption of this tick. Returns false if there is none. */
  turn(): boolean {
    const index = this.index + 1;
    if (this.list[index]?.tick !== this.#run.view.now) return false;
    this.#chosen = { index, jump: this.#run.jumps, isUnread: true };
    return true;
  }

  /** Forgets the goal of Next when the reader pauses on the way. */
  forgetGoal(): void {
    this.#chosen.isOnItsWay = false;
  }
}

function logsAt(engine: Engine, tick: number): LogsView {
  engine.seek(tick);
  const last = Math.max(0, ...engine.view().servers.map(({ lastIndex }) => lastIndex));
  return engine.logs(Math.max(1, last - INDEXES + 1), Math.max(1, last));
}

function toldBy(engine: EngineReader): readonly Caption[] {
  const told = engine.told().filter(({ say }) => 0 < say.size);
  return told.map(({ tick, say, show }) => ({
    tick,
    say,
    show: show ?? undefined,
    part: /^\([a-z]\)/.exec(textIn(say, 'en'))?.[0],
  }));
}

/** The first sentence of a text, and the others. The full stops of "Fig. 8" and "diss. §6.4" end no sentence. */
export function firstSentence(text: string): readonly [first: string, rest: string] {
  const [first = text] = /^.*?(?:[.!?](?=\s+[A-Z(])|[。！？](?![”’）」]))/s.exec(text) ?? [];
  return [first, text.slice(first.length).trim()];
}
