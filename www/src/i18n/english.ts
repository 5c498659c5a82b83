/** Importing this module makes the English texts of `t` available. */
import { en } from './en.ts';
import { addTexts } from './loaded-texts.ts';

addTexts('en', en);
