/** Commands, answers and calls as data, and their texts for display. Nothing reads these texts again. */
import type { AnswerView, CommandView, OperationView } from '../engine/engine.ts';
import { cutEnd, lettersOf } from './letters.ts';

export type Command = CommandView;
/** A reader's own service, or a real server, may name other errors. */
export type Answer = AnswerView | { readonly kind: 'error'; readonly value: string };

export type CallId = Pick<OperationView, 'client' | 'number'>;

/** What the reader has chosen and typed in the form. The form changes it in place. */
export interface FormValues {
  client: number;
  key: string;
  value: string;
}

export const FIRST_FORM: Readonly<FormValues> = { client: 1, key: 'x', value: 'hello' };

export interface Call {
  /** Counted from 1. */
  readonly client: number;
  readonly command: Command;
  /** The times of its start and of its end. */
  readonly call: number;
  readonly returned?: number | undefined;
  /** Undefined while it waits, and after its end if nobody knows whether it took effect. */
  readonly answer?: Answer | undefined;
}

export function callsIn(operations: readonly OperationView[]): readonly Call[] {
  return operations.flatMap(({ client, request: command, call, returned, answer }) =>
    command ? { client, command, call, returned, answer } : [],
  );
}

export const isWrite = ({ verb }: Command): boolean => verb !== 'get' && verb !== 'open-session';

export const hasWritten = ({ command, answer }: Call): boolean => isWrite(command) && answer?.kind === 'ok';

/** A key or a value as one word of the action language. */
export function quoted(word: string): string {
  if (/^[^\s\p{Cc}"\\|#@][^\s\p{Cc}"\\|#]*$/u.test(word)) return word;
  return `"${word.replace(/["\\]/g, '\\$&').replace(/\p{Cc}/gu, (sign) => `\\u{${sign.charCodeAt(0).toString(16)}}`)}"`;
}

/** A command in the action language: `put x 1`. */
export function lineOf({ verb, key, expected, value, version, via }: Command, word = quoted): string {
  if (verb === 'open-session') return verb;
  const words = [key, expected, value].flatMap((each) => (each === undefined ? [] : word(each)));
  return [verb, ...words, ...(version === undefined ? [] : ['at', version]), ...(via ? ['via', via] : [])].join(' ');
}

/** Keeps a text that runs from right to left from turning the signs and quotes around it. */
function isolated(text: string): string {
  return /[\p{Script=Arabic}\p{Script=Hebrew}]/u.test(text) ? `\u2068${text}\u2069` : text;
}

/** A command as all pictures write it: `city=Paris`, `users+=,bob`, `city?`. */
export function signsOf(command: Command): string {
  const [key, value, expected] = [command.key, command.value, command.expected].map((word) => isolated(word || '""'));
  const texts = {
    put: `${key}=${value}`,
    append: `${key}+=${value}`,
    get: `${key}?`,
    delete: `−${key}`,
    cas: `${key}=${expected}→${value}`,
    'open-session': '',
  };
  return texts[command.verb];
}

/** The same with a long key or value shortened, so that a picture that cuts the end still shows the sign. */
export function shortSignsOf(command: Command): string {
  const { verb, key, value } = command;
  return signsOf({ ...command, key: cutEnd(key, 10), ...(value && { value: shortened(value, 40) }) }) || verb;
}

/** A command for a sentence: `x = 1` for a put, `x += "1"` for an append, otherwise its line. */
export function commandText(command: Command): string {
  const { verb, key, value = '…' } = command;
  if (verb === 'put') return `${shortened(key)} = ${quotedIfNeeded(shortened(value, 40))}`;
  // Without quotes, readers expect 1 += 1 to be 2.
  if (verb === 'append') return `${shortened(key)} += "${shortened(value, 40)}"`;
  return lineOf(command, (word) => quotedIfNeeded(shortened(word)));
}

/** The value, or else the course's name for the answer. */
export function answerText(answer: Answer): string {
  const { kind, value = '' } = answer;
  if (kind === 'value' || kind === 'error') return value;
  if (kind === 'cas-failed') return `ErrCasFailed(${quoted(value)})`;
  if (kind === 'wrong-version') return `ErrVersion(${answer.version})`;
  return { ok: 'OK', 'no-key': 'ErrNoKey', maybe: 'ErrMaybe', 'too-long': 'ErrValueTooLong' }[kind];
}

/** Quotes show where a value with spaces ends in a sentence. */
export function quotedIfNeeded(value: string): string {
  return /^\S+$/.test(value) ? value : `"${value}"`;
}

/** A value for a sentence. A long one loses its middle, because Append changes its end. */
export function shortened(value: string, most = 20): string {
  const letters = value.length <= most ? [] : lettersOf(value);
  return isolated(letters.length <= most ? value : [...letters.slice(0, most - 9), '…', ...letters.slice(-8)].join(''));
}
