/** The lines of a lesson's code block, and errors that name them. Pure. */
import { LabError } from '../engine/errors.ts';

const LONGEST = 600_000;

/** An error in a lesson. Its message has the form `file:line: sentence`. */
export class LessonError extends Error {
  override readonly name = 'LessonError';
  readonly line: number;
  readonly what: string;

  constructor(file: string, line: number, what: string) {
    super(`${file}:${line}: ${what}`);
    this.line = line;
    this.what = what;
  }

  /** As the page reports the mistakes of other files. */
  get placed(): LabError {
    const { what: reason, line } = this;
    return new LabError({ code: 'lesson-mistake', facts: { reason } }, reason, undefined, `line ${line}`);
  }
}

/** The lines of a block, each with its keyword and the rest. */
export class Lines {
  readonly #file: string;
  readonly #first: number;
  readonly #text: string;

  constructor(file: string, first: number, text: string) {
    this.#file = file;
    this.#first = first;
    this.#text = text;
  }

  wrong(at: number, what: string): LessonError {
    return new LessonError(this.#file, this.#first + at, what);
  }

  /** Reads the whole block as a JSON object. */
  json(): Readonly<Record<string, unknown>> {
    return this.condition(0, this.#text);
  }

  condition(at: number, text: string): Readonly<Record<string, unknown>> {
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch (error) {
      throw this.wrong(at, `This is not JSON: ${error instanceof Error ? error.message : ''}`);
    }
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      return value as Readonly<Record<string, unknown>>;
    }
    throw this.wrong(at, 'Expected an object.');
  }

  milliseconds(at: number, text: string): number {
    const value = Number(text);
    if (Number.isSafeInteger(value) && 0 < value && value <= LONGEST) return value;
    throw this.wrong(at, `Expected a number of ms up to ${LONGEST}, found \`${text}\`.`);
  }

  *all(): Generator<readonly [number, string, string]> {
    for (const [at, line] of this.#text.split('\n').entries()) {
      const [, word = '', rest = ''] = /^\s*(\S+)\s*(.*?)\s*$/.exec(line) ?? [];
      if (word !== '') yield [at, word, rest];
    }
  }

  get end(): number {
    return this.#text.split('\n').length;
  }
}
