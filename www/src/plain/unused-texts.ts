/** Names the typed text that has no effect on an answer or a run. Pure. */
import type { PremisesView } from '../engine/answers.ts';
import { unused as english } from '../i18n/en/unused.ts';
import type { Language } from '../i18n/language.ts';
import { texts } from '../i18n/texts.ts';
import { unused as chinese } from '../i18n/zh-cn/unused.ts';

const sayIn = texts(english, chinese);

/** The number of unused texts that get a sentence each. */
const SHOWN = 5;

export function unusedText({ unused, empty_columns: columns }: PremisesView, language: Language): readonly string[] {
  const say = sayIn({ language });
  return [
    ...columns.slice(0, SHOWN).map((column) => say('column', { column })),
    ...unused.slice(0, SHOWN).map(({ line, text }) => say('line', { line, text })),
    ...(SHOWN < Math.max(unused.length, columns.length) ? [say('more')] : []),
  ];
}

/** What a run of revision 1 with so many `servers` leaves out of its typed logs. */
export function unplayedText(premises: PremisesView, servers: number, language: Language): readonly string[] {
  const say = sayIn({ language });
  return [...(0 < premises.down.length ? [say('down')] : []), ...(servers < premises.servers ? [say('size')] : [])];
}
