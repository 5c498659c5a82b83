/** A source of runs: it takes a program that was dropped, runs it, and gives the room its trace. */
import type { Example } from '../sandbox/hunt-search.ts';
import type { Program } from '../program/program.ts';
import type { Ticket } from '../program/ticket.ts';

/** What repeats a run of a program. */
export type RunOfProgram = Omit<Ticket, 'module'>;

/** The ways to run a program. */
export type How = 'live' | 'tests' | 'hunt';

/** A run that a live run takes over at a time, and the build that has made that run. */
export interface TakeOver {
  readonly run: RunOfProgram;
  readonly time: number;
  readonly module?: string;
}

/** What the room does for a source. */
export interface SourceHost {
  /**
   * Reads, judges and shows a trace in place of the one before. It reports its own errors and never rejects.
   * `run` is missing if the trace has several runs, or our own servers.
   */
  show(trace: Blob, how: How, run?: RunOfProgram): Promise<void>;
  /** Asks for a run. If the text has changed in the editor, the controls of the new text get the order. */
  start(how: How): void;
}

/**
 * The controls of a source: one wrapping row below the room's header, which also shows the source's progress and
 * errors. The room removes the element when another file is opened.
 */
export interface SourceControls extends HTMLElement {
  /** Runs the test that is chosen, or the run in which an earlier build has failed. */
  test(failed?: RunOfProgram): void;
  /** The program for a hunt; `none` if it has no hunt, and undefined if the controls show why it cannot run at all. */
  program(): Program | 'none' | undefined;
  /** Makes a run of the hunt the one that the views show, and that the controls save. */
  showHunted(example: Example): void;
}

export interface RunSource {
  claims(program: Program): boolean;
  open(program: Program, host: SourceHost): SourceControls;
}

/** What the room does for the editor. */
export interface EditorHost {
  /** Runs the text in place of its earlier version and of the checks. Without a way, it runs the text as before. */
  run(how?: How, from?: TakeOver): void;
  /** The text has changed, or another text is open. */
  edited(): void;
  /** Ends that run, so that the checks have their place again. */
  showChecks(): void;
  showAddress(hash: string, isNewEntry?: boolean): void;
}
