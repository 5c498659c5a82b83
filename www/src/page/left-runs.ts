/** The runs of the other entries in this tab's history. Session storage lets them outlast a reload. */
import { LEFT_RUNS, mayKeepRuns } from '../simulation/browser-storage.ts';
import type { LeftRun } from '../simulation/lab.ts';

/** The most that are kept; browsers keep about as many entries. */
const KEPT = 50;

export class LeftRuns {
  #all = new Map<number | undefined, LeftRun>();

  constructor() {
    try {
      this.#all = new Map(JSON.parse(sessionStorage.getItem(LEFT_RUNS) ?? '[]') as [number, LeftRun][]);
    } catch {
      // Without them, an entry opens by its URL.
    }
  }

  get(screen: number | undefined): LeftRun | undefined {
    return this.#all.get(screen);
  }

  /** Keeps the run that is left, and forgets that of the entry that is `shown` now. */
  keep(screen: number, run: LeftRun, shown?: number): void {
    this.#all.set(screen, run).delete(shown);
    try {
      if (mayKeepRuns()) sessionStorage.setItem(LEFT_RUNS, JSON.stringify([...this.#all].slice(-KEPT)));
    } catch {
      // Without storage, they last until a reload.
    }
  }
}
