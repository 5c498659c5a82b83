/** The text of a command in a cell of the logs, and its width. Pure. */
import { isWrite, signsOf } from '../run/command.ts';
import type { EntryView } from '../run/entry-fate.ts';

/** A command in a cell: its verb, and below it what it does. */
export interface Brief {
  readonly verb: string;
  readonly text: string;
  /** Whether it leaves the store as it is. */
  readonly isIdle: boolean;
}

export function briefOf({ command, members, isOpaque, text: own }: EntryView): Brief {
  if (members !== undefined) return { verb: 'members', text: membersText(members, false), isIdle: false };
  if (command === undefined)
    return isOpaque ? { verb: '', text: own, isIdle: false } : { verb: 'no-op', text: '', isIdle: true };
  return { verb: command.verb, text: signsOf(command), isIdle: !isWrite(command) };
}

/** In pixels: a bold letter, and what a column needs besides its text for the term, the borders and the gap. */
const LETTER = 7.6;
const AROUND = 26;

/** The length of a text in letters; a Chinese character is twice as wide. */
export function lettersIn(text: string): number {
  return text.replace(/[\u2e80-\uffff]/g, '..').length;
}

/** An estimate of the width of a column that shows all of a text. */
export function columnFor(text: string): number {
  return AROUND + LETTER * lettersIn(text);
}

/** `S1 S2 S3 → S1 S4`; a short text has ranges: `S1–3→S1 S4`. */
function membersText({ voters, outgoing, learners }: NonNullable<EntryView['members']>, isShort: boolean): string {
  const name = (id: number, at: number, ids: readonly number[]): string => {
    if (!isShort || ids[at - 1] !== id - 1) return ` S${id}`;
    return ids[at + 1] === id + 1 ? '' : `–${id}`;
  };
  const [before, after, others] = [outgoing, voters, learners].map((ids) => ids.map(name).join('').trim());
  return `${before && before + (isShort ? '→' : ' → ')}${after}${others && ` learners ${others}`}`;
}

/** Shortens a text that is too long for its column. Of a write it shortens the key, because the value tells writes apart. */
export function fitted(entry: EntryView, column: number): string {
  const [{ command, members }, { text }] = [entry, briefOf(entry)];
  if (columnFor(text) <= column) return text;
  if (members !== undefined) return membersText(members, true);
  if (command?.value === undefined || command.key.length < 4) return text;
  const letters = Array.from(command.key).slice(0, Math.ceil(column / LETTER));
  const short = (): string => signsOf({ ...command, key: `${letters.join('')}…` });
  while (letters.length > 1 && column < columnFor(short()) + LETTER) letters.pop();
  return short();
}
