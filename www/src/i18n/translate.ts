/** Texts in the reader's language, with type-checked keys and values. */
import type { en, TextKey } from './en.ts';
import type { Language } from './language.ts';
import { catalog, type Catalog } from './catalog.ts';
import { english, firstTexts } from './loaded-texts.ts';
import type { Filling, Params, Say, Texts } from './message.ts';
import type { Tell, Told } from './teller.ts';

export { catalog };
export type { Filling, Language, Params, Say, TextKey };

export type EnglishTexts = typeof en;
export type Translate = Say<EnglishTexts>;

const loaded = new Map<Language, Catalog<EnglishTexts>>([['en', english]]);

/** The errors and violations of each language except English, whose sentences come from the core. */
const tellers = new Map<Language, Tell>();
const tellersOfBreaches = new Map<Translate, Tell>();

/** Loads only the texts of the first screen; `loadLanguage` adds the others. */
export async function loadFirstTexts(language: Language): Promise<void> {
  const fetched = language === 'en' ? undefined : await import('./zh-cn-first.ts').catch(() => undefined);
  if (fetched === undefined) return loadLanguage('en');
  if (loaded.has(language)) return;
  Object.assign(firstTexts, fetched.first);
  loaded.set(language, catalog<EnglishTexts>(language, fetched.first, english));
}

/** Loads all of a language, and English. The page stays as it is if the texts cannot be fetched. */
export async function loadLanguage(language: Language): Promise<void> {
  await Promise.allSettled([import('./english.ts'), language === 'zh-CN' && loadChinese()]);
}

async function loadChinese(): Promise<void> {
  const { zhCN, tell, tellBreach } = await import('./zh-cn.ts');
  if (tellers.has('zh-CN')) return;
  const chinese = catalog<EnglishTexts>('zh-CN', zhCN);
  loaded.set('zh-CN', chinese);
  tellers.set('zh-CN', tell);
  tellersOfBreaches.set(chinese.say, tellBreach);
}

/** Returns the same function until more of the language is loaded, so a different function tells a view to render again. */
export function translator(language: Language): Translate {
  return (loaded.get(language) ?? english).say;
}

/**
 * Adds English texts that are fetched later; `loadLanguage` has those of other languages. Returns a function that
 * accepts their keys.
 */
export function withTexts<Later extends Texts>(texts: Later): (t: Translate) => Say<Later> {
  english.add(texts);
  return (t) => t as unknown as Say<Later>;
}

/** Whether a key has a text: events and errors may contain words that this page does not know yet. */
export function isTextKey(key: string): key is TextKey {
  return Object.hasOwn(firstTexts, key);
}

/** The text of an error in the reader's language, without its place in a file. */
export function errorText(error: Told & { readonly message: string }, language: Language): string {
  const { message, path } = error;
  const isPlaced = path !== undefined && message.startsWith(`${path}: `);
  return tellers.get(language)?.(error) ?? (isPlaced ? message.slice(path.length + 2) : message);
}

/** The text of a violation in the language of `t`; undefined if the core's English sentence is used. */
export function breachTold(told: Told, t: Translate): string | undefined {
  return tellersOfBreaches.get(t)?.(told);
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
