/** Reads commands and answers from a trace, which has them only as the text that a program has written. */
import type { Command, Answer } from '../../run/command.ts';
import type { EntryView } from '../../run/entry-fate.ts';

/** The words of a line, without quotes and escapes. A long line may end anywhere, because a trace cuts it. */
export function wordsIn(line: string): readonly string[] {
  const unescaped = (_: string, code: string | undefined, sign = ''): string =>
    code === undefined ? ({ n: '\n', t: '\t' }[sign] ?? sign) : String.fromCodePoint(Number.parseInt(code, 16));
  return [...line.matchAll(/"((?:\\.|[^"\\])*)"?|\S+/g)].map(
    ([word, inner]) => inner?.replace(/\\(?:u\{([\da-f]{1,5})\}|(.))/g, unescaped) ?? word,
  );
}

/** The text of a command in a live run, `put x=1`, as a line of the action language. */
export const spelled = (text: string): string =>
  text.replace(/^((?:put|append) (?:"(?:\\.|[^"\\])*"|[^\s="]+))=/, '$1 ');

const VERBS = ['get', 'put', 'append', 'delete', 'cas', 'open-session'] as const;

/** Undefined if the line is no command of the store. */
export function commandIn(line: string): Command | undefined {
  const [word, key = '', first = '…', second = '…'] = wordsIn(line);
  const verb = VERBS.find((each) => each === word);
  if (verb === 'cas') return { verb, key, expected: first, value: second };
  return verb && { verb, key, ...((verb === 'put' || verb === 'append') && { value: first }) };
}

export function entryIn(term: number, text: string): EntryView {
  const [entry, command] = [{ term, text, client: 0, number: 0 }, commandIn(text)];
  if (command !== undefined) return { ...entry, command };
  const lists = /^members (?:(.*) → )?(.*?)(?: learners (.*))?$/.exec(text)?.slice(1);
  if (lists === undefined) return { ...entry, isOpaque: text !== 'no-op' };
  const [outgoing = [], voters = [], learners = []] = lists.map((list) => list?.match(/\d+/g)?.map(Number));
  return { ...entry, members: { voters, outgoing, learners } };
}

/** Go's tap writes the course's names, while nodes and real servers write those of a history. */
export function answerIn(result: string, isValue: boolean): Answer {
  if (isValue) return { kind: 'value', value: result };
  if (['OK', 'ok', ''].includes(result)) return { kind: 'ok' };
  if (['ErrNoKey', 'no-key'].includes(result)) return { kind: 'no-key' };
  return { kind: 'error', value: result };
}
