/** The narrator's notation for experts, fetched when it is first switched on. Pure. */
import { texts } from '../i18n/texts.ts';
import type { Params, Translate } from '../i18n/translate.ts';
import { terse } from '../i18n/en/terse.ts';
import { terse as chinese } from '../i18n/zh-cn/terse.ts';

type Key = keyof typeof terse;

const sayIn = texts(terse, chinese);
const isKey = (key: string): key is Key => Object.hasOwn(terse, key);

/** The notation for a kind of event, if there is one. */
export function notationOf(kind: string, reason: string | undefined, facts: Params, t: Translate): string | undefined {
  const say = sayIn(t);
  const key = `terse.${kind}`;
  const why = `reason.${reason ?? ''}`;
  return isKey(key) ? say(key, { ...facts, reason: say(isKey(why) ? why : 'reason.other') }) : undefined;
}
