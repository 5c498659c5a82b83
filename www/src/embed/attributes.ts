/** Reads the attributes of `<kvraft-lab>`. An invalid value is reported and replaced by the default. Pure. */
import { SETTING_NAMES, type Settings } from '../engine/settings.ts';
import { FIGURE_PANELS, panelNamed } from '../screen/panels.ts';
import { parseFollow, type FollowWish } from '../simulation/follow-place.ts';
import { parseSeed, parseSpeed } from '../player/numbers.ts';
import type { Language } from '../i18n/language.ts';
import { parseName, parseRevision, parseServers, parseSlide, parseTest, parseTheme, parseTick, readOptions, readSharedUrl, type PageOptions } from '../simulation/url-options.ts';
import type { Wanted } from '../simulation/wanted-run.ts';
import type { KvraftControls, KvraftQuestion, KvraftTheme, KvraftView } from './api.ts';
import { say, type EmbedKey } from './failure-texts.ts';
import { isStory } from './story-lines.ts';

export const VIEWS: readonly KvraftView[] = FIGURE_PANELS;
const CONTROLS: readonly KvraftControls[] = ['full', 'playback', 'none'];
const ABOUT_LOGS: readonly KvraftQuestion[] = ['arise', 'fates', 'election'];
const ABOUT_HISTORY: readonly KvraftQuestion[] = ['linearizable'];

/** The source of a run. */
export type Source =
  | { readonly kind: 'own' }
  | { readonly kind: 'name'; readonly name: string; readonly fragment?: string }
  | { readonly kind: 'test'; readonly test: string; readonly settings: PageOptions['settings']; readonly fragment: string | undefined }
  | { readonly kind: 'url'; readonly url: string }
  | { readonly kind: 'link'; readonly link: string }
  | { readonly kind: 'story'; readonly text: string }
  /** Its name, its URL or its JSON. */
  | { readonly kind: 'challenge'; readonly text: string }
  | { readonly kind: 'inline'; readonly json: string };

export interface FigureOptions {
  readonly source: Source;
  /** The name or the URL of a lesson, which takes the place of all else. */
  readonly lesson: string | undefined;
  /** The table of the lab's tests, which takes the place of the source. It checks these values itself. */
  readonly tests: { readonly tests: string; readonly bugs: string } | undefined;
  /** The bug that is shown beside the correct run, which takes the place of the source. */
  readonly beside: string | undefined;
  /** A typed history, which takes the place of the source. */
  readonly history: string | undefined;
  /** Whether Markdown may have removed the indentation of the history's rows. */
  readonly mayLackIndentation: boolean;
  /** Whether the figure comes from typed logs or a typed history. */
  readonly isTyped: boolean;
  /** The ground of a plain figure; undefined for a figure with a run. */
  readonly plain: 'white' | 'transparent' | undefined;
  readonly ask: readonly KvraftQuestion[];
  readonly seed: string | undefined;
  readonly revision: number | undefined;
  readonly servers: number;
  /** Whether the attribute states that number. */
  readonly hasServers: boolean;
  readonly clients: number;
  /** As in the page's URL. The core checks their values. */
  readonly settings: Settings;
  /** At least one view, without repetitions. */
  readonly view: readonly KvraftView[];
  /** Whether the attribute names the views. Otherwise a scenario chooses its own. */
  readonly hasView: boolean;
  /** The key that the servers show at first. */
  readonly watch: string | undefined;
  readonly follow: FollowWish | undefined;
  readonly controls: KvraftControls;
  /** Whether the attribute asks for all controls. Otherwise a figure with steps shows them after Experiment. */
  readonly hasAllControls: boolean;
  /** Whether it is known before the run that the figure has steps. */
  readonly hasSteps: boolean;
  readonly autoplay: boolean;
  readonly speed: number | undefined;
  readonly at: number | undefined;
  /** The number of the scenario's caption, or of the lesson's step, at which it opens; from 1. */
  readonly slide: number | undefined;
  readonly until: number | undefined;
  readonly theme: KvraftTheme;
  /** A CSS length; undefined means that the height depends on the views. */
  readonly height: string | undefined;
  readonly loading: 'lazy' | 'eager';
  readonly session: string;
}

/** The element's own attributes. Each is also a property, but for `step`. */
export const PROPERTIES = [
  'scenario',
  'story',
  'logs',
  'history',
  'lesson',
  'challenge',
  'beside',
  'test',
  'tests',
  'bugs',
  'plain',
  'ask',
  'seed',
  'revision',
  'servers',
  'clients',
  'preset',
  'view',
  'watch',
  'follow',
  'controls',
  'autoplay',
  'speed',
  'at',
  'slide',
  'step',
  'until',
  'lang',
  'theme',
  'height',
  'loading',
  'session',
  'page',
] as const;
export type AttributeName = (typeof PROPERTIES)[number];
/** With the settings of the page's URL, such as `network.loss`. */
export const ATTRIBUTES: readonly string[] = [...new Set([...PROPERTIES, ...SETTING_NAMES])];

/** Changing one of these attributes starts another run. */
export const RUN_ATTRIBUTES: readonly string[] = ['scenario', 'story', 'logs', 'history', 'lesson', 'challenge', 'beside', 'test', 'tests', 'plain', 'ask', 'seed', 'revision', 'servers', 'clients', 'session', ...SETTING_NAMES];
/** Those that a story can also have as its own lines. */
const OF_STORY = ['logs', 'seed', 'revision', 'servers', 'clients', ...SETTING_NAMES];

const OF_ALL = ['lang', 'theme', 'height', 'loading', 'page'];
/** The attributes that have an effect on these kinds of figures. */
const USED = {
  lesson: [...OF_ALL, 'lesson', 'step', 'slide', 'seed', 'session'],
  tests: [...OF_ALL, 'tests', 'bugs', 'seed'],
  beside: [...OF_ALL, 'beside', 'at', 'step', 'slide', 'controls'],
  challenge: [...OF_ALL, 'challenge', 'view', 'watch', 'speed', 'autoplay', 'session'],
  plain: [...OF_ALL, 'scenario', 'logs', 'history', 'plain', 'ask', 'servers', 'seed', 'revision'],
};

export type FigureKind = 'lesson' | 'tests' | 'beside' | 'plain' | 'run';

export function kindOf(options: FigureOptions): FigureKind {
  return (['lesson', 'tests', 'beside', 'plain'] as const).find((kind) => options[kind] !== undefined) ?? 'run';
}

export const isJson = (text: string): boolean => /^\s*\{/.test(text);

function hasEffect(name: string, options: FigureOptions): boolean {
  const [kind, { source, isTyped }] = [kindOf(options), options];
  if (kind !== 'run') return USED[kind].includes(name);
  // A block's JSON arrives as its scenario.
  if (source.kind === 'challenge') return USED.challenge.includes(name) || (name === 'scenario' && isJson(source.text));
  if (source.kind === 'test' && name === 'bugs') return true;
  if (isTyped || source.kind === 'own' || source.kind === 'story') return true;
  const hasOwnSettings = source.kind === 'link' || source.kind === 'test';
  return !['servers', 'clients', ...(hasOwnSettings ? SETTING_NAMES : [])].includes(name);
}

/** An invalid attribute, or a line of a block that has no effect. `expected` is a text of the element's catalog. */
export interface Problem {
  readonly name?: string;
  readonly value: string;
  readonly expected: Extract<EmbedKey, `expected.${string}` | 'unused'>;
  /** Its line in a block, from 1. */
  readonly line?: number | undefined;
  /** The attribute that such a line may mean. */
  readonly perhaps?: string | undefined;
}

/** What a figure knows of the fenced block from which it was made. */
export interface BlockLines {
  readonly text: string;
  /** The line of each attribute, from 1. */
  readonly lines: ReadonlyMap<string, number>;
  readonly problems: readonly Problem[];
}

/**
 * Reads the attributes through `get`. `inline` is a scenario in the element's content; `isLength` checks whether the
 * browser accepts a height. `text` is preformatted content, which may be a history.
 */
export function readAttributes(
  get: (name: string) => string | null,
  inline?: string,
  isLength: (text: string) => boolean = () => true,
  text?: string,
  block?: BlockLines,
): { readonly options: FigureOptions; readonly problems: readonly Problem[] } {
  const problems: Problem[] = [...(block?.problems ?? [])];
  const read = <T>(name: AttributeName, fallback: T, parse: (text: string) => T | undefined): T => {
    const written = get(name)?.trim() ?? '';
    if (written === '') return fallback;
    const value = parse(written);
    if (value !== undefined) return value;
    problems.push({ name, value: written, expected: `expected.${name}`, line: block?.lines.get(name) });
    return fallback;
  };
  const view = read('view', DEFAULT_VIEW, parseView);
  const isGiven = (name: string): boolean => Boolean(get(name)?.trim());
  const query = new URLSearchParams(['clients', ...SETTING_NAMES].filter(isGiven).map((name) => [name, get(name)?.trim() ?? '']));
  const run = readOptions(query.toString());
  for (const { name, value } of run.problems) {
    problems.push({ name, value, expected: name === 'preset' ? 'expected.preset' : 'expected.clients', line: block?.lines.get(name) });
  }
  const hasCalls = ['clients', 'follow'].some(isGiven) || view.views.includes('form') || view.views.includes('console');
  const clients = hasCalls ? run.options.clients : 0;
  // The empty lines at the start of a block's text keep the numbers of its lines.
  const given = read('logs', '', (logs) => JSON.stringify({ format: 1, clients, logs: block ? get('logs') : logs }));
  const json = inline ?? (block && /^\s*\{.*/s.exec(get('scenario') ?? '')?.[0]);
  const story = storyIn(text, get, block);
  const other: Source = story === undefined ? sourceOf(get('scenario') || given) : { kind: 'story', text: story };
  const challenge = challengeIn(get('challenge'), json);
  const test = read('test', undefined as string | undefined, parseTest);
  const source: Source = challenge
    ? { kind: 'challenge', text: challenge }
    : test
      ? { kind: 'test', test, settings: run.options.settings, fragment: undefined }
      : json === undefined
        ? other
        : { kind: 'inline', json };
  const beside = get('beside')?.trim() || undefined;
  const lesson = get('lesson')?.trim() || undefined;
  const tests = lesson === undefined ? get('tests') : null;
  const servers = read('servers', undefined as number | undefined, parseServers);
  const shared = sharedOptions(source, get('scenario') ?? '');
  const follow = read('follow', shared.follow, parseFollow);
  // A followed request needs the room of an open row.
  const asked = view.views === DEFAULT_VIEW.views ? [] : view.views;
  const usual = challenge && asked.length === 0 ? CHALLENGE_VIEW : view.views;
  const views = follow === undefined || challenge ? usual : [...new Set([...asked, 'server' as const])];
  const history = get('history') || (source.kind === 'own' ? historyIn(text, get) : undefined);
  const isPlain = history !== undefined || Boolean(get('ask')?.trim()) || ![null, 'false'].includes(get('plain'));
  const ground = read('plain', 'true', wordOf(['true', 'false', 'plain', 'white', 'transparent']));
  const options: FigureOptions = {
    source,
    lesson,
    tests: tests === null ? undefined : { tests, bugs: get('bugs') ?? '' },
    beside,
    history,
    mayLackIndentation: !get('history') && isFlush(history ?? ''),
    isTyped: history !== undefined || (source.kind === 'inline' && source.json === given),
    plain: isPlain && !lesson && tests === null && !beside && !challenge ? (ground === 'transparent' ? ground : 'white') : undefined,
    ask: read('ask', [], listOf(history === undefined ? ABOUT_LOGS : ABOUT_HISTORY)),
    seed: read('seed', shared.seed, parseSeed),
    revision: read('revision', shared.revision, parseRevision),
    servers: servers ?? 5,
    hasServers: servers !== undefined,
    clients: run.options.clients,
    settings: run.options.settings,
    view: views,
    hasView: views !== DEFAULT_VIEW.views,
    watch: get('watch') || undefined,
    follow: challenge ? undefined : follow,
    controls: read('controls', 'full', wordOf(CONTROLS)),
    hasAllControls: get('controls')?.trim() === 'full',
    hasSteps: !challenge && (follow !== undefined || source.kind === 'name' || /^\s*(at .*?)?>|"say"/m.test(story ?? json ?? '')),
    autoplay: get('autoplay') !== null && get('autoplay') !== 'false',
    speed: read('speed', undefined as number | undefined, parseSpeed),
    at: read('at', shared.at, parseTick),
    slide: read('slide', read('step', shared.caption, parseSlide), parseSlide),
    until: read('until', undefined as number | undefined, parseTick),
    theme: read('theme', 'auto', parseTheme),
    height: read('height', undefined as string | undefined, lengthOf(isLength)),
    loading: read('loading', 'lazy', wordOf(['lazy', 'eager'] as const)),
    session: get('session')?.trim() ?? '',
  };
  if (view.unknown !== '') problems.push({ name: 'view', value: block ? (get('view') ?? '') : view.unknown, expected: 'expected.view', line: block?.lines.get('view') });
  const unused = ATTRIBUTES.filter((name) => isGiven(name) && !hasEffect(name, options));
  for (const name of unused) problems.push({ name, value: get(name) ?? '', expected: 'expected.effect', line: block?.lines.get(name) });
  return { options, problems: problems.filter(({ name = '', expected }) => expected === 'expected.effect' || !unused.includes(name)) };
}

/** The rule of the core's `recognize`, which is not there yet. Invalid JSON is left to the reader of scenarios. */
function isChallenge(json: string): boolean {
  try {
    const file = JSON.parse(json) as object;
    return 'goals' in file || ('level' in file && 'start' in file);
  } catch {
    return false;
  }
}

/** A name or a URL may be in a link of the page. */
function challengeIn(attribute: string | null, json = ''): string | undefined {
  if (isChallenge(json)) return json;
  const text = attribute?.trim() ?? '';
  return (isJson(text) ? text : (readSharedUrl(text).options.challenge ?? text)) || undefined;
}

/** A block is the story itself. Those attributes of a tag that set up the run become its last lines. */
function storyIn(content: string | undefined, get: (name: string) => string | null, block?: BlockLines): string | undefined {
  const isOther = ['scenario', 'history', 'plain', 'ask'].some((name) => get(name) !== null);
  // The line of the start tag does not count.
  const story = get('story') || (content !== undefined && !isOther && isStory(content) ? content.replace(/^\n/, '') : undefined);
  if (story === undefined || block !== undefined) return story && block?.text;
  return [story, ...OF_STORY.flatMap((name) => (get(name) ? `${name}: ${get(name)?.replaceAll('\n', ';')}` : []))].join('\n');
}

/** The run that a figure asks for, once its source has been `read`. */
export function wantedBy(options: FigureOptions, read: Pick<Wanted, 'link' | 'file' | 'id'>): Wanted {
  const { source, servers, clients, seed, revision, settings, at, slide, follow, watch: key } = options;
  if (source.kind === 'story') return { story: source.text, servers, clients, key, place: { at, slide, follow } };
  const fragment = source.kind === 'name' || source.kind === 'test' ? source.fragment : undefined;
  const ofTest = source.kind === 'test' ? { test: source.test, settings: { ...source.settings, ...settings } } : {};
  return { ...read, settings, ...ofTest, servers, clients, seed, revision, fragment, key, place: { at, slide, follow } };
}

/** What the query of a link from Share says. A run in the fragment has its own seed and moment. */
function sharedOptions({ kind }: Source, scenario: string): Partial<PageOptions> {
  const { seed, revision, at, caption, follow } = readSharedUrl(scenario).options;
  if (kind === 'name' || kind === 'test') return { seed, revision, at, caption, follow };
  return kind === 'link' ? { caption, follow } : {};
}

/** Content is a history if the tag asks for a plain figure, or if it has a bar. Otherwise it is a fallback text. */
function historyIn(text: string | undefined, get: (name: string) => string | null): string | undefined {
  const isWanted = ['history', 'plain', 'ask'].some((name) => get(name) !== null);
  const isHistory = isWanted || (get('view') === null && text?.includes('|-'));
  // The line of the start tag does not count.
  return isHistory ? text?.replace(/^\n/, '') : undefined;
}

/** Whether several rows without a name all begin in the first column. */
function isFlush(history: string): boolean {
  return 1 < (history.match(/^[|[│├｜]/gm) ?? []).length && !/^[ \t]+\S/m.test(history);
}

interface Views {
  readonly views: readonly KvraftView[];
  /** The words that are not views. */
  readonly unknown: string;
}

/** Some challenges need a command that no menu has. */
const CHALLENGE_VIEW: readonly KvraftView[] = ['ring', 'log', 'console'];
const DEFAULT_VIEW: Views = { views: ['ring', 'log'], unknown: '' };

/** Reads words separated by spaces or commas. Unknown words are reported, and the other views are shown. */
function parseView(text: string): Views {
  const words = text.toLowerCase().split(/[\s,，、]+/).filter((word) => word !== '').map(panelNamed);
  const views = VIEWS.filter((view) => words.includes(view));
  views.sort((a, b) => words.indexOf(a) - words.indexOf(b));
  const unknown = words.filter((word) => !VIEWS.some((view) => view === word)).join(' ');
  return { views: views.length === 0 ? DEFAULT_VIEW.views : views, unknown };
}

function wordOf<T extends string>(words: readonly T[]): (text: string) => T | undefined {
  return (text) => words.find((word) => word === text);
}

function listOf<T extends string>(known: readonly T[]): (text: string) => readonly T[] | undefined {
  return (text) => {
    const words = [...new Set(text.toLowerCase().match(/[^\s,，、]+/g))].map(wordOf(known));
    return words.every((word) => word !== undefined) ? words : undefined;
  };
}

/** A plain number such as `420` means pixels. */
function lengthOf(isLength: (text: string) => boolean): (text: string) => string | undefined {
  return (text) => {
    if (/^\d{1,5}$/.test(text)) return `${text}px`;
    return !text.startsWith('-') && isLength(text) ? text : undefined;
  };
}

/** Distinguishes names, addresses, links and whole files by their form. */
export function sourceOf(scenario: string): Source {
  const text = scenario.trim();
  if (text === '') return { kind: 'own' };
  if (text.startsWith('{')) return { kind: 'inline', json: text };
  const link = /#r=(\S*)/.exec(text)?.[1];
  if (link !== undefined) return { kind: 'link', link };
  // The link that Share gives for an untouched scenario.
  const { options, fragment } = readSharedUrl(text);
  const { scenario: name, test, settings } = options;
  if (test !== undefined) return { kind: 'test', test, settings, fragment };
  if (name !== undefined && fragment !== undefined) return { kind: 'name', name, fragment };
  // Treat anything else as an unknown name.
  return parseName(text) === undefined && /[./:]/.test(text)
    ? { kind: 'url', url: text }
    : { kind: 'name', name: text };
}

/** What is wrong with an attribute or a line. A long value is shortened. */
export function problemText({ name, value, expected, line, perhaps }: Problem, language: Language, longest = 40): string {
  const shown = longest < value.length ? `${value.slice(0, longest - 1)}…` : value;
  if (perhaps !== undefined) return say(language, 'unused.perhaps', { line: line ?? 0, text: shown, name: perhaps });
  if (expected === 'expected.effect' && line !== undefined) return say(language, 'unused', { line, text: `${name}: ${shown}` });
  if (name === undefined) return say(language, 'unused', { line: line ?? 0, text: shown });
  const facts = { name, value: shown, expected: say(language, expected) };
  return line === undefined ? say(language, 'attribute', facts) : say(language, 'attribute.line', { ...facts, line });
}
