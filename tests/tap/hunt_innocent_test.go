package tests

// Labs that are unusual and correct. A tester that is stricter than the course's, or careless, accuses each of them.

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// edit replaces texts in one file of a variant. Each must be there.
func edit(t *testing.T, folder, name string, pairs ...string) {
	text := string(must(os.ReadFile(filepath.Join(folder, name))))
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			t.Fatalf("%s lacks %q", name, pairs[i])
		}
		text = strings.Replace(text, pairs[i], pairs[i+1], 1)
	}
	write(folder, name, text)
}

func TestTheCorrectLabsAreCleanUnderAllFaults(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"lab/raft", "lab/kvraft", "lab/kvraft1"} {
		tap(t, folder, "-hunt -seeds 300 -faults all,duplicate").exits(0).says("No finding in 300 runs", "27 of the runs were traced").lacks(": +never|runs? could not be checked")
	}
}

func TestAnUnusualRaftIsNotAccused(t *testing.T) {
	t.Parallel()
	folder := variant(t)
	edit(t, folder, "raft.go",
		// It wraps the snapshot that it saves.
		"rf.log}), rf.snapshot)", "rf.log}), wrap(rf.snapshot))", "saved.Log, snapshot", "saved.Log, unwrap(snapshot)",
		// Make has a parameter of its own, and a crashed server would complain.
		"applyCh chan ApplyMsg) *Raft {", "applyCh chan ApplyMsg, group ...int) *Raft {", "go rf.ticker()", "go rf.ticker()\n\trf.watch()",
		"func (rf *Raft) Kill() {", `func (rf *Raft) Kill() { panic("Kill is no part of a crash");`)
	// The handler's reply has another type than the caller's.
	edit(t, folder, "election.go", "reply *RequestVoteReply) {", "reply *voteReply) {",
		// It asks for votes before it persists, and it has long timeouts.
		"rf.role = Leader\n", "rf.role = Leader\n\trf.persist()\n", "300+rand.Intn(200)", "1500+rand.Intn(1500)")
	write(folder, "unusual.go", `package raft

import "time"

type voteReply struct {
	VoteGranted bool
	Term, Extra int
}

func wrap(data []byte) []byte {
	if data == nil {
		return nil
	}
	return append([]byte("wrapped"), data...)
}

func unwrap(data []byte) []byte {
	if data == nil {
		return nil
	}
	return data[len("wrapped"):]
}

// The tester of this edition never calls it.
func (rf *Raft) CondInstallSnapshot(term, index int, data []byte) bool { return false }

func (rf *Raft) watch() {
	beats := make(chan bool)
	go func() {
		for {
			time.Sleep(time.Second)
			beats <- true
		}
	}()
	go func() {
		for {
			select {
			case <-beats:
			case <-time.After(5 * time.Second):
				panic("no beat")
			}
		}
	}()
}
`)
	setenv(t, "KVRAFT_BUG", "candidacy-not-persisted")
	tap(t, folder, "-hunt -seeds 150").exits(0).says(`became leader: +\d\d`, `restarted with a snapshot: +\d`, `received a snapshot: +\d`)
}

const testerOf2021 = `package raft

func applier(rf *Raft, m ApplyMsg, lastApplied int) bool {
	return m.SnapshotValid && rf.CondInstallSnapshot(m.SnapshotTerm, m.SnapshotIndex, m.Snapshot) || m.CommandIndex > lastApplied
}
`

func TestTheHuntForgivesWhatTheEditionsTesterForgives(t *testing.T) {
	t.Parallel()
	folder := variant(t)
	// It sends each command twice, and an old snapshot that only CondInstallSnapshot refuses.
	edit(t, folder, "raft.go", "\t\trf.lastApplied = index\n", `		if rf.lastApplied = index; message.CommandValid {
			applyCh <- message
		} else {
			applyCh <- ApplyMsg{SnapshotValid: true, SnapshotIndex: -1, Snapshot: []byte{1}}
		}
`)
	write(folder, "install.go", "package raft\n\nfunc (rf *Raft) CondInstallSnapshot(term, index int, data []byte) bool { return index > 0 }\n")
	huntIn(t, folder, "", "-seeds 5 -tries=0").exits(1).says("an index is applied again")
	write(folder, "config.go", testerOf2021)
	huntIn(t, folder, "", "-seeds 60").exits(0).says(`received a snapshot: +\d`)
}

// The tests of this lab ignore what Append and Put return.
func TestAResultThatTheTestsIgnoreIsNotJudged(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(variant(t), "..", "kvraft")
	edit(t, folder, "client.go", `value string) { ck.request("append", key, value) }`, `value string) string { ck.request("append", key, value); return "" }`,
		`value string) { ck.request("put", key, value) }`, `value string) string { ck.request("put", key, value); return "ErrNoKey" }`)
	tap(t, folder, "-hunt -seeds 22").exits(0).says("No finding in 22 runs")
}

func TestARaftOf2021MayGoOnWhereItWas(t *testing.T) {
	t.Parallel()
	folder := variant(t)
	write(folder, "config.go", testerOf2021)
	write(folder, "install.go", "package raft\n\nfunc (rf *Raft) CondInstallSnapshot(term, index int, data []byte) bool { return true }\n")
	edit(t, folder, "raft.go", "Term, Vote int\n", "Term, Vote, Commit int\n", "rf.votedFor, rf.log})", "rf.votedFor, rf.commitIndex, rf.log})",
		"\t\tif bug.Is(\"vote-not-restored", "\t\trf.lastApplied = saved.Commit\n\t\tif bug.Is(\"vote-not-restored")
	huntIn(t, folder, "", "-seeds 40 -faults crash,slow-reader -tries=0").exits(1).says("Violation without a visible effect: the log is not applied again").lacks("Visible failure")
}

// The tap takes a field by its name for the base of the log. Here that field never changes.
func TestCompactionIsNoLossOfEntriesIfTheBaseIsMisread(t *testing.T) {
	long(t)
	t.Parallel()
	for name, placeholder := range map[string]string{"with its index": "index", "without": "0"} {
		t.Run(name, func(t *testing.T) {
			folder := variant(t, "lastIncludedIndex", "cut", "func (rf *Raft) last() Entry { return rf.log[len(rf.log)-1] }",
				"func (rf *Raft) last() Entry { return Entry{Term: rf.log[len(rf.log)-1].Term, Index: rf.cut + len(rf.log) - 1} }")
			edit(t, folder, "snapshot.go", "Index: index}}", "Index: "+placeholder+"}}")
			edit(t, folder, "raft.go", "\tdead  ", "\tsnapshotIndex int\n\tdead  ", "Term, Vote int\n", "Term, Vote, Cut int\n", "rf.votedFor, rf.log})", "rf.votedFor, rf.cut, rf.log})",
				"rf.log[0].Index, rf.log[0].Index", "saved.Cut, saved.Cut")
			tap(t, folder, "-hunt -seeds 110 -faults crash,snapshot,partition").exits(0)
		})
	}
}

func TestAnOffsetMayBeTheIndexAfterTheSnapshot(t *testing.T) {
	t.Parallel()
	folder := variant(t, "lastIncludedIndex", "cut")
	edit(t, folder, "raft.go", "\tdead  ", "\tlogOffset int\n\tdead  ")
	edit(t, folder, "snapshot.go", "\trf.compactedInOffice =", "\trf.logOffset = index + 1\n\trf.compactedInOffice =")
	tap(t, folder, "-virtual -run Snapshot3D").exits(0).trace().says(`"base":(\d\d+),`)
}

func TestAMessageOfAnotherKindOnApplyChIsNoRestart(t *testing.T) {
	t.Parallel()
	raft := variant(t, "\tindex, op := message.", "\tif !message.CommandValid {\n\t\treturn\n\t}\n\tindex, op := message.")
	edit(t, raft, "raft.go", "\t\trf.lastApplied = index\n", "\t\trf.lastApplied = index\n\t\tapplyCh <- ApplyMsg{}\n")
	service := filepath.Join(raft, "..", "kvraft")
	huntIn(t, service, "table-not-in-snapshot", "-seeds 60 -tries=0 -json").exits(1).says(`"kind":"twice"`).lacks(`"layer":"raft"`)
}

// Until 2020 there is no SnapshotValid.
func TestASnapshotThatComesAsACommandIsNoMistakeOfRaft(t *testing.T) {
	t.Parallel()
	raft := variant(t, "SnapshotValid", "IsState")
	service := filepath.Join(raft, "..", "kvraft")
	edit(t, raft, "snapshot.go", "ApplyMsg{IsState: true,", "ApplyMsg{IsState: true, CommandValid: true, CommandIndex: rf.lastIncludedIndex, Command: rf.snapshot,")
	huntIn(t, service, "table-not-in-snapshot", "-seeds 60 -tries=0 -json").exits(1).says(`"kind":"twice"`).lacks(`"layer":"raft"`)
}

func TestALockForEachPeerMayBeHeldOverItsCalls(t *testing.T) {
	long(t)
	for name, call := range map[string]string{
		"once":              "ok := rf.peers[peer].Call(method, args, &reply)",
		"until it succeeds": "ok := false\n\tfor !ok {\n\t\tok = rf.peers[peer].Call(method, args, &reply)\n\t}",
	} {
		t.Run(name, func(t *testing.T) {
			folder := variant(t)
			edit(t, folder, "raft.go", "\tdead  ", "\tlines [5]sync.Mutex\n\tdead  ")
			edit(t, folder, "replication.go", "ok := rf.peers[peer].Call(method, args, &reply)",
				"rf.lines[peer].Lock()\n\t"+call+"\n\trf.lines[peer].Unlock()")
			// A slow applier lets the queue grow before the majority has its command.
			edit(t, folder, "raft.go", "\t\trf.lastApplied = index\n", "\t\trf.lastApplied = index\n\t\ttime.Sleep(100 * time.Millisecond)\n")
			huntIn(t, folder, "", "-seeds 30 -faults partition -tries=0").exits(0).lacks("runs? could not be checked")
		})
	}
}

func TestALockThatServersShareGivesNoVerdictOfADeadlock(t *testing.T) {
	long(t)
	t.Parallel()
	folder := variant(t)
	edit(t, folder, "raft.go", "// the loop of the ticker", "\n\t\tprinting.Lock()\n\t\ttime.Sleep(5 * time.Millisecond)\n\t\tprinting.Unlock()", "type durable", "var printing sync.Mutex\n\ntype durable")
	huntIn(t, folder, "", "-seeds 20").exits(2).says("servers share a lock", "No verdict").lacks("Finding")
}

func TestWhatOneRunLeavesToTheNextIsNoFinding(t *testing.T) {
	t.Parallel()
	folder := variant(t)
	edit(t, folder, "raft.go", "\trf.committed = ", "\tif lives++; lives > 100 {\n\t\tpanic(\"too many\")\n\t}\n\trf.committed = ", "type durable", "var lives int\n\ntype durable")
	huntIn(t, folder, "", "-seeds 50 -jobs 1").exits(2).says("not repeated in a process of its own").lacks("Finding")
}

func TestAMistakeOfRaftIsNotBlamedOnTheService(t *testing.T) {
	t.Parallel()
	o := huntIn(t, "lab/kvraft", "log-not-persisted", "-seeds 150 -faults crash,partition -tries=0 -json").exits(1)
	findings, _ := o.objects()
	for _, f := range findings {
		if f.Layer == "service" {
			t.Errorf("%+v", f)
		}
	}
	o.says(`"layer":"raft"`)
	// Raft waits with its lock for a service that waits for that lock, and nothing wrong is delivered.
	if f := huntIn(t, "lab/kvraft", "apply-under-lock", "-seeds 20 -tries=0 -json").exits(1).finding("deadlock"); f.Layer == "service" {
		t.Errorf("%+v", f)
	}
}

// Until 2024 the tester shuffles the servers for each Clerk, and since 2025 it does not.
func TestAClerkMayFollowAHintWhereTheTesterKeepsTheOrder(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(variant(t), "..", "kvraft")
	edit(t, folder, "server.go", "Done  bool", "Done bool\n\tNext int", "*reply = kv.submit(*op)", "*reply = kv.submit(*op)\n\t\treply.Next = kv.next",
		"maxraftstate: maxraftstate,", "maxraftstate: maxraftstate, next: (me + 1) % len(servers),", "\tstore   store", "\tnext int\n\tstore store", "Reply{true, value}", "Reply{Done: true, Value: value}")
	edit(t, folder, "client.go", "var reply Reply", "reply := Reply{Next: -1}", "ck.leader = (ck.leader + 1) % len(ck.servers)",
		"if ck.leader = (ck.leader + 1) % len(ck.servers); reply.Next >= 0 {\n\t\t\tck.leader = reply.Next\n\t\t}")
	huntIn(t, folder, "", "-seeds 30").exits(0)
	write(folder, "config.go", "package kvraft\n\nfunc random_handles() {}\n")
	huntIn(t, folder, "", "-seeds 30 -tries=0").exits(1).says("has not returned")
}
