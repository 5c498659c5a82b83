/** Importing this module makes the English texts available. */
import { en } from './en.ts';
import { addEnglish } from './translate.ts';

addEnglish(en);
