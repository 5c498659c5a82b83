/** The text of a command in a cell of the logs, and its width. Pure. */
import { isWrite, signsOf } from '../run/command.ts';
import type { EntryView } from '../run/entry-fate.ts';
import { cutEnd, type Measure } from '../run/cut-text.ts';
import { READABLE } from './log-columns.ts';

/** A command in a cell: its verb, and below it what it does. */
export interface Brief {
  readonly verb: string;
  readonly text: string;
  /** Whether it leaves the store as it is. */
  readonly isIdle: boolean;
}

export function briefOf({ command, members, isOpaque, text: own }: EntryView): Brief {
  if (members !== undefined)
    return {
      verb: 'members',
      text: membersText(members, 0 < members.outgoing.length + members.learners.length),
      isIdle: false,
    };
  if (command === undefined)
    return isOpaque ? { verb: '', text: own, isIdle: false } : { verb: 'no-op', text: '', isIdle: true };
  // Only a command of no Clerk has the empty key.
  if (command.key === '' && command.value) return { verb: '', text: command.value, isIdle: false };
  return { verb: command.verb, text: signsOf(command), isIdle: !isWrite(command) };
}

/** The borders of a cell, and the gap to the next. */
const BORDERS = 17;
/** What a column needs besides its text. */
const around = (term: number): number => BORDERS + 7 * String(term).length;
/** The space between a text and its term, where there is room for it. */
export const SPACE = 4;

/** The width of a column that shows all of a text. */
export function columnFor(text: string, term: number, measure: Measure): number {
  return Math.max(READABLE, Math.ceil(around(term) + SPACE + measure(text)));
}

/** The width of a column that shows only a value. */
export const columnForValue = (value: string, measure: Measure): number => Math.max(READABLE, BORDERS + measure(value));

/** The width of a verb, which is not bold, as a share of its measured width. */
const PLAIN = 0.94;

export function verbFits(entry: EntryView, column: number, measure: Measure): boolean {
  return around(entry.term) + PLAIN * measure(briefOf(entry).verb) <= column;
}

/** `S1 S2 S3`; a short text has ranges: `S1–3→S1 S4`. */
function membersText({ voters, outgoing, learners }: NonNullable<EntryView['members']>, isShort: boolean): string {
  const name = (id: number, at: number, ids: readonly number[]): string => {
    if (!isShort || ids[at - 1] !== id - 1) return ` S${id}`;
    return ids[at + 1] === id + 1 ? '' : `–${id}`;
  };
  const [before, after, others] = [outgoing, voters, learners].map((ids) => ids.map(name).join('').trim());
  return `${before && `${before}→`}${after}${others && ` learners ${others}`}`;
}

/** A part of a list of servers would be another list, so such an entry shows only its term. */
export function membersAreCut(entry: EntryView, column: number, measure: Measure): boolean {
  return entry.members !== undefined && column < around(entry.term) + measure(membersText(entry.members, true));
}

/** Shortens a text that is too long for its column. A write loses a part of its key first, because the value tells writes apart. */
export function fitted(entry: EntryView, column: number, measure: Measure): string {
  const [{ command, members, term }, { text }] = [entry, briefOf(entry)];
  const room = column - around(term) + 0.01;
  if (measure(text) <= room) return text;
  if (members !== undefined) return membersText(members, true);
  if (command === undefined) return text;
  const rest = measure(text) - measure(command.key);
  const key = cutEnd(command.key, Math.max(room - rest, room / 3), measure);
  return cutEnd(signsOf({ ...command, key }), room, measure);
}
