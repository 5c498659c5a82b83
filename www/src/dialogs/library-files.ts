/** Fetches what the search covers, once for all dialogs. */
import { museum as english } from '../i18n/en/museum.ts';
import { museum as chinese } from '../i18n/zh-cn/museum.ts';
import { fetchList } from '../lessons/lesson-list.ts';
import { Library, type Answer, type Topic } from './library-search.ts';

let fetched: Promise<Library> | undefined;

/** The library, without the parts that cannot be fetched; then the next call tries again. */
export function fetchLibrary(): Promise<Library> {
  fetched ??= Promise.all([fetchList<Topic>('topics.json'), fetchList<Answer>('answers.json')]).then(([topics, answers]) => {
    if (topics.length === 0 || answers.length === 0) fetched = undefined;
    return new Library(topics.map(described), answers);
  });
  return fetched;
}

/** The sentence about a bug is a text of the page, not of its scenario. */
export function described(topic: Topic): Topic {
  const key = `bug.${topic.id}` as keyof typeof english;
  if (topic.kind !== 'bug' || !Object.hasOwn(english, key)) return topic;
  const text = [...Object.values(topic.about), topic.text].join('\n');
  return { ...topic, about: { en: english[key], 'zh-CN': chinese[key] }, text };
}
