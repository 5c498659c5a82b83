/** The editor's texts in the reader's language. */
import { editor as en } from '../../i18n/en/editor.ts';
import { texts } from '../../i18n/texts.ts';
import type { Say as SayOf } from '../../i18n/translate.ts';
import { editor as zhCN } from '../../i18n/zh-cn/editor.ts';

export type Say = SayOf<typeof en>;

export const sayIn = texts(en, zhCN);

/** CodeMirror knows its own texts by their English. */
export const CODEMIRROR_PHRASES = {
  Find: 'editor.find',
  Replace: 'editor.replacement',
  next: 'editor.next',
  previous: 'editor.previous',
  all: 'editor.all',
  'match case': 'editor.case',
  regexp: 'editor.regexp',
  'by word': 'editor.word',
  replace: 'editor.replace',
  'replace all': 'editor.replace.all',
  close: 'editor.find.close',
  'Go to line': 'editor.line',
  go: 'editor.go',
  'Fold line': 'editor.fold',
  'Unfold line': 'editor.unfold',
  unfold: 'editor.unfold',
  'folded code': 'editor.folded',
  Completions: 'editor.completions',
} as const;
