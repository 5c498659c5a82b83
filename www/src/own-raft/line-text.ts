/** A line of a trace in a few words. The reader's own lines stay as they are. Pure. */
import type { LineView } from '../engine/evidence.ts';
import { HUNT } from './hunt/name.ts';
import type { Speech } from './speech.ts';

export interface LineWords {
  readonly line: LineView;
  /** The server, or both ends of a message: `S1 → S4`. */
  readonly who: string;
  readonly what: string;
  readonly whole: string;
}

export function lineWords(line: LineView, isText: boolean, { say, lookUp }: Speech): LineWords {
  const { kind, server, peer, fields, text } = line;
  const ends = [server, peer].flatMap((end) => (end === undefined ? [] : [`S${end}`]));
  const who = (kind === 'receive' || kind === 'back' ? ends.reverse() : ends).join(' → ');
  const parts = [line.is_after_death ? say('line.dead') : '', lookUp(`e.${kind}`), ...fields];
  const what = isText ? text : kind === 'say' ? printed(text) : parts.filter((part) => part !== '').join(' · ');
  return { line, who, what, whole: isText ? text : `${who} ${what}`.trim() };
}

/** The program's output, a client's call or the result of a test; any other line as it is. */
function printed(line: string): string {
  try {
    const { e, text, ok, name, op, key, value, answer } = JSON.parse(line) as Readonly<Record<string, unknown>>;
    const joined = (...parts: unknown[]): string => parts.filter((part) => typeof part === 'string').join(' ');
    if (e === 'test' && typeof ok === 'boolean') return joined(name === HUNT ? undefined : ok ? 'ok' : 'FAIL', name, text);
    if (e === 'call' && op !== undefined) return joined(op, key, value, '→', JSON.stringify(answer) ?? '?');
    return (e === 'say' || e === 'decision') && typeof text === 'string' ? text : line;
  } catch {
    return line;
  }
}
