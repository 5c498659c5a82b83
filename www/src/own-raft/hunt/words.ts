/** The core's words about a hunt, in the reader's language. */
import type { CatchView, PhraseView } from '../../engine/hunt-tools.ts';
import { GO_SITUATIONS, HUNT_WORDS } from '../../i18n/hunt-words.ts';
import { failureText } from '../../i18n/node-failures.ts';
import { teller } from '../../i18n/teller.ts';
import { errors } from '../../i18n/zh-cn/errors.ts';
import type { Speech } from '../speech.ts';
import { tapSentence } from '../tap-sentence.ts';

const inChinese = teller({ ...errors, sentences: { ...HUNT_WORDS, ...GO_SITUATIONS } });

/** A step, a class, a situation or a remark. */
export function told(phrase: PhraseView, { language }: Speech): string {
  if (phrase.code === 'step-text') return tapSentence(phrase.text, language) ?? phrase.text;
  return (language === 'en' ? undefined : inChinese(phrase)) ?? phrase.text;
}

/** The name of a finding's kind. */
export function kindOf({ title, kind }: CatchView, speech: Speech): string {
  return title === undefined ? speech.judge(kind) : told(title, speech);
}

/** What has happened; undefined if the trace says it only in English, and the reader is better served by its kind. */
export function sentenceOf({ headline, is_judged, title }: CatchView, speech: Speech): string | undefined {
  const { code, text, facts } = headline;
  if (is_judged) return speech.tell(headline);
  if (code === 'step-text') return tapSentence(text, speech.language) ?? (title === undefined ? text : undefined);
  return failureText(speech.language, { code, message: text, facts });
}
