/**
 * The names that an author has typed for the servers, such as `S0` or `(a)`. The page's code always counts from `S1`.
 * A name is chosen last: by the table of texts for a value such as `S2`, and by `named` for text without a table. Pure.
 */
import type { Value } from './message.ts';

export interface ServerNames {
  /** S1 is the first. */
  readonly list: readonly string[];
  /** Turns `crash 1` into `crash S0`. */
  readonly line: (line: string) => string;
}

/** Anything that knows the names of the present run, such as `t` or a view. */
export interface Naming {
  readonly serverNames?: ServerNames | undefined;
}

/** A quotation, or a server, or a range such as `S1–3`. */
const NAME = /"(?:[^"\\]|\\.)*"|\bS(\d+)(?:–(\d+))?\b/g;

/** The text with the typed names. Use it once for each text, and not for what a user has written. */
export function named(text: string, { serverNames }: Naming): string {
  if (serverNames === undefined) return text;
  const nameOf = (id: string): string => serverNames.list[Number(id) - 1] ?? `S${id}`;
  return text.replace(NAME, (whole, first?: string, last?: string) =>
    first === undefined ? whole : nameOf(first) + (last === undefined ? '' : `–${nameOf(last)}`),
  );
}

/** These values are a user's words, or a text that has its names already. */
const TEXTS = new Set(['key', 'value', 'command', 'result', 'text', 'name', 'found', 'title']);
const PARTIES = /^(?:[SC]\d|and|learners|和|\P{L})+$/u;

/** The value of a placeholder with the typed names, if it is a line or a list of servers. */
export function namedValue(name: string, value: Value, naming: Naming): Value {
  if (typeof value !== 'string' || TEXTS.has(name)) return value;
  if (name === 'line') return naming.serverNames?.line(value) ?? value;
  return PARTIES.test(value) ? named(value, naming) : value;
}
