/**
 * All that makes a run the same run, as plain data. The browser and a saved file keep all of it. A link, a tag and a
 * block keep all but the other branches. `RunOpener.record` opens it. Pure.
 */
import type { BranchRecord } from '../engine/branch-record.ts';
import type { EngineReader } from '../engine/engine.ts';
import type { FormValues } from '../run/command.ts';
import type { Bookmark } from './bookmarks.ts';
import type { FollowWish } from './follow-place.ts';
import type { Origin } from './origin.ts';

/** A place in a run, with the hash of the trace up to it. Two runs with the same hash there are the same so far. */
export interface RunHash {
  readonly tick: number;
  readonly events: number;
  /** A link has only the first digits. */
  readonly hash: string;
}

/** Where the reader is. Without a moment and a slide, that is the start. */
export interface Place {
  /** The moment, in virtual ms. */
  readonly at?: number | undefined;
  /** The numbers of events and actions so far, if more are due at that moment. */
  readonly within?: { readonly events: number; readonly actions: number } | undefined;
  /** The number of the scenario's caption, from 1. */
  readonly slide?: number | undefined;
  /** Whether a scenario is shown one step at a time. By default it is, unless the place has a moment. */
  readonly isPresented?: boolean | undefined;
  /** The station of the followed call. */
  readonly follow?: FollowWish | undefined;
}

export interface RunRecord {
  readonly origin: Origin;
  readonly branches?: readonly BranchRecord[] | undefined;
  /** The position of the current branch. */
  readonly branch?: number | undefined;
  readonly place?: Place | undefined;
  /** The latest call is among the steps of the current branch. */
  readonly form?: FormValues | undefined;
  /** The key that the servers show. */
  readonly key?: string | undefined;
  readonly bookmarks?: readonly Bookmark[] | undefined;
  /** What the current branch came to when it was recorded. */
  readonly hash?: RunHash | undefined;
}

/** The most events that are simulated again without asking the reader: about three seconds on a laptop. */
export const UNASKED_EVENTS_MAX = 3_000_000;
/** The longest part of a recording that is simulated in advance, in virtual ms. */
export const AHEAD_MAX = 120_000;

export function hashAt(engine: EngineReader): RunHash {
  return { tick: engine.now(), events: engine.view().eventCount, hash: engine.hash() };
}

export function momentOf(engine: EngineReader): Pick<Place, 'at' | 'within'> {
  const within = engine.isWithinTick()
    ? { events: engine.view().eventCount, actions: engine.actionCount() }
    : undefined;
  return { at: engine.now(), within };
}

/** Whether the reader has added an action or a bookmark. */
export function hasWork({ branches = [], bookmarks = [] }: Pick<RunRecord, 'branches' | 'bookmarks'>): boolean {
  return 0 < bookmarks.length || branches.some(({ steps }) => 0 < steps.length);
}
