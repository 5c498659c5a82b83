/** Finds a commit that its servers may have forgotten: commitIndex is lost in a crash, but entries stay committed. */
import type { MarkView, Session } from '../../../wasm/pkg/page/kvraft_wasm.js';
import { KIND, RECORD } from './event-codes.ts';
import type { ClusterView } from './frame.ts';

/** A server knew that its entries up to `index` were committed. None of them had a term above `term`. */
export interface PastCommit {
  readonly server: number;
  readonly index: number;
  readonly term: number;
}

/** Events read at a time, and the most that are read before a crash: some minutes of heartbeats. */
const PIECE = 2048;
const LOOK_BACK = 32 * PIECE;

/** A scenario may start after a commit, as Figure 8 does: every disk has the entry, and no later term has begun. */
function givenCommit(session: Session, { servers }: ClusterView): PastCommit | undefined {
  const index = Math.min(...servers.map(({ lastIndex }) => lastIndex));
  const term = Math.max(...servers.map((server) => server.term));
  const isEverywhere = 0 < index && session.logs(index, index).servers.every(({ entries }) => entries[0]?.term === term);
  // This bug shows entries that no leader ever commits.
  return isEverywhere && session.scenario()?.bugs.includes('no-noop') !== true ? { server: 1, index, term } : undefined;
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
    return this.#last.commit ?? this.#given;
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
    return { server: best.server, index: best.index, term: this.#marksOf('leader', best.event).at(-1)?.term ?? 0 };
  }
}
