// Package raft is a Raft in the shape of a student's, for the tests of the tap. Without a bug it is correct.
package raft

import (
	"sync"
	"sync/atomic"
	"time"

	"lab/bug"
	"lab/labrpc"
	"lab/tester"
)

const (
	Follower = iota
	Candidate
	Leader
)

type Entry struct {
	Term, Index int
	Command     interface{}
}

type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	Command                     interface{}
	CommandIndex, SnapshotIndex int
	SnapshotTerm                int
	Snapshot                    []byte
}

type Raft struct {
	mu        sync.Mutex
	committed *sync.Cond
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	applyCh   chan ApplyMsg
	me        int
	dead      int32

	currentTerm, votedFor int
	log                   []Entry // the first is a placeholder for lastIncludedIndex
	lastIncludedIndex     int
	snapshot              []byte

	role                  int
	deadline              time.Time // of the next election or heartbeat
	commitIndex           int
	lastApplied           int // belongs to the applier, which changes it without the lock
	nextIndex, matchIndex []int
	compactedInOffice     bool // whether it led when it took its snapshot; only a bug asks
}

type durable struct {
	Term, Vote int
	Log        []Entry
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, votedFor: -1, log: []Entry{{}}}
	rf.committed = sync.NewCond(&rf.mu)
	if state, snapshot := persister.Read(); state != nil {
		var saved durable
		labrpc.Decode(state, &saved)
		rf.currentTerm, rf.votedFor, rf.log, rf.snapshot = saved.Term, saved.Vote, saved.Log, snapshot
		rf.lastIncludedIndex, rf.commitIndex = rf.log[0].Index, rf.log[0].Index
		if bug.Is("vote-not-restored") {
			rf.votedFor = -1
		}
	}
	rf.resetTimer()
	go rf.ticker()
	if bug.Is("snapshot-overtakes-applier") {
		go rf.batchApplier()
	} else {
		go rf.applier(applyCh)
	}
	return rf
}

func (rf *Raft) persist() {
	if bug.Is("no-persistence") {
		return
	}
	rf.persister.Save(labrpc.Encode(durable{rf.currentTerm, rf.votedFor, rf.log}), rf.snapshot)
}

func (rf *Raft) at(index int) Entry { return rf.log[index-rf.lastIncludedIndex] }

func (rf *Raft) last() Entry { return rf.log[len(rf.log)-1] }

func (rf *Raft) GetState() (int, bool) {
	if !bug.Is("unlocked-getstate") {
		rf.mu.Lock()
		defer rf.mu.Unlock()
	}
	return rf.currentTerm, rf.role == Leader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	if bug.Is("elections-only") {
		return -1, -1, true // as the course's skeleton does
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	leads := rf.role == Leader
	if bug.Is("start-unlocks-after-check") {
		rf.mu.Unlock()
		rf.mu.Lock()
	}
	if !leads {
		return -1, -1, false
	}
	entry := Entry{rf.currentTerm, rf.last().Index + 1, command}
	rf.log = append(rf.log, entry)
	rf.persist()
	if !bug.Is("waits-for-heartbeat") {
		rf.broadcast()
	}
	return entry.Index, entry.Term, true
}

func (rf *Raft) Kill() { atomic.StoreInt32(&rf.dead, 1) }

func (rf *Raft) killed() bool { return atomic.LoadInt32(&rf.dead) == 1 && !bug.Is("ignores-kill") }

func (rf *Raft) ticker() {
	for !rf.killed() { // the loop of the ticker
		rf.mu.Lock()
		if due := time.Now().After(rf.deadline); due && rf.role == Leader {
			rf.broadcast()
		} else if due {
			rf.startElection()
		}
		rf.mu.Unlock()
		if !bug.Is("no-sleep") {
			time.Sleep(20 * time.Millisecond)
		}
	}
}

func (rf *Raft) applier(applyCh chan ApplyMsg) {
	for !rf.killed() {
		rf.mu.Lock()
		for rf.lastApplied >= rf.commitIndex {
			rf.committed.Wait()
		}
		index, message := rf.lastIncludedIndex, rf.snapshotMessage()
		if rf.lastApplied >= index {
			index = rf.lastApplied + 1
			message = ApplyMsg{CommandValid: true, CommandIndex: index, Command: rf.at(index).Command}
		}
		if bug.Is("apply-under-lock") {
			for ; message.CommandValid && index < rf.commitIndex; index++ {
				applyCh <- message
				message.CommandIndex, message.Command = index+1, rf.at(index+1).Command
			}
		}
		rf.mu.Unlock()
		if bug.Is("apply-out-of-order") {
			go func() { applyCh <- message }()
		} else {
			applyCh <- message
		}
		rf.lastApplied = index
	}
}
