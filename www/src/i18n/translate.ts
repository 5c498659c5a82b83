/** `t`, the table of texts that all views share. It is filled on demand, so that a first visit fetches one language. */
import type { TextKey } from './en.ts';
import type { Language } from './language.ts';
import { addTexts, loaded, translators, type EnglishTexts, type Translate } from './loaded-texts.ts';
import type { Params, Say } from './message.ts';
import type { ServerNames } from './server-names.ts';
import type { Told } from './teller.ts';
import { texts } from './texts.ts';

export type { EnglishTexts, Language, Params, Say, TextKey, Translate };

/** Has the errors and violations in Chinese. The English sentences come from the core. */
let chinese: typeof import('./zh-cn.ts') | undefined;

/** Returns the same function until more of the language is loaded, so a different function tells a view to render again. */
export function translator(language: Language): Translate {
  return (translators[language] ??= Object.assign(texts(loaded.en, loaded['zh-CN'])({ language }), { language }));
}

/** The same for a run whose servers have names of their own. */
export function withServerNames({ language }: Translate, serverNames: ServerNames): Translate {
  const reader = { language, serverNames };
  return Object.assign(texts(loaded.en, loaded['zh-CN'])(reader), reader);
}

/** Loads only the texts of the first screen; `loadLanguage` adds the others. */
export async function loadFirstTexts(language: Language): Promise<void> {
  const fetched = language === 'en' ? undefined : await import('./zh-cn-first.ts').catch(() => undefined);
  if (fetched === undefined) await loadLanguage('en');
  else addTexts(language, fetched.first);
}

/** Loads all of a language, and English. The page stays as it is if the texts cannot be fetched. */
export async function loadLanguage(language: Language): Promise<void> {
  await Promise.allSettled([import('./english.ts'), ...(language === 'zh-CN' ? [loadChinese()] : [])]);
}

async function loadChinese(): Promise<void> {
  const fetched = await import('./zh-cn.ts');
  if (chinese === undefined) addTexts('zh-CN', fetched.zhCN);
  chinese = fetched;
}

/** Whether a key has a text: events and errors may contain words that this page does not know yet. */
export function isTextKey(key: string): key is TextKey {
  return Object.hasOwn(loaded.en, key) || Object.hasOwn(loaded['zh-CN'], key);
}

/** The text of an error in the reader's language, without its place in a file. */
export function errorText(error: Told & { readonly message: string }, language: Language): string {
  const { message, path } = error;
  const isPlaced = path !== undefined && message.startsWith(`${path}: `);
  return (
    (language === 'en' ? undefined : chinese?.tell(error)) ?? (isPlaced ? message.slice(path.length + 2) : message)
  );
}

/** The text of a violation; undefined if the core's English sentence is used. */
export function breachTold(told: Told, { language }: Translate): string | undefined {
  return language === 'en' ? undefined : chinese?.tellBreach(told);
}

/** After an hour, milliseconds are too many to read. */
const HOUR = 3_600_000;

/** A virtual time such as `1 234 ms`, with thin spaces between groups of digits; a long one as `4:10:32.944`. */
export function timeText(ticks: number): string {
  if (ticks <= HOUR || !Number.isFinite(ticks)) return `${grouped(ticks)} ms`;
  const part = (unit: number, count: number): string =>
    String(Math.floor(ticks / unit) % count).padStart(String(count - 1).length, '0');
  return `${Math.floor(ticks / HOUR)}:${part(60_000, 60)}:${part(1000, 60)}.${part(1, 1000)}`;
}

export function grouped(value: number): string {
  return String(Math.floor(value)).replace(/\B(?=(\d{3})+$)/g, '\u202f');
}
