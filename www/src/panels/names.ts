/** Finds the names of servers, terms and entries in plain text of either language, and what they mean now. Pure. */
import type { LogsView } from '../engine/engine.ts';
import type { ServerNode } from '../engine/frame.ts';
import type { Naming } from '../i18n/server-names.ts';
import { hueOf } from '../ui/tokens.ts';
import type { Named } from '../ui/view-events.ts';

/** What a picture shows: its servers, the newest part of their logs, and any other part. */
export interface Pictured extends Naming {
  readonly servers: readonly ServerNode[];
  readonly newest?: LogsView | undefined;
  readonly read?: (from: number, to: number) => LogsView | undefined;
}

export interface Name {
  readonly text: string;
  /** Its position in the whole text. */
  readonly at: number;
  /** -1 unless it belongs to exactly one term. */
  readonly hue: number;
  readonly named: Named;
}

const NUMBER = String.raw`\d{1,9}(?!\w|\.\d)`;
/** The words before a later number of a list: "terms 1, 2 and 3". */
const listOf = (words: string): string => String.raw`(?<=(?:${words}) ?(?:\d+(?:, | and | or | ?[、和或] ?)){1,9})`;
const ENTRIES = String.raw`\b(?:[Ee]ntries|[Ii]ndexes|[Ii]ndices)|条目|索引`;
const TERMS = String.raw`\b[Tt]erms|任期`;
const NAME = new RegExp(
  [
    String.raw`\bS(?<server>${NUMBER})`,
    String.raw`(?:任期 ?(?<before>\d+) ?的)?(?:(?:${ENTRIES}|\b[Ee]ntry|\b[Ii]ndex) ?|${listOf(ENTRIES)})(?<from>${NUMBER})` +
      `(?:(?: to | ?[–到至] ?)(?<to>${NUMBER}))?(?: of term (?<after>${NUMBER}))?`,
    String.raw`(?:(?:${TERMS}|\b[Tt]erm) ?|${listOf(TERMS)})(?<term>${NUMBER})`,
  ].join('|'),
  'g',
);
/** A name of more entries than this stays plain text, because all of them would have to be read. */
const MOST = 100;

/** Leaves out each name whose thing is not in the picture. */
export function namesIn(text: string, pictured: Pictured): readonly Name[] {
  return [...text.matchAll(NAME)].flatMap(({ 0: name, index: at, groups = {} }) => {
    const { server, from, to = from, before, after = before, term } = groups;
    const found = server
      ? findServer(name, pictured)
      : term
        ? findTerm(Number(term), pictured)
        : findEntries(Number(from), Number(to), after ? Number(after) : undefined, pictured);
    return found === undefined ? [] : { text: name, at, ...found };
  });
}

type Found = Pick<Name, 'hue' | 'named'> | undefined;

function findServer(name: string, { servers, serverNames }: Pictured): Found {
  const id = serverNames === undefined ? Number(name.slice(1)) : serverNames.list.indexOf(name) + 1;
  const server = servers.find((each) => each.id === id);
  return server && { hue: server.status === 'crashed' ? -1 : hueOf(server.term), named: { servers: [id] } };
}

function findTerm(term: number, { servers, newest }: Pictured): Found {
  const ids = servers.filter((each) => each.term === term).map(({ id }) => id);
  const isShown = 0 < ids.length || newest?.servers.some(({ entries }) => entries.some((each) => each.term === term));
  return isShown ? { hue: hueOf(term), named: { servers: ids, term } } : undefined;
}

function findEntries(from: number, to: number, term: number | undefined, { newest, read }: Pictured): Found {
  if (newest === undefined || from < 1 || to < from || MOST <= to - from) return undefined;
  const logs = (from < newest.from && read?.(from, to)) || newest;
  const copies = logs.servers.flatMap(({ server, entries, first_index: first }) =>
    entries
      .map((entry, i) => ({ server, term: entry.term, index: Math.max(logs.from, first) + i }))
      .filter((each) => from <= each.index && each.index <= to && (term ?? each.term) === each.term),
  );
  const [only, other] = new Set(copies.map((each) => each.term));
  if (only === undefined) return undefined;
  const servers = [...new Set(copies.map(({ server }) => server))];
  const indexes = [...new Set(copies.map(({ index }) => index))];
  return { hue: other === undefined ? hueOf(only) : -1, named: { servers, indexes, term } };
}
