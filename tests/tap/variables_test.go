package tests

import (
	"strings"
	"testing"
)

func TestASecondLockThatGuardsNoVariable(t *testing.T) {
	t.Parallel()
	folder := variant(t, "dead      int32", "dead int32; logMu sync.Mutex; rounds int",
		"func (rf *Raft) replicate(peer int) {", "func (rf *Raft) replicate(peer int) { rf.logMu.Lock(); rf.rounds++; rf.logMu.Unlock()")
	tapAlone(t, folder, "-virtual -run Rejoin").exits(0).lacks("kvraft-tap:").trace().says(`"role":"leader"`, `"log":\["\d+:10\d"`)
}

func TestAVariableUnderAnotherLockIsNotShown(t *testing.T) {
	long(t)
	t.Parallel()
	folder := variant(t, "dead      int32", "dead int32; logMu sync.Mutex",
		"func (rf *Raft) Kill()", "func (rf *Raft) Clear() { rf.logMu.Lock(); defer rf.logMu.Unlock(); rf.log = nil }; func (rf *Raft) Kill()")
	tapAlone(t, folder, "-virtual -run Rejoin").exits(0).says(`log \(under logMu\)`, "-vars log=log\n").trace().says(`"role":"leader"`).lacks(`"keep"`)
	tapAlone(t, folder, "-virtual -run Rejoin -vars log=log").exits(0).lacks("kvraft-tap:").trace().says(`"keep"`)
}

func TestABooleanRole(t *testing.T) {
	t.Parallel()
	folder := variant(t, "rf.role == Leader", "rf.isLeader", "rf.role != Leader", "!rf.isLeader", "rf.role == Candidate", "!rf.isLeader",
		"rf.role", "rf.isLeader", "role                  int", "isLeader bool", "-1, Follower", "-1, false", "= Follower", "= false",
		"me, Candidate\n", "me, false\n", "= Leader\n", "= true\n")
	tap(t, folder, "-virtual -run Rejoin").exits(0).lacks("kvraft-tap:").trace().says(`"role":"leader"`, `"role":"follower"`)
}

func TestAFlagNamesAVariable(t *testing.T) {
	long(t)
	t.Parallel()
	folder := variant(t, "lastApplied", "delivered")
	o := tapAlone(t, folder, "-virtual -run 3C").exits(0).says(`-virtual -run 3C -vars applied=delivered\n`)
	if strings.Count(o.output, "not traced") != 1 {
		t.Error(o.output)
	}
	tapAlone(t, folder, "-virtual -run Rejoin -seeds 2").exits(0).says("not traced: applied")
	tapAlone(t, folder, "-virtual -run Rejoin -vars applied=delivered").exits(0).lacks("not traced").trace().says(`"applied":2`)
	tapAlone(t, folder, "-virtual -run Rejoin -vars applied=given").exits(2).says("no such field.*currentTerm.*delivered")
	tapAlone(t, folder, "-vars colour=red").exits(2).says("NAME=FIELD")
}

// withLastIndex gives the lab a field lastLogIndex, which follows Start and snapshots.
func withLastIndex(t *testing.T, pairs ...string) string {
	return variant(t, append(pairs, "dead      int32", "dead int32; lastLogIndex int",
		"rf.log = append(rf.log, entry)", "rf.log = append(rf.log, entry); rf.lastLogIndex = entry.Index",
		"= log, index, snapshot", "= log, index, snapshot; rf.lastLogIndex = log[len(log)-1].Index")...)
}

const replacesEntries = "rf.log = append(rf.log[:entry.Index-rf.lastIncludedIndex], args.Entries[i:]...)"

func TestDeadItemsBehindTheLastIndexAreCut(t *testing.T) {
	t.Parallel()
	folder := withLastIndex(t, "rf.log[len(rf.log)-1]", "rf.at(rf.lastLogIndex)",
		replacesEntries, "for _, e := range args.Entries[i:] { rf.put(e) }", "rf.log = append(rf.log, entry)", "rf.put(entry)",
		"rf.votedFor, rf.log}", "rf.votedFor, rf.live()}", "rf.log[prev+1-end:]", "rf.live()[prev+1-end:]",
		"rf.log[index+1-rf.lastIncludedIndex:]", "rf.live()[index+1-rf.lastIncludedIndex:]",
		"= rf.log[0].Index, rf.log[0].Index", "= rf.log[0].Index, rf.log[0].Index; rf.lastLogIndex = rf.log[len(rf.log)-1].Index")
	write(folder, "put.go", `package raft
func (rf *Raft) live() []Entry { return rf.log[:rf.lastLogIndex+1-rf.lastIncludedIndex] }
func (rf *Raft) put(e Entry) {
	if rf.lastLogIndex = e.Index; e.Index-rf.lastIncludedIndex < len(rf.log) {
		rf.log[e.Index-rf.lastIncludedIndex] = e
	} else {
		rf.log = append(rf.log, e)
	}
}`)
	tap(t, folder, "-virtual -run Rejoin|Snapshot3D|Persist -count 3").exits(0).lacks("kvraft-tap:").trace().says(`"state".*"last":\d`)
}

func TestAStaleLastIndexCutsNothing(t *testing.T) {
	long(t)
	t.Parallel()
	tap(t, withLastIndex(t), "-virtual -run Rejoin|Snapshot3D|Persist").exits(0).lacks("kvraft-tap:").trace().lacks(`"state".*"last"`)
	// This one follows every append, but also late requests, which remove nothing.
	const end = "if end := args.PrevLogIndex + len(args.Entries); end <"
	folder := withLastIndex(t, end, "rf.lastLogIndex = args.PrevLogIndex + len(args.Entries); "+end)
	tap(t, folder, "-virtual -run UnreliableAgree -count 5").exits(0).says("-vars last=none").trace().lacks(`"state".*"last"`)
	tap(t, folder, "-virtual -run UnreliableAgree -vars last=none").exits(0).lacks("kvraft-tap:")
}
