/** The glossary of the manual. Fetched when a reader first asks for a term. */
import english from '../../docs/en/glossary.md?raw';
import chinese from '../../docs/zh-CN/glossary.md?raw';
import type { Language } from '../i18n/language.ts';
import { glossaryRows, type GlossaryRow } from './rows.ts';
import type { Term } from './terms.ts';

const ROWS = { en: glossaryRows(english), 'zh-CN': glossaryRows(chinese) };

export function meaningOf(term: Term, language: Language): GlossaryRow | undefined {
  return ROWS[language][ROWS.en.findIndex((row) => row.term === term)];
}
