/**
 * Reads and writes the page's address: `?seed=…&servers=…&clients=…&lang=…&theme=…&speed=…`, and settings of the run
 * such as `preset=lab`, `bugs=vote-twice` or `network.loss=10`. An invalid value is reported and replaced by the
 * default, so a mistyped link still works.
 */
import { parseSeed, parseSpeed } from '../player/numbers.ts';
import { SPEED_DEFAULT } from '../run/playback.ts';
import { FIRST_REVISION, LATEST_REVISION, PRESETS, SETTING_NAMES, settingParameters, settingsIn, withBugs, type Settings, type StartOptions } from '../engine/settings.ts';
import { type Language, parseLanguage } from '../i18n/language.ts';
import { isVaried, testOf, type Origin } from './origin.ts';
import { parseFollow, type FollowWish } from './follow-place.ts';
import type { Place } from './run-record.ts';

export type Theme = 'auto' | 'light' | 'dark';

export const SERVERS_MAX = 9;
export const CLIENTS_MAX = 50;
/** The latest moment at which a run can open: one day, which is also the longest run in a link. */
export const TICK_MAX = 86_400_000;

/** The fragment of a tab whose run is too long for the address bar. */
export const NO_LINK = '#only-in-this-tab';

/** The start of the id of a lesson or a challenge that was dropped on the page, and the kind of their copies in the browser. */
export const DROPPED = 'dropped:';
export const DROPPED_FILES = 'dropped';
export const isDropped = (id: string): boolean => id.startsWith(DROPPED);

/** The start of a fragment with a link, or with the additions of one; see `run-link.ts`. */
export const ADDITIONS = /^#[rbefh]=/;

export interface PageOptions {
  /** Undefined: a random seed. */
  readonly seed: string | undefined;
  readonly revision: number | undefined;
  readonly servers: number;
  readonly clients: number;
  readonly speed: number;
  /** Undefined: the stored choice, or the browser's language. */
  readonly lang: Language | undefined;
  readonly theme: Theme | undefined;
  /** The name or the URL of the scenario to play. */
  readonly scenario: string | undefined;
  /** The name or the URL of the lesson or challenge to open. */
  readonly lesson: string | undefined;
  readonly challenge: string | undefined;
  /** The row of the lab's tests to play. Its only setting is `bugs`. */
  readonly test: string | undefined;
  /** The moment at which the run opens, paused, in virtual ms. */
  readonly at: number | undefined;
  /** The number of the scenario's caption at which it opens, paused; from 1. */
  readonly caption: number | undefined;
  /** `page` opens a scenario in the whole page, and not one step at a time. */
  readonly view: 'page' | undefined;
  /** The number of the lesson's step at which it opens; from 1. */
  readonly step: number | undefined;
  /** The bug that opens beside the correct run. Then `at` is the moment of those two runs. */
  readonly beside: string | undefined;
  readonly follow: FollowWish | undefined;
  /** Unchecked, because the core validates them. */
  readonly settings: Settings;
}

/** An invalid parameter. `expected` is the key of a text. */
export interface OptionProblem {
  readonly name: string;
  readonly value: string;
  readonly expected:
    | 'expected.seed'
    | 'expected.revision'
    | 'expected.servers'
    | 'expected.clients'
    | 'expected.speed'
    | 'expected.lang'
    | 'expected.theme'
    | 'expected.scenario'
    | 'expected.lesson'
    | 'expected.challenge'
    | 'expected.test'
    | 'expected.at'
    | 'expected.caption'
    | 'expected.view'
    | 'expected.step'
    | 'expected.beside'
    | 'expected.follow'
    | 'expected.preset'
    | 'expected.known'
    | 'expected.once'
    | 'expected.own';
}

/** The page's own parameters; the others are settings of the run. */
export const OWN = ['seed', 'revision', 'servers', 'clients', 'lang', 'theme', 'speed', 'scenario', 'at', 'lesson', 'challenge', 'test', 'caption', 'view', 'step', 'beside', 'follow'];
const KNOWN = [...OWN, ...SETTING_NAMES];

/** Whether a query says anything about the run or its view. */
export function namesRun(search: string): boolean {
  return [...new URLSearchParams(search).keys()].some((name) => KNOWN.includes(name) && name !== 'lang' && name !== 'theme');
}

/**
 * Whether an unknown name looks meant for this page: `Seed`, `server`, `scenraio` or `network.lose`. Mail and chat
 * programs add names of their own, such as `utm_source`, `sid` or `feed`. The value must fit the similar name
 * too: `client=3` looks misspelt, and `client=safari` does not.
 */
function isMisspelt(name: string, value: string): boolean {
  const sorted = (word: string): string => [...word].sort().join('');
  const lacksOne = (short: string, long: string): boolean => [...long].some((_, at) => long.slice(0, at) + long.slice(at + 1) === short);
  const word = name.toLowerCase();
  const differsInOne = (known: string): boolean =>
    known.length === word.length && known[0] === word[0] && [...known].filter((letter, at) => letter !== word[at]).length === 1;
  const isNear = (known: string): boolean =>
    known === word ||
    (3 < known.length && (sorted(known) === sorted(word) || differsInOne(known) || lacksOne(word, known) || lacksOne(known, word))) ||
    (known.includes('.') && word.startsWith(known.replace(/\..*/, '.')));
  const fits = (known: string): boolean => readOptions(`${known}=${encodeURIComponent(value)}`).problems.length === 0;
  return !KNOWN.includes(name) && KNOWN.filter(isNear).some(fits);
}

export function readOptions(search: string): {
  readonly options: PageOptions;
  readonly problems: readonly OptionProblem[];
} {
  const problems: OptionProblem[] = [];
  const query = new URLSearchParams(search);
  for (const name of new Set(query.keys())) {
    if (isMisspelt(name, query.get(name) ?? '')) problems.push({ name, value: '', expected: 'expected.known' });
    else if (KNOWN.includes(name) && 1 < query.getAll(name).length) {
      problems.push({ name, value: query.getAll(name).join(', '), expected: 'expected.once' });
    }
  }
  /** Returns the parsed value, or reports the parameter and returns the default. */
  const read = <T>(
    name: string,
    fallback: T,
    parse: (text: string) => T | undefined,
    expected: OptionProblem['expected'],
  ): T => {
    const text = query.get(name);
    if (text === null) return fallback;
    const value = parse(text);
    if (value !== undefined) return value;
    problems.push({ name, value: text, expected });
    return fallback;
  };
  const options: PageOptions = {
    seed: read('seed', undefined as string | undefined, parseSeed, 'expected.seed'),
    revision: read('revision', undefined as number | undefined, parseRevision, 'expected.revision'),
    servers: read('servers', 5, parseServers, 'expected.servers'),
    clients: read('clients', 2, integer(0, CLIENTS_MAX), 'expected.clients'),
    speed: read('speed', SPEED_DEFAULT, parseSpeed, 'expected.speed'),
    lang: read('lang', undefined as Language | undefined, parseLanguage, 'expected.lang'),
    theme: read('theme', undefined as Theme | undefined, parseTheme, 'expected.theme'),
    scenario: read('scenario', undefined as string | undefined, (text) => parseName(text) ?? parseFile(text), 'expected.scenario'),
    lesson: read('lesson', undefined as string | undefined, parseGuide, 'expected.lesson'),
    challenge: read('challenge', undefined as string | undefined, parseGuide, 'expected.challenge'),
    at: read('at', undefined as number | undefined, parseTick, 'expected.at'),
    caption: read('caption', undefined as number | undefined, parseSlide, 'expected.caption'),
    view: read('view', undefined as 'page' | undefined, (text) => (text === 'page' ? text : undefined), 'expected.view'),
    step: read('step', undefined as number | undefined, integer(1, Infinity), 'expected.step'),
    beside: read('beside', undefined as string | undefined, parseId, 'expected.beside'),
    test: read('test', undefined as string | undefined, parseTest, 'expected.test'),
    follow: read('follow', undefined as FollowWish | undefined, parseFollow, 'expected.follow'),
    settings: {},
  };
  // Scenarios, lessons and challenges have sizes of their own, which the address cannot change.
  for (const name of ['scenario', 'lesson', 'challenge'].some((each) => query.has(each)) ? ['servers', 'clients'] : []) {
    const value = query.get(name);
    if (value !== null) problems.push({ name, value, expected: 'expected.own' });
  }
  for (const name of options.test === undefined ? [] : ['servers', 'clients', 'revision', ...SETTING_NAMES]) {
    const value = query.get(name);
    if (value !== null && name !== 'bugs') problems.push({ name, value, expected: 'expected.test' });
  }
  read('preset', undefined as string | undefined, parsePreset, 'expected.preset');
  if (problems.some(({ expected }) => expected === 'expected.preset')) query.delete('preset');
  const caption = options.caption ?? (query.has('scenario') ? options.step : undefined);
  return { options: { ...options, caption, settings: settingsIn(query) }, problems };
}

/** Reads a URL from Share, except for a run in its fragment. The URL may be part of a sentence or of HTML. */
export function readSharedUrl(text: string): { readonly options: PageOptions; readonly fragment: string | undefined } {
  const search = /\?\w[\w=&;%/.,:~*+-]*\w/.exec(text)?.[0] ?? '';
  const { options } = readOptions(search.replaceAll('&amp;', '&'));
  return { options, fragment: /#[befh]=[^\s"<>]*/.exec(text)?.[0] };
}

function integer(low: number, high: number): (text: string) => number | undefined {
  return (text) => {
    const value = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
    return low <= value && value <= high ? value : undefined;
  };
}

export const parseServers = integer(1, SERVERS_MAX);
export const parseSlide = integer(1, Infinity);
export const parseRevision = integer(1, LATEST_REVISION);
/** Parses a moment in virtual ms. */
export const parseTick = integer(0, TICK_MAX);

/** Parses the name of a scenario, also of one in the museum. */
export function parseName(text: string): string | undefined {
  return /^(bugs\/)?[a-z0-9][a-z0-9-]{0,63}$/.test(text) ? text : undefined;
}

function parsePreset(text: string): string | undefined {
  return Object.hasOwn(PRESETS, text) ? text : undefined;
}

export function parseTest(text: string): string | undefined {
  return /^[A-Za-z][\w.]{0,79}$/.test(text) ? text : undefined;
}

function parseId(text: string): string | undefined {
  return /^[a-z0-9][a-z0-9-]{0,63}$/.test(text) ? text : undefined;
}

/** Whether a URL, which may be relative, has HTTP or HTTPS. One such as `javascript:…` would run its text. */
export function isWebPage(address: string): boolean {
  const base = 'https://host/';
  return URL.canParse(address, base) && /^https?:$/.test(new URL(address, base).protocol);
}

/** Parses the URL of a file. A relative one needs an ending, such as `.txt`. */
function parseFile(text: string): string | undefined {
  return /^https?:|\.\w/.test(text) && isWebPage(text) ? text : undefined;
}

/** Parses the id of a lesson or a challenge; see `lessons/own-files.ts`. */
export function parseGuide(text: string): string | undefined {
  return isDropped(text) ? text : (parseId(text) ?? parseFile(text));
}

export function parseTheme(text: string): Theme | undefined {
  return text === 'auto' || text === 'light' || text === 'dark' ? text : undefined;
}

/**
 * The current state of the page for its address. Language and theme are written only if the address already contains
 * them.
 */
export interface RunChoices {
  /** Undefined if the address need not contain it, because a file has its own. */
  readonly seed: string | undefined;
  readonly revision?: number | undefined;
  readonly scenario?: string | undefined;
  readonly lesson?: string | undefined;
  readonly challenge?: string | undefined;
  readonly test?: string | undefined;
  readonly servers: number;
  readonly clients: number;
  readonly settings?: Settings;
  readonly caption?: number | undefined;
  readonly isWholePage?: boolean;
  readonly step?: number | undefined;
  readonly beside?: { readonly bug: string; readonly at: number | undefined } | undefined;
  readonly at?: number | undefined;
  readonly follow?: string | undefined;
  readonly lang?: Language | undefined;
  readonly theme?: Theme | undefined;
}

/** The parameters that the URL of a run with this origin needs. */
export function choicesFor(origin: Origin, start: StartOptions, settings: Settings = {}): RunChoices {
  if (origin.kind === 'options') return { ...start, settings };
  const test = testOf(origin);
  if (test) return { test: test.test, seed: test.seed, settings: withBugs({}, test.bugs), servers: 5, clients: 2 };
  const { id, place = 'scenario' } = origin;
  // Lessons store their seed, and challenges have a fixed one.
  const { seed, revision }: Partial<StartOptions> = id !== undefined && place === 'scenario' && isVaried(origin) ? start : {};
  // A scenario's name with a seed means the first revision.
  return { seed, revision: revision === FIRST_REVISION ? undefined : revision, [place]: id, servers: 5, clients: 2 };
}

/** The URL of the page, without parameters. */
export function pageAddress(): string {
  return new URL('./', location.href).href;
}

/** The link in an address's hash; see `run-link.ts`. */
export function linkIn(hash: string): string | undefined {
  return /^#r=(.*)$/.exec(hash)?.[1];
}

/** The query that starts the same run again, with all other parameters unchanged. */
export function writeOptions(search: string, run: RunChoices): string {
  const { options } = readOptions(search);
  const query = new URLSearchParams();
  if (run.scenario !== undefined) query.set('scenario', run.scenario);
  if (run.lesson !== undefined) query.set('lesson', run.lesson);
  if (run.challenge !== undefined) query.set('challenge', run.challenge);
  if (run.test !== undefined) query.set('test', run.test);
  if (run.seed !== undefined) query.set('seed', run.seed);
  if (run.revision !== undefined) query.set('revision', String(run.revision));
  if (run.servers !== 5) query.set('servers', String(run.servers));
  if (run.clients !== 2) query.set('clients', String(run.clients));
  for (const [name, value] of settingParameters(run.settings ?? {})) query.set(name, value);
  if (run.caption !== undefined) query.set('caption', String(run.caption));
  if (run.isWholePage === true) query.set('view', 'page');
  if (run.step !== undefined) query.set('step', String(run.step));
  if (run.beside !== undefined) query.set('beside', run.beside.bug);
  const { at } = run.beside ?? run;
  if (at !== undefined) query.set('at', String(at));
  if (run.follow !== undefined) query.set('follow', run.follow);
  if (options.speed !== SPEED_DEFAULT) query.set('speed', String(options.speed));
  if (options.lang !== undefined) query.set('lang', run.lang ?? options.lang);
  if (options.theme !== undefined) query.set('theme', run.theme ?? options.theme);
  // Commas, slashes and colons have no special meaning in a query; without escapes they are easier to read.
  const text = query.toString().replaceAll('%2C', ',').replaceAll('%2F', '/').replaceAll('%3A', ':');
  return text === '' ? '' : `?${text}`;
}

export const placeIn = ({ at, caption, view, follow }: Partial<PageOptions>): Place => ({
  at,
  slide: caption,
  follow,
  isPresented: view === 'page' ? false : undefined,
});
