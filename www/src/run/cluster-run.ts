/** A run on whose cluster the reader can act: the simulator, a reader's program, or real servers. */
import type { LogsView } from '../engine/engine.ts';
import type { ClusterView } from '../engine/frame.ts';
import type { Translate } from '../i18n/translate.ts';
import type { Command, Call, FormValues } from './command.ts';
import type { Headline } from './headline.ts';
import type { Moment } from './playback.ts';
import type { Run, Soon } from './run.ts';
import type { Step } from './step.ts';
import type { Request, Transcript } from './transcript.ts';
import type { Values } from './values.ts';

export interface ClusterRun extends Run {
  /** The reader's language, for the headline and the console. */
  readonly t: Translate;
  /** Another object for each run that begins. */
  readonly identity: unknown;
  /** The number of jumps in time, and of the reader's actions. */
  readonly jumps: number;
  readonly acted: number;
  /** The time of the latest of those actions. */
  readonly actedAt?: number | undefined;
  /** Whether the reader has gone back. */
  readonly inPast: boolean;
  /** Whether actions have to wait for a replay. */
  readonly isBusy?: boolean;
  /** Whether a long jump is under way. Only the clock and the time line follow it. */
  readonly isJumping?: boolean;

  readonly view: ClusterView;
  /** The logs and stores as of the last `readValues`, which takes too long for each frame at high speed. */
  readonly values: Values;
  /** The key that the servers show. */
  key: string | undefined;
  /** Undefined if the form keeps its values by itself. */
  readonly form?: FormValues | undefined;
  readonly clients: number;
  /** The percentage of lost messages, and whether all clients send requests by themselves. */
  readonly loss: number;
  readonly isWorking: boolean;
  /** The lines that repair links, disks and clocks. */
  readonly repairs: readonly string[];
  /** The commands of the actions up to this moment. */
  readonly commands: readonly Command[];
  readonly transcript: Transcript;
  readonly branching?: Branching | undefined;
  readonly bookmarks?: {
    readonly list: readonly { readonly tick: number; readonly name: string }[];
    add(tick: number, name: string): void;
  };

  /** Brings `view` up to date, and calls `draw`. */
  frame(moment: Moment, draw: (moment: Moment) => void): void;
  readValues(): void;
  /** The recent calls up to this moment, and the latest call of each client. */
  calls(): readonly Call[];
  latestCalls(): readonly (Call | undefined)[];
  /** Whether a request waits until this client has the reply to an earlier one. */
  isQueued(client: number): boolean;
  logs(): Logs | undefined;
  headline(moment: Moment, waiting: Waiting): Headline;

  /** Whether a line of the action language, or the button of a step, may be offered. */
  readonly allows: (line: string) => boolean;
  offers(step: Step): boolean;
  readonly complete: (line: string, cursor: number) => readonly string[];
  /** The lines in typed or pasted text. */
  linesIn(text: string): readonly string[];
  /** A typed line as `act` reads it, if the servers have names of their own. Throws a `LabError`. */
  withIds?(line: string): string;
  /** Executes a line, or throws a `LabError`. If it `joins` the line before, both are undone together. */
  act(line: string, joins: boolean): Soon<Accepted>;
  /** Pauses at a time, and runs up to it if necessary. */
  reach(time: number): Soon<void>;
  toEnd(): void;
  /** Plays until the condition in a line `until …` holds. */
  playUntil?(line: string): Promise<void>;
  /** Says why the run lacks a command of the console. */
  whyNot?(command: string): string;
}

/** What only a run in virtual time can do. */
export interface Branching {
  readonly branch: number;
  readonly branches: readonly unknown[];
  readonly seed: string;
  /**
   * Goes to just before the last action; undefined if there is none. Without a line, it has returned to the run before
   * this one. `interrupted`: another move or an action has ended it on its way.
   */
  undo(now: number): Soon<{ readonly line?: string; readonly time: number } | 'interrupted' | undefined>;
  /** Begins again without actions, with the same seed unless another is given. */
  restart(seed?: string): Soon<void>;
}

/** An action as it was understood, or a request whose reply the console will show. */
export type Accepted = { readonly kind: 'done'; readonly line: string } | Request;

/** The steps that wait for a leader, and a sentence on why the latest one has had no effect. */
export interface Waiting {
  readonly pending: readonly Step[];
  readonly remark: string | undefined;
}

/** The properties of the table of logs. A run may add those that only it knows. */
export interface Logs {
  readonly view: ClusterView;
  readonly read: (from: number, to: number) => LogsView | undefined;
  /** Whether clients send requests that the reader has not typed. */
  readonly hasTraffic?: boolean;
  /** The reader's request, until it is in a log. */
  readonly coming?: Command | undefined;
}

export const hasCluster = (run: Run): run is ClusterRun => 'act' in run;
