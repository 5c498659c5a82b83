/** Finds texts by roughly typed words: in any order, shortened, with missing letters. Pure. */

/** The scores of a word: from an exact match down to letters that merely occur in this order. */
const FIT = { whole: 10, start: 8, inside: 5, letters: 2 } as const;
/** Chinese has no spaces, so each of its characters counts as a word. */
const UNSPACED = /[\u2e80-\u9fff]/;
const WORDS = /[\p{L}\p{N}.×/-]+/gu;

/** The score of a text for the typed words: 0 if one of them is missing, otherwise higher is better. */
export function fit(typed: string, text: string): number {
  const wanted = wordsOf(typed);
  if (wanted.length === 0) return 1;
  const words = wordsOf(text);
  const whole = text.toLowerCase();
  let sum = 0;
  for (const word of wanted) {
    const best = UNSPACED.test(word) ? unspaced(word, whole) : spaced(word, words, whole);
    if (best === 0) return 0;
    sum += best;
  }
  // Of two matches prefer the shorter text, and one that begins with the first typed word.
  const first = wanted[0] !== undefined && words[0]?.startsWith(wanted[0]) === true ? 1 : 0;
  return sum / wanted.length + first + 1 / (1 + words.length);
}

/** The best score of several texts; the first one counts more than the others. */
export function bestFit(typed: string, texts: readonly string[]): number {
  const [first = '', ...others] = texts;
  const whole = fit(typed, first);
  if (others.length === 0) return whole;
  const other = Math.max(...others.map((text) => fit(typed, text)));
  // The words may match in different texts: `睡 S3`, or a name in one language and a command in the other.
  const together = 0.6 * fit(typed, texts.join(' '));
  return Math.max(whole, 0.9 * other, together);
}

/** The similarity of two words, 0 to 1: the share of letter pairs that occur in both. */
export function similarity(one: string, other: string): number {
  const pairs = (text: string): Set<string> =>
    new Set(Array.from({ length: Math.max(0, text.length - 1) }, (_, i) => text.toLowerCase().slice(i, i + 2)));
  const [a, b] = [pairs(one), pairs(other)];
  const both = [...a].filter((pair) => b.has(pair)).length;
  const part = (2 * both) / Math.max(1, a.size + b.size);
  return part < 0.4 ? 0 : part;
}

function wordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(WORDS) ?? [];
}

function spaced(word: string, words: readonly string[], whole: string): number {
  let best = 0;
  for (const each of words) {
    if (each === word) return FIT.whole;
    if (each.startsWith(word)) best = Math.max(best, FIT.start);
    else if (2 < word.length && hasLetters(each, word)) best = Math.max(best, FIT.letters);
  }
  return FIT.inside <= best || !whole.includes(word) ? best : FIT.inside;
}

function unspaced(word: string, whole: string): number {
  if (whole.includes(word)) return FIT.start;
  return hasLetters(whole, word) ? FIT.letters : 0;
}

/** Whether the letters of `word` occur in `text` in this order, beginning with its first. */
function hasLetters(text: string, word: string): boolean {
  if (!UNSPACED.test(word) && text[0] !== word[0]) return false;
  let at = 0;
  for (const letter of text) if (letter === word[at]) at += 1;
  return word.length <= at;
}
