/** Texts as the letters that a reader sees, so that no cut falls inside an emoji or before an accent. Pure. */

/** Latin, punctuation, our signs and Chinese, in which each code unit is a letter. The segmenter is slow, also to create. */
const SINGLE = /^[ -\u02ff\u2010-\u2027→−\u3000-\u3029\u4e00-\u9fff\uff01-\uff5e]*$/;
let segmenter: Intl.Segmenter | undefined;

export function lettersOf(text: string): readonly string[] {
  if (SINGLE.test(text)) return text.split('');
  segmenter ??= new Intl.Segmenter();
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** At most this many letters, including the ellipsis. */
export function cutEnd(text: string, most: number): string {
  const letters = text.length <= most ? [] : lettersOf(text);
  return letters.length <= most ? text : `${letters.slice(0, most - 1).join('')}…`;
}

/** An estimate, in units of about 0.53 em. */
function widthOf(letter: string): number {
  if (" ,.:;'!ijlftr".includes(letter)) return 0.65;
  if (/\p{Extended_Pictographic}|\p{RI}/u.test(letter)) return 2.3;
  return letter < '\u2e80' && !'mwMW@%…→'.includes(letter) ? 1.15 : 1.8;
}

/** A text cut to a width in those units, and its width. */
export function fitted(whole: string, most: number): { readonly text: string; readonly width: number } {
  const ellipsis = widthOf('…');
  let [text, width] = ['', 0];
  let cut = { text: '…', width: ellipsis };
  // A value may have thousands of letters, and no letter has more than 16 code units for each unit of width.
  for (const letter of lettersOf(whole.slice(0, 16 * Math.max(1, most)))) {
    text += letter;
    width += widthOf(letter);
    if (most < width) return cut;
    if (width + ellipsis <= most) cut = { text: `${text}…`, width: width + ellipsis };
  }
  return { text, width };
}
