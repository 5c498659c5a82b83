/**
 * A teacher's own lessons and challenges. The id of one is the URL of its file. A file that was dropped on the page has
 * the id `dropped:NAME`, and the browser keeps a copy for a reload and for Back.
 */
import { mistake } from '../engine/errors.ts';
import type { GuideName } from '../simulation/origin.ts';
import { readFileAt } from '../simulation/scenario-files.ts';
import { DROPPED, DROPPED_FILES, isDropped } from '../simulation/url-options.ts';
import { withLineFeeds } from '../engine/file-text.ts';
import { Keeper } from '../storage/keeper.ts';

const copies = new Keeper<{ readonly text: string }>(DROPPED_FILES, ({ text }) =>
  typeof text === 'string' ? { text } : undefined,
);

/** The names of our own lessons and challenges have none of these signs. */
export const isOwn = (id: string): boolean => /[./:]/.test(id);

/** Takes the place of an earlier copy with this name. Returns the id. */
export function keepDropped(place: GuideName['place'], name: string, text: string): string {
  copies.put(`${place}.${DROPPED}${name}`, { text });
  return DROPPED + name;
}

/** Throws a `LabError`. */
export async function ownText({ place, id }: GuideName): Promise<string> {
  if (!isDropped(id)) return withLineFeeds((await readFileAt(new URL(id, document.baseURI))).text);
  const copy = copies.get(`${place}.${id}`);
  if (copy !== undefined) return copy.text;
  throw mistake(
    'dropped-missing',
    'This browser does not have the file of “{name}”. Drop that file on the page, and open the link again.',
    {
      name: id.slice(DROPPED.length),
    },
  );
}
