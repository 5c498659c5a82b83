/** Shortens a text to a width, never inside an emoji or an accented letter. Pure. */
import { lettersOf } from './letters.ts';

/** Returns the width of a text. */
export type Measure = (text: string) => number;

/** The longest of the texts with 0 to `most` letters that fits. */
function longest(most: number, textOf: (letters: number) => string, width: number, measure: Measure): string {
  let [low, high] = [0, most];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (measure(textOf(middle)) <= width) low = middle;
    else high = middle - 1;
  }
  return textOf(low);
}

/** `Amste…`; the first letter always stays. */
export function cutEnd(text: string, width: number, measure: Measure): string {
  if (measure(text) <= width) return text;
  const letters = lettersOf(text);
  if (letters.length < 3) return text;
  return longest(
    letters.length - 2,
    (count) =>
      `${letters
        .slice(0, count + 1)
        .join('')
        .replace(/…$/, '')}…`,
    width,
    measure,
  );
}

/** `alice,b…,mallory`. The end gets half of the width, or more if `ending` needs more. */
export function cutMiddle(text: string, width: number, measure: Measure, ending = ''): string {
  if (measure(text) <= width) return text;
  const letters = lettersOf(text);
  const room = Math.min(width, Math.max(width / 2, measure(`…${ending}`)));
  const end = longest(letters.length, (count) => `…${letters.slice(letters.length - count).join('')}`, room, measure);
  return longest(letters.length, (count) => letters.slice(0, count).join('') + end, width, measure);
}
