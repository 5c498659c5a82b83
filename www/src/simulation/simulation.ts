/** What the parts of `SimulatedRun` may ask of it. */
import type { EngineReader } from '../engine/engine.ts';
import type { Settings, StartOptions } from '../engine/settings.ts';
import type { Language } from '../i18n/language.ts';
import type { ClusterRun } from '../run/cluster-run.ts';
import type { FormValues } from '../run/command.ts';
import type { Bookmarks } from './bookmarks.ts';
import type { Captions } from './captions.ts';
import type { GuideName, LessonStep, Origin } from './origin.ts';
import type { RunHash } from './run-record.ts';
import type { Story } from './scenario.ts';
import type { Travel } from './time-travel.ts';

export type LoadState =
  | { readonly kind: 'loading' }
  | { readonly kind: 'ready' }
  /** The core could not be loaded, or it stopped while running. */
  | { readonly kind: 'failed'; readonly stage: 'load' | 'run'; readonly detail: string };

export interface Simulation extends ClusterRun {
  readonly origin: Origin;
  readonly start: StartOptions;
  /** The settings of the run besides its size and seed. */
  readonly settings: Settings;
  readonly load: LoadState;
  readonly language: Language;
  /** For reading. Actions go through `act`, and moves in time through `travel`. */
  readonly engine: EngineReader | undefined;
  readonly travel: Travel;
  readonly captions: Captions;
  readonly bookmarks: Bookmarks;
  readonly story: Story | undefined;
  readonly guide: GuideName | undefined;
  /** The lesson's step at which Experiment has begun this run. */
  readonly lesson: LessonStep | undefined;
  readonly bugs: readonly string[];
  /** Without those that a lesson needs for itself. */
  readonly shownBugs: readonly string[];
  /** The file of the run, if the reader is editing it. */
  readonly draft: string | undefined;
  /** Whether the current branch contains actions that its origin does not. */
  readonly touched: boolean;
  /** Counts the actions that have begun a branch. Branches that come with an opened run do not count. */
  readonly branchesBegun: number;
  fillForm(values: Partial<FormValues>): void;
  /** The hash at the latest place that is known of the current branch. */
  furthestHash(): RunHash | undefined;
}
