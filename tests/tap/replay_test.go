package tests

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

func TestAReplayRepeatsAHuntsRunAndKeepsItsFiles(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_COMMAND", given("KVRAFT_LAB"))
	o := huntIn(t, "lab", "executes-twice", "-seeds 3..4 -tries 0 -failfast -json").exits(1).
		says(`"again":"kvraft-lab replay \S+kvraft.1-twice.jsonl'? kvraft --out `)
	trace := o.finding("twice").Trace
	out := filepath.Dir(trace)
	expected, replay := filesOf(out), filepath.Join(out, "replay.jsonl")
	expected[replay], expected[replay+".source"] = expected[trace], expected[trace+".source"]
	tapAlone(t, "lab", "-replay "+trace+" -o "+out).exits(1).says("a write takes effect twice", `\[twice\]`)
	setenv(t, "KVRAFT_BUG", "")
	tapAlone(t, "lab", "-replay "+replay+" -o "+out).exits(0).says("no longer shows.*any edit can change a run", "kvraft-lab hunt kvraft")
	check(os.Remove(filepath.Join(out, "replay-2.jsonl")))
	check(os.Remove(filepath.Join(out, "replay-2.jsonl.source")))
	if !reflect.DeepEqual(filesOf(out), expected) {
		t.Error("the replay has another trace, or has changed a file")
	}
	tapAlone(t, "lab/raft", "-replay "+trace).exits(2).says("a run of the key/value service")
}

func TestAStoredTraceIsReplayedByItsDecisions(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "log-not-persisted")
	tapAlone(t, "lab", "-json -replay ../testdata/stored/conflict.jsonl").exits(1).says(`"runs":1,`).finding("conflict")
}

func TestAReplayRunsTheFailedTestWithItsSeed(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "elections-only")
	o := tapAlone(t, "lab", "-virtual -run InitialElection|Rejoin -seed 7 -json").exits(1).
		says(`\{"type":"summary","target":"raft","verdict":"failed","runs":2,"seconds":[\d.]+,"trace":`).lacks("== kvraft")
	_, summary := o.objects()
	tapAlone(t, "lab", "-replay "+summary.Trace).exits(1)
	setenv(t, "KVRAFT_BUG", "")
	o = tapAlone(t, "lab", "-replay "+summary.Trace).exits(0).says("no longer shows")
	outcome{t: t, file: filepath.Join(o.file, "replay.jsonl")}.trace().says(`^.*"test":"TestRejoin3B".*"seed":7,`)
	tapAlone(t, "lab/raft", "-virtual -run InitialElection -seeds 7..9").exits(0).says("2 of 2 runs").trace().says(`"seed":[78],`)
}
