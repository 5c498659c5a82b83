/** A line of a trace in a few words. The reader's own lines stay as they are. Pure. */
import type { ChangeView, LineView, PhraseView } from '../../engine/evidence.ts';
import { HUNT } from '../program/hunt-name.ts';
import { plain, type Speech } from '../speech.ts';

export interface LineWords {
  readonly line: LineView;
  /** The server, or both ends of a message: `S1 → S4`. */
  readonly who: string;
  readonly what: string;
  readonly whole: string;
}

const ROLES = ['follower', 'candidate', 'leader'] as const;

/** `step` is the sentence that a story has for the line. */
export function lineWords(
  line: LineView,
  isText: boolean,
  speech: Speech,
  step?: PhraseView,
  nameOf = (server: number): string => `S${server}`,
): LineWords {
  const { kind, server, peer, fields, text } = line;
  const ends = [server, peer].flatMap((end) => (end === undefined ? [] : [nameOf(end)]));
  const who = (kind === 'receive' || kind === 'back' ? ends.reverse() : ends).join(' → ');
  if (isText) return { line, who, what: text, whole: text };
  const parts = [
    line.is_after_death ? speech.say('line.dead') : '',
    speech.lookUp(`e.${kind}`),
    ...fields.map((field) => fieldText(field, line, speech)),
  ];
  const what = kind === 'say' ? printed(text, speech, step) : parts.filter((part) => part !== '').join(' · ');
  return { line, who, what, whole: `${who} ${what}`.trim() };
}

/** What a record does to a variable: `follower → leader`. */
export function changeText({ variable, before = '', after }: ChangeView, { say, t }: Speech): string {
  const text = (value: string): string => {
    const role = ROLES.find((each) => variable === 'role' && each === value);
    return role === undefined ? value : t(`role.${role}`);
  };
  return before === after ? say('source.same', { value: text(after) }) : `${text(before)} → ${text(after)}`.trim();
}

/** The names of the program and of Figure 2 stay; the core's own words are translated. */
function fieldText(field: string, { kind, text }: LineView, speech: Speech): string {
  const { say, t } = speech;
  const role = ROLES.find((each) => each === field);
  if (role !== undefined) return t(`role.${role}`);
  const [name = '', ...rest] = field.split(' ');
  const value = rest.join(' ');
  if (kind === 'stall') return `${name} ${coded(fieldsOf(text), value, speech)}`;
  const isOurs = name === 'index' ? kind !== 'state' : name === 'term' && kind === 'told';
  return isOurs && /^-?\d+$/.test(value) ? say(name === 'index' ? 'line.index' : 'line.term', { value }) : field;
}

/** The fields of a line; none if it is no JSON. */
function fieldsOf(line: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(line) as object) };
  } catch {
    return {};
  }
}

/** The `text` of a line in the reader's language, if the line has its `code` and `facts`. */
function coded({ code, facts }: Readonly<Record<string, unknown>>, text: string, { tell }: Speech): string {
  const known = Object.entries(facts ?? {}).filter((fact): fact is [string, string] => typeof fact[1] === 'string');
  return typeof code === 'string' ? tell({ code, text, facts: Object.fromEntries(known) }) : text;
}

/** The program's output, a sentence of the hunt, a client's call or the result of a test; any other line as it is. */
function printed(line: string, speech: Speech, step: PhraseView | undefined): string {
  const members = fieldsOf(line);
  const { e, text, ok, name, op, key, value, answer } = members;
  const joined = (...parts: unknown[]): string => parts.filter((part) => typeof part === 'string').join(' ');
  const told = typeof text === 'string' ? (ofTap(members, text, speech, step) ?? text) : undefined;
  if (e === 'test' && typeof ok === 'boolean')
    return joined(name === HUNT ? undefined : ok ? 'ok' : 'FAIL', name, told);
  if (e === 'call' && op !== undefined)
    return joined(op, key, value, '→', answer === undefined ? '?' : JSON.stringify(answer));
  return (e === 'say' || e === 'decision' ? told : undefined) ?? line;
}

/** A sentence that the tap has written, in the reader's language. Undefined for what the program has printed. */
function ofTap(
  members: Readonly<Record<string, unknown>>,
  text: string,
  speech: Speech,
  step: PhraseView | undefined,
): string | undefined {
  const { say, language } = speech;
  const has = (name: string): boolean => members[name] !== undefined;
  if (language === 'en') return undefined;
  if (has('finding') || members['e'] === 'test') return coded(members, text, speech);
  if (has('ends')) return say('line.ends', { number: String(members['ends']) });
  if (has('reached') || has('requests')) return say('line.end');
  if (!has('step') && !has('what')) return undefined;
  if (step !== undefined) return plain(speech.tell(step));
  const facts = Object.entries(members).filter(([name]) => !['t', 'e', 'text', 'life'].includes(name));
  return [
    say('line.hunt'),
    ...facts.map(([name, fact]) => `${name} ${typeof fact === 'string' ? fact : JSON.stringify(fact)}`),
  ].join(' · ');
}
