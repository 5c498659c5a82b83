/** Fills in the texts of a language. */
import type { Compiled, Params, Say, Texts, Value } from './message.ts';

/** Texts of one language. */
export interface Catalog<English extends Texts> {
  readonly say: Say<English>;
  /** Adds texts that were fetched later. */
  add(texts: Texts): void;
}

/** A text that is missing is taken from `fallback`. Without one, none may be missing. */
export function catalog<English extends Texts>(language: string, texts: Texts<keyof English & string>): Catalog<English>;
export function catalog<English extends Texts>(
  language: string,
  texts: Partial<Texts<keyof English & string>>,
  fallback: Catalog<English>,
): Catalog<English>;
export function catalog<English extends Texts>(
  language: string,
  texts: Partial<Texts<keyof English & string>>,
  fallback?: Catalog<English>,
): Catalog<English> {
  const all: Record<string, Compiled | undefined> = { ...texts };
  let plurals: Intl.PluralRules | undefined;
  const filled = (text: Compiled, params: Params): string => {
    if (typeof text === 'string') return text;
    let words = '';
    for (const part of text) words += typeof part === 'string' ? part : valueOf(part[0], part[2], params);
    return words;
  };
  const valueOf = (name: string, cases: Readonly<Record<string, Compiled>> | undefined, params: Params): Value => {
    // A missing value stays visible as its placeholder.
    if (cases === undefined) return params[name] ?? `{${name}}`;
    plurals ??= new Intl.PluralRules(language);
    return filled(cases[plurals.select(Number(params[name]))] ?? cases['other'] ?? '', params);
  };
  const other = fallback?.say as ((key: string, params: Params) => string) | undefined;
  const say = (key: string, params: Params = {}): string => filled(all[key] ?? other?.(key, params) ?? key, params);
  return { say: say as Say<English>, add: (more) => void Object.assign(all, more) };
}
