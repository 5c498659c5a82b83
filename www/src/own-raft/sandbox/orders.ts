/** What the page tells the sandbox. */
import type { Ticket } from '../program/ticket.ts';
import type { Position } from './reports.ts';

/** A node is a JavaScript class or a module with `step`; a module has a lab's Go tests. */
export type Kind = 'node' | 'module';

/** The first message. */
export interface Setup {
  readonly kind: Kind;
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly text: string;
  /** Whether the trace gets the source of a script, and its lines that run. The command would not add them. */
  readonly recordsLines: boolean;
  /** The core with its tools. Browsers pass no compiled module to another origin. */
  readonly tools: ArrayBuffer;
}

/** A run of the hunt: its seed, and the decisions that stay on, unless all do. */
export interface RunName {
  readonly seed: number;
  readonly only?: readonly number[] | undefined;
  /** The length of the trace at which the run of a node ends. */
  readonly bytesMax?: number | undefined;
}

export interface NodeTest {
  readonly test: string;
  readonly seed: number;
  readonly amongOurs: boolean;
  /** The kinds of notes for which the page has a trace already. */
  readonly noted: readonly string[];
  readonly wantsTrace: boolean;
}

export interface CheckPart {
  readonly id: string;
  readonly part: number;
}

export type Job =
  | ({ readonly job: 'node-test' } & NodeTest)
  | { readonly job: 'module-test'; readonly ticket: Ticket }
  | ({ readonly job: 'hunt' } & RunName)
  | ({ readonly job: 'check' } & CheckPart)
  | { readonly job: 'measure' }
  | { readonly job: 'live'; readonly text: string; readonly begins: boolean };

/** `stuckAt` is the last position of an earlier sandbox that was stuck in this job. */
export type Order = Job & { readonly stuckAt: Position | undefined };
