/** Decides what the page opens, from its URL and what the browser has kept. Pure. */
import { isRoom } from '../ui/room-address.ts';
import { isLong, type KeptRun } from '../simulation/kept-run.ts';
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
  | { readonly kind: 'scenario' | 'lesson' | 'challenge' | 'test'; readonly id: string };

/** What becomes of the kept run. */
export type Return =
  | { readonly kind: 'none' | 'damaged' | 'offer' }
  | { readonly kind: 'restore'; readonly run: KeptRun; readonly plays: boolean };

export interface Opening {
  readonly options: PageOptions;
  readonly problems: readonly OptionProblem[];
  /** The first run, unless a kept run is restored. */
  readonly source: Source;
  readonly kept: Return;
  /** The URL's fragment. */
  readonly fragment: string;
  /** Whether the URL was copied from a tab whose run is too long for it. */
  readonly lacksRun: boolean;
  /** Whether time runs in the source, unless that opens at a place. */
  readonly plays: boolean;
  /** Whether the first screen needs none of the texts and panels that load later. */
  readonly isBare: boolean;
}

export function openingOf(visit: Visit): Opening {
  const { options, problems } = readOptions(visit.search);
  const source = sourceOf(visit, options);
  const mayPlay = !visit.prefersReducedMotion && !isRoom(visit.hash) && source.kind !== 'lesson';
  const kept = returnOf(visit.kept, source, mayPlay);
  const lacksRun = visit.hash === NO_LINK && visit.kept === undefined;
  const isSimple = (source.kind === 'introduction' || source.kind === 'plain') && kept.kind === 'none' && !lacksRun;
  return {
    options,
    problems,
    source,
    kept,
    fragment: visit.hash,
    lacksRun,
    plays: mayPlay && kept.kind !== 'offer',
    isBare:
      isSimple && options.follow === undefined && !visit.hasPanels && !isRoom(visit.hash) && problems.length === 0,
  };
}

function sourceOf({ search, hash, kept }: Visit, { scenario, lesson, challenge, test, settings }: PageOptions): Source {
  const link = linkIn(hash);
  if (link !== undefined) return { kind: 'link', link };
  if (lesson !== undefined) return { kind: 'lesson', id: lesson };
  if (challenge !== undefined) return { kind: 'challenge', id: challenge };
  if (scenario !== undefined) return { kind: 'scenario', id: scenario };
  if (test !== undefined) return { kind: 'test', id: test };
  if (0 < Object.keys(settings).length) return { kind: 'settings' };
  return { kind: namesRun(search) || isRoom(hash) || kept !== undefined ? 'plain' : 'introduction' };
}

function returnOf(kept: Visit['kept'], source: Source, mayPlay: boolean): Return {
  // A lesson keeps its own progress.
  if (kept === undefined || source.kind === 'lesson') return { kind: 'none' };
  if (kept === 'damaged') return { kind: 'damaged' };
  return isLong(kept) ? { kind: 'offer' } : { kind: 'restore', run: kept, plays: mayPlay && kept.playing };
}
