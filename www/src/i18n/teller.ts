/**
 * Errors and violations in languages other than English. The code selects a sentence, which is filled with the facts.
 * Fetched with the language.
 */

/** The data of an error or a violation, besides its English sentence. */
export interface Told {
  /** A stable identifier in kebab-case, such as `no-such-server`. */
  readonly code: string;
  /**
   * The facts in the sentence: numbers, names, typed text. A list contains stable words for a part of the sentence,
   * such as a reason; if there are several, any of them applies.
   */
  readonly facts: Readonly<Record<string, string | readonly string[]>>;
  /** The column in a line, from 1. */
  readonly column?: number | undefined;
  /** The place in a scenario file. */
  readonly path?: string | undefined;
}

/** The texts of a language. `{name}` is replaced by the fact with that name. */
export interface ErrorTexts {
  /**
   * The sentences by code. If there are several, the first one whose facts are all known is used, because some errors
   * have more facts than others with the same code.
   */
  readonly sentences: Readonly<Record<string, string | readonly string[]>>;
  /** The stable words in facts. */
  readonly words: Readonly<Record<string, string>>;
  /** The separators between names, and between alternative words. */
  readonly comma: string;
  readonly or: string;
  /** The place in a line of a file, with `{column}`, because files are shown without a caret. */
  readonly inLine: string;
}

/** Returns the sentence of a code; undefined if this language has none. */
export type Tell = (told: Told) => string | undefined;

/** Facts that are lists of names, separated by commas. */
const NAMES: readonly string[] = ['known', 'allowed', 'voters', 'holders'];

export function teller({ sentences, words, comma, or, inLine }: ErrorTexts): Tell {
  const sentence = (code: string, told: Told): string | undefined => {
    const texts = Object.hasOwn(sentences, code) ? (sentences[code] ?? []) : [];
    return [texts].flat().reduce<string | undefined>((found, text) => found ?? filled(text, told), undefined);
  };
  /** A reason may be the code of another error. */
  const word = (code: string, told: Told): string =>
    (Object.hasOwn(words, code) ? filled(words[code] ?? '', told) : sentence(code, told)) ?? code;
  const value = (name: string, told: Told): string | undefined => {
    const fact = Object.hasOwn(told.facts, name) ? told.facts[name] : undefined;
    if (typeof fact === 'string') return NAMES.includes(name) ? fact.replaceAll(', ', comma) : fact;
    return fact?.map((code) => word(code, told)).reduce((all, one) => beside(all + or, one));
  };
  /** Returns undefined if a fact is missing. */
  const filled = (text: string, told: Told): string | undefined => {
    let all = '';
    for (const [i, part] of text.split(/\{([a-z]+\d?)\}/).entries()) {
      const piece = i % 2 === 0 ? part : value(part, told);
      if (piece === undefined) return undefined;
      all = beside(all, piece);
    }
    return all;
  };
  return (told) => {
    const { code, column, path } = told;
    const text = sentence(code, told);
    if (text === undefined || column === undefined || path === undefined) return text;
    return text + inLine.replace('{column}', String(column));
  };
}

/** Puts a space between Chinese and Latin characters. */
function beside(one: string, other: string): string {
  const mixed =
    (/\p{Script=Han}$/u.test(one) && /^[-\w"<>[]/.test(other)) || (/[\w">/\]]$/.test(one) && /^\p{Script=Han}/u.test(other));
  return mixed ? `${one} ${other}` : one + other;
}
