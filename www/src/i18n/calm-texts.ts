/** Gives access to the texts of the calm screen, which come with each language. */
import type { calm } from '../../i18n/en/calm.ts';
import type { Say, Translate } from '../../i18n/translate.ts';

export type CalmKey = keyof typeof calm;
export const calmTexts = (t: Translate): Say<typeof calm> => t as unknown as Say<typeof calm>;
