/** Fetches what the search covers, once. */
import { museum as english } from '../i18n/en/museum.ts';
import { museum as chinese } from '../i18n/zh-cn/museum.ts';
import { get } from '../simulation/scenario-files.ts';
import { Library, type SearchTexts, type Topic } from './library-search.ts';

let fetched: Promise<Library> | undefined;

/** The library is empty if its file cannot be fetched; then the next call tries again. */
export function fetchLibrary(): Promise<Library> {
  return (fetched ??= get(new URL('search.json', document.baseURI))
    .then((text = '') => libraryOf(JSON.parse(text) as SearchTexts))
    .catch(() => {
      fetched = undefined;
      return new Library();
    }));
}

export const libraryOf = (texts: SearchTexts): Library =>
  new Library({ ...texts, topics: texts.topics.map(described) });

/** The sentence about a bug is a text of the page, not of its scenario. */
function described(topic: Topic): Topic {
  const key = `bug.${topic.id}` as keyof typeof english;
  if (topic.kind !== 'bug' || !Object.hasOwn(english, key)) return topic;
  const words = [...Object.values(topic.about), topic.words].join('\n');
  return { ...topic, about: { en: english[key], 'zh-CN': chinese[key] }, words };
}
