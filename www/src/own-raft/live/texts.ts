/** The texts of a live run. */
import { live as en } from '../../i18n/en/live.ts';
import { catalog, type Language, type Say } from '../../i18n/translate.ts';
import { live as zhCN } from '../../i18n/zh-cn/live.ts';

const SAYS = { en: catalog<typeof en>('en', en).say, 'zh-CN': catalog<typeof en>('zh-CN', zhCN).say };

export const sayLive = ({ language }: { readonly language: Language }): Say<typeof en> => SAYS[language];
