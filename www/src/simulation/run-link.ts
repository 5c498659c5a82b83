/**
 * Reads and writes links: `#r=RUN&at=1200&b=1200:first%20leader&h=3400.812.5e1f03c7`. `RUN` is the current branch as
 * the core writes it. A URL that names its run in the query has only the additions in its fragment. Pure.
 *
 * | addition | what |
 * | --- | --- |
 * | `at=1200` | the moment to open |
 * | `e=812.3` | the numbers of events and actions so far, if that moment is within its millisecond |
 * | `b=1200:name,…` | bookmarks |
 * | `f=1,city,Oslo,city` | the form's client, key and value, and the key that the servers show |
 * | `of=scenario:figure-8` | what the run belongs to; also `challenge:two-leaders` and `lesson:elections:3` |
 * | `s=SCRIPT` | the sender's own scenario that the run belongs to, written like `RUN` |
 * | `own=2.3.1` | in turn, the numbers of the scenario's actions and of the sender's in `RUN` |
 * | `h=3400.812.5e1f03c7` | the run's hash, after its tick and its number of events |
 */
import { FIRST_FORM } from '../run/command.ts';
import { BOOKMARKS_MOST, NAME_MOST, wellFormed, type Bookmark } from './bookmarks.ts';
import type { Collection } from './origin.ts';
import type { Place, RunHash, RunRecord } from './run-record.ts';
import { ADDITIONS, parseGuide, parseName, parseTick } from './url-options.ts';

/** What the sender has added to a run. */
export interface Additions
  extends Pick<Place, 'at' | 'within'>, Pick<RunRecord, 'bookmarks' | 'form' | 'key' | 'hash'> {
  readonly of?: { readonly place: Collection; readonly id: string; readonly step?: number | undefined } | undefined;
  readonly script?: string | undefined;
  readonly own?: readonly number[] | undefined;
}

export interface Link extends Additions {
  /** The run, in the core's format. */
  readonly run: string;
  /** Whether something after the run could not be read; the run itself is not affected. */
  readonly damaged: boolean;
}

/** The digits of the hash that a link has. */
const DIGITS = 8;

/** Each returns undefined for a text that it cannot read. */
const READERS = new Map<string, (text: string) => (Additions & { damaged?: true }) | undefined>(
  Object.entries({
    at: (text: string) => (parseTick(text) === undefined ? undefined : { at: Number(text) }),
    e: (text: string) => {
      const [events, actions] = numbersIn(text) ?? [];
      return events === undefined || actions === undefined ? undefined : { within: { events, actions } };
    },
    b: (text: string) => {
      const read = text.split(',').map(readBookmark);
      const bookmarks = read.filter((each) => each !== undefined).slice(0, BOOKMARKS_MOST);
      return { bookmarks, ...(bookmarks.length < read.length && { damaged: true as const }) };
    },
    f: (text: string) => {
      const [client = '', key, value, shown] = text.split(',').map(decoded);
      if (!/^[1-9]\d?$/.test(client) || key === undefined || value === undefined) return undefined;
      return { form: { client: Number(client), key, value }, key: shown };
    },
    of: (text: string) => {
      const [, place, name = '', step] = /^(scenario|challenge|lesson):([^:]+)(?::([1-9]\d{0,3}))?$/.exec(text) ?? [];
      const id = place === 'scenario' ? parseName(name) : parseGuide(decoded(name) ?? '');
      return id === undefined ? undefined : { of: { place: place as Collection, id, step: Number(step) || undefined } };
    },
    s: (script: string) => ({ script }),
    own: (text: string) => numbersIn(text) && { own: numbersIn(text) },
    h: (text: string) => readHash(text) && { hash: readHash(text) },
  }),
);

/** Parses the text after `#r=`. An unknown addition may be from a later release. */
export function readLink(text: string): Link {
  const [run = '', ...parameters] = text.split(/&(?:amp;)?/);
  const parts = parameters.map((parameter) => {
    const [name, value = ''] = halves(parameter, '=');
    return READERS.get(name)?.(value) ?? { damaged: true };
  });
  return Object.assign({ run, damaged: false }, ...parts) as Link;
}

/** The additions in the fragment of a URL, with or without a link. */
export function readFragment(fragment: string): Link {
  return readLink(ADDITIONS.test(fragment) ? fragment.replace(/^#(r=)?/, (_, mark) => (mark ? '' : '&')) : '');
}

export function writeLink(run: string, additions: Additions): string {
  const { at, within, bookmarks = [], form = FIRST_FORM, key, of, script, own, hash } = additions;
  const fields = [String(form.client), form.key, form.value, ...(key === undefined ? [] : [key])].map(encoded).join();
  const values = {
    at,
    e: within && `${within.events}.${within.actions}`,
    b: bookmarks.map(({ tick, name }) => `${tick}:${encoded(name)}`).join() || undefined,
    f: fields === Object.values(FIRST_FORM).join() ? undefined : fields,
    of: of && [of.place, of.place === 'scenario' ? of.id : encoded(of.id), of.step ?? []].flat().join(':'),
    s: script,
    own: own?.join('.'),
    h: hash && `${hash.tick}.${hash.events}.${hash.hash.slice(0, DIGITS)}`,
  };
  return [
    run,
    ...Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`)),
  ].join('&');
}

/** The fragment of a URL that names its run; empty without additions. */
export function writeFragment(additions: Omit<Additions, 'at'>): string {
  return writeLink('', { ...additions, at: undefined }).replace('&', '#');
}

/** Also the signs that mail and Markdown take for the end of a link. */
function encoded(text: string): string {
  return encodeURIComponent(wellFormed(text)).replace(/[.!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
}

function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined; // an incomplete escape sequence
  }
}

function numbersIn(text: string): readonly number[] | undefined {
  return /^\d{1,15}(\.\d{1,15})*$/.test(text) ? text.split('.').map(Number) : undefined;
}

/** Signs of a sentence may follow it. A hash that was cut short is none, so that it accuses no run. */
function readHash(text: string): RunHash | undefined {
  const [, digits = '', events, hash] = /^(\d+)\.(\d{1,15})\.([0-9a-f]{8})\W*$/.exec(text) ?? [];
  const tick = parseTick(digits);
  return tick === undefined || hash === undefined ? undefined : { tick, events: Number(events), hash };
}

function readBookmark(text: string): Bookmark | undefined {
  const [tick, written] = halves(text, ':');
  const name = written === undefined ? undefined : decoded(written);
  if (!/^\d{1,15}$/.test(tick) || name === undefined) return undefined;
  return { tick: Number(tick), name: Array.from(name).slice(0, NAME_MOST).join('') };
}

function halves(text: string, separator: string): readonly [string, string | undefined] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}
