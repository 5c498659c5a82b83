/** The texts of the diagrams, which are loaded with them, not with the page. */
import { texts } from '../i18n/texts.ts';
import { diagram as en } from '../i18n/en/diagram.ts';
import type { Say as SayTexts } from '../i18n/message.ts';
import { diagram as zhCN } from '../i18n/zh-cn/diagram.ts';

export type Say = SayTexts<typeof en>;

export const sayIn = texts(en, zhCN);
