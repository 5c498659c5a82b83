/** The name of a hunt's runs, in place of that of a test. */
export const HUNT = 'Hunt';
/** The name of a live run. */
export const LIVE = 'Live';
