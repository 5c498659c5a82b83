package raft

// ReadIndex returns the commit index, if a majority confirms that this server still leads. Only the bug
// read-before-commit calls it: a new leader's commit index is too low until it has committed in its term (paper §8).
func (rf *Raft) ReadIndex() (int, bool) {
	rf.mu.Lock()
	leads, last := rf.role == Leader, rf.last()
	args := AppendEntriesArgs{rf.currentTerm, rf.me, last.Index, last.Term, nil, rf.commitIndex}
	rf.mu.Unlock()
	if !leads {
		return 0, false
	}
	responses := make(chan bool, len(rf.peers))
	rf.toOthers(func(peer int) {
		var reply Reply
		confirms := rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) && reply.Term == args.Term
		responses <- confirms
	})
	confirmed := 1
	for heard := 1; heard < len(rf.peers) && confirmed <= len(rf.peers)/2; heard++ {
		if <-responses {
			confirmed++
		}
	}
	return args.LeaderCommit, confirmed > len(rf.peers)/2
}
