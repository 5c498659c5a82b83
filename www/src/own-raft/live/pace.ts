/** The automatic speed of a live run: slow while news travels, and fast while servers wait for their timers. Pure. */
import type { ClusterView } from '../../engine/frame.ts';
import { glyphOf } from '../../narration/message-text.ts';
import { isWaiting } from '../../run/majority.ts';

/** In ms of the run for each real ms. The timers of a lab are ten to fifty times as long as the way of a message. */
const PACE = { entries: 1 / 60, news: 1 / 25, quiet: 1 / 10, waiting: 1 / 2, first: 4 };
/** A scenario lasts many seconds, and stops at each of its captions. */
const IN_SCENARIO = 6;

/** `isFirst`: there has been no leader yet. */
export function paceOf(view: ClusterView, isFirst: boolean, isScenario: boolean): number {
  return isScenario ? Math.min(1, IN_SCENARIO * usual(view, isFirst)) : usual(view, isFirst);
}

function usual(view: ClusterView, isFirst: boolean): number {
  // A server that is down or cut off gets the same request again and again.
  const arrives = view.messages.filter(
    ({ lost, held, to }) => !lost && !held && (view.servers[to - 1]?.status ?? 'up') === 'up',
  );
  const kinds = arrives.map((message) => glyphOf(message, view).kind);
  if (isFirst) return kinds.length === 0 ? PACE.first : PACE.quiet;
  if (kinds.includes('entries')) return PACE.entries;
  if (kinds.some((kind) => kind !== 'heartbeat' && kind !== 'echo')) return PACE.news;
  return isWaiting(view) ? PACE.waiting : PACE.quiet;
}
