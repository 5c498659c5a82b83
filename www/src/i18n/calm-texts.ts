/** Gives access to the texts of the calm screen, which come with each language. */
import type { calm } from './en/calm.ts';
import type { Say, Translate } from './translate.ts';

export type CalmKey = keyof typeof calm;
export type Named<Key, Before extends string, After extends string = ''> = Key extends `${Before}${infer Name}${After}` ? Name : never;
/** One of the four actions, or a suggested next step. */
export type Step = Named<CalmKey, 'step.'>;
export const calmTexts = (t: Translate): Say<typeof calm> => t as unknown as Say<typeof calm>;
