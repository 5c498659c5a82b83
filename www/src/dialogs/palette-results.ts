/** The palette's list for a typed text: a definition first, then answers, and commands after, unless the text is a command. Pure. */
import type { Language } from '../i18n/language.ts';
import { bestFit } from '../ui/fuzzy-match.ts';
import { storyId } from '../simulation/bug-catalog.ts';
import { askedKeys, nameKey } from './asked-name.ts';
import { QUERY_MOST, type Library, type Result, type Topic } from './library-search.ts';
import {
  findEntries,
  typedEntries,
  type EntryAction,
  type PaletteEntry,
  type Translations,
} from './palette-entries.ts';

export interface Searched {
  readonly entries: readonly PaletteEntry[];
  readonly library: Library;
  /** The ids of recently chosen entries. */
  readonly recent: readonly string[];
  /** Whether a text is a valid command. */
  readonly isCommand: (text: string) => boolean;
  /** Whether a store has this key. */
  readonly hasKey: (key: string) => boolean;
  readonly language: Language;
  readonly say: Translations['say'];
}

const GROUPS = {
  lesson: 'group.lessons',
  challenge: 'group.challenges',
  scenario: 'group.stories',
  bug: 'group.bugs',
  test: 'group.tests',
} as const;
/** From this score on, a name has the typed words, not only their letters. */
const CLOSE_FIT = 6;

export function topicEntry({ kind, id, title, about }: Topic, language: Language, step?: number): PaletteEntry {
  const action: EntryAction =
    kind === 'scenario' || kind === 'bug'
      ? { kind: 'story', id: kind === 'bug' ? storyId(id) : id, step }
      : { kind, id, step };
  const texts = { text: title[language] ?? id, about: about[language] ?? '', also: Object.values(title) };
  return { id: `${action.kind} ${action.id}`, group: GROUPS[kind], ...texts, action };
}

/** Shows the sentence that was found, and says which moment it opens. A term without a moment opens the glossary. */
function resultEntry(result: Result, { library, language, say }: Searched): PaletteEntry {
  const { topic, step } = library.momentsOf(result)[0] ?? {};
  const entry = topic && topicEntry(topic, language, step);
  const isTerm = 'defines' in result;
  const name = entry ? say(`open.${topic.kind}`, { name: entry.text }) : say(isTerm ? 'open.glossary' : 'open.help');
  const opens = step === undefined ? name : say('open.at', { name, step });
  if ('topic' in result) {
    const own = topicEntry(result.topic, language, step);
    return step === undefined
      ? { ...own, opens }
      : { ...own, about: result.topic.steps[step - 1]?.[language] ?? '', opens: say('open.step', { step }) };
  }
  const texts = { text: result.title[language] ?? '', about: result.about[language] ?? '', opens, also: [] };
  return {
    id: `answer ${result.id}`,
    group: 'group.answers',
    ...texts,
    action: entry?.action ?? (isTerm ? { kind: 'glossary' } : { kind: 'page', what: 'help' }),
  };
}

/** What a query names, or asks the meaning of: a term's definition, and a collection with its content. */
function namedEntries(text: string, searched: Searched): readonly PaletteEntry[] {
  const { entries, library, language } = searched;
  const [definition, keys] = [library.definition(text), askedKeys(text)];
  const defined = definition ? [resultEntry(definition, searched)] : [];
  const collection = entries.find(
    (entry) => entry.isCollection && [entry.text, ...entry.also].some((name) => keys.includes(nameKey(name))),
  );
  if (collection === undefined) return defined;
  // “Bugs” is a name of the museum, and only the plural of a term.
  const isPlural = !definition?.defines?.some((name) => nameKey(name) === keys[0]);
  const content = library.topics
    .filter(({ kind }) => kind === collection.lists)
    .map((topic) => topicEntry(topic, language));
  return [...(isPlural ? [collection, ...defined] : [...defined, collection]), ...content];
}

export function paletteResults(typed: string, searched: Searched): readonly PaletteEntry[] {
  const { entries, library, recent, isCommand, say } = searched;
  const text = typed.trim().slice(0, QUERY_MOST);
  const found = library.find(text).map((result) => resultEntry(result, searched));
  // The name of an entry may have a word such as "what", too.
  const asks = isQuestion(text) && !(text.includes(' ') && entries.some((entry) => entry.text.includes(text)));
  const named = findEntries(text, entries, recent).filter(
    ({ action }) => !asks || !['run', 'fill'].includes(action.kind),
  );
  const close = named.filter((entry) => CLOSE_FIT <= bestFit(text, [entry.text, ...entry.also]));
  const asTyped = asks
    ? []
    : typedEntries(typed, isCommand, { say }).map((entry) => named.find(({ id }) => id === entry.id) ?? entry);
  // A single word is probably the beginning of a name; several words, or a number, may be a command.
  const isLine = /\s|^\d/.test(text) && ['run', 'fill'].includes(named[0]?.action.kind ?? 'run');
  // `append twice` names an answer; `append x twice` and `break no-noop` give orders.
  const [answer] = library.named(text).filter(({ phrases }) => phrases !== undefined);
  const tests = library.testsIn(text).map((topic) => resultEntry({ topic }, searched));
  const asLine = onlyLooksLikeRequest(text, searched) ? [...found.slice(0, 1), ...asTyped] : asTyped;
  const answered = answer ? found.slice(0, 1 + answer.see.length) : isLine && tests.length === 0 ? asLine : [];
  const first = [...answered, ...tests];
  // "Isolate the leader" begins like a command, but is the name of an action.
  const isTyped = (name: string): boolean => name.toLowerCase() === text.toLowerCase().replace(/\s+/g, ' ');
  const actions = entries.filter(
    (entry) => entry.action.kind === 'run' && (isTyped(entry.text) || (!answer && isLine && entry.also.some(isTyped))),
  );
  const list = [
    ...namedEntries(text, searched),
    ...actions,
    ...first,
    ...close,
    ...(asks ? [] : named.slice(0, 1)),
    ...found,
    ...named,
    ...asTyped,
  ];
  return list.filter(({ id }, i) => list.findIndex((each) => each.id === id) === i);
}

/** Such as `append entries rpc`: no store has the key, and one answer has all the words. Only a Put is meant for new keys. */
function onlyLooksLikeRequest(text: string, { hasKey, library }: Searched): boolean {
  const key = /^(?:get|append|delete) +(\S+)/i.exec(text)?.[1];
  return key !== undefined && !hasKey(key) && library.hasAllWords(text);
}

/** A key or a value may be any word, as in `put why 1`. */
function isQuestion(text: string): boolean {
  if (/^(c\d+ +)?(put|append) +\S+ +("[^"]*"|\S+)$|^get +\w+$/i.test(text)) return false;
  return /(?<!\S)(why|how|what|when|which|who|does|should|my)(?![^\s,'’])|^(is|are|can|do|will) |什么|为何|怎|如何|是否|吗|(.)不\3|[?？]$/i.test(
    text,
  );
}
