/** The museum of bugs: a sentence for each bug, and the texts of its row. */
export const museum = {
  'switch': 'Broken: {name}',
  on: 'on',
  off: 'off',
  bite: 'Watch it fail',
  'bite.label': 'Watch it fail: {name}',
  beside: 'Beside the correct one',
  'beside.label': 'Beside the correct one: {name}',
  tests: 'Run the lab’s tests',
  'tests.label': 'Run the lab’s tests: {name}',
  story: 'Its scenario:',
  source: 'Rule, and systems that broke it',
  judge: 'Caught by',

  'famous.forget-duplicates': 'One request takes effect twice, because the client retried it.',
  'famous.commit-old-terms': 'Figure 8 of the paper: an entry is called committed, and can still be overwritten.',
  'famous.read-unconfirmed': 'A stale read: a leader that has been replaced replies with an old value.',
  'famous.vote-twice': 'The way to split brain: a server votes for two candidates in one term.',
  'famous.truncate-always': 'A late message deletes entries that the follower has already acknowledged.',
  'famous.change-before-commit': 'The bug in the Raft dissertation itself: a new leader changes the members too early.',

  'bug.vote-twice': 'A server votes again in a term in which it has already voted.',
  'bug.forget-vote': 'A candidate that steps down within its term forgets that it voted for itself.',
  'bug.keep-old-vote': 'A server keeps votedFor when it enters a later term, and refuses all other candidates.',
  'bug.refusal-restarts-timer': 'A server restarts its election timer even when it refuses a vote.',
  'bug.ignore-candidate-log': 'Voters do not check that the candidate’s log is at least as up-to-date as their own.',
  'bug.compare-lengths': 'Voters compare the lengths of logs without comparing the terms of their last entries first.',
  'bug.compare-as-vectors':
    'A candidate must be ahead both in term and in length, so two logs can each refuse the other.',
  'bug.count-answers': 'A candidate counts responses, not voters: a vote that the network duplicates counts twice.',
  'bug.count-old-votes': 'A candidate counts votes that it received in an earlier term.',
  'bug.half-is-enough': 'With an even number of servers, half of them count as a majority.',
  'bug.pre-vote-without-log': 'A server grants a pre-vote without comparing logs.',
  'bug.pre-vote-own-term':
    'A server responds to a pre-vote with its own term and learns no term from it, so its response looks out of date.',
  'bug.pre-vote-unanswered':
    'A server with PreVote off ignores requests for pre-votes, so PreVote cannot be switched on server by server.',
  'bug.pre-vote-restarts-timer': 'A server that is asked for a pre-vote restarts its own timer, even if it refuses.',
  'bug.stick-for-ever': 'A server that has heard from a leader once ignores candidates for ever.',
  'bug.transfer-for-ever':
    'A leader that transfers leadership to a server that is down never gives up, and accepts no requests meanwhile.',

  'bug.commit-old-terms':
    'A leader counts the replicas of entries of earlier terms, and commits entries that may still be overwritten.',
  'bug.no-noop':
    'A new leader appends no entry of its own, so it cannot commit what it inherited until a client sends a command.',
  'bug.ignore-prev-term': 'A follower checks only that it has a previous entry, not the term of that entry.',
  'bug.truncate-always':
    'A follower truncates its log before it appends, even where the entries agree: an old message removes newer entries.',
  'bug.commit-unverified':
    'A follower commits as far as the leader has, up to its own last entry, although nobody has compared that entry.',
  'bug.acknowledge-all': 'A follower acknowledges its whole log, not only what the leader’s message proved.',
  'bug.missing-matches': 'A follower treats a previous entry that it lacks as one that matches.',
  'bug.gap-in-batch': 'When a batch is full, the leader skips the entry after the previous one.',
  'bug.heed-late-refusals':
    'A leader believes an old refusal, although the follower has acknowledged those entries since.',
  'bug.back-up-window':
    'A leader uses a follower’s hint only if it is a few entries back; otherwise it sends the same request again.',
  'bug.heartbeat-from-match':
    'Heartbeats check only entries that are already known to match, so nobody notices that entries were lost on the way.',
  'bug.silent-heartbeats': 'Heartbeats do not say how far the log is committed.',
  'bug.unsorted-quorum': 'A leader takes the middle of an unsorted list as the median.',
  'bug.leader-drops-tail': 'A new leader deletes the entries that the last leader left uncommitted.',
  'bug.forget-next-page': 'A server applies the first few of many committed entries and forgets the rest.',

  'bug.install-old-snapshot':
    'A server installs a snapshot of entries that it has already applied, and goes back in time.',
  'bug.snapshot-keeps-tail': 'A server installs a snapshot and keeps entries after it that belong to another history.',
  'bug.snapshot-cuts-tail': 'A server drops the entries after a snapshot, although its log agrees with it.',
  'bug.compacted-prev-conflicts':
    'A follower treats a previous entry that is in its snapshot as a conflict, and truncates its log.',
  'bug.sessions-not-in-snapshot':
    'A snapshot holds the values, but not the record of which requests have taken effect.',
  'bug.configuration-not-in-snapshot': 'A snapshot holds the values, but not the list of members.',
  'bug.no-snapshot-when-empty': 'A leader with no entries left in its log never sends its snapshot.',
  'bug.snapshot-sent-once': 'Each part of a snapshot is sent once; one that is lost is never sent again.',

  'bug.change-before-commit':
    'A leader changes the members before it has committed anything in its own term.',
  'bug.joint-as-one': 'Old and new members count as one cluster, not as two that must each agree.',
  'bug.leave-joint-early': 'A leader leaves the joint membership before it is committed.',
  'bug.outlived-configuration': 'A server goes on using the members of an entry that is no longer in its log.',
  'bug.removed-leader-counts': 'A leader that is being removed counts itself towards the majority.',
  'bug.removed-leader-stays': 'A leader that is no longer a member continues to lead.',
  'bug.leaving-forgets-own-vote': 'A leader that is leaving does not count its own vote while it still has one.',
  'bug.count-learners': 'Learners are asked for votes, and their votes count.',
  'bug.learner-stands': 'A learner starts an election.',
  'bug.learner-refuses': 'A server that has not yet heard of its promotion refuses to vote.',

  'bug.read-unconfirmed': 'A server that thinks it is the leader answers reads from its own store without checking.',
  'bug.read-before-noop': 'A new leader answers reads before it knows what has been committed.',
  'bug.reuse-round': 'Acknowledgements of an earlier round of heartbeats confirm a later read.',
  'bug.echo-old-round':
    'A follower responds to a late heartbeat of an earlier term with its round number; the same server, leading again, takes it for a new round.',
  'bug.lease-too-long': 'A leader trusts its lease for longer than the other servers respect it.',
  'bug.lease-over-transfer': 'A leader keeps answering reads by its lease while it transfers leadership.',
  'bug.forget-duplicates': 'A request that is retried is executed again.',
  'bug.deduplicate-where-asked':
    'Only the server that received the request recognises a retry; the others execute it.',
  'bug.reuse-read-ids':
    'A follower numbers its reads from 1 at every start, so the response to a read from before a restart confirms a read after it.',
  'bug.silent-duplicate': 'A server skips a duplicate and does not reply to it, so a client whose reply was lost retries for ever.',
  'bug.equal-number-only': 'Only the last request number counts as a duplicate, so a late copy of an earlier request is executed again.',
  'bug.reopen-session':
    'A session that is removed and opened again accepts late copies of requests that were already executed.',
  'bug.answer-by-index':
    'A server replies to the client that waits at an index, whichever command was committed there.',

  'bug.send-before-persist': 'Messages leave before the state they rely on is on disk.',
  'bug.count-undurable': 'A leader counts its own entries before they are on its disk.',
  'bug.last-completion-counts':
    'Of several finished writes, the one reported last counts, not the one that reaches furthest.',
} as const;
