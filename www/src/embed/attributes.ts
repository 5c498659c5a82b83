/** Reads the attributes of `<kvraft-lab>`. An invalid value is reported and replaced by the default. Pure. */
import { FIGURE_PANELS, panelNamed } from '../screen/panels.ts';
import { parseFollow, type FollowWish } from '../simulation/follow-place.ts';
import { parseSeed, parseSpeed } from '../player/numbers.ts';
import type { Language } from '../i18n/language.ts';
import { parseName, parseRevision, parseServers, parseSlide, parseTheme, parseTick, readSharedUrl, type PageOptions } from '../simulation/url-options.ts';
import type { Wanted } from '../simulation/wanted-run.ts';
import type { KvraftControls, KvraftQuestion, KvraftTheme, KvraftView } from './api.ts';
import { say, type EmbedKey } from './failure-texts.ts';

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
  | { readonly kind: 'inline'; readonly json: string };

export interface FigureOptions {
  readonly source: Source;
  /** The name or the URL of a lesson, which takes the place of all else. */
  readonly lesson: string | undefined;
  /** The table of the lab's tests, which takes the place of the source. It checks these values itself. */
  readonly tests: { readonly tests: string; readonly bugs: string } | undefined;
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
  /** At least one view, without repetitions. */
  readonly view: readonly KvraftView[];
  /** Whether the attribute names the views. Otherwise a scenario chooses its own. */
  readonly hasView: boolean;
  /** The key that the servers show at first. */
  readonly watch: string | undefined;
  readonly follow: FollowWish | undefined;
  readonly controls: KvraftControls;
  readonly autoplay: boolean;
  readonly speed: number | undefined;
  readonly at: number | undefined;
  /** The number of the scenario's caption at which it opens; from 1. */
  readonly slide: number | undefined;
  readonly until: number | undefined;
  readonly theme: KvraftTheme;
  /** A CSS length; undefined means that the height depends on the views. */
  readonly height: string | undefined;
  readonly loading: 'lazy' | 'eager';
  readonly session: string;
}

export const ATTRIBUTES = [
  'scenario',
  'logs',
  'history',
  'lesson',
  'tests',
  'bugs',
  'plain',
  'ask',
  'seed',
  'revision',
  'servers',
  'view',
  'watch',
  'follow',
  'controls',
  'autoplay',
  'speed',
  'at',
  'slide',
  'until',
  'lang',
  'theme',
  'height',
  'loading',
  'session',
  'page',
] as const;
export type AttributeName = (typeof ATTRIBUTES)[number];

/** Changing one of these attributes starts another run. */
export const RUN_ATTRIBUTES: readonly string[] = ['scenario', 'logs', 'history', 'lesson', 'tests', 'bugs', 'plain', 'ask', 'seed', 'revision', 'servers', 'session'];

/** An invalid attribute, or a line of a block that has no effect. `expected` is a text of the element's catalog. */
export interface Problem {
  readonly name?: AttributeName;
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
  const title = { en: say('en', 'given'), 'zh-CN': say('zh-CN', 'given') };
  const clients = view.views.includes('form') || view.views.includes('console') ? 2 : 0;
  // The empty lines at the start of a block's text keep the numbers of its lines.
  const given = read('logs', '', (logs) => JSON.stringify({ format: 1, title, clients, logs: block ? get('logs') : logs }));
  const json = inline ?? (block && /^\s*\{.*/s.exec(get('scenario') ?? '')?.[0]);
  const source: Source = json === undefined ? sourceOf(get('scenario') || given) : { kind: 'inline', json };
  const lesson = get('lesson')?.trim() || undefined;
  const tests = lesson === undefined ? get('tests') : null;
  const bugs = read('bugs', '', (text) => (tests === null ? undefined : text));
  const servers = read('servers', undefined as number | undefined, parseServers);
  const shared = sharedOptions(source, get('scenario') ?? '');
  const follow = read('follow', shared.follow, parseFollow);
  // A followed request needs the room of an open row.
  const asked = view.views === DEFAULT_VIEW.views ? [] : view.views;
  const views = follow === undefined ? view.views : [...new Set([...asked, 'server' as const])];
  const history = get('history') || (source.kind === 'own' ? historyIn(text, get) : undefined);
  const isPlain = history !== undefined || Boolean(get('ask')?.trim()) || ![null, 'false'].includes(get('plain'));
  const ground = read('plain', 'true', wordOf(['true', 'false', 'plain', 'white', 'transparent']));
  const options: FigureOptions = {
    source,
    lesson,
    tests: tests === null ? undefined : { tests, bugs },
    history,
    mayLackIndentation: !get('history') && isFlush(history ?? ''),
    isTyped: history !== undefined || (source.kind === 'inline' && source.json === given),
    plain: isPlain && lesson === undefined && tests === null ? (ground === 'transparent' ? ground : 'white') : undefined,
    ask: read('ask', [], listOf(history === undefined ? ABOUT_LOGS : ABOUT_HISTORY)),
    seed: read('seed', shared.seed, parseSeed),
    revision: read('revision', shared.revision, parseRevision),
    servers: servers ?? 5,
    hasServers: servers !== undefined,
    view: views,
    hasView: views !== DEFAULT_VIEW.views,
    watch: get('watch') || undefined,
    follow,
    controls: read('controls', 'full', wordOf(CONTROLS)),
    autoplay: get('autoplay') !== null && get('autoplay') !== 'false',
    speed: read('speed', undefined as number | undefined, parseSpeed),
    at: read('at', shared.at, parseTick),
    slide: read('slide', shared.caption, parseSlide),
    until: read('until', undefined as number | undefined, parseTick),
    theme: read('theme', 'auto', parseTheme),
    height: read('height', undefined as string | undefined, lengthOf(isLength)),
    loading: read('loading', 'lazy', wordOf(['lazy', 'eager'] as const)),
    session: get('session')?.trim() ?? '',
  };
  if (view.unknown !== '') problems.push({ name: 'view', value: block ? (get('view') ?? '') : view.unknown, expected: 'expected.view', line: block?.lines.get('view') });
  return { options, problems };
}

/** The run that a figure asks for, once its source has been `read`. Without a scenario, it has two clients. */
export function wantedBy(options: FigureOptions, read: Pick<Wanted, 'link' | 'file' | 'id'>): Wanted {
  const { source, servers, seed, revision, at, slide, follow, watch: key } = options;
  const fragment = source.kind === 'name' || source.kind === 'test' ? source.fragment : undefined;
  const ofTest = source.kind === 'test' ? { test: source.test, settings: source.settings } : {};
  return { ...read, ...ofTest, servers, clients: 2, seed, revision, fragment, key, place: { at, slide, follow } };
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
  if (name === undefined) return say(language, 'unused', { line: line ?? 0, text: shown });
  const facts = { name, value: shown, expected: say(language, expected) };
  return line === undefined ? say(language, 'attribute', facts) : say(language, 'attribute.line', { ...facts, line });
}

/** Whether a link leads to a page by HTTP or HTTPS. One such as `javascript:…` would run its text. */
export function isWebPage(address: string): boolean {
  const base = 'https://host/';
  return URL.canParse(address, base) && /^https?:$/.test(new URL(address, base).protocol);
}
