/** Why a violation matters, fetched when a judge reports the first one. Pure. */
import { texts } from '../i18n/texts.ts';
import type { Translate } from '../i18n/translate.ts';
import { stakes } from '../i18n/en/stakes.ts';
import { stakes as chinese } from '../i18n/zh-cn/stakes.ts';

const sayIn = texts(stakes, chinese);

/** Empty for a judge that this page does not know yet. */
export function stakesText(judge: string, t: Translate): string {
  const key = `judge.${judge}.why`;
  return Object.hasOwn(stakes, key) ? sayIn(t)(key as keyof typeof stakes) : '';
}
