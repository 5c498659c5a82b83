/** The query and the fragment that the address bar has for what the page shows. No DOM. */
import { UNASKED_EVENTS_MAX } from '../simulation/kept-run.ts';
import { linkToShare } from '../simulation/run-address.ts';
import { writeFragment, writeLink } from '../simulation/run-link.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { choicesFor, NO_LINK, TICK_MAX, writeOptions, type RunChoices } from '../simulation/url-options.ts';

/** The most characters of Share's link that the address bar takes. Chat programs and web servers cut longer URLs. */
const ADDRESS_MAX = 2000;

/** Where the reader is, apart from the run. */
export interface ShownPlace extends Pick<
  RunChoices,
  'caption' | 'isWholePage' | 'step' | 'beside' | 'follow' | 'lang' | 'theme'
> {
  readonly isSlide: boolean;
  /** Whether Build or the debugger is shown. The fragment is then theirs. */
  readonly isInRoom: boolean;
}

type Address = Pick<Location, 'search' | 'hash'>;

/** The size that a URL need not name. */
const NO_RUN = { seed: undefined, servers: 5, clients: 2 };

/**
 * | shown | address |
 * | --- | --- |
 * | the introduction | nothing |
 * | a run without actions | its name or its file, such as `?seed=7&at=600` |
 * | a lesson, a challenge, a bug beside the correct run | its name |
 * | a run with actions | Share's link, or `NO_LINK` if that is long |
 *
 * The language, the theme and the speed stay if the `present` address has them, and so does a fragment of another program.
 */
export function shownAddress(run: SimulatedRun, place: ShownPlace, present: Address): string {
  const { lang, theme, beside, isInRoom } = place;
  const looks = { ...NO_RUN, lang, theme };
  const other = /^#[rbh]=/.test(present.hash) || present.hash === NO_LINK ? '' : present.hash;
  if (run.isIntroduction) return writeOptions(present.search, { ...looks, beside }) + other;

  const named = { ...choicesFor(run.origin, run.start, run.settings), ...place };
  if (isInRoom || beside !== undefined) return writeOptions(present.search, { ...named, follow: undefined }) + other;
  if (run.guide !== undefined) return writeOptions(present.search, named) + other;
  if (!run.touched) return untouchedAddress(run, named, present.search, other);

  const query = writeOptions(present.search, looks);
  const link = opensAtOnce(run) ? linkToShare(run, place, 0 < run.now || place.follow !== undefined) : undefined;
  if (link === undefined || ADDRESS_MAX < link.length) return query + NO_LINK;
  return query + (query === '' ? link : link.replace(/^\?/, '&'));
}

/** Whether a URL can name the present moment, and reaches it without a long wait. */
function opensAtOnce({ now, view }: SimulatedRun): boolean {
  return now <= TICK_MAX && view.eventCount <= UNASKED_EVENTS_MAX;
}

function untouchedAddress(run: SimulatedRun, named: ShownPlace & RunChoices, search: string, other: string): string {
  const { origin, now, playback, draft } = run;
  // A slide has its own moment.
  const hasMoment = !playback.playing && !named.isSlide && named.caption === undefined && draft === undefined;
  const at = hasMoment && 0 < now && opensAtOnce(run) ? now : undefined;
  const bookmarks = run.bookmarks.list;
  const link = origin.kind === 'file' ? origin.link : undefined;
  if (link !== undefined) return `${writeOptions(search, named)}#r=${writeLink(link, { at, bookmarks })}`;
  return writeOptions(search, { ...named, at }) + (writeFragment({ bookmarks, hash: undefined }) || other);
}
