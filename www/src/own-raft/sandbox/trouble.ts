/** Why the reader's code has no result, and the sentence for it. */
import { sandbox as en } from '../../i18n/en/sandbox.ts';
import { texts } from '../../i18n/texts.ts';
import type { Language } from '../../i18n/translate.ts';
import { sandbox as zhCN } from '../../i18n/zh-cn/sandbox.ts';
import { LIMITS } from './limits.ts';
import type { Stop } from './reports.ts';

const sayIn = texts(en, zhCN);

export interface Reason {
  readonly why: Stop['why'] | 'large' | 'tests' | 'blocked' | 'stuck' | 'crashed' | 'time' | 'garbled' | 'stopped';
  /** The words of the browser or the program; for `stuck`, the seconds. */
  readonly detail?: string;
  /** The line in the reader's script. */
  readonly line?: number | undefined;
  /** The output of the order that did not end. */
  readonly printed?: string;
}

export type Trouble = Reason & { readonly kind: 'trouble' };
export type Unfinished = Trouble | { readonly kind: 'stopped' };

export const trouble = (why: Reason['why'], detail = ''): Trouble => ({ kind: 'trouble', why, detail });

/** `name` is that of the program's file. */
export function explain({ why, detail = '', line }: Reason, name: string, language: Language): string {
  const say = sayIn({ language });
  const sentence = say(`sandbox.${why}`, { ...LIMITS, name, detail: detail.slice(0, 300) });
  return line === undefined ? sentence : say('sandbox.line', { sentence, line: String(line) });
}
