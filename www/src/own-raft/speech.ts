/** The room's texts in the reader's language, and the core's findings as text. */
import type { LabError } from '../engine/errors.ts';
import type { PhraseView } from '../engine/evidence.ts';
import { tellDebugger } from '../i18n/debugger-words.ts';
import { ownAccount as accountEn } from '../i18n/en/own-account.ts';
import { ownFinding as findingEn } from '../i18n/en/own-finding.ts';
import { ownRaft as roomEn } from '../i18n/en/own-raft.ts';
import { texts } from '../i18n/texts.ts';
import { errorText, translator, type Language, type Say, type Translate } from '../i18n/translate.ts';
import { tell as tellError } from '../i18n/zh-cn/errors.ts';
import { ownAccount as accountZh } from '../i18n/zh-cn/own-account.ts';
import { ownFinding as findingZh } from '../i18n/zh-cn/own-finding.ts';
import { ownRaft as roomZh } from '../i18n/zh-cn/own-raft.ts';
import { promiseName } from '../narration/violation-text.ts';

const en = { ...roomEn, ...accountEn, ...findingEn };
const zhCN = { ...roomZh, ...accountZh, ...findingZh };

const sayIn = texts(en, zhCN);

export interface Speech {
  readonly language: Language;
  /** The texts of the page, and those of the room. */
  readonly t: Translate;
  readonly say: Say<typeof en>;
  /** A text of the room whose key ends in a word of the core; empty if there is none. */
  readonly lookUp: (key: string) => string;
  readonly tell: (phrase: PhraseView) => string;
  readonly error: (error: LabError) => string;
  /** The name of a promise. */
  readonly judge: (property: string) => string;
}

export function speechIn(language: Language): Speech {
  const t = translator(language);
  const say = sayIn({ language });
  return {
    language,
    t,
    say,
    lookUp: (key) => (Object.hasOwn(en, key) ? say(key as keyof typeof en) : ''),
    tell: (phrase) => (language === 'en' ? undefined : tellDebugger(phrase)) ?? phrase.text,
    // An error of the simulator may have the code of a finding, such as `no-leader`.
    error: (error) => (language === 'en' ? undefined : (tellError(error) ?? tellDebugger(error))) ?? errorText(error, language),
    judge: (property) => promiseName(property, t),
  };
}

export const plain = (text: string): string => text.replaceAll('`', '');
