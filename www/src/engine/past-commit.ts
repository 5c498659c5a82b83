/** Finds a commit that its servers may have forgotten: commitIndex is lost in a crash, but entries stay committed. */
import type { MarkView, Session } from '../../../wasm/pkg/page/kvraft_wasm.js';
import { KIND, RECORD } from './event-codes.ts';
import type { ClusterView } from './frame.ts';

/** The entries of a server up to `index` were committed. None of them had a term above `term`. */
export interface PastCommit {
  readonly server: number;
  readonly index: number;
  readonly term: number;
}

/** Events read at a time, and the most that are read before a crash: some minutes of heartbeats. */
const PIECE = 2048;
const LOOK_BACK = 32 * PIECE;

/** The last index that every disk has, if its entry is of this term on all of them. */
function onEveryDisk(session: Session, term: number): PastCommit | undefined {
  const index = Math.min(...session.logs(1, 1).servers.map((log) => log.last_index));
  const isEverywhere = 0 < index && session.logs(index, index).servers.every(({ entries }) => entries[0]?.term === term);
  return isEverywhere ? { server: 1, index, term } : undefined;
}

/** A scenario may start after a commit, as Figure 8 does: every disk has the entry, and no later term has begun. */
function givenCommit(session: Session, { servers }: ClusterView): PastCommit | undefined {
  const commit = onEveryDisk(session, Math.max(...servers.map((server) => server.term)));
  // This bug shows entries that no leader ever commits.
  return commit !== undefined && session.scenario()?.bugs.includes('no-noop') !== true ? commit : undefined;
}

export class PastCommits {
  readonly #session: Session;
  readonly #given: PastCommit | undefined;
  #branch = 0;
  #marks: readonly MarkView[] = [];
  #last: { readonly crash: MarkView; readonly commit: PastCommit | undefined } | undefined;

  constructor(session: Session, start: ClusterView) {
    this.#session = session;
    this.#given = givenCommit(session, start);
  }

  /** The highest commit before the latest crash among the first `events` events. */
  before(events: number): PastCommit | undefined {
    const branch = this.#session.branch();
    const known = branch === this.#branch ? this.#marks : [];
    this.#branch = branch;
    this.#marks = [...known, ...this.#session.marks(known.length)];
    const crash = this.#marksOf('crashed', events).at(-1);
    if (crash === undefined) return this.#given;
    if (this.#last?.crash !== crash) this.#last = { crash, commit: this.#search(crash.event) };
    // After minutes without a commit, the search ends before it finds one.
    const commit = this.#last.commit ?? (LOOK_BACK < crash.event ? onEveryDisk(this.#session, this.#termAt(crash.event - LOOK_BACK)) : undefined) ?? this.#given;
    return commit && this.#withHolder(commit);
  }

  /** The disk of the server that knew may have been wiped. Any log with the same last entry has all before it. */
  #withHolder(commit: PastCommit): PastCommit {
    const { from, servers } = this.#session.logs(commit.index, commit.index);
    const holders = servers.filter(({ entries }) => from === commit.index && entries[0]?.term === commit.term);
    const [longest] = holders.sort((a, b) => a.first_index - b.first_index);
    return { ...commit, server: longest?.server ?? commit.server };
  }

  /** The term of the latest leader among the first `events` events. */
  #termAt(events: number): number {
    return this.#marksOf('leader', events).at(-1)?.term ?? 0;
  }

  #marksOf(kind: MarkView['kind'], events: number): readonly MarkView[] {
    return this.#marks.filter((mark) => mark.kind === kind && mark.event < events);
  }

  #search(end: number): PastCommit | undefined {
    const chronicle = this.#session.chronicle();
    chronicle.turn(this.#session);
    let best: { server: number; index: number; event: number } | undefined;
    for (let to = end; best === undefined && Math.max(0, end - LOOK_BACK) < to; to -= PIECE) {
      const from = Math.max(0, to - PIECE);
      const words = chronicle.read(this.#session, from, to - from);
      for (let at = 0; at < words.length; at += RECORD) {
        if (words[at + 1] !== KIND.committed) continue;
        const [server = 0, index = 0] = [words[at + 2], words[at + 6]];
        if ((best?.index ?? 0) < index) best = { server, index, event: from + at / RECORD };
      }
    }
    chronicle.free();
    if (best === undefined) return undefined;
    return { server: best.server, index: best.index, term: this.#termAt(best.event) };
  }
}
