/** The Chinese texts that a first visit needs. */
import { calm } from './zh-cn/calm.ts';
import { control } from './zh-cn/control.ts';
import { gestures } from './zh-cn/gestures.ts';
import { hand } from './zh-cn/hand.ts';
import { page } from './zh-cn/page.ts';
import { store } from './zh-cn/store.ts';
import { story } from './zh-cn/story.ts';
import { until } from './zh-cn/until.ts';

export const first = { ...page, ...calm, ...store, ...story, ...control, ...hand, ...gestures, ...until };
