/** Recognises what the reader has dropped, pasted or chosen. Fetched for the first such thing. */
import { isJson, readAttributes, wantedBy, type FigureOptions } from '../embed/attributes.ts';
import { readBlock } from '../embed/block-text.ts';
import { readSource } from '../embed/scenario-source.ts';
import { loadAnswers } from '../engine/answers.ts';
import { MIB_MAX, unpacked } from '../engine/unpack.ts';
import { keepDropped } from '../lessons/own-files.ts';
import { historyText } from '../plain/answer-texts.ts';
import type { GuideName } from '../simulation/origin.ts';
import { fetchScenario } from '../simulation/scenario-files.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { placeIn, readSharedUrl } from '../simulation/url-options.ts';
import type { Wanted } from '../simulation/wanted-run.ts';
import { isLossy, lossyText, notText, withLineFeeds } from '../engine/file-text.ts';

export type Brought =
  | { readonly kind: 'history' | 'evidence'; readonly file: Blob }
  | { readonly kind: 'guide'; readonly guide: GuideName; readonly step?: number | undefined }
  | { readonly kind: 'run'; readonly wanted: Wanted };

/** A short text with the beginning of a bar, or of a row such as `P1: W(x)a`, before any JSON may be a typed history. */
const BARS = /^[^{]*?([|[│├｜][-─━—–－]|[:：]\s*[WRwr]\()/;
const TYPED_MAX = 65_536;
const SIZE = { servers: 5, clients: 2 };

/** Throws a `LabError`. */
export async function readBrought(run: SimulatedRun, brought: string | Blob, name: string): Promise<Brought> {
  const file = typeof brought === 'string' ? new Blob([brought]) : await unpacked(brought);
  // A string cannot hold every file. Only a record of a run is that large, and its reader names the limit.
  if (MIB_MAX << 20 < file.size) return { kind: 'evidence', file };
  const whole = await plainText(file);
  if (await isLossy(whole, file)) return { kind: kindOfLog(run, whole), file };
  const head = withLineFeeds(whole.slice(0, TYPED_MAX));
  // JSON may quote a tag.
  const figure =
    /^\s*[{[]/.test(head) || !/<kvraft-lab\b|```kvraft\b/.test(head)
      ? undefined
      : await figureIn(run, withLineFeeds(whole));
  if (figure !== undefined) return figure;
  const slide = (await isTypedHistory(whole)) ? await historySlide(head, name) : undefined;
  const { kind, text, at } = run.open.core.recognize(slide ?? whole);
  if (kind === 'history' || kind === 'evidence') return { kind, file };
  if (kind === 'lesson' || kind === 'challenge')
    return { kind: 'guide', guide: await dropped(run, kind, withLineFeeds(text)) };
  if (kind === 'story') return { kind: 'run', wanted: { ...SIZE, story: text, opensAtEnd: true } };
  if (kind === 'scenario') return { kind: 'run', wanted: { ...SIZE, file: text, opensAtEnd: true } };
  const { options, fragment } = readSharedUrl(head);
  const { seed, revision, challenge } = options;
  const source =
    kind === 'link'
      ? { link: text, challenge }
      : { file: await fetchScenario(text), id: text, seed, revision, fragment };
  return { kind: 'run', wanted: { ...SIZE, ...source, place: placeIn({ ...options, at }) } };
}

/** The kind of a file, such as `history`; empty if it has no known kind. */
export async function kindOf(run: SimulatedRun, file: Blob): Promise<string> {
  try {
    const text = await plainText(file);
    return (await isTypedHistory(text)) ? 'history' : run.open.core.recognize(text).kind;
  } catch {
    return '';
  }
}

/** The page's core knows neither colour codes nor typed bars. The answers are fetched only for a text that may have them. */
async function plainText(file: Blob): Promise<string> {
  const text = await lossyText(file);
  return text.includes('\u001b') ? (await loadAnswers()).withoutColours(text) : text;
}

async function isTypedHistory(text: string): Promise<boolean> {
  return text.length <= TYPED_MAX && BARS.test(text) && (await loadAnswers()).isTypedHistory(withLineFeeds(text));
}

/** A lesson is known by its title, and a challenge by its id. So a copy with another file name is the same one. */
async function dropped(run: SimulatedRun, place: GuideName['place'], text: string): Promise<GuideName> {
  if (place === 'lesson') return { place, id: keepDropped(place, /^# +(.*\S)/m.exec(text)?.[1] ?? '', text) };
  const { readChallenge } = await import('../lessons/challenge-session.ts');
  const challenge = await readChallenge(run.open.core, text);
  const { id } = challenge.view();
  challenge.free();
  return { place, id: keepDropped(place, id, text) };
}

/** Programs print any bytes into their logs. All other files must be valid. */
function kindOfLog(run: SimulatedRun, text: string): 'history' | 'evidence' {
  try {
    const { kind } = run.open.core.recognize(text);
    if (kind === 'history' || kind === 'evidence') return kind;
  } catch {
    // The invalid bytes may be the reason.
  }
  throw notText();
}

/** The run of the first tag or block in a text, as Share writes them. Undefined for a figure that needs another file. */
async function figureIn(run: SimulatedRun, text: string): Promise<Brought | undefined> {
  const options = optionsIn(text);
  if (options === undefined || options.isTyped) return undefined;
  const { source, seed, lesson, slide: step } = options;
  if (lesson !== undefined) return { kind: 'guide', guide: { place: 'lesson', id: lesson }, step };
  if (source.kind === 'challenge') {
    const { text: id } = source;
    return { kind: 'guide', guide: isJson(id) ? await dropped(run, 'challenge', id) : { place: 'challenge', id } };
  }
  if (source.kind === 'url' || (source.kind === 'own' && seed === undefined)) return undefined;
  return { kind: 'run', wanted: wantedBy(options, await readSource(source)) };
}

function optionsIn(text: string): FigureOptions | undefined {
  const [, block] = /```kvraft[^\n]*\n(.*?)\n\s*```/s.exec(text) ?? [];
  const start = text.search(/<kvraft-lab\b/);
  if (block !== undefined && (start < 0 || text.indexOf('```kvraft') < start)) {
    const lines = readBlock(block);
    return readAttributes((name) => lines.attributes.get(name) ?? null, undefined, undefined, undefined, lines).options;
  }
  const tag = text.slice(start, text.indexOf('</kvraft-lab>', start) + 1 || undefined);
  const element = new DOMParser().parseFromString(tag, 'text/html').querySelector('kvraft-lab');
  return element === null ? undefined : readAttributes((name) => element.getAttribute(name)).options;
}

/** A scenario file with a history that was typed as bars, and its verdict. */
async function historySlide(history: string, title: string): Promise<string> {
  const answer = (await loadAnswers()).judgeHistory(history);
  const sentences = (['en', 'zh-CN'] as const).map((language) => {
    const { verdict, details, premises } = historyText(answer, language);
    return [language, [verdict, ...details, ...premises].join(' ')] as const;
  });
  const step = { at: 0, say: Object.fromEntries(sentences), show: { history, violations: true, wait: 0 } };
  return JSON.stringify({ format: 1, title, clients: 0, steps: [step], until: 0 });
}
