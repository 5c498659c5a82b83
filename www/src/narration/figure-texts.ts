import { figure as english } from '../i18n/en/figure.ts';
import { texts } from '../i18n/texts.ts';
import { figure as chinese } from '../i18n/zh-cn/figure.ts';

export const sayIn = texts(english, chinese);
