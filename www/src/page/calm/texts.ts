/** The texts of the calm screen, which an embedded figure does not need. */
import { calm } from '../../i18n/en/calm.ts';
import { withTexts } from '../../i18n/translate.ts';

export type CalmKey = keyof typeof calm;
export const calmTexts = withTexts(calm);
