/** The library as the page has it. */
import { searchTexts } from '../scripts/plugins/search-index.mjs';
import { libraryOf } from '../src/dialogs/library-files.ts';

export const texts = await searchTexts();
export const library = libraryOf(texts);
