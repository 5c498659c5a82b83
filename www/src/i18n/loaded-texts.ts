/** The texts of `t` that have arrived so far. */
import type { en, TextKey } from './en.ts';
import type { Language } from './language.ts';
import type { Say, Texts } from './message.ts';
import type { Naming } from './server-names.ts';

export type EnglishTexts = typeof en;
export type Translate = Say<EnglishTexts> & { readonly language: Language } & Naming;

export const loaded = { en: {} as typeof en, 'zh-CN': {} as Texts<TextKey> };
export const translators: Partial<Record<Language, Translate>> = {};

export function addTexts(language: Language, more: Texts): void {
  Object.assign(loaded[language], more);
  delete translators[language];
}
