/** The addresses of the room, of a history from a file, and of the lab's tests. A link to the run of a program has more after them. */

export const ADDRESS = '#own-raft';
/** The room with its editor. */
export const BUILD = '#build';

/** Before the id of a kept history. It is no link, and says so. */
export const HISTORY = '#only-in-this-browser=';

export const TESTS = '#lab-tests';

/** A screen that takes the place of the simulator. */
export type Cover = 'history' | 'tests';

/** The state of an entry that the room has added. As with every text as a state, the tab's last run lies below it. */
const INNER_ENTRY = 'in-own-raft';

export const isBuild = (hash = location.hash): boolean => hash.split('&')[0] === BUILD;
export const isRoom = (hash = location.hash): boolean => hash.split('&')[0] === ADDRESS || isBuild(hash);
export const coverIn = (hash: string): Cover | undefined =>
  hash.startsWith(HISTORY) ? 'history' : hash.split('&')[0] === TESTS ? 'tests' : undefined;

/** The fragment of the lab's tests, with the query's `bugs` and `seed` unless it has its own. */
export function withQuery({ search, hash }: Pick<Location, 'search' | 'hash'>): string {
  const own = new URLSearchParams(hash);
  const added = [...new URLSearchParams(search)].filter(([name]) => /^(bugs|seed)$/.test(name) && !own.has(name));
  return added.length === 0 ? hash : `${hash}&${new URLSearchParams(added)}`;
}

/** A teacher's link with this offers no solutions. Each later address of the room keeps it. */
export const NO_SOLUTIONS = '&solutions=off';
export const hasSolutions = (hash = location.hash): boolean => new URLSearchParams(hash).get('solutions') !== 'off';

/** Changes the room's entry in the history, or adds one. The room loads in parts, so the reader may have left it by now. */
export function showInAddress(link: string, isNewEntry = false): void {
  const hash = hasSolutions() || !hasSolutions(link) ? link : link + NO_SOLUTIONS;
  if (!isRoom() || hash === location.hash) return;
  if (isNewEntry) history.pushState(INNER_ENTRY, '', hash);
  else history.replaceState(history.state, '', hash);
}

/** Sets the fragment, and keeps the query. */
export function changeEntry(how: 'pushState' | 'replaceState', state: unknown, hash: string): void {
  try {
    history[how](state, '', location.pathname + location.search + hash);
  } catch {
    // Sandboxed frames forbid it; the screen works without an entry.
  }
}
