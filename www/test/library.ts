/** The library as the page has it. */
import { readFileSync } from 'node:fs';

import { topics } from '../scripts/plugins/search-index.mjs';
import { described } from '../src/dialogs/library-files.ts';
import { Library, type Answer } from '../src/dialogs/library-search.ts';

export const answers = JSON.parse(readFileSync(new URL('../public/answers.json', import.meta.url), 'utf8')) as readonly Answer[];
export const library = new Library(topics().map(described), answers);
