/** What a hunt is after, and the messages between the page and its Workers. */
import type { CatchView, PhraseView } from '../../engine/hunt-tools.ts';
import type { NodeRunView } from '../../engine/node-tools.ts';
import type { Compiled } from '../../engine/wasi.ts';
import type { Position } from '../node/orders.ts';
import type { Program } from '../program.ts';
import type { Trouble as Stop } from '../wasm/runner.ts';

export type Quarry =
  | { readonly kind: 'node'; readonly program: Program }
  | { readonly kind: 'module'; readonly compiled: Compiled; readonly hash: string };

/** A Worker's first message. */
export interface Setup {
  readonly tools: WebAssembly.Module;
  readonly quarry: Quarry;
}

/** A run: its seed, and the decisions that stay on, unless all do. */
export interface RunName {
  readonly seed: number;
  readonly only?: readonly number[] | undefined;
}

export interface Order extends RunName {
  readonly stuckAt: Position | undefined;
}

export interface Played extends NodeRunView {
  readonly kind: 'ended';
  /** The worst finding. Without one, the trace is left out. */
  readonly found: CatchView | undefined;
  /** The situations that the run has reached, and those that it could have. */
  readonly reached: readonly PhraseView[];
  readonly missed: readonly PhraseView[];
  /** What the hunt leaves out for this program. */
  readonly remarks: readonly PhraseView[];
  /** The end of a node's console. */
  readonly printed: string;
  /** Why the run of a module has no result. */
  readonly stop: Stop | undefined;
}
