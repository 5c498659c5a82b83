/** A run as plain data, as the browser keeps it. Pure. */
import type { BranchRecord } from '../engine/branch-record.ts';
import type { EngineReader } from '../engine/engine.ts';
import { fieldsOf, type Fields } from '../storage/browser.ts';
import type { Beginning } from './origin.ts';

/** A place in a run, with the hash of the trace up to it. Two runs with the same hash there are the same so far. */
export interface RunHash {
  readonly tick: number;
  readonly events: number;
  readonly hash: string;
}

export interface KeptMoment extends RunHash {
  /** The current branch as a link. */
  readonly link: string;
  /** Without it, only the branch of the link comes back. */
  readonly record?: BranchRecord | undefined;
}

/** Release 0.1.5 kept only the `moment` and `playing` of its last run. Such a run begins as its URL or its element says. */
export interface KeptRun extends Partial<Beginning> {
  readonly moment: KeptMoment;
  readonly playing: boolean;
  readonly key?: string | undefined;
  readonly isPresented?: boolean;
  /** A reload starts the introduction again, as its URL says. */
  readonly isIntroduction?: true | undefined;
}

/** The most events that are simulated again without asking the reader: about three seconds on a laptop. */
export const UNASKED_EVENTS_MAX = 3_000_000;

export function hashAt(engine: EngineReader): RunHash {
  return { tick: engine.now(), events: engine.view().eventCount, hash: engine.hash() };
}

export function momentOf(engine: EngineReader): KeptMoment {
  return { ...hashAt(engine), link: engine.link(), record: engine.record() };
}

/** Whether the reader should decide if the run is worth the wait. A branch costs only the part after its start. */
export function isLong({ moment }: KeptRun): boolean {
  const costs = moment.record?.branches.map(({ start, end, events }) => (events * (end - start)) / (end || 1)) ?? [];
  const ofBranches = costs.reduce((sum, cost) => sum + cost, 0);
  return UNASKED_EVENTS_MAX < Math.max(moment.events, ofBranches);
}

/** Reads stored fields; undefined if they are not a run. The core checks the rest when it begins the run. */
export function parseKeptRun(fields: Fields): KeptRun | undefined {
  const { origin, start, settings, key, isPresented, isIntroduction, playing } = fields;
  const { link, hash, tick, events, record } = fieldsOf(fields['moment'] ?? fields);
  const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && 0 <= Number(value);
  if (typeof link !== 'string' || typeof hash !== 'string' || typeof playing !== 'boolean') return undefined;
  if (!isCount(tick) || !isCount(events)) return undefined;
  const { lines, branches } = fieldsOf(record);
  const hasRecord = Array.isArray(lines) && Array.isArray(branches) && branches.every(Boolean);
  const moment = { tick, events, hash, link, record: hasRecord ? record : undefined };
  const hasBeginning = [origin, start, settings].every((each) => typeof each === 'object' && each !== null);
  return {
    ...(hasBeginning && { origin, start, settings }),
    moment,
    playing,
    key,
    isPresented,
    isIntroduction,
  } as KeptRun;
}
