/** A source of runs: it takes a program that was dropped, runs it, and gives the room its trace. */
import type { Language } from '../i18n/language.ts';
import type { Quarry } from './hunt/orders.ts';
import type { Example } from './hunt/search.ts';
import type { Trouble } from './node/orders.ts';
import type { Program } from './program.ts';
import type { Trouble as Stop } from './wasm/runner.ts';

/** What the room does for a source. */
export interface SourceHost {
  /** Reads, judges and shows a trace in place of the one before. It reports its own errors and never rejects. */
  show(trace: Blob): Promise<void>;
}

/**
 * The controls of a source: one wrapping row below the room's header, which also shows the source's progress and
 * errors. The room sets `language`, and removes the element when another file is opened.
 */
export interface SourceControls extends HTMLElement {
  language: Language;
  /** The program for a hunt; `none` if it has no hunt, and undefined if the controls show why it cannot run at all. */
  quarry(): Promise<Quarry | 'none' | undefined>;
  /** Makes a run of the hunt the one that the views show, and that the controls save. */
  showHunted(example: Example): void;
  /** Why a run of the hunt has no result, as a sentence. */
  explain(why: Stop | Trouble): string;
}

export interface RunSource {
  claims(program: Program): boolean;
  open(program: Program, host: SourceHost): SourceControls;
}
