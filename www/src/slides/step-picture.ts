/** The picture of a step: its panels, its subject and its labels. They come from its file, or from its words. Pure. */
import type { Language } from '../i18n/language.ts';
import { namesIn, type Pictured } from '../panels/names.ts';
import { panelNamed, type StepPanelName } from '../screen/panels.ts';
import { firstSentence, type Caption } from '../simulation/captions.ts';
import { textIn } from '../simulation/scenario.ts';
import type { Named } from '../ui/view-events.ts';

/** `majority` is the cluster with its count of votes or copies. `terms` is the logs with only the term in each cell. */
export type StepPanel = StepPanelName | 'majority' | 'terms';

export interface Label {
  readonly on: Named;
  readonly text: string;
}

export interface StepPicture {
  /** The panels that the step itself names. */
  readonly panels: readonly StepPanel[];
  readonly subject: readonly Named[];
  readonly labels: readonly Label[];
  /** Whether the logs show the leader's nextIndex and matchIndex. */
  readonly hasPeers: boolean;
  /** A question about given logs does not show its answer. */
  readonly hidesViolations?: true;
  /** It takes the place of the panels. */
  readonly history?: StepHistory;
}

export interface StepHistory {
  readonly text: string;
  /** A history is a question, unless its step sets `violations`. */
  readonly hasAnswer: boolean;
}

/** What stays the same through a scenario. */
export interface Stage {
  readonly panels: readonly StepPanel[];
  /** The labels of each step that has any. */
  readonly labels: readonly (readonly Label[])[];
  /** Whether any step has a history. */
  readonly hasHistory?: true;
}

/** One text, or one for each language. */
export type Words = string | Record<string, string>;

export function wordsIn(words: Words | undefined, language: Language): string {
  return typeof words === 'string' ? words : textIn(new Map(Object.entries(words ?? {})), language);
}

/** The field `show` of a step. The core has checked it. */
export interface Show {
  readonly wait?: number;
  readonly violations?: boolean | undefined;
  readonly history?: string;
  readonly decisive?: boolean;
  readonly panel?: string | readonly string[];
  readonly subject?: string | readonly string[];
  readonly labels?: readonly { readonly on: string; readonly say: Words }[];
}

const ABOUT_LOGS = /\b(logs?|entry|entries|index|indexes|no-op|snapshots?|\w+Index)\b|日志|条目|索引|快照/i;
const ABOUT_NETWORK =
  /\b(C\d+|clients?|Clerks?|messages?|heartbeats?|votes?|partition|network|link|cut)\b|客户端|消息|心跳|投票|分区|网络/i;
/** The most entries that one name means. */
const ENTRIES_MAX = 100;

/** The stage has the panels of all steps. */
export function stageOf(captions: readonly Caption[], language: Language): Stage {
  const given = captions.map((caption) => givenIn(caption, language));
  return {
    panels: [...new Set(captions.flatMap(panelsFor))],
    labels: given.map(({ labels }) => labels).filter(({ length }) => length > 0),
    ...(given.some(({ history }) => history !== undefined) && { hasHistory: true }),
  };
}

/** A subject that the file leaves out comes from the text: entry 3 for "S2 has entry 3", and both for "C1 asks S2". */
export function pictureOf(caption: Caption, language: Language, pictured: Pictured): StepPicture {
  const text = textIn(caption.say, 'en');
  const { panels, labels, violations, history, subject = subjectIn(text, pictured) } = givenIn(caption, language);
  const hasPeers = /nextIndex|matchIndex/.test([text, ...labels.map((label) => label.text)].join());
  const picture = { panels, subject, labels, hasPeers };
  if (history !== undefined) return { ...picture, history: { text: history, hasAnswer: violations === true } };
  return violations === false ? { ...picture, hidesViolations: true } : picture;
}

interface Given {
  readonly panels: StepPanel[];
  readonly labels: Label[];
  readonly subject: Named[] | undefined;
  readonly violations: boolean | undefined;
  readonly history: string | undefined;
}

function givenIn({ show }: Caption, language: Language): Given {
  const {
    panel = [],
    labels = [],
    violations,
    history,
    subject = labels[0] && labels.map(({ on }) => on),
  } = JSON.parse(show ?? '{}') as Show;
  return {
    violations,
    history,
    panels: [panel].flat().map(panelNamed) as StepPanel[],
    subject: subject === undefined ? undefined : [subject].flat().map(namedBy),
    labels: labels.map(({ on, say }) => ({
      on: namedBy(on),
      text: wordsIn(say, language),
    })),
  };
}

/** The thing that a name such as `S1`, `C2`, `S1:2` or `S1:2-4` means. */
export function namedBy(name: string): Named {
  const [party = 0, from, to = from] = (name.match(/\d+/g) ?? []).map(Number);
  if (from === undefined || to === undefined) return { servers: [/^c/i.test(name) ? -party : party] };
  const length = Math.min(ENTRIES_MAX, to - from + 1);
  return { servers: [party], indexes: Array.from({ length }, (_, i) => from + i) };
}

/** The clients that a text names. */
export function clientsIn(text: string): readonly Named[] {
  return (text.match(/\bC\d+\b/g) ?? []).map(namedBy);
}

/** The entries that a text names; without any, its servers and clients. Of too many servers, only its first sentence counts. */
function subjectIn(text: string, pictured: Pictured): readonly Named[] {
  const names = namesIn(text, pictured).map(({ named }) => named);
  const entries = names.filter(({ indexes }) => indexes !== undefined);
  const named = entries.length > 0 ? entries : names.filter(({ term }) => term === undefined);
  // A client's call is about the servers, too, so a client alone dims nothing.
  const servers = new Set(named.flatMap((each) => each.servers));
  if (entries.length === 0 && servers.size === pictured.servers.length) return [];
  const [point, more] = firstSentence(text);
  const isMost = entries.length === 0 && Math.max(2, pictured.servers.length / 2) < servers.size;
  if (isMost && more !== '') return subjectIn(point, pictured);
  return named.length === 0 ? [] : [...named, ...clientsIn(text)];
}

/** The panels that a step names, or else those that its words and subject call for. */
function panelsFor(caption: Caption): readonly StepPanel[] {
  const [text, { panels, history, subject = [] }] = [textIn(caption.say, 'en'), givenIn(caption, 'en')];
  if (history !== undefined) return [];
  if (panels.length > 0) return panels;
  if (!ABOUT_LOGS.test(text) && subject.every(({ indexes }) => indexes === undefined)) return ['ring'];
  return ABOUT_NETWORK.test(text) ? ['ring', 'log'] : ['log'];
}
