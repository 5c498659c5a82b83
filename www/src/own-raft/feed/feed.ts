/** What the live screen shows: a run that grows, and the way to act on it. Times are the run's, in ms. */
import type { Branch } from '../../dialogs/branch-tree.ts';
import type { LiveView } from '../../engine/live-tools.ts';
import type { Branching } from '../../run/cluster-run.ts';
import type { Call } from '../../run/command.ts';
import type { Saying } from '../trace/joining.ts';
import type { Recording } from '../trace/recording.ts';
import type { StoreChange } from '../sandbox/reports.ts';

/** What only a feed can do whose time is virtual. */
export interface Steering extends Branching {
  /** Asks for the run up to a time, and returns at once. With `isStep`, it may stop at the first event before that. */
  reach(time: number, isStep: boolean): void;
  /** Runs up to a time as fast as it can, with `progress`. It stops at a promise that breaks on the way. */
  skipTo(time: number): Promise<void>;
  /** It ends with the work that is under way. */
  settled(): Promise<void>;
  /** Whether an order or an action is under way. */
  readonly isBusy: boolean;
  /** The finished share of a replay, 0 to 1; undefined if there is none. */
  readonly progress: number | undefined;
  /** Whether the run has ended at a limit of the lab, which is no finding. */
  readonly isGivenUp: boolean;
  readonly branches: readonly Branch[];
  switchTo(branch: number): Promise<void>;
  name(branch: number, name: string): void;
  /** The reader's actions in this branch, oldest first. */
  readonly actions: LiveView['actions'];
  /** The scenario that directs the run, until the reader acts. */
  readonly scenario: LiveView['scenario'];
  /** How the run came to its moment, until the next action. */
  readonly remark: Saying | undefined;
  /** The words that can complete a line. */
  complete(line: string): readonly string[];
}

export interface Feed {
  /** Chooses the screen's words: the reader's own code in virtual time, or real servers. */
  readonly kind: 'program' | 'servers';
  /** Undefined until the run has begun. Another object is another run or branch; the feed frees the one before. */
  readonly recording: Recording | undefined;
  /** The time up to which the run is known. That of real servers moves on even without new lines. */
  readonly end: number;
  /** The number of clients that the form offers. */
  readonly clients: number;
  /** Whether the stores are in the reader's own service. Without `stores`, the page only derives their values. */
  readonly hasService?: boolean;
  /** The changes of `data` in the reader's own stores, oldest first. */
  readonly stores?: readonly StoreChange[] | undefined;
  /** The requests that the reader has made, oldest first. Another array after each change. */
  readonly calls: readonly Call[];
  /** The requests that wait until their client has the reply to an earlier one, oldest first. */
  readonly queued: readonly { readonly client: number }[];
  /** Whether the run gets no more lines. `trouble` then says why. */
  readonly hasEnded: boolean;
  /** Why the run does not begin or go on. */
  readonly trouble: Saying | undefined;
  /** Undefined for real servers: the screen then follows `end`, and pausing stops only the picture. */
  readonly steering: Steering | undefined;
  /** The feed calls it after any change but that of `end`. The screen sets it. */
  onchange: () => void;
  /** Whether menus and buttons offer a line of the action language. Only its verb may matter. */
  allows(line: string): boolean;
  /**
   * Executes a line, which names servers as the trace does. `past` is the time that the reader has gone back to, if any.
   * Resolves to the line as it was understood, without waiting for the reply to a request; rejects with a `LabError`.
   */
  act(line: string, past?: number, joins?: boolean): Promise<string>;
  /** The trace so far. */
  trace(): Blob;
  close(): void;
}
