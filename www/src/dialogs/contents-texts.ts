/** The texts of Learn. */
import { contents as english } from '../i18n/en/contents.ts';
import { texts } from '../i18n/texts.ts';
import { contents as chinese } from '../i18n/zh-cn/contents.ts';

export const sayIn = texts(english, chinese);
