/** The names of the lab's tests, and what each does. Pure. */
import type { LabRow } from '../engine/course.ts';
import { labRows as english } from '../i18n/en/lab-rows.ts';
import type { Language } from '../i18n/language.ts';
import { texts } from '../i18n/texts.ts';
import { labRows as chinese } from '../i18n/zh-cn/lab-rows.ts';
import { ROW_TITLES } from '../i18n/lab-row-titles.ts';

const sayIn = texts(english, chinese);

export function testTitle({ id, title }: LabRow, language: Language): string {
  return language === 'en' ? title : (ROW_TITLES[id] ?? title);
}

export function testSentence(id: string, language: Language): string {
  return Object.hasOwn(english, id) ? sayIn({ language })(id as keyof typeof english) : '';
}

/** The part of the lab that a test belongs to since 2025, in 2024, and up to 2023. */
export function partsByYear(test: string): readonly [string, string, string] | undefined {
  const [, lab, letter = ''] = /([34])([A-D])$/.exec(test) ?? [];
  if (lab === undefined) return undefined;
  const earlier = letter === 'B' ? 'A' : 'B';
  return lab === '3' ? [`3${letter}`, `3${letter}`, `2${letter}`] : [`4${letter}`, `4${earlier}`, `3${earlier}`];
}
