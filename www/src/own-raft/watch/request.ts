/** The lines of the action language that real servers take: the requests of clients. */
import { mistake, type LabError } from '../../engine/errors.ts';
import type { Command } from '../../run/command.ts';
import { commandIn, wordsIn } from '../trace/commands.ts';

export interface Request {
  /** Counted from 1. */
  readonly client: number;
  /** The verb, the key and the values. */
  readonly words: readonly string[];
  readonly command: Command;
}

/** The number of clients that the form offers. */
export const CLIENTS = 2;
const USAGES = new Map([
  ['put', 'put KEY VALUE'],
  ['append', 'append KEY VALUE'],
  ['get', 'get KEY'],
  ['delete', 'delete KEY'],
  ['cas', 'cas KEY OLD NEW'],
]);
const START = /^\s*(?:c(\d+)\s+)?([a-z]*)/i;
/** A word in quotes with known escapes, or one without any sign of the action language. */
const WORD = /(?<=\s)(?:"(?:[^"\\]|\\["\\nt]|\\u\{[\da-f]{1,5}\})*"|[^\s"|#@][^\s"|]*)(?=\s|$)/g;

export const isRequest = (line: string): boolean => USAGES.has(START.exec(line)?.[2]?.toLowerCase() ?? '');

export const notWatching = (): LabError =>
  mistake('not-watching', 'The page is not connected to the servers, so nothing was sent.');

/** Reads a line strictly, because a misread one would change a real store. */
export function requestOf(line: string): Request {
  const [start = '', client = '1', typed = ''] = START.exec(line) ?? [];
  const [verb, rest] = [typed.toLowerCase(), line.slice(start.length)];
  const usage = USAGES.get(verb);
  if (usage === undefined) {
    throw mistake(
      'only-requests',
      'Real servers take put, append, get, delete and cas here. Stop and start them in a terminal.',
    );
  }
  if (Number(client) < 1 || CLIENTS < Number(client)) {
    throw mistake('no-such-client', 'There is no client {client}; the clients are 1 to {clients}.', {
      client,
      clients: String(CLIENTS),
    });
  }
  const words = [verb, ...wordsIn(rest)];
  const command = commandIn(verb + rest);
  if (
    command === undefined ||
    rest.replace(WORD, '').trim() !== '' ||
    words.length !== usage.split(' ').length ||
    words[1] === ''
  ) {
    throw mistake('bad-request', 'Expected {usage}. A word with spaces needs double quotes.', { usage });
  }
  return { client: Number(client), words, command };
}
