/** The commits that the servers of a recorded run knew before they crashed: commitIndex is lost, but entries stay committed. */
import type { LaneState } from '../../diagrams/event-store.ts';
import type { GrowingRun, MomentView, RecordedRun } from '../../engine/evidence.ts';
import type { PastCommit } from '../../engine/past-commit.ts';

/** The number of entries up to a commit whose terms are compared. Earlier entries follow by Log Matching. */
const COMPARED = 256;

/** The members of a recording that are read here. */
interface Recording {
  readonly core: RecordedRun;
  readonly growing: GrowingRun | undefined;
  readonly last: number;
  phases(from: number): Iterable<{ id: number; record: number; doing: LaneState }>;
}

interface Commit {
  /** The last record at which the server knew it. */
  readonly record: number;
  readonly id: number;
  readonly index: number;
  /** The terms of the compared entries, once they have been read. */
  terms?: readonly (number | undefined)[];
}

export class ForgottenCommits {
  readonly #recording: Recording;
  /** Both records and indexes ascend. */
  readonly #commits: Commit[] = [];
  /** The first record that has not been searched for a crash. */
  #next = 1;

  constructor(recording: Recording) {
    this.#recording = recording;
  }

  /** The log with the most entries of the highest forgotten commit. Its index is the program's own. */
  at(record: number, { servers }: MomentView): PastCommit | undefined {
    this.#readCrashes();
    const commit = this.#commits.filter((each) => each.record < record).at(-1);
    if (commit === undefined) return undefined;
    if (servers.some((each) => !each.is_down && commit.index <= (each.commit?.[0] ?? 0))) return undefined;
    const { core, growing } = this.#recording;
    const from = Math.max(0, commit.index - COMPARED + 1);
    const termsAt = (moment: number) =>
      core.logs(moment, from, commit.index - from + 1).map(({ entries }) => entries.map((entry) => entry?.[0]));
    commit.terms ??= termsAt(commit.record)[commit.id - 1] ?? [];
    let best: PastCommit | undefined;
    for (const [i, terms] of termsAt(record).entries()) {
      // A live run does not show the log of a server that is down.
      if (growing !== undefined && servers[i]?.is_down === true) continue;
      for (const [at, term] of terms.entries()) {
        if (term === undefined || commit.terms[at] === undefined) continue;
        if (term !== commit.terms[at]) break;
        if ((best?.index ?? 0) < from + at) best = { server: i + 1, index: from + at, term };
      }
    }
    return best;
  }

  #readCrashes(): void {
    const recording = this.#recording;
    for (const { id, record, doing } of recording.phases(this.#next)) {
      // A trace may have only the restart, after which the role is unknown.
      if (doing !== 'crashed' && doing !== 'unknown') continue;
      const { commit, applied } = recording.core.moment(record - 1).servers[id - 1] ?? {};
      const index = (commit ?? applied)?.[0] ?? 0;
      if ((this.#commits.at(-1)?.index ?? 0) < index) this.#commits.push({ record: record - 1, id, index });
    }
    this.#next = recording.last + 1;
  }
}
