/** What has changed in a run between two moments, so that no view needs a cache key of its own. */
import { leaderOf, type ClusterView } from '../engine/frame.ts';
import type { ClusterRun } from './cluster-run.ts';

export interface Changes {
  /** Everything has to be shown: the view is new, or the language is another. */
  readonly all: boolean;
  /** Another run has begun. That is also a jump. */
  readonly run: boolean;
  /** Time has jumped. Then `events`, `logs`, `calls` and `violations` have changed, too. */
  readonly jump: boolean;
  readonly action: boolean;
  readonly events: boolean;
  readonly logs: boolean;
  readonly calls: boolean;
  readonly violations: boolean;
  readonly values: boolean;
  /** What the buttons depend on: the leader, crashes, cuts, the branch. */
  readonly outline: boolean;
}

export type Stamp = Pick<ClusterRun, 't' | 'identity' | 'jumps' | 'acted' | 'view' | 'values'> & {
  readonly outline: string;
};

export function stampOf({
  t,
  identity,
  jumps,
  acted,
  view,
  values,
  inPast,
  loss,
  repairs,
  isWorking,
  branching,
}: ClusterRun): Stamp {
  const [health, cuts] = [view.servers.map(({ status }) => status), view.cuts.map(({ from, to }) => `${from}>${to}`)];
  const outline = [leaderOf(view)?.id, ...health, ...cuts, inPast, loss, repairs, isWorking, branching?.branch].join();
  return { t, identity, jumps, acted, view, values, outline };
}

export function changesBetween(before: Stamp | undefined, now: Stamp): Changes {
  const differs = (name: keyof Stamp): boolean => before?.[name] !== now[name];
  const [all, jump, outline] = [differs('t'), differs('jumps'), differs('outline')];
  const counts = (name: keyof ClusterView): boolean => all || jump || before?.view[name] !== now.view[name];
  return {
    all,
    run: differs('identity'),
    jump,
    action: differs('acted'),
    events: counts('eventCount'),
    logs: outline || counts('logsVersion'),
    calls: counts('clientVersion'),
    violations: counts('violations'),
    values: all || differs('values'),
    outline,
  };
}

/** Returns a function that tells what has changed since its last call. */
export function changesOf(run: ClusterRun): () => Changes {
  let before: Stamp | undefined;
  return () => changesBetween(before, (before = stampOf(run)));
}
