/** The reader's progress, stored in this browser. It contains nothing personal. */
import { isRefused, recall, remember } from '../storage/keeper.ts';

/** The stored progress, from which a lesson can continue. */
export interface Progress {
  readonly seed: string;
  /** The position of the reader's step. */
  readonly done: number;
  /** The chosen answers, by step. */
  readonly chosen: Readonly<Record<number, number>>;
  /** The steps that the reader has seen; all up to `done` if absent. */
  readonly seen?: readonly number[];
  /** Whether the reader has ever seen all steps. */
  readonly finished: boolean;
  /** The edition of the lesson whose steps are meant; 1 if absent. */
  readonly edition?: number;
}

const LESSONS = 'lessons';
const CHALLENGES = 'challenges';

type Kept = Readonly<Record<string, unknown>>;

function kept(key: string): Kept {
  try {
    const value: unknown = JSON.parse(recall(key) ?? '{}');
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Kept) : {};
  } catch {
    return {};
  }
}

function isProgress(value: unknown): value is Progress {
  if (typeof value !== 'object' || value === null) return false;
  const { seed, done, chosen, seen = [], finished } = value as Kept;
  return (
    typeof seed === 'string' &&
    /^\d{1,20}$/.test(seed) &&
    Number.isSafeInteger(done) &&
    0 <= (done as number) &&
    typeof chosen === 'object' &&
    chosen !== null &&
    Object.values(chosen).every((each) => Number.isSafeInteger(each)) &&
    Array.isArray(seen) &&
    typeof finished === 'boolean'
  );
}

export function recalledLesson(id: string): Progress | undefined {
  const found = kept(LESSONS)[id];
  return isProgress(found) ? found : undefined;
}

/** A lesson stays finished, also if this tab does not know that another tab has finished it. */
export function keepLesson(id: string, progress: Progress): void {
  const finished = progress.finished || recalledLesson(id)?.finished === true;
  remember(LESSONS, JSON.stringify({ ...kept(LESSONS), [id]: { ...progress, finished } }));
}

/** Whether a challenge has ever been solved. */
export function isSolved(id: string): boolean {
  return kept(CHALLENGES)[id] === true;
}

export function keepSolved(id: string): void {
  if (!isSolved(id)) remember(CHALLENGES, JSON.stringify({ ...kept(CHALLENGES), [id]: true }));
}

/** Whether the browser has refused to store the latest progress. */
export function isProgressRefused(): boolean {
  return isRefused(LESSONS) || isRefused(CHALLENGES);
}
