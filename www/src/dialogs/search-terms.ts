/** Splits questions and texts into the terms of the search, in English and Chinese. Pure. */
import { stemmer } from 'stemmer';

/** Words of a question that say nothing about its topic. */
const FILLERS = new Set(
  `a an the is are was were be been do does did my i we you it its of to in on at as by for from with and or if so that
  this they their there has have why how what when which can will would should could just mean need needs needed happen happens raft`.split(
    /\s+/,
  ),
);
const CHINESE_FILLERS =
  /为什么需要|为什么|是什么|什么是|什么|怎么办|怎么|怎样|如何|是不是|会不会|是否|如果|可以|我的|[的了吗呢被]/g;
/** A run of Chinese, a number such as `5.4.2` or `3a`, a server, or a word. */
const TOKENS = /\p{Script=Han}+|\d+(?:\.\d+)*(?:[a-d]\b)?|\b[sc]\d+\b|[a-z]+(?:_[a-z]+)*/giu;

export function termsOf(text: string): string[] {
  const plain = text
    .normalize('NFKC')
    .replace(/\b(?:[a-z]+n['’]t|cannot|never)\b/gi, 'not')
    .replace(/['’]s\b/g, '')
    .replace(CHINESE_FILLERS, ' ');
  return (plain.match(TOKENS) ?? []).flatMap((token) => {
    // Pairs of characters need no dictionary, which would differ between browsers and lacks Raft's terms.
    if (/^\W../.test(token)) return Array.from(token.slice(1), (_, i) => token.slice(i, i + 2));
    const word = token.toLowerCase().replaceAll('_', '');
    return FILLERS.has(word) ? [] : stemmer(word);
  });
}

/** Adds the parts of names such as `commitIndex`, and one common term for each group of synonyms that occurs. */
export function withSynonyms(groups: readonly (readonly string[])[]): (text: string) => string[] {
  const spaced = groups.map((group) => group.map((phrase) => ` ${termsOf(phrase).join(' ')} `));
  return (text) => {
    const names = text.match(/\b[A-Za-z][a-z]+[A-Z_]\w+/g) ?? [];
    const terms = termsOf(`${text} ${names.join(' ').replace(/_|(?=[A-Z])/g, ' ')}`);
    const all = ` ${terms.join(' ')} `;
    return [...spaced.flatMap((group, i) => (group.some((phrase) => all.includes(phrase)) ? `#${i}#` : [])), ...terms];
  };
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
