/** The lists of lessons and challenges, and the file of each; all are stored beside the page. */
import { mistake } from '../engine/errors.ts';
import { get } from '../simulation/scenario-files.ts';
import { textIn } from '../simulation/scenario.ts';
import type { Language } from '../i18n/language.ts';
import { isOwn, ownText } from './own-files.ts';

export interface LessonEntry {
  readonly id: string;
  readonly title: Readonly<Record<string, string>>;
  /** Chooses its topic in the table of contents. */
  readonly group: string;
  /** `raft` and `store` are the two halves of the course, and `final` is its end. `lab` is for a lesson on MIT's labs. */
  readonly track?: string;
  /** A description of one line. */
  readonly about: Readonly<Record<string, string>>;
  /** The question on its card in the course. */
  readonly asks?: Readonly<Record<string, string>>;
  /** The scenario that repeats it. Learn lists that scenario only with this lesson. */
  readonly slides?: string;
  readonly offers?: readonly Offer[];
}

/** Something that belongs to a lesson. */
export interface Offer {
  readonly use: 'watch' | 'break' | 'try' | 'deeper' | 'build' | 'debug' | 'slides' | 'test';
  readonly kind: 'lesson' | 'scenario' | 'challenge' | 'stage' | 'hunt' | 'tests';
  readonly id: string;
  readonly text: Readonly<Record<string, string>>;
}

export const HALVES = ['raft', 'store'] as const;

/** The numbered lessons. */
export function courseOf<T extends LessonEntry>(lessons: readonly T[]): readonly T[] {
  return lessons.filter(({ track }) => HALVES.some((half) => half === track));
}

/** A teacher's list may have a text in one language only. */
export function inLanguage(texts: Readonly<Record<string, string>> | undefined, language: Language): string {
  return textIn(new Map(Object.entries(texts ?? {})), language);
}

export interface ChallengeEntry {
  readonly id: string;
  readonly level: number;
  readonly title: Readonly<Record<string, string>>;
}

export const fetchLessons = (): Promise<readonly LessonEntry[]> => fetchList('lessons/index.json');
export const fetchChallenges = (): Promise<readonly ChallengeEntry[]> => fetchList('challenges/index.json');

/** The path of a lesson's source, for messages. */
export function lessonFile(id: string, language: Language): string {
  return isOwn(id) ? id : `lessons/${language.toLowerCase()}/${id}.md`;
}

export async function fetchLesson(id: string, language: Language): Promise<string> {
  if (isOwn(id)) return ownText({ place: 'lesson', id });
  // Lessons are published as plain text, because some hosts convert Markdown.
  const text = await file(lessonFile(id, language).replace(/\.md$/, '.txt'));
  if (text !== undefined) return text;
  throw mistake('lesson-missing', 'There is no lesson “{id}” here.', { id });
}

export async function fetchChallenge(id: string): Promise<string> {
  if (isOwn(id)) return ownText({ place: 'challenge', id });
  const text = await file(`challenges/${id}.json`);
  if (text !== undefined) return text;
  throw mistake('challenge-missing', 'There is no challenge “{id}” here.', { id });
}

/** The entries of a list; empty if it does not exist. */
async function fetchList<T extends { readonly id: string }>(name: string): Promise<readonly T[]> {
  try {
    const found: unknown = JSON.parse((await file(name)) ?? '[]');
    return Array.isArray(found) ? (found as T[]).filter((each) => typeof each?.id === 'string') : [];
  } catch {
    return [];
  }
}

function file(name: string): Promise<string | undefined> {
  return get(new URL(name, document.baseURI));
}
