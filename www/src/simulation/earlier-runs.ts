/** The last runs that the reader has left. They stay in memory, so that the way back needs no replay. */
import { OpenedRun } from './opened-run.ts';
import { guideOf } from './origin.ts';
import { hasWork, type RunRecord } from './run-record.ts';

/** The most runs of each kind of origin that stay in memory. */
const STASHED_MAX = 3;

interface Stashed {
  readonly run: OpenedRun;
  readonly record: RunRecord;
}

const textOf = ({ origin, branches, branch }: RunRecord): string => JSON.stringify([origin, branches, branch]);

export class EarlierRuns {
  /** The newest first. */
  #stashed: Stashed[] = [];

  /** The newest run with the reader's work, apart from lessons and challenges. */
  get previous(): RunRecord | undefined {
    return this.#stashed.find(({ record }) => hasWork(record) && guideOf(record.origin) === undefined)?.record;
  }

  /** Takes a run, and frees it when others push it out. */
  stash(run: OpenedRun, record: RunRecord): void {
    this.#stashed.unshift({ run, record });
    // Runs of files do not push the reader's own runs out.
    const oldest = this.#stashed.filter((each) => each.run.origin.kind === run.origin.kind)[STASHED_MAX];
    oldest?.run.engine.free();
    this.#stashed = this.#stashed.filter((each) => each !== oldest);
  }

  /** The same for a run that goes on. */
  stashCopy({ engine, origin, linesOfActions }: OpenedRun, record: RunRecord): void {
    this.stash(new OpenedRun(engine.copy(), origin, linesOfActions), record);
  }

  has(record: RunRecord): boolean {
    return this.#find(record) !== undefined;
  }

  /** Gives a run back, if it has the origin and the branches of this record. */
  recall(record: RunRecord): OpenedRun | undefined {
    const found = this.#find(record);
    this.#stashed = this.#stashed.filter((each) => each !== found);
    return found?.run;
  }

  #find(record: RunRecord): Stashed | undefined {
    if (record.branches === undefined) return undefined;
    const wanted = textOf(record);
    return this.#stashed.find((each) => textOf(each.record) === wanted);
  }

  free(): void {
    for (const { run } of this.#stashed.splice(0)) run.engine.free();
  }
}
