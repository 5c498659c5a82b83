/** The texts of the lessons and challenges that come with the element. Each language is fetched on demand. */
import type { Language } from '../i18n/language.ts';

export async function bundledLessons(language: Language): Promise<Readonly<Record<string, string>>> {
  return (await (language === 'en' ? import('virtual:kvraft-lessons-en') : import('virtual:kvraft-lessons-zh-cn')))
    .lessons;
}

export async function bundledChallenges(): Promise<Readonly<Record<string, string>>> {
  return (await import('virtual:kvraft-challenges')).challenges;
}
