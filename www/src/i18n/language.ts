/** The languages of the page, and how tags such as `zh-Hans` map to them. Pure. */
export type Language = 'en' | 'zh-CN';

export function parseLanguage(text: string): Language | undefined {
  if (/^en([-_]|$)/i.test(text)) return 'en';
  return /^zh([-_]|$)/i.test(text) ? 'zh-CN' : undefined;
}

/** The first of the browser's preferred languages that the page supports. */
export function preferredLanguage(languages: readonly string[]): Language {
  for (const tag of languages) {
    const language = parseLanguage(tag);
    if (language !== undefined) return language;
  }
  return 'en';
}

/** A short date with its time; `time` is in ms since 1970. */
export function dateText(time: number, language: Language): string {
  return new Date(time).toLocaleString(language, { dateStyle: 'short', timeStyle: 'short' });
}
