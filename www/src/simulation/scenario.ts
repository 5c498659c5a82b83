/** The narration of a scenario. Pure. */
import type { Core, EngineReader } from '../engine/engine.ts';
import { parseLanguage, type Language } from '../i18n/language.ts';
import { SPEED_DEFAULT, SPEED_MIN } from '../run/playback.ts';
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
  /** The mean delay of a message, in virtual ms. */
  readonly delay?: number;
  /** The logs that it begins with, as in the file. */
  readonly logs?: Readonly<Record<string, { readonly entries: readonly unknown[] }>> | undefined;
  /** The servers' own names, if they have such. */
  readonly names?: readonly string[] | undefined;
  readonly firstIndex?: number | undefined;
  /** The scenario's expectations, as in the file. */
  readonly expect: readonly Expectation[];
}

/** Whether a scenario shows that a state can be reached: it expects only how it ends, and no violation. */
export function isProof({ expect }: Story): boolean {
  return expect.length > 0 && expect.every(({ end }) => typeof end === 'object' && end !== null && !('violation' in end));
}

/** The current scenario's narration; undefined if the run has no scenario, as with a file that is only a setup and no draft. */
export function storyOf(engine: EngineReader, isDraft = false): Story | undefined {
  const told = engine.scenario();
  const script = engine.script();
  if (told === undefined || script === undefined) return undefined;
  if (!isDraft && isBare(script) && !script.includes('"logs":')) return undefined;
  const { expect = [], network, logs, names, first_index: firstIndex } = JSON.parse(script) as {
    readonly expect?: readonly Expectation[];
    readonly logs?: Story['logs'];
    readonly names?: readonly string[];
    readonly first_index?: number;
    readonly network?: { readonly delay?: readonly [number, number] };
  };
  const delay = network?.delay && (network.delay[0] + network.delay[1]) / 2;
  return { ...told, until: told.until, expect, logs, names, firstIndex, pace: paceFor(delay), delay: delay ?? USUAL_DELAY };
}

/** The core's mean delay of a message, if a file names none. */
export const USUAL_DELAY = 14;
/** The duration of a message in a scenario, in real ms. */
const FLIGHT = 300;

function paceFor(delay: number | undefined): number {
  if (delay === undefined) return SPEED_DEFAULT;
  return Number(Math.max(SPEED_MIN, Math.min(1, delay / FLIGHT)).toPrecision(2));
}

/** A text in the reader's language, or in English, or in any language. */
export function textIn(texts: Texts, language: Language): string {
  const told = (wanted: Language): string | undefined =>
    texts.get(wanted) ?? [...texts].find(([tag]) => parseLanguage(tag) === wanted)?.[1];
  return told(language) ?? told('en') ?? [...texts.values()][0] ?? '';
}

/** A file without `until` is played in advance up to this tick, as `kvraft-lab run` plays it. */
export const USUAL_END = 60_000;

/** The fields of a scenario file that are not its setup, besides `until`. */
const TEXTS = ['id', 'title', 'caption', 'source'];
const SCRIPT = ['steps', 'rules', 'expect'];

/** How a file that the core has written begins. */
export function setupOf(json: string): string {
  const fields = Object.entries(JSON.parse(json) as object);
  return JSON.stringify(Object.fromEntries(fields.filter(([key]) => ![...TEXTS, ...SCRIPT, 'until'].includes(key))));
}

export const isBare = (json: string): boolean => json === setupOf(json);

/** Whether such a file does something by itself. */
export function hasScript(json: string): boolean {
  const file = JSON.parse(json) as object;
  return SCRIPT.some((key) => key in file);
}

/** Whether such a file has only a setup, and actions at fixed times. */
export function isRecording(json: string): boolean {
  const { steps = [], ...file } = JSON.parse(json) as { readonly steps?: readonly object[] };
  const isTimed = (step: object): boolean => 'at' in step && Object.keys(step).every((key) => /^(at|after|do)$/.test(key));
  return ![...TEXTS, ...SCRIPT].some((key) => key in file) && steps.every(isTimed);
}

/** The words of all actions in such a file. Its keys are among them. */
export function wordsOfActions(json = '{}'): ReadonlySet<string> {
  const lines: string[] = [];
  JSON.parse(json, (key, value: string | string[]) => (key === 'do' ? lines.push(...[value].flat()) : value));
  const words = lines.join(' ').match(/"(?:[^"\\]|\\.)*"|[^\s;]+/g) ?? [];
  return new Set(words.map((word) => word.replace(/^"(.*)"$/, '$1').replace(/\\(["\\])/g, '$1')));
}

/** A scenario with each action at a fixed time; undefined if it has no end. */
export function playedRecording(core: Core, json: string): string | undefined {
  const engine = core.play(json);
  const until = engine.scenario()?.until;
  if (until) engine.seek(until);
  const recording = until ? engine.export() : undefined;
  engine.free();
  return recording;
}

/** A scenario file with another seed, and with this revision for servers and Clerks if one is given. */
export function withSeed(json: string, seed: string, revision?: number): string {
  const file = JSON.parse(json) as { readonly clerk?: object };
  if (revision === undefined) return JSON.stringify({ ...file, seed });
  return JSON.stringify({ ...file, seed, revision, clerk: file.clerk && { ...file.clerk, revision: undefined } });
}

/** A scenario file whose steps say nothing, with `caption` as its description. */
export function withoutCaptions(json: string, caption: string): string {
  const file = JSON.parse(json, (key, value: unknown) => (key === 'say' || key === 'show' ? undefined : value)) as object;
  return JSON.stringify({ ...file, caption, source: undefined });
}

/** A recording with only its actions. Those of one moment become one step, which is shorter in a link. */
export function withoutTexts(json: string): string {
  type Step = { at?: number; after?: number; do?: string | string[] };
  const { title: _title, caption: _caption, source: _source, steps = [], ...setup } = JSON.parse(json) as Record<string, unknown> & { steps?: Step[] };
  const joined: { at: unknown; after: unknown; do: string | string[] }[] = [];
  for (const { at, after, do: lines } of steps) {
    if (lines === undefined) continue;
    const last = joined.at(-1);
    if (last !== undefined && last.at === at && last.after === after) last.do = [last.do, lines].flat();
    else joined.push({ at, after, do: lines });
  }
  return JSON.stringify({ ...setup, steps: joined });
}
