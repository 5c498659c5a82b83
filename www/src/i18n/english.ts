/** Importing this module makes the English texts available. */
import { en } from './en.ts';
import { calm } from './en/calm.ts';
import { english, firstTexts } from './loaded-texts.ts';

english.add(Object.assign(firstTexts, en, calm));
