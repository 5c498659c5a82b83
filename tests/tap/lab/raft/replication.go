package raft

import (
	"sort"
	"time"

	"lab/bug"
)

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm int
	Entries                                   []Entry
	LeaderCommit                              int
}

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}

type Reply struct {
	Term          int
	Success       bool
	ConflictIndex int
}

func (rf *Raft) broadcast() {
	if !bug.Is("too-many-heartbeats") {
		rf.deadline = time.Now().Add(100 * time.Millisecond)
	}
	rf.toOthers(rf.replicate)
}

func (rf *Raft) replicate(peer int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != Leader || rf.killed() {
		return
	}
	if bug.Is("unlocked-round") {
		rf.mu.Unlock()
		time.Sleep(time.Duration(30*peer) * time.Millisecond)
		rf.mu.Lock()
	}
	term, prev, end := rf.currentTerm, rf.nextIndex[peer]-1, rf.lastIncludedIndex
	method, args := "Raft.InstallSnapshot", interface{}(&InstallSnapshotArgs{term, rf.me, end, rf.log[0].Term, rf.snapshot})
	if prev >= end || bug.Is("index-out-of-range") {
		prevTerm := rf.at(prev).Term
		entries := append([]Entry{}, rf.log[prev+1-end:]...)
		method, args = "Raft.AppendEntries", &AppendEntriesArgs{term, rf.me, prev, prevTerm, entries, rf.commitIndex}
		end = rf.last().Index
	}
	var reply Reply
	rf.mu.Unlock()
	ok := rf.peers[peer].Call(method, args, &reply)
	rf.mu.Lock()
	if !ok || !rf.observe(reply.Term) || term != rf.currentTerm {
		return
	}
	if bug.Is("stale-response") {
		end = rf.last().Index
	}
	if reply.Success && end > rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = end, end+1
		rf.countCopies()
	} else if !reply.Success && reply.ConflictIndex > rf.matchIndex[peer] && !bug.Is("stuck-backup") {
		rf.nextIndex[peer] = reply.ConflictIndex
	}
}

func (rf *Raft) countCopies() {
	ends := append([]int{}, rf.matchIndex...)
	ends[rf.me] = rf.last().Index
	sort.Ints(ends)
	index := ends[(len(ends)-1)/2]
	if index > rf.commitIndex && (rf.at(index).Term == rf.currentTerm || bug.Is("commits-old-terms")) {
		rf.commit(index)
	}
}

// follows returns whether a request is from the current leader.
func (rf *Raft) follows(term int, reply *Reply) bool {
	current := rf.observe(term)
	reply.Term = rf.currentTerm
	if current {
		rf.role = Follower
		if !bug.Is("timer-not-reset") {
			rf.resetTimer()
		}
		if bug.Is("cleared-vote") {
			rf.votedFor = -1
			rf.persist()
		}
	}
	return current
}

func (rf *Raft) has(index, term int) bool {
	return index >= rf.lastIncludedIndex && index <= rf.last().Index && rf.at(index).Term == term
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.follows(args.Term, reply) {
		return
	}
	if reply.Success = rf.has(args.PrevLogIndex, args.PrevLogTerm); !reply.Success {
		reply.ConflictIndex = rf.commitIndex + 1
		return
	}
	for i, entry := range args.Entries {
		if !rf.has(entry.Index, entry.Term) || bug.Is("always-truncates") {
			if entry.Index <= rf.last().Index {
				rf.beforeOverwriting(entry.Index)
			}
			rf.log = append(rf.log[:entry.Index-rf.lastIncludedIndex], args.Entries[i:]...)
			if !bug.Is("log-not-persisted") {
				rf.persist()
			}
			break
		}
	}
	if end := args.PrevLogIndex + len(args.Entries); end < args.LeaderCommit {
		rf.commit(end)
	} else {
		rf.commit(args.LeaderCommit)
	}
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply.Success = rf.follows(args.Term, reply)
	if reply.Success && (args.LastIncludedIndex > rf.commitIndex || bug.Is("old-snapshot")) {
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
		rf.commit(args.LastIncludedIndex)
	}
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock() // the service waits here
	defer rf.mu.Unlock()
	if index > rf.lastIncludedIndex && !bug.Is("no-snapshots") {
		rf.compact(index, rf.at(index).Term, snapshot)
	}
}

func (rf *Raft) compact(index, term int, snapshot []byte) {
	log := []Entry{{Term: term, Index: index}}
	if rf.has(index, term) {
		log = append(log, rf.log[index+1-rf.lastIncludedIndex:]...)
	}
	rf.log, rf.lastIncludedIndex, rf.snapshot = log, index, snapshot
	rf.persist()
}
