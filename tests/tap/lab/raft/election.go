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
		rf.persist()
	}
	return term == rf.currentTerm
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	current, last := rf.observe(args.Term), rf.last()
	reply.Term = rf.currentTerm
	upToDate := args.LastLogTerm > last.Term || args.LastLogTerm == last.Term && args.LastLogIndex >= last.Index
	if bug.Is("longer-log-wins") {
		upToDate = args.LastLogIndex >= last.Index
	}
	if current && upToDate && (rf.votedFor == -1 || rf.votedFor == args.CandidateId) {
		reply.VoteGranted = true
		fmt.Printf("S%d votes for S%d in term %d\n", rf.me, args.CandidateId, args.Term)
		if !bug.Is("forgotten-vote") {
			rf.votedFor = args.CandidateId
		}
		if !bug.Is("vote-not-persisted") {
			rf.persist()
		}
		rf.resetTimer()
	}
}

func (rf *Raft) startElection() {
	rf.currentTerm, rf.votedFor, rf.role = rf.currentTerm+1, rf.me, Candidate
	rf.persist()
	rf.resetTimer()
	args, votes := RequestVoteArgs{rf.currentTerm, rf.me, rf.last().Index, rf.last().Term}, 1
	rf.toOthers(func(peer int) {
		var reply RequestVoteReply
		if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
			return
		}
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if (rf.observe(reply.Term) || bug.Is("stale-votes")) && reply.VoteGranted && rf.role == Candidate {
			if votes++; votes > len(rf.peers)/2 || bug.Is("minority-elects") {
				rf.lead()
			}
		}
	})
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
	rf.role, rf.nextIndex, rf.matchIndex = Leader, make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.last().Index + 1
	}
	rf.broadcast()
}
