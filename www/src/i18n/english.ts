/** Importing this module makes the English texts of `t` available. */
import { en } from './en.ts';
import { addTexts } from './translate.ts';

addTexts('en', en);
