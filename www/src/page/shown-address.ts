/** The query and the fragment that the address bar has for what the page shows. No DOM. */
import { followText } from '../simulation/follow-place.ts';
import { additionsOf, LINK_MAX, linkAddress, placeToShare } from '../simulation/run-address.ts';
import { writeFragment } from '../simulation/run-link.ts';
import { UNASKED_EVENTS_MAX, type Place } from '../simulation/run-record.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { ADDITIONS, choicesFor, NO_LINK, TICK_MAX, writeOptions, type RunChoices } from '../simulation/url-options.ts';

/** The most characters of a link to the reader's actions that the address bar takes. Chat programs and web servers cut longer URLs. */
const ADDRESS_MAX = 2000;

/** Where the reader is, apart from the run. */
export interface ShownPlace extends Pick<RunChoices, 'caption' | 'isWholePage' | 'step' | 'beside' | 'lang' | 'theme'> {
  readonly isSlide: boolean;
  /** Whether Build or the debugger is shown. The fragment is then theirs. */
  readonly isInRoom: boolean;
  /** Whether the fragment says all, as for the lab's tests. */
  readonly hasNoRun?: boolean;
}

type Address = Pick<Location, 'search' | 'hash'>;

/** The size that a URL need not name. */
const NO_RUN = { seed: undefined, servers: 5, clients: 2 };

/**
 * | shown | address |
 * | --- | --- |
 * | the introduction | nothing |
 * | a run without actions | its name, such as `?seed=7&at=600`, or a link with its file |
 * | a lesson, a challenge, a bug beside the correct run | its name |
 * | a run with actions | Share's link, or `NO_LINK` if that is long |
 *
 * The language, the theme and the speed stay if the `present` address has them, and so does a fragment of another program.
 */
export function shownAddress(run: SimulatedRun, place: ShownPlace, present: Address): string {
  const { lang, theme, beside, isInRoom } = place;
  const looks = { ...NO_RUN, lang, theme };
  const other = ADDITIONS.test(present.hash) || present.hash === NO_LINK ? '' : present.hash;
  if (run.isIntroduction || place.hasNoRun) return writeOptions(present.search, { ...looks, beside }) + other;

  const station = run.station();
  const named = {
    ...choicesFor(run.origin, run.start, run.settings),
    ...place,
    follow: station && followText(station),
  };
  if (isInRoom || beside !== undefined) return writeOptions(present.search, { ...named, follow: undefined }) + other;
  if (run.guide !== undefined) return writeOptions(present.search, named) + other;
  const { origin, touched, until } = run;
  if (touched) {
    // A link that was opened stays a link.
    const most = ADDRESS_MAX < present.hash.length ? LINK_MAX : ADDRESS_MAX;
    return withLink(run, opensAtOnce(run) ? placeToShare(run) : undefined, writeOptions(present.search, looks), most);
  }

  const { playback, draft } = run;
  // A slide has its own moment.
  const hasMoment = !playback.playing && !named.isSlide && named.caption === undefined && draft === undefined;
  const { at = 0, within } = run.place;
  const moment = hasMoment && 0 < at && opensAtOnce(run) ? { at, within } : {};
  if (origin.kind === 'options' ? until !== undefined : origin.id === undefined)
    return withLink(
      run,
      moment,
      writeOptions(present.search, { ...named, ...NO_RUN, revision: undefined, settings: {} }),
      LINK_MAX,
    );
  const fragment = writeFragment({ ...additionsOf(run, moment), hash: undefined });
  return writeOptions(present.search, { ...named, at: moment.at }) + (fragment || other);
}

/** Whether a URL can name the present moment, and reaches it without a long wait. */
function opensAtOnce({ now, view }: SimulatedRun): boolean {
  return now <= TICK_MAX && view.eventCount <= UNASKED_EVENTS_MAX;
}

function withLink(run: SimulatedRun, place: Place | undefined, query: string, most: number): string {
  const link = place && linkAddress(run, place);
  if (link === undefined || most < link.length) return query + NO_LINK;
  return query + (query === '' ? link : link.replace(/^\?/, '&'));
}
