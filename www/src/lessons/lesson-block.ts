/** Reads one code block of a lesson: what a step does, shows and asks. Pure. */
import { panelNamed, STEP_PANELS } from '../screen/panels.ts';
import type { Lines } from './block-lines.ts';
import { STATEMENTS_MAX, type Goroutine } from './goroutines.ts';
import { FACTS, isFact } from './lesson-facts.ts';

export const KINDS = ['run', 'ask', 'try', 'quiz', 'order'] as const;
const SHOWN = [...STEP_PANELS, 'terms', 'timers', 'calls', 'next', 'match', 'members'] as const;
/** `sessions` comes with `server`, and draws its session table even if that is empty. */
export type Panel = (typeof SHOWN)[number] | Detail;
/** What a picture has unless a lesson hides it. The last five are parts of an open row. */
export const DETAILS = ['ring', 'legend', 'names', 'violation', 'start', 'waiting', 'persister', 'applyCh', 'sessions'] as const;
export type Detail = (typeof DETAILS)[number];
const NAMES = [...new Set([...SHOWN, ...DETAILS])];

/** One stretch of a run. */
export interface Course {
  /** Commands, which run first. */
  lines: string[];
  /** Then time runs until this condition, as JSON, is true. */
  until?: string;
  /** Then time runs for this many ms more. */
  wait: number;
  /** The longest time until the condition is true, in ms. */
  within: number;
  /** Names for the moment at its end. */
  marks: string[];
}

export interface Answer {
  text: string;
  /** `+`: the text explains this answer. `!`: it is right without the lesson's rule. */
  sign: '-' | '+' | '!';
  /** The condition or fact that makes it right; none in a quiz. */
  when?: string;
  /** What a reader who chose it is told. */
  because?: string;
  /** The entries that a reader picks to give it, in ascending order. */
  entries?: number[];
}

export interface Block {
  kind: (typeof KINDS)[number];
  line: number;
  /** What happens before the reader answers, and after. In a `try`, the event is the solution. */
  intro: Course[];
  event: Course[];
  question?: string;
  answers: Answer[];
  /** The headline and the explanation after the event. */
  headline?: string;
  reason?: string;
  /** The lab's names and the paper's rule, for the fold. */
  lab?: string;
  /** Conditions and facts that the text relies on, true at the end of the step. */
  checks: string[];
  /** The parties and entries (`S1:2`) that light up. */
  look: string[];
  /** The short texts beside such things, once the step is explained. */
  labels: { on: string; text: string }[];
  /** The servers whose stores are hidden until the reader has answered. */
  cover: string[];
  /** The panels that arrive with this step, and those that arrive when the reader has answered it. */
  show: Panel[];
  reveal: Panel[];
  /** What is hidden from this step on, until a `show` or a `reveal` names it. */
  hide: Detail[];
  /** The index of the entry whose copies the leader counts. */
  dial?: number;
  /** The server in whose place the reader votes. */
  ballot?: number;
  /** The server among whose entries the reader picks. */
  pick?: number;
  goroutines: Goroutine[];
  /** How to switch the rule off: a bug, or `COMMAND => COMMAND`. And what happens then. */
  without?: string;
  broken?: string;
  /** The bug with which this step begins a run of its own. `broken` then explains the run without that bug. */
  bug?: string;
  /** The earlier lesson that a quiz recalls. */
  from?: string;
}

const WITHIN = 30_000;
const ALWAYS = ['=', ':', 'lab', 'look', 'label', 'show', 'reveal', 'hide', 'dial'];
const TIME = ['do', 'wait', 'within', 'mark', 'check'];
const RUN = [...TIME, 'until', 'then', 'ready'];
const QUESTION = ['?', '-', '+', 'because'];
const WORDS: Readonly<Record<Block['kind'], readonly string[]>> = {
  run: [...RUN, ...ALWAYS],
  ask: [...QUESTION, '!', 'if', 'entries', ...RUN, ...ALWAYS, 'cover', 'ballot', 'pick', 'go', 'without', 'bug', '~'],
  try: ['goal', ...TIME, ...ALWAYS],
  quiz: [...QUESTION, 'from', ...ALWAYS],
  order: ['?', ...ALWAYS],
};
/** The keywords whose text is kept as it is. */
const TEXTS = { '?': 'question', '=': 'headline', ':': 'reason', '~': 'broken', lab: 'lab', from: 'from', without: 'without', bug: 'bug' } as const;

/** Throws a `LessonError`. */
export function readBlock(kind: Block['kind'], line: number, body: Lines): Readonly<Block> {
  const block: Block = { kind, line, intro: [], event: [], answers: [], checks: [], look: [], labels: [], cover: [], show: [], reveal: [], hide: [], goroutines: [] };
  let open: Course | undefined;
  const course = (): Course => {
    if (open === undefined) block.event.push((open = { lines: [], wait: 0, within: WITHIN, marks: [] }));
    return open;
  };
  for (const [at, word, rest] of body.all()) {
    const last = block.answers.at(-1);
    const needsIf = kind === 'ask' && last !== undefined && last.when === undefined;
    if (needsIf && word !== 'if') throw body.wrong(at, 'The answer needs its `if` first.');
    if (!WORDS[kind].includes(word) || (word === 'if' && !needsIf)) {
      throw body.wrong(at, `\`${word}\` is unknown here: one of ${WORDS[kind].join(', ')}.`);
    }
    const isBreak = word === 'then' || word === 'ready';
    if (isBreak !== (rest === '')) throw body.wrong(at, `${isBreak ? 'Nothing may' : 'Something must'} follow \`${word}\`.`);

    const once = (value: unknown): void => {
      if (value !== undefined) throw body.wrong(at, `\`${word}\` is there twice.`);
    };
    const answer = (): Answer => {
      if (last === undefined) throw body.wrong(at, `\`${word}\` belongs below an answer.`);
      return last;
    };
    const like = (pattern: RegExp, expected: string, text = rest): string => {
      if (!pattern.test(text)) throw body.wrong(at, `Expected ${expected}, found \`${text}\`.`);
      return text;
    };
    const each = (pattern: RegExp, expected: string): string[] => rest.split(/\s+/).map((text) => like(pattern, expected, text));
    const statement = (): string => {
      if (isFact(rest)) return rest;
      return JSON.stringify(body.condition(at, like(/^[[{]/, `a condition as JSON, or a fact such as ${FACTS}`)));
    };

    switch (word) {
      case 'then':
      case 'ready':
        if (word === 'ready') block.intro.push(...block.event.splice(0));
        open = undefined;
        break;
      case 'do':
      case 'mark':
        course()[word === 'do' ? 'lines' : 'marks'].push(rest);
        break;
      case 'wait':
      case 'within':
        course()[word] = body.milliseconds(at, rest);
        break;
      case 'until':
      case 'goal':
        once(course().until);
        course().until = JSON.stringify(body.condition(at, rest));
        break;
      case '-':
      case '+':
      case '!':
        if (word !== '-') once(block.answers.find(({ sign }) => sign === word));
        block.answers.push({ text: rest, sign: word });
        break;
      case 'if':
        answer().when = statement();
        break;
      case 'because':
        answer().because = rest;
        break;
      case 'entries':
        answer().entries = rest === 'none' ? [] : each(/^\d+$/, 'indexes or `none`').map(Number).sort((a, b) => a - b);
        break;
      case 'check':
        block.checks.push(statement());
        break;
      case 'look':
      case 'cover':
        block[word].push(...each(/^(C\d+|S\d+(:\d+)?)$/, 'names such as S1, C1 or S1:2'));
        break;
      case 'label': {
        const space = like(/^(C\d+|S\d+(:\d+(-\d+)?)?) +\S/, 'a name such as S1, C1 or S1:2, and a text').indexOf(' ');
        block.labels.push({ on: rest.slice(0, space), text: rest.slice(space).trim() });
        break;
      }
      case 'show':
      case 'reveal':
        for (const name of rest.split(/\s+/).map(panelNamed)) {
          block[word].push(like(new RegExp(`^(${NAMES.join('|')})$`), `one of ${NAMES.join(', ')}`, name) as Panel);
        }
        if (/\bsessions\b/.test(rest)) block[word].push('sessions');
        break;
      case 'hide':
        block.hide.push(...(each(new RegExp(`^(${DETAILS.join('|')})$`), `one of ${DETAILS.join(', ')}`) as Detail[]));
        break;
      case 'dial':
        block.dial = Number(like(/^\d+$/, 'an index'));
        break;
      case 'ballot':
      case 'pick':
        block[word] = Number(like(/^S\d+$/, 'a server such as S1').slice(1));
        break;
      case 'go': {
        const colon = like(/^[^:]+:./, '`NAME: STATEMENT; STATEMENT`').indexOf(':');
        block.goroutines.push({ name: rest.slice(0, colon), code: rest.slice(colon + 1).split(';').map((text) => text.trim()) });
        if (3 < block.goroutines.length || STATEMENTS_MAX < block.goroutines.flatMap(({ code }) => code).length) {
          throw body.wrong(at, `A step has at most 3 goroutines with ${STATEMENTS_MAX} statements in all.`);
        }
        break;
      }
      default: {
        const key = TEXTS[word as keyof typeof TEXTS];
        once(block[key]);
        block[key] = rest;
      }
    }
  }
  const lack = lackOf(block);
  if (lack !== undefined) throw body.wrong(body.end, lack);
  return block;
}

function lackOf({ kind, intro, event, question, answers, goroutines, pick, bug, without }: Block): string | undefined {
  if (bug !== undefined && without !== undefined) return 'It can have `bug` or `without`, but not both.';
  if (kind === 'try') {
    if (event[0]?.until === undefined) return 'It needs a `goal`.';
    return event[0].lines.length === 0 ? 'It needs a `do` that shows how.' : undefined;
  }
  if (kind === 'ask' && answers.some(({ when }) => when === undefined)) return 'The answer needs its `if`.';
  const moves = 0 < goroutines.length || [...intro, ...event].some(({ until, wait }) => until !== undefined || 0 < wait);
  if (!moves && (kind === 'run' || kind === 'ask')) return 'It needs an `until` or a `wait`.';
  if (kind === 'run') return undefined;
  if (question === undefined) return 'It needs a question: `? …`.';
  if (kind === 'order') return undefined;
  if (answers.length < 2) return 'It needs two answers at least.';
  if (kind === 'quiz' && !answers.some(({ sign }) => sign === '+')) return 'It needs a right answer: `+ …`.';
  if (pick !== undefined && answers.some(({ entries }) => entries === undefined)) return 'Each answer needs its `entries`.';
  return undefined;
}
