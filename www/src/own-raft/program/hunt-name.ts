/** The name of a hunt's runs, in place of that of a test. */
export const HUNT = 'Hunt';
