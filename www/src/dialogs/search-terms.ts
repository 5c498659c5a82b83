/** Brings questions and texts into one form, in English and Chinese, so that they can be compared. Pure. */

const HAN = /\p{Script=Han}/u;
/** A run of Chinese, a number such as `5.4.2` or `3a`, or a word. */
const TOKENS = /\p{Script=Han}+|\d+(?:\.\d+)*(?:[a-d]\b)?|\b[sc]\d+\b|(?:(?!\p{Script=Han})\p{L})+/gu;
/** Words of a question that say nothing about its topic. */
const FILLERS = new Set('a an the is are was were be been do does did my i it its of to in on why how what when which can'.split(' '));
const CHINESE_FILLERS = /为什么|是什么|什么是|怎么办|怎么|怎样|如何|我的|[的了吗呢被]/g;

/** The words of a text in lower case and without endings. */
export function termsOf(text: string): readonly string[] {
  const plain = text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\b(?:[a-z]+n['’]t|cannot|never)\b/g, 'not')
    .replace(/['’]s\b/g, '')
    .replace(CHINESE_FILLERS, '');
  return (plain.match(TOKENS) ?? []).filter((word) => !FILLERS.has(word)).map(stem);
}

/** `commits`, `committed` and `committing` become `commit`. */
function stem(word: string): string {
  if (word.length < 4) return word;
  return word
    .replace(/ie[sd]$/, 'y')
    .replace(/(?<=[a-z]{3})(?:ing|e[sd]?|(?<!s)s)$/, '')
    .replace(/([gmnpt])\1$/, '$1');
}

/** A text as its terms, each between spaces. */
export function searchable(text: string): string {
  return ` ${termsOf(text).join(' ')} `;
}

/** Whether a searchable text has the whole term. */
export function hasTerm(text: string, term: string): boolean {
  return text.includes(HAN.test(term) ? term : ` ${term} `);
}

/** Whether a searchable text has a term that may be unfinished, or, in Chinese, several words without spaces. */
export function mentions(text: string, term: string): boolean {
  if (/\d$/.test(term)) return hasTerm(text, term) || text.includes(` ${term}.`);
  if (!HAN.test(term)) return text.includes(` ${term}`);
  const letters = [...term];
  const pairs = letters.slice(1).map((letter, i) => text.includes(`${letters[i]}${letter}`));
  return text.includes(term) || letters.every((_, i) => pairs[i] === true || pairs[i - 1] === true);
}

/**
 * The name of the lab's test in a text, in lower case and without the lab's number, which changes with the years:
 * `persist1` for `--- FAIL: TestPersist12C` and for `persist1 3C`. A plain word, such as `speed`, is no name.
 */
export function testNamedIn(text: string): string | undefined {
  const isBare = /^\s*[a-z\d]+ ?[2-5][a-d]\s*$/i.test(text) || /^\s*[A-Z][A-Za-z]*[A-Z\d]\w*\s*$/.test(text);
  const name = /\btest_?([a-z]\w{2,})/i.exec(text)?.[1] ?? (isBare ? text.replace(/\s/g, '') : undefined);
  return name?.toLowerCase().replace(/[2-5][a-d]$|(?<!persist)2$/, '');
}
