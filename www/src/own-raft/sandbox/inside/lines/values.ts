/** The values in the lines of some steps: what a method is given, what a line reads and changes, and the response. */

/** The number of characters that are shown of a value. */
const VALUE_MAX = 48;
/** The number of statements of a step whose values are looked at. */
const LOOKS_MAX = 2000;

export interface Observer {
  /** A step begins. `subjects` gives the objects whose fields are shown; `lines` is the script. */
  begin(input: Readonly<Record<string, unknown>>, subjects: () => readonly unknown[], lines: readonly string[]): void;
  /** A line is about to run, or has just written a variable. */
  reach(line: number): void;
  wrote(line: number): void;
  /** `last` is the line at which the step's first function has ended. */
  end(output: unknown, last: number | undefined): void;
}

function shown(value: unknown, depth = 0): string {
  const list = (items: Iterable<unknown>): string => [...items].map((item) => shown(item, depth + 1)).join(', ');
  const fields = (pairs: Iterable<[unknown, unknown]>): string =>
    `{${[...pairs].map(([key, item]) => `${String(key)}: ${shown(item, depth + 1)}`).join(', ')}}`;
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth > 2) return '…';
  if (Array.isArray(value)) return `[${list(value).replaceAll('undefined', '')}]`;
  if (value instanceof Set) return `{${list(value)}}`;
  if (value instanceof Map) return fields(value);
  const { toString } = value as { toString?: () => string };
  return toString === undefined || toString === Object.prototype.toString
    ? fields(Object.entries(value))
    : toString.call(value);
}

/** The end of a log changes, so the middle is left out. */
const clipped = (text: string, most = VALUE_MAX): string =>
  text.length <= most ? text : `${text.slice(0, most / 3)} … ${text.slice((-2 * most) / 3)}`;

/** Without the fields that only the protocol needs, and with only the commands of entries. */
function message(value: unknown): string {
  const { to: _to, kind: _kind, entries, ...fields } = Object(value) as Record<string, unknown>;
  const commands = Array.isArray(entries) && {
    entries: entries.map((entry: { command?: unknown } | null) => entry?.command),
  };
  return clipped(shown({ ...fields, ...commands }), 4 * VALUE_MAX);
}

function given({
  from,
  message: request,
  sent,
  response,
  request: call,
  start,
}: Readonly<Record<string, unknown>>): string {
  const parts = [
    from !== undefined && `from: ${shown(from)}`,
    (request ?? sent ?? call) !== undefined && `request: ${message(request ?? sent ?? call)}`,
    response !== undefined && `response: ${message(response)}`,
    start !== undefined && `command: ${shown(start)}`,
  ];
  return parts.filter((part) => part !== false).join(', ');
}

/** What a line tests, as far as that is in the line; empty if it is no `if` or `while`. */
function conditionOf(text: string): string {
  const rest = /^[\s}]*(?:else\s+)?(?:if|while)\s*\((.*)/.exec(text)?.[1] ?? '';
  let depth = 1;
  for (const { 0: bracket, index } of rest.matchAll(/[()]/g)) {
    depth += bracket === '(' ? 1 : -1;
    if (depth === 0) return rest.slice(0, index);
  }
  return rest;
}

class Step {
  /** For each line that ran, in order: its notes by what they are about. */
  readonly notes = new Map<number, Map<string, string>>();
  readonly #first = new Map<string, string>();
  #fields = new Map<string, string>();
  #line: number | undefined;
  #looks = 0;
  readonly #given: string;
  readonly #subjects: () => readonly unknown[];
  readonly #lines: readonly string[];

  constructor(...[input, subjects, lines]: Parameters<Observer['begin']>) {
    [this.#given, this.#subjects, this.#lines] = [given(input), subjects, lines];
  }

  reach(line: number): void {
    this.settle(this.#line);
    const notes = this.notes.get(line) ?? new Map<string, string>();
    if (this.notes.size === 0 && this.#given !== '') notes.set('', this.#given);
    const [text = '', isFirst] = [this.#lines[line - 1], !this.notes.has(line)];
    for (const [, name = ''] of isFirst ? conditionOf(text).matchAll(/\bthis\.(\w+)/g) : []) {
      const value = this.#fields.get(name);
      if (value !== undefined && name !== 'peers') notes.set(name, `${name}: ${clipped(value)}`);
    }
    this.notes.set(line, notes);
    this.#line = line;
  }

  /** Puts the changes since the last look down to a line. In a loop, a line has its first and its last value. */
  settle(line: number | undefined): void {
    if (LOOKS_MAX < this.#looks++) return;
    const before = this.#fields;
    const pairs = this.#subjects().flatMap((subject) => Object.entries(subject ?? {}));
    this.#fields = new Map(pairs.filter(([, it]) => typeof it !== 'function').map(([name, it]) => [name, shown(it)]));
    if (line === undefined || before.size === 0) return;
    for (const [name, now] of this.#fields) {
      if (before.get(name) === now) continue;
      const first = this.#first.get(`${line} ${name}`) ?? before.get(name) ?? 'undefined';
      this.#first.set(`${line} ${name}`, first);
      this.notes.get(line)?.set(name, `${name}: ${clipped(first)} → ${clipped(now)}`);
    }
  }

  end(output: unknown, last: number | undefined): void {
    this.settle(this.#line);
    const { response } = Object(output) as { response?: unknown };
    if (response !== undefined && last !== undefined) this.notes.get(last)?.set('↩', `↩ ${message(response)}`);
  }
}

export class Values implements Observer {
  readonly #wanted: ReadonlySet<number>;
  readonly #steps = new Map<number, Step>();
  #step: Step | undefined;

  /** `wanted` has the numbers of inputs. */
  constructor(wanted: ReadonlySet<number>) {
    this.#wanted = wanted;
  }

  begin(...step: Parameters<Observer['begin']>): void {
    const number = Number(step[0]['line']);
    this.#step = this.#wanted.has(number) ? new Step(...step) : undefined;
    if (this.#step !== undefined) this.#steps.set(number, this.#step);
  }

  reach(line: number): void {
    this.#look((step) => step.reach(line));
  }

  wrote(line: number): void {
    this.#look((step) => step.settle(line));
  }

  end(output: unknown, last: number | undefined): void {
    this.#look((step) => step.end(output, last));
    this.#step = undefined;
  }

  /** To show a value may run the reader's code, which is no part of the step, and may throw. */
  #look(look: (step: Step) => void): void {
    const step = this.#step;
    if (step === undefined) return;
    this.#step = undefined;
    try {
      look(step);
    } catch {
      // That line has no values.
    }
    this.#step = step;
  }

  /** The lines that ran for some inputs, in order, each with its values. */
  of(inputs: readonly number[]): [line: number, values: string][] {
    const all = inputs.flatMap((input) => [...(this.#steps.get(input)?.notes ?? [])]);
    return [...new Map(all)].map(([line, notes]) => [line, [...notes.values()].join(', ')]);
  }
}
