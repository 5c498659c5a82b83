/** The addresses of the room. A link to the run of a program has more after them. */

export const ADDRESS = '#own-raft';
/** The room with its editor. */
export const BUILD = '#build';

export const isBuild = (hash = location.hash): boolean => hash.split('&')[0] === BUILD;
export const isRoom = (hash = location.hash): boolean => hash.split('&')[0] === ADDRESS || isBuild(hash);

/** Changes the room's entry in the history. The room loads in parts, so the reader may have left it by now. */
export function showInAddress(link: string): void {
  if (isRoom() && link !== location.hash) history.replaceState(history.state, '', link);
}
