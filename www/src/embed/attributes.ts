/** Reads the attributes of `<kvraft-lab>`. An invalid value is reported and replaced by the default. Pure. */
import { FIGURE_PANELS, panelNamed } from '../screen/panels.ts';
import { parseFollow, type FollowWish } from '../simulation/follow-place.ts';
import { parseSeed, parseSpeed } from '../player/numbers.ts';
import { parseName, parseServers, parseTheme, parseTick } from '../simulation/url-options.ts';
import type { KvraftControls, KvraftTheme, KvraftView } from './api.ts';
import { say } from './failure-texts.ts';

export const VIEWS: readonly KvraftView[] = FIGURE_PANELS;
const CONTROLS: readonly KvraftControls[] = ['full', 'playback', 'none'];

/** The source of a run. */
export type Source =
  | { readonly kind: 'own' }
  | { readonly kind: 'name'; readonly name: string; readonly fragment?: string }
  | { readonly kind: 'url'; readonly url: string }
  | { readonly kind: 'link'; readonly link: string }
  | { readonly kind: 'inline'; readonly json: string };

export interface FigureOptions {
  readonly source: Source;
  readonly seed: string | undefined;
  readonly servers: number;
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
  'seed',
  'servers',
  'view',
  'watch',
  'follow',
  'controls',
  'autoplay',
  'speed',
  'at',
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
export const RUN_ATTRIBUTES: readonly string[] = ['scenario', 'logs', 'seed', 'servers', 'session'];

/** An invalid attribute; `expected` is the key of a text in the element's catalog. */
export interface InvalidAttribute {
  readonly name: AttributeName;
  readonly value: string;
  readonly expected: `expected.${AttributeName}`;
}

/**
 * Reads the attributes through `get`. `inline` is a scenario in the element's content; `isLength` checks whether the
 * browser accepts a height.
 */
export function readAttributes(
  get: (name: string) => string | null,
  inline?: string,
  isLength: (text: string) => boolean = () => true,
): { readonly options: FigureOptions; readonly problems: readonly InvalidAttribute[] } {
  const problems: InvalidAttribute[] = [];
  const read = <T>(name: AttributeName, fallback: T, parse: (text: string) => T | undefined): T => {
    const text = get(name)?.trim() ?? '';
    if (text === '') return fallback;
    const value = parse(text);
    if (value !== undefined) return value;
    problems.push({ name, value: text, expected: `expected.${name}` });
    return fallback;
  };
  const view = read('view', DEFAULT_VIEW, parseView);
  const title = { en: say('en', 'given'), 'zh-CN': say('zh-CN', 'given') };
  const clients = view.views.includes('form') || view.views.includes('console') ? 2 : 0;
  const given = read('logs', '', (logs) => JSON.stringify({ format: 1, title, clients, logs }));
  const follow = read('follow', undefined as FollowWish | undefined, parseFollow);
  // A followed request needs the room of an open row.
  const asked = view.views === DEFAULT_VIEW.views ? [] : view.views;
  const views = follow === undefined ? view.views : [...new Set([...asked, 'server' as const])];
  const options: FigureOptions = {
    source: inline === undefined ? sourceOf(get('scenario') || given) : { kind: 'inline', json: inline },
    seed: read('seed', undefined as string | undefined, parseSeed),
    servers: read('servers', 5, parseServers),
    view: views,
    hasView: views !== DEFAULT_VIEW.views,
    watch: get('watch') || undefined,
    follow,
    controls: read('controls', 'full', wordOf(CONTROLS)),
    autoplay: get('autoplay') !== null && get('autoplay') !== 'false',
    speed: read('speed', undefined as number | undefined, parseSpeed),
    at: read('at', undefined as number | undefined, parseTick),
    until: read('until', undefined as number | undefined, parseTick),
    theme: read('theme', 'auto', parseTheme),
    height: read('height', undefined as string | undefined, lengthOf(isLength)),
    loading: read('loading', 'lazy', wordOf(['lazy', 'eager'] as const)),
    session: get('session')?.trim() ?? '',
  };
  if (view.unknown !== '') problems.push({ name: 'view', value: view.unknown, expected: 'expected.view' });
  return { options, problems };
}

interface Views {
  readonly views: readonly KvraftView[];
  /** The words that are not views. */
  readonly unknown: string;
}

const DEFAULT_VIEW: Views = { views: ['ring', 'log'], unknown: '' };

/** Reads words separated by spaces or commas. Unknown words are reported, and the other views are shown. */
function parseView(text: string): Views {
  const words = text.toLowerCase().split(/[\s,]+/).filter((word) => word !== '').map(panelNamed);
  const views = VIEWS.filter((view) => words.includes(view));
  views.sort((a, b) => words.indexOf(a) - words.indexOf(b));
  const unknown = words.filter((word) => !VIEWS.some((view) => view === word)).join(' ');
  return { views: views.length === 0 ? DEFAULT_VIEW.views : views, unknown };
}

function wordOf<T extends string>(words: readonly T[]): (text: string) => T | undefined {
  return (text) => words.find((word) => word === text);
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
  const [, name, fragment] = /[?&]scenario=([\w/-]+)[^#]*(#[bh]=\S*)$/.exec(text) ?? [];
  if (name !== undefined && fragment !== undefined) return { kind: 'name', name, fragment };
  // Treat anything else as an unknown name.
  return parseName(text) === undefined && /[./:]/.test(text)
    ? { kind: 'url', url: text }
    : { kind: 'name', name: text };
}
