/** Explains why a figure does not run, by a stable code, in the reader's language, with what to do. Pure. */
import { texts } from '../i18n/texts.ts';
import type { Language } from '../i18n/translate.ts';
import { embed as en } from '../i18n/en/embed.ts';
import { placeText } from '../i18n/place-text.ts';
import type { Params } from '../i18n/message.ts';
import { embed as zhCN } from '../i18n/zh-cn/embed.ts';

export type EmbedKey = keyof typeof en;

const sayIn = texts(en, zhCN);

export function say(language: Language, key: EmbedKey, params: Params = {}): string {
  return sayIn({ language })(key, params);
}

/** A failure as reported by the part that noticed it. */
export interface Failure {
  readonly code: string;
  readonly message: string;
  /** The scenario or session concerned. */
  readonly name: string;
  /** The reason in the reader's language, if there is a translation. */
  readonly detail?: (language: Language) => string;
  /** The place in a file. */
  readonly path?: string | undefined;
  /** Similar names that exist. */
  readonly perhaps?: readonly string[];
  /** Whether the author typed logs or a history into the tag, and wrote no file. */
  readonly isTyped?: boolean;
}

export interface FailureText {
  readonly headline: string;
  readonly advice: string;
  /** The technical message. */
  readonly detail: string;
}

type Advice = Extract<EmbedKey, `advice.${string}`> extends `advice.${infer K}` ? Exclude<K, 'perhaps' | 'block'> : never;

/** Codes with their own advice. The codes of links share one text; all others are errors in a file. */
const KINDS: readonly Advice[] = [
  'too-old',
  'wasm-off',
  'wasm-blocked',
  'parts',
  'load',
  'stopped',
  'session-taken',
  'scenario-missing',
  'scenario-unreachable',
  'needs-server',
  'other-version',
  'no-logs',
  'lesson-missing',
  'lesson',
  'challenge-missing',
  'challenge',
  'bug-missing',
];

export function kindOf(code: string): Advice {
  if (code === 'link-other-version') return 'other-version';
  if (code.startsWith('link-')) return 'link';
  return KINDS.find((kind) => kind === code) ?? 'file';
}

/** `wasm-blocked` if a security policy forbids the core; otherwise the code itself. */
export function codeOf(code: string, message: string): string {
  const policy = /unsafe-eval|content security policy|\bCSP\b|violates the following/i;
  return code === 'load' && policy.test(message) ? 'wasm-blocked' : code;
}

export function tell(failure: Failure, language: Language, isBlock = false): FailureText {
  const { code, message, name, path, detail, perhaps = [], isTyped } = failure;
  const isOwnText = isTyped || (isBlock && name === '');
  const kind = isOwnText && kindOf(code) === 'file' ? 'typed' : kindOf(code);
  const names = perhaps.join(', ');
  const advice =
    0 < perhaps.length ? say(language, 'advice.perhaps', { names }) : say(language, `advice.${isBlock && kind === 'typed' ? 'block' : kind}`);
  return {
    headline: say(language, `failed.${kind}`, { name: shortened(name) }),
    advice,
    detail: detailOf(kind === 'typed' && !isTyped ? 'file' : kind, detail?.(language) ?? message, path, language),
  };
}

function detailOf(kind: Advice, message: string, path: string | undefined, language: Language): string {
  switch (kind) {
    // The main sentence already contains everything.
    case 'session-taken':
    case 'too-old':
    case 'wasm-off':
    case 'scenario-missing':
    case 'needs-server':
    case 'no-logs':
    case 'lesson-missing':
    case 'challenge-missing':
    case 'bug-missing':
      return '';
    case 'typed':
      return path?.startsWith('line ') ? `${placeText(path, language)}: ${message}` : message;
    case 'file':
    case 'lesson':
    case 'challenge':
    case 'link':
    case 'other-version':
      return path === undefined || message.startsWith(path) ? message : `${placeText(path, language)}: ${message}`;
    default:
      return say(language, 'reason', { reason: message });
  }
}

function shortened(text: string): string {
  return 80 < text.length ? `${text.slice(0, 79)}…` : text;
}
