/** The branches of a run as a tree: the row of each branch, and its start and end. Pure. */
import type { BranchView } from '../engine/engine.ts';

export type Branch = Pick<BranchView, 'id' | 'name' | 'origin' | 'start' | 'end'> & Partial<Pick<BranchView, 'events'>>;

/** A branch and its row. Times are fractions: 0 is the start of the run, 1 the latest moment of any branch. */
export interface Twig {
  readonly branch: Branch;
  readonly row: number;
  /** The row of its parent; undefined for the first branch. */
  readonly origin: number | undefined;
  /** Where it leaves its parent, and up to where it has been simulated. */
  readonly from: number;
  readonly to: number;
}

/** One row per branch. The last branch to leave a parent comes right below it, so that no connection crosses a line. */
export function treeOf(branches: readonly Branch[]): readonly Twig[] {
  const longest = longestOf(branches);
  const rows = new Map<number, number>();
  const order: Branch[] = [];
  const grow = (origin: number | undefined): void => {
    const young = branches.filter((each) => each.origin === origin);
    young.sort((a, b) => b.start - a.start || a.id - b.id);
    for (const branch of young) {
      rows.set(branch.id, order.length);
      order.push(branch);
      grow(branch.id);
    }
  };
  grow(undefined);
  return order.map((branch, row) => ({
    branch,
    row,
    origin: branch.origin === undefined ? undefined : rows.get(branch.origin),
    from: branch.start / longest,
    to: Math.max(branch.start, branch.end) / longest,
  }));
}

/** The latest simulated tick of any branch; never 0. */
export function longestOf(branches: readonly Branch[]): number {
  return Math.max(1, ...branches.map(({ end }) => end));
}

/** The pair of compared branches after one was selected or deselected: the latest two. */
export function compared(pair: readonly number[], id: number): readonly number[] {
  return pair.includes(id) ? pair.filter((each) => each !== id) : [...pair, id].slice(-2);
}
