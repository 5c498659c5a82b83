/** Reads the lesson of a figure: one that comes with the element, or a teacher's file. */
import { mistake, toLabError } from '../engine/errors.ts';
import type { Language } from '../i18n/language.ts';
import { errorText } from '../i18n/translate.ts';
import { LessonError } from '../lessons/block-lines.ts';
import { readLesson, type Lesson } from '../lessons/lesson-file.ts';
import { lessonFile } from '../lessons/lesson-list.ts';
import { loadLesson } from '../lessons/lesson-session.ts';
import { isOwn } from '../lessons/own-files.ts';
import { readSharedUrl } from '../simulation/url-options.ts';
import type { Failure } from './failure-texts.ts';
import type { FigureParts } from './figure-place.ts';
import { needsServer } from './scenario-source.ts';
import { mostLike } from './similar-names.ts';

export interface LessonSource {
  /** The name of one of our lessons, or the URL of a file. */
  readonly id: string;
  readonly isFile: boolean;
  /** The step at which a link from Share opens, from 1. */
  readonly step: number | undefined;
}

export function lessonSourceOf(attribute: string): LessonSource {
  const { lesson, step } = readSharedUrl(attribute).options;
  const id = lesson ?? attribute;
  return { id, isFile: isOwn(id), step: lesson === undefined ? undefined : step };
}

/** Throws a `LabError` or a `LessonError`. */
export async function lessonFrom(
  { id, isFile }: LessonSource,
  language: Language,
  { lessons }: FigureParts,
): Promise<Lesson> {
  if (isFile || lessons === undefined) return loadLesson(id, language);
  const all = new Map(Object.entries(await lessons(language)));
  const text = all.get(id);
  if (text === undefined) throw mistake('lesson-missing', 'There is no lesson “{id}” here.', { id });
  return readLesson(text, lessonFile(id, language));
}

/** The lessons that come with the element, and have a name like that of a missing one. */
export async function lessonsLike(
  { id, isFile }: LessonSource,
  language: Language,
  { lessons }: FigureParts,
): Promise<readonly string[]> {
  return isFile ? [] : mostLike(id, Object.keys((await lessons?.(language).catch(() => undefined)) ?? {}));
}

export function lessonFailure(error: unknown, { id: name, isFile }: LessonSource): Failure {
  if (error instanceof LessonError) return { code: 'lesson', message: error.message, name };
  const lab = toLabError(error);
  const { code, message, path } = lab;
  if (isFile && needsServer(code, name)) return { code: 'needs-server', message, name };
  if (code === 'lesson-missing' || code === 'scenario-unreachable' || (isFile && error instanceof TypeError)) {
    return { code: 'lesson-missing', message, name };
  }
  // The browser throws this error for a script that it cannot fetch.
  if (error instanceof TypeError) return { code: 'parts', message, name };
  return {
    code: code === 'load' ? code : 'lesson',
    message,
    name,
    path,
    detail: (language) => errorText(lab, language),
  };
}
