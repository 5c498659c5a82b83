/** A run as the browser keeps it. Pure. */
import type { BranchRecord } from '../engine/branch-record.ts';
import type { BranchView } from '../engine/engine.ts';
import { fieldsOf, type Fields } from '../storage/browser.ts';
import { hasWork, UNASKED_EVENTS_MAX, type Place, type RunHash, type RunRecord } from './run-record.ts';

interface Playing {
  readonly playing: boolean;
  /** A reload starts the introduction again, as its URL says. */
  readonly isIntroduction?: true | undefined;
}

/** What releases up to 0.1.7 have kept. `earlier-format.ts` makes a record of it. */
export interface EarlierRun extends Playing {
  readonly moment: RunHash & {
    readonly link: string;
    readonly record?:
      | { readonly lines: readonly Fields[]; readonly branches: readonly BranchView[]; readonly current: number }
      | undefined;
  };
  /** Release 0.1.5 kept none for its last run, and a figure never did. */
  readonly origin?: RunRecord['origin'] | undefined;
  readonly start?: Fields | undefined;
  readonly settings?: Fields | undefined;
  readonly key?: string | undefined;
  readonly isPresented?: boolean | undefined;
  /** From the URL of its entry. */
  readonly follow?: Place['follow'];
}

export type KeptRun = (RunRecord & Playing) | EarlierRun;

export const isEarlier = (kept: KeptRun): kept is EarlierRun => 'moment' in kept;

export const hasKeptWork = (kept: KeptRun): boolean =>
  isEarlier(kept) ? kept.moment.record !== undefined : hasWork(kept);

export const tickOf = (kept: KeptRun): number => (isEarlier(kept) ? kept.moment.tick : (kept.place?.at ?? 0));

/** Whether the reader should decide if the run is worth the wait. A branch costs only the part after its start. */
export function isLong(kept: KeptRun): boolean {
  const branches = isEarlier(kept)
    ? (kept.moment.record?.branches ?? [{ start: 0, end: 1, events: kept.moment.events }])
    : (kept.branches ?? []).map(({ steps, seen }, id) => ({
        start: id === 0 ? 0 : (steps[0]?.at ?? 0),
        end: seen?.tick ?? 0,
        events: seen?.events ?? 0,
      }));
  return (
    UNASKED_EVENTS_MAX <
    branches.reduce((sum, { start, end, events }) => sum + (events * (end - start)) / (end || 1), 0)
  );
}

const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null;
const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && 0 <= Number(value);

/** Whether each branch starts from an earlier one with a step. The core checks the steps. */
export function areBranches(value: unknown): value is readonly BranchRecord[] {
  const isBranch = (each: unknown, id: number): boolean => {
    const { origin, steps } = fieldsOf(each);
    if (!Array.isArray(steps) || !steps.every(isObject)) return false;
    return id === 0 || (isCount(origin) && Number(origin) < id && 0 < steps.length);
  };
  return Array.isArray(value) && value.every(isBranch);
}

/** Reads stored fields; undefined if they are not a run. The core checks the rest when it begins the run. */
export function parseKeptRun(fields: Fields): KeptRun | undefined {
  const { origin, branches, branch, place, form, key, bookmarks, hash, playing, isIntroduction } = fields;
  if (typeof playing !== 'boolean') return undefined;
  if (!isObject(place)) return parseEarlier(fields);
  if (!isObject(origin) || !areBranches(branches) || !Array.isArray(bookmarks)) return undefined;
  return { origin, branches, branch, place, form, key, bookmarks, hash, playing, isIntroduction } as KeptRun;
}

function parseEarlier(fields: Fields): KeptRun | undefined {
  const { origin, start, settings, key, isPresented, isIntroduction, playing } = fields;
  const { link, hash, tick, events, record } = fieldsOf(fields['moment'] ?? fields);
  if (typeof link !== 'string' || typeof hash !== 'string' || !isCount(tick) || !isCount(events)) return undefined;
  const { lines, branches } = fieldsOf(record);
  const hasRecord = Array.isArray(lines) && Array.isArray(branches) && branches.every(Boolean);
  const moment = { tick, events, hash, link, record: hasRecord ? record : undefined };
  const beginning = [origin, start, settings].every(isObject) && { origin, start, settings };
  return { ...beginning, moment, playing, key, isPresented, isIntroduction } as KeptRun;
}
