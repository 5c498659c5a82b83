/**
 * Simplified Chinese, fetched as a whole, because its readers need all of it. Command names stay as typed, and RPC
 * names as in the paper.
 */
import type { LaterKey, TextKey } from './en.ts';
import { calm } from './zh-cn/calm.ts';
import { conditions } from './zh-cn/conditions.ts';
import { control } from './zh-cn/control.ts';
import { entry } from './zh-cn/entry.ts';
import { explore } from './zh-cn/explore.ts';
import { futures } from './zh-cn/futures.ts';
import { gestures } from './zh-cn/gestures.ts';
import { hand } from './zh-cn/hand.ts';
import { page } from './zh-cn/page.ts';
import { reference } from './zh-cn/reference.ts';
import { sharing } from './zh-cn/sharing.ts';
import { stakes } from './zh-cn/stakes.ts';
import { story } from './zh-cn/story.ts';
import { terse } from './zh-cn/terse.ts';
import { until } from './zh-cn/until.ts';
import { why } from './zh-cn/why.ts';

export const zhCN: Readonly<Record<TextKey | LaterKey, string>> = {
  ...page,
  ...calm,
  ...story,
  ...explore,
  ...reference,
  ...control,
  ...entry,
  ...stakes,
  ...terse,
  ...hand,
  ...gestures,
  ...until,
  ...futures,
  ...sharing,
  ...why,
  ...conditions,
};

export { tellBreach } from './zh-cn/breaches.ts';
export { tell } from './zh-cn/errors.ts';
