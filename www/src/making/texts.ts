import { making as english } from '../i18n/en/making.ts';
import { texts } from '../i18n/texts.ts';
import { making as chinese } from '../i18n/zh-cn/making.ts';

export const sayIn = texts(english, chinese);
export type Say = ReturnType<typeof sayIn>;
