/** The narration of a scenario. Pure. */
import type { Core, Engine } from '../engine/engine.ts';
import { parseLanguage, type Language } from '../i18n/language.ts';
import { SPEED_DEFAULT, SPEED_MIN } from './playback.ts';
import type { Expectation } from '../narration/condition-text.ts';

/** One text in several languages. */
export type Texts = ReadonlyMap<string, string>;

export interface Story {
  readonly id: string;
  readonly title: Texts;
  readonly caption: Texts;
  readonly source: string;
  readonly until: number | undefined;
  readonly bugs: readonly string[];
  /** A speed at which its messages can be followed, in virtual ms per real ms. */
  readonly pace: number;
  /** The scenario's expectations, as in the file. */
  readonly expect: readonly Expectation[];
}

/** The current scenario's narration; undefined if the run has no scenario. */
export function storyOf(engine: Engine): Story | undefined {
  const told = engine.scenario();
  const script = engine.script();
  if (told === undefined || script === undefined) return undefined;
  const { expect = [], network } = JSON.parse(script) as {
    readonly expect?: readonly Expectation[];
    readonly network?: { readonly delay?: readonly [number, number] };
  };
  return { ...told, until: told.until, expect, pace: paceFor(network?.delay) };
}

/** A part of a figure. Its first sentence begins with its name, a letter in brackets such as `(a)`. */
export interface FigurePart {
  readonly name: string;
  /** The ticks of its first and of its last sentence. */
  readonly tick: number;
  readonly last: number;
  /** The ticks of all its sentences. */
  readonly sentences: readonly number[];
}

/** The parts that have been told so far. */
export function figureParts(engine: Engine): readonly FigurePart[] {
  const parts: FigurePart[] = [];
  for (const { tick, say } of engine.told().filter((each) => 0 < each.say.size)) {
    const name = /^\([a-z]\)/.exec(textIn(say, 'en'))?.[0];
    const part = name === undefined ? parts.pop() : { name, tick, sentences: [] };
    if (part !== undefined) parts.push({ ...part, last: tick, sentences: [...part.sentences, tick] });
  }
  return parts;
}

/** All parts of a scenario. Their ticks depend on the run, so it is played once in advance. */
export function rehearse(core: Core, json: string, until: number): readonly FigurePart[] {
  if (!json.includes('"(a)')) return [];
  const engine = core.play(json);
  engine.seek(until);
  const parts = figureParts(engine);
  engine.free();
  return parts;
}

/** The duration of a message in a scenario, in real ms. */
const FLIGHT = 300;

function paceFor(delay: readonly [number, number] | undefined): number {
  if (delay === undefined) return SPEED_DEFAULT;
  const pace = (delay[0] + delay[1]) / 2 / FLIGHT;
  return Number(Math.max(SPEED_MIN, Math.min(1, pace)).toPrecision(2));
}

/** A text in the reader's language, or in English, or in any language. */
export function textIn(texts: Texts, language: Language): string {
  const told = (wanted: Language): string | undefined =>
    texts.get(wanted) ?? [...texts].find(([tag]) => parseLanguage(tag) === wanted)?.[1];
  return told(language) ?? told('en') ?? [...texts.values()][0] ?? '';
}

/** A scenario file with another seed. */
export function withSeed(json: string, seed: string): string {
  const file = JSON.parse(json) as Record<string, unknown>;
  return JSON.stringify({ ...file, seed });
}
