/** The commits that the servers of a recorded run knew before a crash or a new leader: a server may forget, but entries stay committed. */
import type { LaneState } from '../../diagrams/event-store.ts';
import type { GrowingRun, MomentView, RecordedRun } from '../../engine/evidence.ts';
import type { PastCommit } from '../../engine/past-commit.ts';

/** The number of entries up to a commit whose terms are compared. Earlier entries follow by Log Matching. */
const COMPARED = 256;
/** The number of entries that are read at once from the end of a commit. */
const BATCH = 32;

/** The members of a recording that are read here. */
interface Recording {
  readonly core: RecordedRun;
  readonly growing: GrowingRun | undefined;
  readonly last: number;
  phases(from: number): Iterable<{ id: number; record: number; doing: LaneState }>;
}

export class ForgottenCommits {
  readonly #recording: Recording;
  /** Each new highest commit, with a record at which a server knew it. Both records and indexes ascend. */
  readonly #commits: { record: number; index: number }[] = [];
  /** By index, the term of each committed entry, with a record at which a server knew of the commit. */
  readonly #entries = new Map<number, { record: number; term: number }[]>();
  /** The first record that has not been searched for a change of role or term. */
  #next = 1;

  constructor(recording: Recording) {
    this.#recording = recording;
  }

  /** The terms that were committed at an index of the program before a record. Call `at` first, which reads new records. */
  termsAt(record: number, index: number): number[] {
    return (this.#entries.get(index) ?? []).filter((each) => each.record < record).map(({ term }) => term);
  }

  /** The log with the most entries of the highest forgotten commit. Its index is the program's own. */
  at(record: number, { servers }: MomentView): PastCommit | undefined {
    this.#readPhases();
    const commit = this.#commits.filter((each) => each.record < record).at(-1);
    if (commit === undefined) return undefined;
    if (servers.some((each) => !each.is_down && commit.index <= (each.commit?.[0] ?? 0))) return undefined;
    const { core, growing } = this.#recording;
    const from = Math.max(0, commit.index - COMPARED + 1);
    let best: PastCommit | undefined;
    for (const [i, { entries }] of core.logs(record, from, commit.index - from + 1).entries()) {
      // A live run does not show the log of a server that is down.
      if (growing !== undefined && servers[i]?.is_down === true) continue;
      for (const [at, entry] of entries.entries()) {
        const [term, committed] = [entry?.[0], this.termsAt(record, from + at)];
        if (term === undefined || committed.length === 0) continue;
        if (!committed.includes(term)) break;
        if ((best?.index ?? 0) < from + at) best = { server: i + 1, index: from + at, term };
      }
    }
    return best;
  }

  #readPhases(): void {
    const recording = this.#recording;
    for (const { id, record, doing } of recording.phases(this.#next)) {
      // A crash or a restart loses commitIndex, and a follower's new leader may overwrite its entries.
      if (doing === 'candidate' || doing === 'leader') continue;
      const { commit, applied, reach } = recording.core.moment(record - 1).servers[id - 1] ?? {};
      const index = (commit ?? applied)?.[0] ?? 0;
      if ((this.#commits.at(-1)?.index ?? 0) < index) this.#commits.push({ record: record - 1, index });
      if (commit ?? applied) this.#remember(record - 1, id, Math.min(index, reach ?? index));
    }
    this.#next = recording.last + 1;
  }

  /** Reads a log backwards from `last` until a batch has nothing new, so that repeated crashes do not read the whole log. */
  #remember(record: number, id: number, last: number): void {
    for (let to = last, hasNew = true; hasNew && 0 <= to; to -= BATCH) {
      const from = Math.max(0, to - BATCH + 1);
      hasNew = false;
      for (const [at, entry] of this.#recording.core.logs(record, from, to - from + 1)[id - 1]?.entries.entries() ??
        []) {
        const known = this.#entries.get(from + at) ?? [];
        if (entry === undefined || known.some(({ term }) => term === entry[0])) continue;
        this.#entries.set(from + at, [...known, { record, term: entry[0] }]);
        hasNew = true;
      }
    }
  }
}
