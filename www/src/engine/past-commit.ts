/** Commits before a scenario's start, which no judge has seen. */
import type { LogsView, Session } from '../../../wasm/pkg/page/kvraft_wasm.js';
import type { ClusterView } from './frame.ts';

/** The entries of a server up to `index` were committed. None of them had a term above `term`. */
export interface PastCommit {
  readonly server: number;
  readonly index: number;
  readonly term: number;
}

/** For each index of the logs from `from` on, the term of its entry if the commit covers it. */
export function termsOf(commit: PastCommit | undefined, { from, to, servers }: LogsView): (number | undefined)[] {
  const log = commit && servers[commit.server - 1];
  return Array.from({ length: to - from + 1 }, (_, i) => {
    const term = log?.entries[from + i - Math.max(from, log.first_index)]?.term ?? Infinity;
    return commit !== undefined && from + i <= commit.index && term <= commit.term ? term : undefined;
  });
}

/** A scenario may start after a commit, as Figure 8 does: every disk has the entry, and no later term has begun. */
export function givenCommit(session: Session, { servers, violations }: ClusterView): PastCommit | undefined {
  const index = Math.min(...servers.map(({ lastIndex }) => lastIndex));
  const term = Math.max(...servers.map((server) => server.term));
  const isEverywhere = 0 < index && violations === 0 && session.logs(index, index).servers.every(({ entries }) => entries[0]?.term === term);
  // This bug shows entries that no leader ever commits.
  return isEverywhere && session.scenario()?.bugs.includes('no-noop') !== true ? { server: 1, index, term } : undefined;
}
