/** The palette's list for a typed text: answers first and commands after, unless the text is a command. Pure. */
import type { Language } from '../i18n/language.ts';
import { bestFit } from '../ui/fuzzy-match.ts';
import { storyId } from './bug-catalog.ts';
import { QUERY_MOST, type Library, type Topic } from './library-search.ts';
import { findEntries, typedEntries, type EntryAction, type PaletteEntry, type Translations } from './palette-entries.ts';

export interface Searched {
  readonly entries: readonly PaletteEntry[];
  readonly library: Library;
  /** The ids of recently chosen entries. */
  readonly recent: readonly string[];
  /** The first words of all commands. */
  readonly verbs: readonly string[];
  readonly language: Language;
  readonly say: Translations['say'];
}

const GROUPS = { lesson: 'group.lessons', challenge: 'group.challenges', scenario: 'group.stories', bug: 'group.bugs' } as const;
/** From this score on, a name has the typed words, not only their letters. */
const CLOSE_FIT = 6;
const MENTIONS_MOST = 20;

export function topicEntry({ kind, id, title, about }: Topic, language: Language): PaletteEntry {
  const action: EntryAction =
    kind === 'lesson' || kind === 'challenge' ? { kind, id } : { kind: 'story', id: kind === 'bug' ? storyId(id) : id };
  const texts = { text: title[language] ?? id, about: about[language] ?? '', also: Object.values(title) };
  return { id: `${action.kind} ${action.id}`, group: GROUPS[kind], ...texts, action };
}

export function paletteResults(typed: string, { entries, library, recent, verbs, language, say }: Searched): readonly PaletteEntry[] {
  const text = typed.trim().slice(0, QUERY_MOST);
  const { answers, recommended, mentioned, isExact } = library.find(text);
  const entryOf = (topic: Topic): PaletteEntry => topicEntry(topic, language);
  const firsts = answers.map((answer) => library.topicsOf(answer)[0]);
  const answered = answers.flatMap(({ id, title, about }, i): readonly PaletteEntry[] => {
    const first = firsts[i];
    if (first === undefined) return [];
    const { action, text: name } = entryOf(first);
    const texts = { text: title[language] ?? id, about: about[language] ?? '', opens: say(`open.${first.kind}`, { name }) };
    return [{ id: `answer ${id}`, group: 'group.answers', ...texts, also: [], action }];
  });
  const explained = [...answered, ...recommended.map(entryOf)];
  const named = findEntries(text, entries, recent);
  const close = named.filter((entry) => CLOSE_FIT <= bestFit(text, [entry.text, ...entry.also]));
  const others = [...close, ...mentioned.slice(0, MENTIONS_MOST).map(entryOf), ...named];
  const asTyped = typedEntries(typed, verbs, { say }).map((entry) => named.find(({ id }) => id === entry.id) ?? entry);
  // A single word is probably the beginning of a name; several words, or a number, may be a command.
  const kind = named[0]?.action.kind ?? 'run';
  const isLine = /\s|^\d/.test(text) && (kind === 'run' || kind === 'fill');
  const commands = isLine ? asTyped : [];
  // `append twice` asks a question; `append x twice` and `break no-noop` give orders.
  const list = isExact ? [...explained, ...others, ...asTyped] : [...commands, ...(isQuestion(text) ? [] : close), ...explained, ...others, ...asTyped];
  if (0 < list.length) return list.filter(({ id }, i) => list.findIndex((each) => each.id === id) === i);
  const line = library.suggestion(text);
  if (line === undefined) return [];
  return [{ id: 'suggestion', group: 'group.answers', text: say('suggestion', { words: line }), also: [], action: { kind: 'fill', line } }];
}

function isQuestion(text: string): boolean {
  return /^(why|how|what|test)|什么|怎|[?？]$/i.test(text);
}
