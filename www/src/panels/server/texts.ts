import { server as english } from '../../i18n/en/server.ts';
import { texts } from '../../i18n/texts.ts';
import { server as chinese } from '../../i18n/zh-cn/server.ts';

export const sayIn = texts(english, chinese);
export type Say = ReturnType<typeof sayIn>;
