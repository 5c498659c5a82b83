package tests

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestATestWithoutAResultIsNotClean(t *testing.T) {
	t.Parallel()
	folder := variant(t)
	write(folder, "more_test.go", `package raft
import ("os"; "strings"; "syscall"; "testing")
func TestMain(m *testing.M) { m.Run(); os.Exit(0) }
func TestVanishes(t *testing.T) { makeCluster(t, 3, 0).agree(); syscall.Exit(0) }
func TestSkips(t *testing.T) { t.Skip() }
func TestUnnamed(*testing.T) { panic("it has run") }
func TestComplains(t *testing.T) { t.Fatal("first\x1b[2K" + strings.Repeat("\nmore", 30) + "\nlast") }`)
	tapAlone(t, folder, "-virtual -run Vanishes|Rejoin").exits(2).says("1 of 2 tests passed", "Without a result: TestVanishes")
	tap(t, folder, "-virtual -run Vanishes -seeds 3").exits(2).says("TestVanishes has no result").lacks("no violated property")
	tapAlone(t, folder, "-virtual -run Skips").exits(2).says(`TestSkips \(skipped\)`)
	tapAlone(t, folder, "-virtual -run Unnamed").exits(1)
	tapAlone(t, folder, "-virtual -run Complains -seeds 2").exits(1).says(`first\\u001b`, "last").lacks("\x1b")
}

func TestAWrongApplyHasThePlaceOfItsSend(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "apply-out-of-order")
	o := tap(t, "lab/raft", "-virtual -run Snapshot3D -seeds 50").exits(1)
	o.says("--> " + placeOf("raft.go", "go func() { applyCh <- message }()"))
}

func TestABlockHasAPathFromHereTheColoursAndTheFlagsOfTheTap(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "apply-under-lock")
	setenv(t, "NO_COLOR", "1")
	// The earlier spelling of the flag works, and the command that repeats the run has the present one.
	o := tap(t, ".", "lab/raft -virtual -run Snapshot3D -seeds 500 -skip-checker one-vote -color always").exits(1).says("\x1b\\[")
	o.output = regexp.MustCompile("\x1b\\[\\d+m").ReplaceAllString(o.output, "")
	o.says(`--> lab.raft.`+placeOf("raft.go", "applyCh <- message"), `\| +applyCh <- message\n +\| +\^+`,
		`repeat: .*tap\S* lab/raft -skip-checker one-vote -run '\^TestSnapshot3D\$' -virtual -seed \d`)
}

func TestAHuntTellsTheLineOfAFindingAndItsWrongSteps(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "log-not-persisted")
	tap(t, "lab/raft", "-hunt -seeds 3 -faults crash -tries=0").exits(1).lacks("\x1b").
		says(`Finding 1\. Visible failure: .*\nprobable cause: .*\nviolated property \[conflict\]`, `--> \w+\.go:\d+ in Raft\.`, `Replay: .* -replay .* -o `)
	// Without a crash this mistake does no damage, so the verdict stays.
	setenv(t, "KVRAFT_BUG", "vote-not-persisted")
	o := tap(t, "lab/raft", "-hunt -seeds 11 -faults loss").exits(0).says(`deviation \[`, "Seen in 1 of 1 checked run", "1 bug in 11 runs; it caused no failure in them").lacks("No finding")
	o.file = regexp.MustCompile(`Trace: (.*)`).FindStringSubmatch(o.output)[1]
	o.judged().exits(0).says(`deviation \[`)
	tap(t, "lab/raft", "-hunt -seeds 11 -faults loss -json").exits(0).says(`"verdict":"clean".*"wrongSteps":\[\{"code":`)
}

func TestAHuntDoesNotSayNeverOfWhatItCannotObserve(t *testing.T) {
	t.Parallel()
	folder := variant(t, "args.Term", "args.CurrentTerm", "Term, CandidateId", "CurrentTerm, CandidateId",
		"\tTerm, LeaderId", "\tCurrentTerm, LeaderId", "AppendEntriesArgs{Term:", "AppendEntriesArgs{CurrentTerm:")
	tap(t, folder, "-hunt -seeds 5 -faults loss").says("in a later term: +unknown", "a server restarted: +never")
}

func TestAGoHuntReportsAnOutputThatCannotBeWritten(t *testing.T) {
	long(t)
	t.Parallel()
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip("only Linux has /dev/full")
	}
	const hunt = `"$0" hunt lab/raft --seeds 1 --out "$1" > "$2"`
	folder := t.TempDir()
	run(t, ".", "sh", "-c", hunt, given("KVRAFT_LAB"), folder, "/dev/full").exits(65).says("The output cannot be written")
	run(t, ".", "sh", "-c", `("$0" hunt lab/raft --seeds 1 --out "$1"; echo "code $?" >&2) | true`, given("KVRAFT_LAB"), folder).says("^code 0\n$")
	run(t, ".", "sh", "-c", hunt+` && cat "$2"`, given("KVRAFT_LAB"), folder, filepath.Join(folder, "log")).exits(0).says("No finding in 1 run")
}

func TestASearchTellsItsNotes(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "ignores-kill")
	o := tap(t, "lab/raft", "-virtual -run Persist3C|Rejoin -seeds 10").exits(0)
	o.says(`note \[killed-sends\]: .*\n.*line \d+ of the trace`, `Seen in \d+ runs?, such as Test\w+ with seed \d`, "the run of the first finding").judged().says("note")
}

func TestASearchGoesPastASkippedJudge(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "executes-twice")
	tap(t, "lab/kvraft", "-virtual -run Unreliable -seeds 500").exits(1).says("-skip-checker linearizability")
	tap(t, "lab/kvraft", "-virtual -run Unreliable -seeds 20 -skip-checker linearizability").exits(0).says("Skipped: linearizability")
	tap(t, "lab/kvraft", "-skip-checker nobody").exits(2).says("one-vote")
}

func TestTheOwnRulesCanBeSkipped(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "forgotten-vote")
	tapAlone(t, "lab/raft", "-virtual -run ReElection -count 30 -skip-checker one-vote,election-safety").lacks(`\[one-vote\]`).
		says("Skipped: one-vote", "With kvraft-lab on the PATH you also get")
	tapAlone(t, "lab/raft", "-skip-checker nobody").exits(2).says("state-machine-safety")
}

func TestWritersPastTheClerkAreNotAccused(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(variant(t, "{ ck.request(\"put\", key, value) }", "{ ck.PutAppend(key, value, \"Put\") }",
		"{ ck.request(\"append\", key, value) }", "{ ck.PutAppend(key, value, \"Append\") }",
		"return labrpc.MakeServer(kv,", "made[me] = kv; return labrpc.MakeServer(kv,"), "..", "kvraft")
	write(folder, "more.go", `package kvraft
import "strings"
var made [3]*KVServer
func (ck *Clerk) PutAppend(key, value, op string) { ck.request(strings.ToLower(op), key, value) }`)
	write(folder, "more_test.go", `package kvraft
import ("testing"; "time")
func begin() *Clerk {
	ck := MakeClerk(makeGroup(-1).Ends("client", true))
	ck.Append("x", "a")
	return ck
}
func past(write func(*Clerk, *Op)) {
	ck := begin()
	write(ck, &Op{"append", "x", "b", 7, 1})
	time.Sleep(time.Second)
	ck.Get("x")
}
func TestSeenPutAppend(t *testing.T) { past(func(ck *Clerk, _ *Op) { ck.PutAppend("x", "b", "Append") }) }
func TestSeenInTurn(t *testing.T) { begin().Get("x"); begin().Get("x") }
func TestPastHelper(t *testing.T) { past(func(ck *Clerk, _ *Op) { ck.request("append", "x", "b") }) }
func TestPastCall(t *testing.T) { past(func(ck *Clerk, op *Op) { ck.servers[ck.leader].Call("KVServer.Request", op, &Reply{}) }) }
func TestPastHandler(t *testing.T) { past(func(ck *Clerk, op *Op) { go made[ck.leader].Request(op, &Reply{}) }) }
func TestPastStart(t *testing.T) { past(func(ck *Clerk, op *Op) { made[ck.leader].rf.Start(*op) }) }
func TestPastCluster(t *testing.T) { one, other := begin(), begin(); one.Append("x", "b"); other.Get("x") }`)
	tap(t, folder, "-virtual -run Seen|Unreliable4A").exits(0).lacks("could not be checked.*linearizability").trace().says(`"op":"append","key":"x","value":"b"`).lacks("unseen")
	for _, way := range []string{"Helper", "Call", "Handler", "Start", "Cluster"} {
		t.Run(way, func(t *testing.T) {
			o := tap(t, folder, "-virtual -run Past"+way)
			o.trace().says(`"e":"unseen"`)
			o.exits(0)
		})
	}
}
