/** Simplified Chinese. Command names stay as typed, and RPC names as in the paper. */
import type { LaterKey, TextKey } from './en.ts';
import { first } from './zh-cn-first.ts';
import { conditions } from './zh-cn/conditions.ts';
import { entry } from './zh-cn/entry.ts';
import { explore } from './zh-cn/explore.ts';
import { futures } from './zh-cn/futures.ts';
import { reference } from './zh-cn/reference.ts';
import { sharing } from './zh-cn/sharing.ts';
import { stakes } from './zh-cn/stakes.ts';
import { terse } from './zh-cn/terse.ts';
import { why } from './zh-cn/why.ts';

export const zhCN: Readonly<Record<TextKey | LaterKey, string>> = {
  ...first,
  ...entry,
  ...explore,
  ...reference,
  ...stakes,
  ...terse,
  ...futures,
  ...sharing,
  ...why,
  ...conditions,
};

export { tellBreach } from './zh-cn/breaches.ts';
export { tell } from './zh-cn/errors.ts';
