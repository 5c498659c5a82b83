/** Fills the views that need the simulator: its events, its checkers, the inspector and the diagrams. */
import type { Look } from '../diagrams/time-plot.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { Selection } from '../ui/view-events.ts';
import type { ClusterScreen } from './cluster-screen.ts';
import { canWait, together } from './shared-panels.ts';

/** Real ms between updates of the checkers' counts while nothing else about them changes. */
const COUNTED = 500;

interface Choices {
  readonly selection: Selection | undefined;
}

export function addSimulatorPanels(screen: ClusterScreen<SimulatedRun>, choices: Choices): void {
  const { run } = screen;
  const { narrator, playback } = run;
  let countedAt = -Infinity;

  const events = screen.part('kvraft-events', (list, { all }) => {
    list.happenings = run.travel.feed.lines;
    if (all) list.tell = (happening) => narrator.textOf(happening);
  });

  const checkers = screen.part('kvraft-judges', (view, changes) => {
    const [{ engine, story }, { realTime, playing }] = [run, screen.moment];
    if (engine === undefined) return;
    if (changes.violations) view.violations = engine.violations();
    if (!changes.violations && playing && realTime - countedAt < COUNTED) return;
    countedAt = realTime;
    [view.judges, view.hash, view.expect] = [engine.judges(), engine.hash(), story?.expect ?? []];
    [view.verdicts, view.troubles] = story ? [engine.expectations(), engine.troubles()] : [[], []];
  });

  const inspector = screen.part('kvraft-inspector', (view, { jump }) => {
    if (canWait(view, playback)) return 'later';
    const { inspection } = view;
    if (jump) for (const each of [view, inspection]) each.forget();
    view.now = run.view.now;
    view.subject = inspection.read(choices.selection, run.view, run.engine);
    // A list that changes twenty times a second is useless, so messages are listed only when time is paused.
    view.flight = playback.playing ? [] : run.view.messages;
    // An entry's life is read in portions.
    return inspection.unfinished ? playback.invalidate() : undefined;
  });

  screen.lists.push(together(events, checkers), inspector);
  screen.eachFrame.push(
    screen.part('kvraft-spacetime', (view, { jump }) => view.show(lookOf(run, screen.moment), jump)),
    screen.part('kvraft-history', (view, { jump }) => view.show(lookOf(run, screen.moment), jump)),
  );
}

/** The input of the diagrams for a frame. */
export function lookOf(run: SimulatedRun, { fraction, playing } = { fraction: 0, playing: false }): Look {
  const { engine, view, travel, playback, start, title: story } = run;
  const [{ end, marks }, { speed }] = [travel, playback];
  return { engine, view, now: view.now + fraction, end, playing, speed, marks, seed: start.seed, story };
}
