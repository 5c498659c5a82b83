package tests

// Labs that are unfinished, or in a form other than the course's.

import (
	"fmt"
	"path/filepath"
	"regexp"
	"testing"
)

func TestAPartIsHuntedIfALaterOneIsWritten(t *testing.T) {
	long(t)
	t.Parallel()
	huntIn(t, "lab/raft", "no-persistence", "-seeds 3..4 -tries 0 -json").exits(1).finding("conflict")
	huntIn(t, "lab/raft", "elections-only", "-seeds 2 -tries 0 -json").exits(1).lacks("two-leaders").finding("no-commit")
}

func TestTheSummaryNamesWhatWasLeftOut(t *testing.T) {
	long(t)
	t.Parallel()
	const flags = "-faults snapshot,pause "
	huntIn(t, "lab/raft", "no-snapshots", flags+"-seeds 201..203 -require all -json").exits(1).
		says(`"verdict":"incomplete","target":"\."`, `"missing":\["snapshots"\],"faults":\["pause"\],"leftOut":\["snapshot"\]`)
	huntIn(t, "lab/raft", "no-snapshots", "-seeds 5 -require persistence").exits(0).
		says(`Left out: snapshots \(not written yet\); the faults snapshot, slow-reader, .*late-request\.\n$`)
	huntIn(t, "lab/raft", "", "-faults loss -seeds 1 -require snapshots").exits(2).says("no run has asked for one").lacks("not written")
}

func TestDamageDoesNotHideWhatWasLeftOut(t *testing.T) {
	long(t)
	t.Parallel()
	const leftOut = `Left out: persistence, snapshots \(not written yet\); the faults crash, snapshot, `
	huntIn(t, "lab/raft", "no-persistence,no-snapshots,always-truncates", "-seeds 0..60 -tries 0").exits(1).says("Visible failure", leftOut)
	// Every run has damage.
	folder := variant(t, "CommandIndex: index", "CommandIndex: 1 + index")
	huntIn(t, folder, "no-persistence,no-snapshots", "-seeds 3 -tries 0").exits(1).says("Seen in 3 of 3 runs", leftOut)
}

func TestTheOnlyFlagOfAResponseMayHaveAnyName(t *testing.T) {
	long(t)
	t.Parallel()
	report := func(bug string, pairs ...string) string {
		setenv(t, "KVRAFT_BUG", bug)
		f := tap(t, variant(t, pairs...), "-hunt -seeds 0..30 -tries 0 -jobs 1 -json").exits(1).says(`"notUnderstood":\[\]`)
		return fmt.Sprint(regexp.MustCompile(`"(cause|at|why)":"[^"]*"`).FindAllString(f.output, -1))
	}
	for _, bug := range []string{"minority-elects", "stuck-backup"} {
		if usual, other := report(bug), report(bug, "VoteGranted", "VotedGranted", "Success", "Sucess"); usual != other {
			t.Errorf("%s:\n%s\n%s", bug, usual, other)
		}
	}
}

func TestAHuntNamesWhatItHasNotUnderstood(t *testing.T) {
	long(t)
	t.Parallel()
	folder := variant(t, "PrevLogTerm", "PervLogTerm", "LeaderCommit", "Horizon", "RequestVote", "Canvass")
	tap(t, folder, "-hunt -seeds 11").exits(0).
		says("request `Raft.AppendEntries` was understood as `prevLogTerm, leaderCommit`.*`PervLogTerm, Horizon`", "request `Raft.Canvass` was not understood")
}

func TestASkeletonIsNotWrittenYet(t *testing.T) {
	long(t)
	t.Parallel()
	raft := variant(t)
	src := filepath.Dir(raft)
	edit(t, raft, "raft.go", "} else if due {", `} else if bug.Is("relocks") { rf.mu.Lock() } else if due && !bug.Is("idle") {`)
	write(src, "kvraft1/kvraft_test.go", "package kvraft\n")
	write(src, "kvraft/client.go", `package kvraft
import "lab/labrpc"
type Clerk struct{}
func MakeClerk([]*labrpc.ClientEnd) *Clerk { return &Clerk{} }
func (ck *Clerk) Get(key string) string { return "" }
func (ck *Clerk) Put(key, value string) {}
func (ck *Clerk) Append(key, value string) { ck.Put(key, value) }`)
	huntIn(t, raft, "idle,no-sleep", "-seeds 1").exits(2).says("elections seem not written yet", "Next step").lacks(`Finding|\.go:`)
	huntIn(t, raft, "relocks", "-seeds 1 -tries 0").exits(1).says("a deadlock").lacks("elections seem")
	huntIn(t, src, "", "kvraft -seeds 1 -json").exits(2).says(`"verdict":"none".*"unwritten":\["service"\]`)
	const both = `(?s)"target":"src.raft".*"target":"src.kvraft"`
	huntIn(t, filepath.Dir(src), "", "-seeds 1 -json").exits(0).says(both)
	huntIn(t, src, "", "-seeds 1 -require service").exits(1).says("required parts are missing: service")
	tapAlone(t, filepath.Dir(src), "-virtual -run Initial|Speed -json").exits(0).says(both, "Its tests are left out")
}

func TestTheHuntCallsWhatTheTestsCanCall(t *testing.T) {
	long(t)
	t.Parallel()
	folder := variant(t, "CommandValid, ", "", "CommandValid: true, ", "", "CommandValid", "SnapshotValid == false", "CommandIndex", "Index",
		"Start(command interface{})", "Start(command interface{}, urgent ...bool)")
	edit(t, folder, "snapshot.go", "func (rf *Raft) Snapshot(", `type blob []byte
func (rf *Raft) Snapshot(index int, state blob, why ...string) error { rf.trim(index, state); return nil }
func (rf *Raft) trim(`)
	write(folder, "main_test.go", `package raft
import "testing"
var ticks int
func TestMain(m *testing.M) { go func() { for { ticks++ } }(); m.Run() }`)
	tap(t, folder, "-hunt -seeds 11 -require all").exits(0).says(`received a snapshot: +\d`, "1 of the runs were traced")
	huntIn(t, folder, "snapshot-drops-suffix", "-seeds 1..2 -tries 0 -json").exits(1).finding("panic")
}

func TestWhatTheHuntCannotDriveIsNotUnwritten(t *testing.T) {
	long(t)
	t.Parallel()
	for words, pairs := range map[string][]string{
		"does not understand the messages": {"CommandIndex", "Slot"},
		"cannot take snapshots":            {"Snapshot(index int,", "Snapshot(_ bool, index int,", "rf.Snapshot(", "rf.Snapshot(true, "},
		"cannot see the writes":            {"Save(", "Keep("},
	} {
		t.Run(words, func(t *testing.T) {
			huntIn(t, variant(t, pairs...), "", "-seeds 3").exits(2).says(words).lacks("not written")
		})
	}
}

// Without the limit, the hunt would count these runs as given up after 20 s.
func TestARunThatOutlastsTheSearchIsDropped(t *testing.T) {
	long(t)
	folder := variant(t)
	edit(t, folder, "raft.go", "var saved durable", "var saved durable; syscall.Read(syscall.Stdin, make([]byte, 1))", `"sync/atomic"`, `"sync/atomic"; "syscall"`)
	kept := t.TempDir()
	write(kept, "findings.json", filesOf("testdata/stored")[filepath.FromSlash("testdata/stored/shrunk.json")])
	huntIn(t, folder, "", "-for 1s -faults crash -o "+kept).exits(2).says("Its kept run has not come to an end", "No verdict after 0 runs").lacks("is gone|20 s")
}
