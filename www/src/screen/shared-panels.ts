/** Fills the views that every run with a cluster has. */
import type { ClusterPlayer } from '../player/cluster-player.ts';
import { requestMarks } from '../player/request-marks.ts';
import type { Changes } from '../run/changes.ts';
import type { Call } from '../run/command.ts';
import type { Headline } from '../run/headline.ts';
import type { Playback } from '../run/playback.ts';
import type { Controls } from './controls.ts';
import type { Views } from './views.ts';
import { fill } from '../ui/fill.ts';
import type { KvraftLogs } from '../panels/logs.ts';

/** With this many new entries between two updates, the logs cannot be read. */
const RUSHING_FROM = 4;
/** From this speed on, a view behind a tab is not updated. The next update comes soon after it is opened. */
const RACING_FROM = 4;
/** With more requests than this, their marks would hide the crashes and cuts. */
const MARKED_MOST = 12;

/** What the panels need of their screen. */
interface PanelScreen extends Controls<ClusterPlayer> {
  readonly said: Headline;
  readonly amendRows: (rows: KvraftLogs) => Partial<KvraftLogs>;
  part<N extends keyof Views>(name: N, show: (view: Views[N], changes: Changes) => 'later' | void): () => void;
}

export const together =
  (...parts: readonly (() => void)[]) =>
  (): void =>
    parts.forEach((show) => show());

export const canWait = (view: Element, { playing, speed }: Playback): boolean =>
  playing && RACING_FROM <= speed && !view.checkVisibility();

export function sharedPanels(
  screen: PanelScreen,
): Record<'ringTexts' | 'transcript' | 'timeLine' | 'logs' | 'form' | 'soFar', () => void> {
  const { player } = screen;
  const { run } = player;
  const lastIndex = (view = run.view): number => Math.max(...view.servers.map((each) => each.lastIndex));
  let marked: readonly Call[] = [];
  /** At high speed, values are read seldom. Those in the rows may then be older than the last change of a log. */
  let mayBeOld = false;
  return {
    ringTexts: screen.part('kvraft-ring', (ring, changes) => {
      ring.values = run.values;
      if (changes.calls) ring.calls = run.latestCalls();
    }),

    transcript: screen.part('kvraft-console', (view) => {
      [view.entries, view.complete] = [run.transcript.entries, run.complete];
    }),

    timeLine: screen.part('kvraft-scrubber', (scrubber, changes) => {
      const { view, bookmarks } = run;
      if (changes.calls)
        marked = view.clients.reduce((sum, { number }) => sum + number, 0) <= MARKED_MOST ? run.calls() : [];
      scrubber.wordOf ??= (kind) => scrubber.t(`word.${kind}`);
      // After a violation, a tick would reassure.
      screen.showMarks({
        requests: view.violations === 0 && marked.length <= MARKED_MOST ? requestMarks(marked, screen.said.stuck) : [],
        ...(bookmarks && { bookmarks: bookmarks.list }),
      });
    }),

    logs: screen.part('kvraft-logs', (logs, changes) => {
      const { isFast, playing } = run.playback;
      if (canWait(logs, run.playback) || (isFast && !changes.values)) return 'later';
      if (!changes.all || !isFast)
        logs.isRushing = isFast && (logs.isRushing ? 1 : RUSHING_FROM) <= lastIndex() - lastIndex(logs.view);
      // Any event may move the leader's nextIndex or matchIndex, or a field of the open row.
      const isLive = logs.showsPeers || (logs.inside !== undefined && (changes.calls || logs.showsFields === true));
      const isDue = changes.logs || changes.action || mayBeOld;
      if (!isDue && playing && !isLive && logs.key === run.key) return isFast ? undefined : 'later';
      mayBeOld = isFast && changes.logs;
      if (isDue || changes.events) fill(logs, run.logs() ?? {});
      if (changes.values) fill(logs, { stores: { servers: run.values.servers }, key: run.key });
      if (isDue || changes.events || changes.values) fill(logs, screen.amendRows(logs));
      // A view that is filled again hears of all changes, although nobody has acted.
      if ((changes.action || changes.run) && !changes.all) logs.refit();
      if (changes.jump) logs.pointed = undefined;
      return undefined;
    }),

    form: together(
      screen.part('kvraft-store-form', (form) => fill(form, { key: run.key, note: player.note })),
      screen.part('kvraft-key-choice', (choice) => void (choice.values = run.values)),
    ),

    soFar: screen.part('kvraft-so-far', (list, changes) => {
      const { marks, captions, view } = run;
      if (changes.calls) list.calls = run.calls();
      list.marks = marks.filter(({ event }) => event < view.eventCount);
      list.captions =
        captions?.list
          .slice(0, captions.index + 1)
          .map(({ tick }, at) => ({ tick, text: captions.textOf?.(at) ?? '' })) ?? [];
    }),
  };
}
