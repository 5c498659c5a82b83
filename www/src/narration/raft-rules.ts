/** The rules behind the narrator's sentences, fetched when the reader first asks why. Pure. */
import { texts } from '../i18n/texts.ts';
import type { Translate } from '../i18n/translate.ts';
import { why } from '../i18n/en/why.ts';
import { why as chinese } from '../i18n/zh-cn/why.ts';

type Key = keyof typeof why;

const sayIn = texts(why, chinese);

/**
 * The rule with a name such as `vote-refused.leader-alive`: the one for that reason, or else for that kind of event.
 */
export function ruleText(name: string, t: Translate): string {
  const isKey = (key: string): key is Key => Object.hasOwn(why, key);
  const key = [`why.${name}`, `why.${name.split('.')[0]}`].find(isKey);
  return key === undefined ? '' : sayIn(t)(key);
}
