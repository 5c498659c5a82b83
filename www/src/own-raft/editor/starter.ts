/** The texts that a reader begins with, and the adapter that makes a node of them. The editor never shows that. */
import { adapter, raft, store } from 'virtual:stages';

import type { Language } from '../../i18n/language.ts';
import { STARTER_COMMENTS } from '../../i18n/stage-words.ts';
import type { Program } from '../program/program.ts';

const ENDING = `\n${adapter}`;

/** Without Raft, the laboratory puts its own beneath the store. */
export function starter(language: Language, hasRaft = true): string {
  const text = hasRaft ? raft + store : store;
  return language === 'en' ? text : text.replaceAll(/(?<=\/\/ ).*/g, (comment) => STARTER_COMMENTS[comment] ?? comment);
}

/** Whether a text has the starter's classes. Any other is a whole node. */
export const usesClasses = (text: string): boolean => /\bextends\s+(Server|Service)\b/.test(text);

/** The file that is run and saved. */
export const withAdapter = (text: string): string =>
  usesClasses(text) && !/^\s*export\s+default\b/m.test(text) ? text + ENDING : text;

export const programOf = (name: string, text: string): Program => ({
  name,
  bytes: new TextEncoder().encode(withAdapter(text)),
  text: withAdapter(text),
});

/** An adapter that differs from today's stays in the text, because the reader may have changed it. */
export function withoutAdapter(file: string): string {
  const text = file.replaceAll('\r\n', '\n');
  return text.endsWith(ENDING) ? text.slice(0, -ENDING.length) : file;
}
