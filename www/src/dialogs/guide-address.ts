import type { Language } from '../i18n/language.ts';

/** The URL of a page of the manual, relative to this page. */
export const guideOf = (name: string, language: Language): string => `./docs/${language}/${name}.html`;
