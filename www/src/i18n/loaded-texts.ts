/** The texts that have arrived so far: a first visit fetches only its own language. */
import { catalog, type Catalog } from './catalog.ts';
import type { en } from './en.ts';
import type { Texts } from './message.ts';

/** Empty until english.ts is loaded. */
export const english: Catalog<typeof en> = catalog<typeof en>('en', {} as typeof en);

/** The texts of a first visit in either language, to look up keys. */
export const firstTexts: Texts = {};
