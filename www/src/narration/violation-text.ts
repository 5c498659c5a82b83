/** Violations in the reader's language. The core reports each one as a code with facts, and in English. Pure. */
import { named } from '../i18n/server-names.ts';
import type { ViolationView } from '../engine/engine.ts';
import { breachTold, isTextKey, type Translate } from '../i18n/translate.ts';
import type { Told } from '../i18n/teller.ts';

/** The properties that demand progress. All others are about safety. */
export const LIVENESS: readonly string[] = ['leader-elected', 'quiet-terms', 'followers-catch-up', 'requests-finish'];

/** The sentence of a judge, or of the explorer. */
export interface Found {
  /** The English sentence. */
  readonly text: string;
  /** The code of the sentence; undefined for a panic. */
  readonly code?: string | undefined;
  readonly facts: Told['facts'];
}

/** The sentence in the reader's language; the English one if there is no translation. */
export function breachText({ text, code, facts }: Found, t: Translate): string {
  return named((code === undefined ? undefined : breachTold({ code, facts }, t)) ?? text, t);
}

export function promiseName(judge: string, t: Translate): string {
  const key = `judge.${judge}`;
  return isTextKey(key) ? t(key) : judge;
}

/** The names of the servers and clients in a violation. */
export function namedIn({ servers = [], clients = [] }: Pick<ViolationView, 'servers' | 'clients'> = {}): readonly string[] {
  return [...servers.map((id) => `S${id}`), ...clients.map((id) => `C${id}`)];
}
