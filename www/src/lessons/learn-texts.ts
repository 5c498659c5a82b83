/** The texts shared by the list of lessons and challenges and by their panels. */
import { learn as english } from '../i18n/en/learn.ts';
import { texts } from '../i18n/texts.ts';
import { learn as chinese } from '../i18n/zh-cn/learn.ts';

export const sayIn = texts(english, chinese);
