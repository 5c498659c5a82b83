/** Violations in the reader's language. The core reports each one as a code with facts, and in English. Pure. */
import { breachTold, isTextKey, type Translate } from '../i18n/translate.ts';
import type { Told } from '../i18n/teller.ts';

/** The sentence of a judge, or of the explorer. */
export interface Found {
  /** The English sentence. */
  readonly text: string;
  /** The code of the sentence; undefined for a panic. */
  readonly code?: string | undefined;
  readonly facts: Told['facts'];
}

/** The facts that contain servers or clients. */
const WHO: readonly string[] = ['server', 'leader', 'first', 'second', 'candidate', 'client', 'voters', 'holders'];

/** The sentence in the reader's language; the English one if there is no translation. */
export function breachText({ text, code, facts }: Found, t: Translate): string {
  return (code === undefined ? undefined : breachTold({ code, facts }, t)) ?? text;
}

export function promiseName(judge: string, t: Translate): string {
  const key = `judge.${judge}`;
  return isTextKey(key) ? t(key) : judge;
}

/** The servers and clients named in the facts, each once. */
export function namedIn(facts: Told['facts']): readonly string[] {
  const names = Object.entries(facts).flatMap(([name, fact]) =>
    WHO.includes(name) && typeof fact === 'string' ? fact.split(', ') : [],
  );
  return [...new Set(names)];
}
