import { labTests as english } from '../i18n/en/lab-tests.ts';
import { texts } from '../i18n/texts.ts';
import { labTests as chinese } from '../i18n/zh-cn/lab-tests.ts';

export const sayIn = texts(english, chinese);

export type TestsText = keyof typeof english;
