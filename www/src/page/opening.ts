/** Decides what the page opens, from its URL and what the browser has kept. Pure. */
import { isRoom } from '../ui/room-address.ts';
import type { Bookmark } from '../simulation/bookmarks.ts';
import { isLong, type KeptRun, type RunHash } from '../simulation/kept-run.ts';
import { readFragment } from '../simulation/run-link.ts';
import {
  linkIn,
  namesRun,
  NO_LINK,
  readOptions,
  type OptionProblem,
  type PageOptions,
} from '../simulation/url-options.ts';

export interface Visit {
  /** The query and the fragment of the URL, each with its first sign. */
  readonly search: string;
  readonly hash: string;
  /** The run that this entry of the history had when it was last shown. */
  readonly kept: KeptRun | 'damaged' | undefined;
  /** Whether the reader has opened panels at an earlier visit. */
  readonly hasPanels: boolean;
  readonly prefersReducedMotion: boolean;
}

export type Source =
  /** `plain` has the seed and the size of the options, and `settings` also their settings. */
  | { readonly kind: 'introduction' | 'plain' | 'settings' }
  | { readonly kind: 'link'; readonly link: string }
  | { readonly kind: 'scenario' | 'lesson' | 'challenge'; readonly id: string };

/** What becomes of the kept run. */
export type Return =
  | { readonly kind: 'none' | 'damaged' | 'offer' }
  | { readonly kind: 'restore'; readonly run: KeptRun; readonly plays: boolean };

export interface Opening {
  readonly options: PageOptions;
  readonly problems: readonly OptionProblem[];
  /** The first run. A kept run then takes its place. */
  readonly source: Source;
  readonly kept: Return;
  /** What the sender of the URL has added to the source: the moment, the bookmarks and the hash of the run. */
  readonly at: number | undefined;
  readonly bookmarks: readonly Bookmark[];
  readonly hash: RunHash | undefined;
  /** Whether the URL was copied from a tab whose run is too long for it. */
  readonly lacksRun: boolean;
  /** Whether time runs in the source, unless its first caption waits for the reader. */
  readonly plays: boolean;
  /** Whether the first screen needs none of the texts and panels that load later. */
  readonly isBare: boolean;
}

export function openingOf(visit: Visit): Opening {
  const { options, problems } = readOptions(visit.search);
  const source = sourceOf(visit, options);
  const fragment = readFragment(visit.hash);
  // Beside a bug, `at` is the moment of those two runs.
  const at = fragment.at ?? (options.beside === undefined ? options.at : undefined);
  const mayPlay = !visit.prefersReducedMotion && !isRoom(visit.hash) && source.kind !== 'lesson';
  const kept = returnOf(visit.kept, source, mayPlay);
  const lacksRun = visit.hash === NO_LINK && visit.kept === undefined;
  const isSimple = (source.kind === 'introduction' || source.kind === 'plain') && kept.kind === 'none' && !lacksRun;
  return {
    options,
    problems,
    source,
    kept,
    at,
    bookmarks: fragment.bookmarks,
    hash: fragment.hash,
    lacksRun,
    plays: mayPlay && at === undefined && options.follow === undefined && kept.kind !== 'offer',
    isBare:
      isSimple && options.follow === undefined && !visit.hasPanels && !isRoom(visit.hash) && problems.length === 0,
  };
}

function sourceOf({ search, hash, kept }: Visit, { scenario, lesson, challenge, settings }: PageOptions): Source {
  const link = linkIn(hash);
  if (link !== undefined) return { kind: 'link', link };
  if (lesson !== undefined) return { kind: 'lesson', id: lesson };
  if (challenge !== undefined) return { kind: 'challenge', id: challenge };
  if (scenario !== undefined) return { kind: 'scenario', id: scenario };
  if (0 < Object.keys(settings).length) return { kind: 'settings' };
  return { kind: namesRun(search) || isRoom(hash) || kept !== undefined ? 'plain' : 'introduction' };
}

function returnOf(kept: Visit['kept'], source: Source, mayPlay: boolean): Return {
  // A lesson keeps its own progress.
  if (kept === undefined || source.kind === 'lesson') return { kind: 'none' };
  if (kept === 'damaged') return { kind: 'damaged' };
  return isLong(kept) ? { kind: 'offer' } : { kind: 'restore', run: kept, plays: mayPlay && kept.playing };
}
