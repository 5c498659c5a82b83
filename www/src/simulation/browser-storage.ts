/**
 * Everything that outlives the page: preferences, the address, and the last run. Without permission nothing is stored.
 * Nothing leaves the browser.
 */
import type { BranchRecord } from '../engine/branch-record.ts';
import type { Level } from '../narration/event-text.ts';
import { linkIn, type Theme } from './url-options.ts';
import type { Language } from '../i18n/language.ts';

const PREFIX = 'kvraft-lab.';
/** The database in which the room for the reader's own Raft keeps its runs. */
export const DATABASE = `${PREFIX}own-raft`;
/** The key in session storage of the runs that the browser's Back returns to. */
export const LEFT_RUNS = `${PREFIX}left`;

export function remember(key: string, value: string): void {
  try {
    localStorage.setItem(PREFIX + key, value);
  } catch {
    // Private windows and sandboxed frames may forbid storage; the page works without it.
  }
}

export function recall(key: string): string | undefined {
  try {
    return localStorage.getItem(PREFIX + key) ?? undefined;
  } catch {
    return undefined;
  }
}

export function recalledLanguage(): Language | undefined {
  const chosen = recall('lang');
  return chosen === 'en' || chosen === 'zh-CN' ? chosen : undefined;
}

export function recalledTheme(): Theme | undefined {
  const chosen = recall('theme');
  return chosen === 'light' || chosen === 'dark' || chosen === 'auto' ? chosen : undefined;
}

export function recalledLevel(): Level {
  return recall('level') === 'expert' ? 'expert' : 'newcomer';
}

/** A stored run, with enough data to return to the same moment. */
export interface KeptRun {
  /** The query and hash of the page's address. */
  readonly address: string;
  /** The run as a link. */
  readonly link: string;
  readonly tick: number;
  readonly events: number;
  /** The hash of the trace, to check that the restored run is the same. */
  readonly hash: string;
  readonly playing: boolean;
  /** Without it, only the branch of the link comes back. */
  readonly record?: BranchRecord | undefined;
}

/** The greatest length of a stored run, in characters. */
export const KEPT_LENGTH_MAX = 64_000;
/** The most events to simulate again when a run is restored; a longer run is not stored. */
export const KEPT_EVENTS_MAX = 3_000_000;
const RUN = 'run';

/** Stores a run, or none if it is too long. */
export function keepRun(run: KeptRun, key = RUN): void {
  const text = JSON.stringify(run);
  const fits = text.length <= KEPT_LENGTH_MAX && run.events <= KEPT_EVENTS_MAX;
  if (fits) remember(key, text);
  else if (run.record) keepRun({ ...run, record: undefined }, key);
  else forget(key);
}

/** The run stored for this address; `corrupt` if the data are invalid. It can be read only once. */
export function recalledRun(address: string, key = RUN): KeptRun | 'corrupt' | undefined {
  const text = recall(key);
  if (text === undefined) return undefined;
  forget(key);
  try {
    const run: unknown = JSON.parse(text);
    if (!isKeptRun(run)) return 'corrupt';
    return run.address === address ? run : undefined;
  } catch {
    return 'corrupt';
  }
}

function isKeptRun(value: unknown): value is KeptRun {
  if (typeof value !== 'object' || value === null) return false;
  const { address, link, hash, tick, events, playing } = value as Readonly<Record<string, unknown>>;
  const isCount = (each: unknown): boolean => Number.isSafeInteger(each) && 0 <= (each as number);
  return (
    [address, link, hash].every((each) => typeof each === 'string') &&
    [tick, events].every(isCount) &&
    (events as number) <= KEPT_EVENTS_MAX &&
    typeof playing === 'boolean'
  );
}

let isForgotten = false;

/** After `forgetAll`, the runs in memory must not be stored again. That lasts until a reload. */
export const mayKeepRuns = (): boolean => !isForgotten;

/** Deletes everything stored. */
export function forgetAll(): void {
  isForgotten = true;
  for (const key of ['lang', 'theme', 'level', 'view', 'deeds', 'lessons', 'challenges', 'hunts', 'figure', 'figure.replaced', RUN]) forget(key);
  try {
    sessionStorage.removeItem(LEFT_RUNS);
    indexedDB.deleteDatabase(DATABASE);
  } catch {
    // Without storage there is nothing to delete.
  }
}

function forget(key: string): void {
  try {
    localStorage.removeItem(PREFIX + key);
  } catch {
    // Without storage there is nothing to delete.
  }
}

/** Whether the page was reloaded, not newly opened: only then the last run continues. */
export function isReload(): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return entry?.type === 'reload' || entry?.type === 'back_forward';
}

/** The names of recent palette entries; typed text is never stored. */
export function recalledEntries(): readonly string[] {
  return (recall('deeds') ?? '').split('\n').filter((id) => id !== '');
}

/** Updates the address, so that it always reproduces the run. A link in the address is kept. */
export function reflect(query: string, link: string | undefined): void {
  const kept = linkIn(location.hash) === undefined ? location.hash : '';
  const hash = link === undefined ? kept : `#r=${link}`;
  if (query === location.search && hash === location.hash) return;
  try {
    history.replaceState(history.state, '', `${location.pathname}${query}${hash}`);
  } catch {
    // Sandboxed frames forbid it; nothing depends on it.
  }
}
