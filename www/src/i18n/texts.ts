/** The one way to get a text: `const sayIn = texts(english, chinese)`, and then `sayIn(t)('key', { name })`. */
import type { Language } from './language.ts';
import type { Compiled, Params, Say, Texts, Value } from './message.ts';
import { named, namedValue, type Naming } from './server-names.ts';

/** A table of texts. Its argument is anything that knows the reader's language, such as `t` or a view. */
export type Table<English extends Texts> = (reader: { readonly language: Language } & Naming) => Say<English>;

/** A table is fetched with the module that makes it. A text that the Chinese lacks is taken from the English. */
export function texts<English extends Texts>(english: English, chinese: Texts<keyof English & string>): Table<English> {
  const own = { en: english, 'zh-CN': chinese };
  const says = { en: sayer('en', english, english), 'zh-CN': sayer('zh-CN', chinese, english) };
  return ({ language, serverNames }) =>
    (serverNames ? sayer(language, own[language], english, { serverNames }) : says[language]) as Say<English>;
}

function sayer(
  language: Language,
  own: Texts,
  english: Texts,
  naming?: Naming,
): (key: string, params?: Params) => string {
  let plurals: Intl.PluralRules | undefined;
  const filled = (text: Compiled, params: Params): string => {
    if (typeof text === 'string') return text;
    let words = '';
    for (const part of text) {
      const value = typeof part === 'string' ? part : valueOf(part[0], part[2], params);
      // As in `S{leader}`.
      const isId = naming !== undefined && typeof part !== 'string' && /\bS$/.test(words);
      words = isId ? words.slice(0, -1) + named(`S${value}`, naming) : words + value;
    }
    return words;
  };
  const valueOf = (name: string, cases: Readonly<Record<string, Compiled>> | undefined, params: Params): Value => {
    // A missing value stays visible as its placeholder.
    const value = params[name] ?? `{${name}}`;
    if (cases === undefined) return naming === undefined ? value : namedValue(name, value, naming);
    plurals ??= new Intl.PluralRules(language);
    return filled(cases[plurals.select(Number(params[name]))] ?? cases['other'] ?? '', params);
  };
  return (key, params = {}) => filled(own[key] ?? english[key] ?? key, params);
}
