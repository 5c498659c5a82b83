/** What people type into the form, and the windows in which they do it. Tests of modules and tests in browsers share both. */
import { lineOf, type Command } from '../src/run/command.ts';

const put = (key: string, value: string): Command => ({ verb: 'put', key, value });
const GUESTS = ['bob', 'carol', 'dave', 'erin', 'frank', 'grace', 'heidi', 'ivan', 'judy', 'mallory'];

/** Six keys: a sentence, Chinese, an emoji, a word, a number, and a value after ten Appends. */
export const ORDINARY: readonly Command[] = [
  put('motto', 'The quick brown fox jumps over the lazy dog.'),
  put('问候', '你好，世界'),
  put('mood', '👩‍💻🎉'),
  put('city', 'Amsterdam'),
  put('count', '42'),
  put('users', 'alice'),
  ...GUESTS.map((guest): Command => ({ verb: 'append', key: 'users', value: `,${guest}` })),
];

export const ORDINARY_LINES = ORDINARY.map((command) => lineOf(command));

/** Three keys with values of ten letters. A laptop shows them whole, with their entries. */
export const THREE_PUTS = [put('city', 'Copenhagen'), put('fruit', 'watermelon'), put('owner', 'Alexandria')];

/** What a browser's own bars leave of a laptop, a desktop and a phone. */
export const WINDOWS = {
  laptop: { width: 1366, height: 650 },
  desktop: { width: 1920, height: 950 },
  phone: { width: 390, height: 664 },
} as const;
