/** The room's texts in the reader's language, and the core's findings as text and markup. */
import { html, type TemplateResult } from 'lit';
import type { LabError } from '../engine/errors.ts';
import type { PhraseView } from '../engine/evidence.ts';
import { ownAccount as accountEn } from '../i18n/en/own-account.ts';
import { ownRaft as roomEn } from '../i18n/en/own-raft.ts';
import { catalog, errorText, isTextKey, translator, type Language, type Say, type Translate } from '../i18n/translate.ts';
import { tellFinding } from '../i18n/zh-cn/findings.ts';
import { ownAccount as accountZh } from '../i18n/zh-cn/own-account.ts';
import { ownRaft as roomZh } from '../i18n/zh-cn/own-raft.ts';

const en = { ...roomEn, ...accountEn };
const zhCN = { ...roomZh, ...accountZh };

export interface Speech {
  readonly language: Language;
  /** The texts of the page, and those of the room. */
  readonly t: Translate;
  readonly say: Say<typeof en>;
  /** A text of the room whose key ends in a word of the core; empty if there is none. */
  lookUp(key: string): string;
  tell(phrase: PhraseView): string;
  error(error: LabError): string;
  /** The name of a promise. */
  judge(property: string): string;
}

export function speechIn(language: Language): Speech {
  const t = translator(language);
  const { say } = catalog<typeof en>(language, language === 'en' ? en : zhCN);
  const translate = language === 'en' ? undefined : tellFinding;
  return {
    language,
    t,
    say,
    lookUp: (key) => (Object.hasOwn(en, key) ? say(key as keyof typeof en) : ''),
    tell: (phrase) => translate?.(phrase) ?? phrase.text,
    error: (error) => translate?.(error) ?? errorText(error, language),
    judge: (property) => {
      const key = `judge.${property}`;
      return isTextKey(key) ? t(key) : property;
    },
  };
}

/** A text whose parts between backticks are code. */
export function withCode(text: string): readonly (string | TemplateResult)[] {
  return text.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
}

export const plain = (text: string): string => text.replaceAll('`', '');
