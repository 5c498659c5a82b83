/** Parses search queries for events, and checks whether an event matches. Pure. */
import type { EventView } from '../engine/engine.ts';
import { EVENT_KINDS } from '../engine/event-codes.ts';
import { similarity } from '../ui/fuzzy-match.ts';

/** One term of a query. An event must match all of them. */
type Wanted =
  /** Text anywhere in the sentence or in the trace, case-insensitive. */
  | { readonly kind: 'word'; readonly pattern: RegExp }
  /** `S3`, `C1`, `m12`; never matches a part of another name. */
  | { readonly kind: 'name'; readonly party: 'server' | 'client' | 'message'; readonly id: number; readonly pattern: RegExp }
  /** `kind:crashed`, `term:2`, `index:7`. */
  | { readonly kind: 'fact'; readonly fact: 'kind' | 'term' | 'index'; readonly value: string };

export interface Query {
  readonly wanted: readonly Wanted[];
}

/** An error in a query, with a suggestion. */
export type Mistake =
  | { readonly kind: 'quote' }
  | { readonly kind: 'no-server' | 'no-client'; readonly word: string; readonly count: number }
  | { readonly kind: 'no-kind'; readonly word: string; readonly nearest: string }
  | { readonly kind: 'no-number'; readonly word: string };

/** The numbers of servers and clients, which limit the names in a query. */
export interface Cast {
  readonly servers: number;
  readonly clients: number;
}

/** Parses a query: words, `"words with spaces"`, names and facts. Undefined if nothing was typed. */
export function readQuery(typed: string, cast: Cast): Query | Mistake | undefined {
  const wanted: Wanted[] = [];
  // Accept the colon and the quotes of Chinese keyboards.
  const text = typed.replaceAll('：', ':').replaceAll(/[“”]/g, '"');
  for (const [whole, quoted, closing] of text.matchAll(/"([^"]*)("?)|[^\s"]+/g)) {
    if (quoted !== undefined) {
      if (closing === '') return { kind: 'quote' };
      if (quoted !== '') wanted.push({ kind: 'word', pattern: patternOf(quoted) });
      continue;
    }
    const one = readWord(whole, cast);
    if ('word' in one) return one;
    wanted.push(one);
  }
  return wanted.length === 0 ? undefined : { wanted };
}

export const isMistake = (read: Query | Mistake): read is Mistake => 'kind' in read;

function readWord(word: string, { servers, clients }: Cast): Wanted | Exclude<Mistake, { kind: 'quote' }> {
  const [, letter = '', digits] = /^([scm])(\d+)$/i.exec(word) ?? [];
  if (digits !== undefined) {
    const id = Number(digits);
    const name = `${letter === 'M' || letter === 'm' ? 'm' : letter.toUpperCase()}${id}`;
    const pattern = new RegExp(`(?<![a-z0-9])${name}(?![0-9])`, 'gi');
    const party = name.startsWith('S') ? 'server' : name.startsWith('C') ? 'client' : 'message';
    if (party === 'server' && (id < 1 || servers < id)) return { kind: 'no-server', word: name, count: servers };
    if (party === 'client' && (id < 1 || clients < id)) return { kind: 'no-client', word: name, count: clients };
    return { kind: 'name', party, id, pattern };
  }
  const [, fact, value = ''] = /^(kind|term|index):(.*)$/i.exec(word) ?? [];
  if (fact === undefined) return { kind: 'word', pattern: patternOf(word) };
  if (fact.toLowerCase() === 'kind') {
    const kind = value.toLowerCase();
    // Accept the beginning of a kind, such as `kind:crash`.
    if (EVENT_KINDS.some((each) => kind !== '' && each.startsWith(kind))) return { kind: 'fact', fact: 'kind', value: kind };
    return { kind: 'no-kind', word: value, nearest: nearestTo(kind) };
  }
  if (!/^\d+$/.test(value)) return { kind: 'no-number', word };
  return { kind: 'fact', fact: fact.toLowerCase() as 'term' | 'index', value: String(Number(value)) };
}

function patternOf(word: string): RegExp {
  return new RegExp(word.replaceAll(/[\\^$.*+?()[\]{}|/]/g, '\\$&'), 'giu');
}

/** The most similar kind, or else an example. */
function nearestTo(word: string): string {
  return EVENT_KINDS.reduce<string>((best, kind) => (similarity(word, best) < similarity(word, kind) ? kind : best), 'crashed');
}

/** Whether an event matches. `sentence` is its text for the reader. */
export function isMeant({ wanted }: Query, event: EventView, sentence: string): boolean {
  return wanted.every((each) => {
    switch (each.kind) {
      case 'word':
        return occurs(each.pattern, sentence) || occurs(each.pattern, event.text) || occurs(each.pattern, event.kind);
      case 'name':
        if (each.party === 'server' && (event.server === each.id || event.peer === each.id)) return true;
        if (each.party === 'client' && event.client === each.id) return true;
        return occurs(each.pattern, event.text);
      case 'fact':
        if (each.fact === 'kind') return event.kind.startsWith(each.value);
        return String(event[each.fact] ?? '') === each.value;
      default:
        return each satisfies never;
    }
  });
}

function occurs(pattern: RegExp, text: string): boolean {
  const found = pattern.test(text);
  // A global pattern would continue at its last position.
  pattern.lastIndex = 0;
  return found;
}

/** The ranges to highlight in a text: start and end, in order, without overlaps. */
export function marksIn({ wanted }: Query, text: string): readonly (readonly [number, number])[] {
  const found = wanted.flatMap((each) =>
    each.kind === 'fact' ? [] : [...text.matchAll(each.pattern)].map((hit): [number, number] => [hit.index, hit.index + hit[0].length]),
  );
  found.sort((a, b) => a[0] - b[0] || b[1] - a[1]);
  const marks: [number, number][] = [];
  for (const [from, to] of found) {
    const last = marks.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else marks.push([from, to]);
  }
  return marks;
}

/** Whether the sentence alone shows why the event matches; otherwise the trace is shown, too. */
export function isShownBy({ wanted }: Query, sentence: string): boolean {
  return wanted.every((each) => each.kind === 'fact' || occurs(each.pattern, sentence));
}

/**
 * The next or the previous hit, as an index into the sorted hits; wraps around at the ends. Without a current hit it
 * starts from the current time: `here` is the number of events that have happened.
 */
export function hitFrom(positions: readonly number[], at: number | undefined, here: number, way: 1 | -1): number | undefined {
  const count = positions.length;
  if (count === 0) return undefined;
  if (at !== undefined && at < count) return (at + way + count) % count;
  // The last event that has happened counts as the current position.
  const next = positions.findIndex((position) => here <= position);
  if (0 < way) return next < 0 ? 0 : next;
  const before = next < 0 ? count - 1 : next - 1;
  return before < 0 ? count - 1 : before;
}
