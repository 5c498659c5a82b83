/** The editor, as the controls and the sandbox see it. */
import type { Program } from '../program/program.ts';
import type { Said } from './reports.ts';
import type { Reason } from './trouble.ts';

/** A text that the reader may go on changing while a program of it runs. */
export interface Editable {
  /** Whether the text is another one than that of a program. */
  differsFrom(program: Program): boolean;
  /** The text as it is now. */
  take(): Program;
}

export interface Author {
  /** The id of the program's text. The findings of its hunts are kept under it. */
  readonly id: string;
  /** Whether the text came as a file, or from release 0.1.7 or earlier. Then findings may be kept under its name. */
  readonly isFile: boolean;
  /** Whether the text began as our whole solution. */
  readonly isSolution: boolean;
  /** Whether the text speaks the protocol by itself, and not through the adapter of the stages. */
  readonly isWholeNode: boolean;
  /** The text as the browser keeps it, for the time after the editor has closed. */
  readonly kept: Editable;
  /** A run begins, so the console of the one before is cleared. */
  begin(): void;
  hear(said: Said): void;
  fail(reason: Reason): void;
}

/** The programs that were written in the page. */
export const authors = new WeakMap<Program, Author>();
