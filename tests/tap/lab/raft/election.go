package raft

import (
	"fmt"
	"math/rand"
	"time"

	"lab/bug"
)

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(300+rand.Intn(200)) * time.Millisecond)
}

// observe adopts a higher term, and returns whether the term is the current one.
func (rf *Raft) observe(term int) bool {
	if term > rf.currentTerm {
		if rf.role == Leader {
			rf.resetTimer()
		}
		rf.currentTerm, rf.votedFor, rf.role = term, -1, Follower
		if !bug.Is("term-not-persisted") {
			rf.persist()
		}
	}
	return term == rf.currentTerm
}

// lastTerm is the snapshot's term if no entry follows the snapshot.
func (rf *Raft) lastTerm() int {
	if bug.Is("empty-log-has-term-zero") && rf.last().Index == rf.lastIncludedIndex {
		return 0
	}
	return rf.last().Term
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	current, lastIndex, lastTerm := rf.observe(args.Term), rf.last().Index, rf.lastTerm()
	reply.Term = rf.currentTerm
	upToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= lastIndex
	if bug.Is("longer-log-wins") {
		upToDate = args.LastLogIndex >= lastIndex
	}
	free := rf.votedFor == -1 || rf.votedFor == args.CandidateId && !bug.Is("second-request-refused")
	if current && upToDate && free {
		reply.VoteGranted = true
		rf.voteFor(args.CandidateId)
	} else if current && rf.role != Leader && bug.Is("refused-vote-resets-timer") {
		rf.resetTimer()
	}
}

func (rf *Raft) voteFor(candidate int) {
	fmt.Printf("S%d votes for S%d in term %d\n", rf.me, candidate, rf.currentTerm)
	if !bug.Is("forgotten-vote") {
		rf.votedFor = candidate
	}
	if !bug.Is("vote-not-persisted") {
		rf.persist()
	}
	if !bug.Is("vote-keeps-timer") {
		rf.resetTimer()
	}
}

type election struct {
	args             RequestVoteArgs
	votes, unsettled int // guarded by the server's lock
}

func (rf *Raft) startElection() {
	rf.currentTerm, rf.votedFor, rf.role = rf.currentTerm+1, rf.me, Candidate
	if bug.Is("own-vote-not-noted") {
		rf.votedFor = -1
	}
	if !bug.Is("candidacy-not-persisted") {
		rf.persist()
	}
	rf.resetTimer()
	e := &election{RequestVoteArgs{rf.currentTerm, rf.me, rf.last().Index, rf.lastTerm()}, 1, len(rf.peers) - 1}
	rf.toOthers(func(peer int) {
		for rf.askForVote(peer, e) && !rf.killed() {
			time.Sleep(100 * time.Millisecond)
		}
	})
}

// askForVote returns whether to ask again. Without a bug, a candidate asks each server once in a term.
func (rf *Raft) askForVote(peer int, e *election) bool {
	var reply RequestVoteReply
	ok := rf.peers[peer].Call("Raft.RequestVote", &e.args, &reply)
	rf.mu.Lock()
	defer rf.mu.Unlock()
	e.unsettled--
	if ok {
		rf.observe(reply.Term)
	}
	counts := ok && (reply.Term == rf.currentTerm || bug.Is("stale-votes")) && reply.VoteGranted && rf.role == Candidate
	if counts {
		e.votes++
	}
	open, majority := rf.role == Candidate && rf.currentTerm == e.args.Term, e.votes > len(rf.peers)/2
	wins := counts && (majority || bug.Is("minority-elects"))
	if bug.Is("waits-for-all-votes") {
		wins = open && majority && e.unsettled == 0
	}
	if wins {
		rf.lead()
	}
	return open && !wins && (bug.Is("vote-counted-twice") || !ok && bug.Is("second-request-refused"))
}

func (rf *Raft) toOthers(send func(peer int)) {
	for peer := range rf.peers {
		if peer != rf.me {
			go send(peer)
		}
	}
}

func (rf *Raft) lead() {
	fmt.Printf("S%d is the leader of term %d\n", rf.me, rf.currentTerm)
	rf.role = Leader
	if bug.Is("leads-before-setup") {
		rf.mu.Unlock()
		rf.mu.Lock()
	}
	rf.nextIndex = make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.last().Index + 1
	}
	if rf.matchIndex == nil || !bug.Is("match-not-reset") {
		rf.matchIndex = make([]int, len(rf.peers))
	}
	rf.broadcast()
}
