/** The rules behind the narrator's sentences, fetched when the reader first asks why. */
export const why = {
  'why.start':
    "Followers wait for a leader's heartbeats. Each draws its own random timeout, so usually one timer runs out first, and that server wins before the others even try. Raft paper §5.2.",
  'why.election-started':
    'A follower that hears from no leader for one election timeout increments its term, votes for itself and asks all others for their votes. Random timeouts make a lone candidate likely. Raft paper §5.2.',
  'why.became-leader':
    'Each server votes once per term and any two majorities overlap, so a term has at most one leader (Election Safety). It announces itself with heartbeats and starts with a no-op entry. Raft paper §5.2, §8.',
  'why.pre-vote-started':
    'A server that was isolated would return with a high term and force a good leader to step down. With PreVote it first asks, without a new term, and starts an election only if a majority would vote for it. Dissertation §9.6.',
  'why.pre-vote-granted':
    'It hears from no leader either, and the other log is at least as up-to-date as its own. A pre-vote binds nobody: nothing is written, no term changes. Dissertation §9.6.',
  'why.pre-vote-refused':
    'A server that could not win does not start an election: the term stays as it is, and so does the leader. Dissertation §9.6.',
  'why.transfer-started':
    'The leader brings its successor up to date, then sends TimeoutNow: the successor starts an election at once, ahead of all other timers, and wins. Dissertation §3.10.',
  'why.transfer-abandoned':
    'If the successor has not taken over within an election timeout it may be down: the leader accepts requests again. Dissertation §3.10.',
  'why.quorum-lost':
    'A leader isolated from the majority can commit nothing; when it steps down, its clients look for the new leader. Dissertation §6.2.',
  'why.membership-entered':
    'A server uses the newest membership in its log, committed or not. During a change, old and new members must agree separately, so that no two majorities decide without each other. Raft paper §6, dissertation §4.',
  'why.follower-lost-entries': 'Raft assumes that a disk keeps what it has stored. The leader can send the entries again, but cannot restore a forgotten vote.',
  'why.change-abandoned':
    'A new server first receives the log without having a vote. One that is too slow, or down, would only hold up the cluster. Dissertation §4.2.1.',
  'why.compacted':
    'The effects of applied entries are in the store, so a copy of the store can replace those entries. Each server takes snapshots on its own. Raft paper §7.',
  'why.snapshot-installed':
    "The entries that this server lacks are no longer in the leader's log, so the leader sends its snapshot, in chunks. Raft paper §7, Figure 13.",
  'why.restored':
    'A snapshot holds the store and the sessions of clients; only entries after it are applied one by one. Raft paper §7.',
  'why.stepped-down':
    'A server that sees a higher term than its own adopts it and becomes a follower: stale leaders and candidates cannot do harm. Raft paper §5.1.',
  'why.vote-granted':
    "One vote per term, first come, first served, and only for a candidate whose log is at least as up-to-date as the voter's. The vote is on disk before the response leaves. Raft paper §5.2, §5.4.1.",
  'why.vote-refused':
    'A committed entry is on a majority; refusing candidates with older logs ensures that every new leader has it. Logs compare by last term, then by length. Raft paper §5.4.1.',
  'why.vote-refused.leader-alive':
    'Servers that hear from a leader ignore candidates: a server that was removed, or isolated, cannot make the leader step down. Dissertation §4.2.3.',
  'why.appended':
    'New entries go to the end of the log and to disk before they are acknowledged. Raft paper §5.3.',
  'why.truncated':
    "Where logs disagree, the leader's wins. The removed entries were never committed, so no client was told that they took effect. Raft paper §5.3.",
  'why.append-refused':
    'A follower appends only if it has the previous entry, with the same term. By induction, an equal (index, term) means equal logs up to there (Log Matching). Raft paper §5.3.',
  'why.committed':
    "Once an entry of the leader's own term is on a majority, it is committed, and so is everything before it: no future leader can lack it. Raft paper §5.3, §5.4.2.",
  'why.applied':
    'Committed entries are applied in order, in the same way on every server: equal logs give equal stores. Raft paper §5.3.',
  'why.skipped':
    'A client that gets no reply retries with the same number. The session remembers the last result, so that a request takes effect only once. Raft paper §8.',
  'why.ignored':
    'A reply can arrive after it has stopped mattering. Its term shows that it is out of date. Raft paper §5.1.',
  'why.ignored.leader-alive':
    'Servers that hear from a leader ignore candidates: a server that was removed, or isolated, cannot make the leader step down. Dissertation §4.2.3.',
  'why.persisted':
    'Term, vote and log must be on disk before a server responds; a crash must not make it forget what it has told others. Raft paper Figure 2.',
  'why.crashed':
    'Servers fail by stopping, and may return with what they had on disk: term, vote and log. A majority of the others carries on. Raft paper §5.5.',
  'why.restarted':
    'Commit index and store are not saved; both are rebuilt from the log once the leader says how far it is committed. Raft paper §5.5, Figure 2.',
  'why.paused':
    'To the others, a frozen server looks like a crashed one. A leader that wakes up may still believe that it leads, but it can commit nothing, and the first higher term corrects it. Raft paper §5.1.',
  'why.resumed': 'The first message with a higher term tells it what it missed. Raft paper §5.1.',
  'why.cut':
    'Raft needs only a majority of servers that can talk to each other; one broken direction can make a leader step down. Raft paper §5.3, §5.6.',
  'why.partitioned.no-majority':
    'Elections and commits need a majority, because any two majorities share a server. Fewer servers could decide without knowing what the others have decided, so they wait. Raft paper §2, §5.2, §5.3.',
  'why.partitioned':
    'Without a majority on its side, a leader can append but never commit: at most one side makes progress. Raft paper §5.3.',
  'why.mended': 'What was sent in the meantime is lost; heartbeats will repeat what matters. Raft paper §5.3.',
  'why.healed':
    'Now the side with the higher term wins; the others follow and repair their logs. Raft paper §5.1, §5.3.',
  'why.tuned':
    'Raft is safe however messages are delayed, lost or repeated; only speed suffers. Raft paper §2.',
  'why.bridged':
    'Any two majorities share a server, and here that may be the bridge alone: it votes once in a term, so there is still one leader. Raft paper §5.2.',
  'why.cut-one-way':
    'A server that hears the leader follows it, but its responses must arrive for entries to be committed. Raft paper §5.3.',
  'why.calmed': 'Cut links, and crashed or frozen servers, stay so: use heal, restart and resume for those.',
  'why.held':
    'A network may delay a message for any time. Raft must be safe whenever the message arrives. Raft paper §2.',
  'why.released': 'The message may be long out of date; its term shows that. Raft paper §5.1.',
  'why.written':
    'A restart reads the log up to the first gap, so this write counts only once the earlier ones are on disk, too.',
  'why.disk-full':
    'A server that cannot store its votes and entries must not respond: it stops, as after a crash, until there is room. Raft paper Figure 2.',
  'why.writes-lost':
    'Raft relies on disks that keep what they report. A forgotten vote or entry can violate any property. Raft paper §5, Figure 2.',
  'why.tuned.add': 'A new server first copies the log without a vote, so that it does not delay commits. Raft paper §6.',
  'why.tuned.lie':
    'Raft relies on disks that keep what they report; what a lying disk has reported is lost in the next crash. Raft paper §5, Figure 2.',
  'why.tuned.disorder':
    'A write counts only when all earlier writes are on disk, too; Raft waits for that. Raft paper Figure 2.',
  'why.tuned.full':
    'A server that cannot write must not vote or accept entries. It will stop. Raft paper Figure 2.',
  'why.tuned.clock':
    'Raft is safe whatever clocks do; only leases and the choice of timeouts depend on them. Raft paper §5.6, dissertation §6.4.1.',
  'why.called':
    'A client tries a server; one that is not the leader names the leader, or the client tries the next. Raft paper §8.',
  'why.returned':
    'The leader replies after it has applied the committed entry, so the result survives a crash of any minority. Raft paper §8.',
  'why.quiet':
    'Only silence starts an election: a server that hears nothing for a whole timeout assumes that the leader is dead. Raft paper §5.2.',
  'why.gave-up':
    'Silence proves nothing: the entry may have been committed by a leader that could not reply. Raft paper §8.',
  'why.violation': 'These properties must hold in every run. Raft paper Figure 3.',
} as const;
