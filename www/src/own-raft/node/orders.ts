/** The messages between the page and the Worker that tests a node. */
import type { NodeRunView } from '../../engine/node-tools.ts';
import type { Program } from '../program.ts';

/** The time after which a node counts as stuck, in seconds. */
export const WAIT = 5;

export interface Search {
  readonly program: Program;
  /** A test or a group. */
  readonly test: string;
  readonly seed: number;
  readonly seeds: number;
  readonly amongOurs: boolean;
}

/** A moment of a search. */
export interface Position {
  /** The number of runs before this one. */
  readonly passed: number;
  readonly test: string;
  readonly seed: number;
  /** The number of the line that the program is about to get in this run. */
  readonly line: number;
  /** Whether each line is reported from here on, so that silence is due to this one. */
  readonly isExact: boolean;
}

export interface Order extends Search {
  readonly tools: WebAssembly.Module;
  /** The last position of an earlier Worker that was stuck. The search goes on with that run. */
  readonly stuckAt: Position | undefined;
}

export interface Ended {
  readonly kind: 'ended';
  readonly at: Position;
  readonly run: NodeRunView;
  readonly isClean: boolean;
  /** The number of kinds of notes in a clean search. If there are any, the trace has the first run with each. */
  readonly kinds: number;
  readonly printed: string;
}

export type Trouble = { readonly kind: 'trouble'; readonly why: 'load' | 'class' | 'stuck' | 'worker'; readonly detail: string };
export type Unfinished = Trouble | { readonly kind: 'stopped' };
export type Outcome = Ended | Unfinished;

/** The reader's code has its turn: at a position, or outside a run. */
export type Running = { readonly kind: 'running'; readonly at?: Position | undefined };
export type Report<Result = Ended> = Result | Unfinished | Running | { readonly kind: 'judging' };
