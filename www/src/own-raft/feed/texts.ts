/** The texts of a live run. */
import { live as en } from '../../i18n/en/live.ts';
import { texts } from '../../i18n/texts.ts';
import { live as zhCN } from '../../i18n/zh-cn/live.ts';

export const sayLive = texts(en, zhCN);
