package tests

// Bugs of public solutions for which a report once blamed correct code.

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
)

// labWith returns a folder of the lab in which one file is edited.
func labWith(t *testing.T, folder, file string, pairs ...string) string {
	root := filepath.Dir(variant(t))
	edit(t, root, file, pairs...)
	return filepath.Join(root, folder)
}

const (
	belowSnapshot = "if args.PrevLogIndex < rf.lastIncludedIndex && bug.Is(\"useless-hint-below-snapshot\") {\n\t\treply.ConflictIndex = 1"
	controller    = "shardkv1/shardctrler/shardctrler.go"
	lineUnknown   = "The cause is unknown"
)

func TestSuccessForEntriesThatWereNotStoredIsTheCause(t *testing.T) {
	long(t)
	t.Parallel()
	folder := labWith(t, "raft", "raft/follower.go", belowSnapshot, "if args.PrevLogIndex < rf.lastIncludedIndex {\n\t\treply.Success = true")
	tap(t, folder, "-hunt -seeds 0..200 -tries 0").exits(1).
		says(`probable cause: S\d answered success for the entries`, `--> follower\.go:5[23] in`, `\n1 bug `).lacks(lineUnknown + `|commit\.go`)
}

func TestAWriteThatFollowsItsResponseIsTheCause(t *testing.T) {
	long(t)
	t.Parallel()
	folder := labWith(t, "raft", "raft/raft.go", "rf.persister.Save(labrpc.Encode(durable{rf.currentTerm, rf.votedFor, rf.log}), rf.snapshot)",
		"state, snapshot := labrpc.Encode(durable{rf.currentTerm, rf.votedFor, rf.log}), rf.snapshot\n\tgo func() { rf.persister.Save(state, snapshot) }()")
	tap(t, folder, "-hunt -seeds 0..12 -tries 0").exits(1).
		says("to disk too late", `--> raft\.go:87 in Raft\.persist`).lacks("has to be persisted")
}

func TestAFreezeAtAGroupWithoutTheShardBlamesTheController(t *testing.T) {
	long(t)
	t.Parallel()
	folder := labWith(t, "shardkv1", controller, `"lab/bug"`, `"lab/bug"; "lab/labrpc"; "time"`, "\tif !bug.Is(\"no-recovery\") {\n\t\tsck.reach(sck.read(\"next\"))", `present := sck.Query()
	sck.reach(sck.read("next"))
	time.Sleep(400 * time.Millisecond)
	next := sck.read("next")
	for shard := range next.Shards {
		if present.Shards[shard] != next.Shards[shard] && next.Num > present.Num+1 {
			reply, _ := shardgrp.Ask(sck.clnt, present.Groups[present.Shards[shard]], "FreezeShard", &shardgrp.Move{Shard: shard, Num: next.Num})
			if reply.State == nil {
				reply.State = labrpc.Encode(kvsrv.Items{})
			}
			shardgrp.Ask(sck.clnt, next.Groups[next.Shards[shard]], "InstallShard", &shardgrp.Move{Shard: shard, Num: next.Num, State: reply.State})
		}`)
	tap(t, folder, "-hunt -seeds 20..32 -tries 0").exits(1).
		says(`probable cause: K\d froze shard`, `\| +reply, _ := shardgrp\.Ask.*\n +\| +\^`, "Look at your controller").lacks("servers of your groups")
}

func TestAnOldResultOfQueryPointsToItsReturn(t *testing.T) {
	long(t)
	t.Parallel()
	folder := labWith(t, "shardkv1", controller, "kv   *kvsrv.Clerk", "kv   *kvsrv.Clerk; last *shardcfg.ShardConfig", "tester.ServerName(0, 0))}", "tester.ServerName(0, 0)), nil}",
		`{ return sck.read("current") }`, `{
	var reply kvsrv.Reply
	if !sck.clnt.Call(tester.ServerName(0, 0), "KVServer.Get", &kvsrv.GetArgs{Key: "current"}, &reply) && sck.last != nil {
		return sck.last // outdated
	}
	sck.last = sck.read("current")
	return sck.last
}`)
	tap(t, folder, "-hunt -seeds 28..40 -tries 0").exits(1).says(`return sck.last // outdated\n +\| +\^`)
}

func TestAServiceWithoutALeaderBlamesRaft(t *testing.T) {
	long(t)
	t.Parallel()
	folder := labWith(t, "kvraft", "raft/election.go", `(majority || bug.Is("minority-elects"))`, "majority && e.unsettled == len(rf.peers)-2")
	tap(t, folder, "-hunt -seeds 0..12 -tries 0").exits(1).
		says(`gets the vote of`, lineUnknown, `--> \S*election\.go`, "Look at your Raft").lacks(`client\.go|does not show whether`)
}

func TestAFailureWithoutACauseShowsTheRequestThatWroteItsEntry(t *testing.T) {
	long(t)
	t.Parallel()
	folder := labWith(t, "raft", "raft/follower.go", belowSnapshot,
		"if args.PrevLogIndex == 0 && len(args.Entries) > 0 && rf.lastIncludedIndex > 0 {\n\t\trf.log = append(rf.log[:1], args.Entries...); rf.persist(); reply.Success = true")
	edit(t, folder, "raft.go", "CommandIndex: index", "CommandIndex: rf.at(index).Index")
	// The report with a known cause comes first, although the other one is a visible failure.
	tap(t, folder, "-hunt -seeds 0..300 -tries 100").exits(1).
		says(`(?s)\[committed-immutable\].*\[repeat\].*sends entries 1 to .*` + lineUnknown + `.*follower\.go:53`).lacks("Several goroutines")
}

func TestAFollowerIsNotAccusedWhenItsLeaderRepeatsAnEntry(t *testing.T) {
	long(t)
	t.Parallel()
	folder := labWith(t, "raft", "raft/replication.go", "prevTerm, entries, rf.commitIndex}", "prevTerm, append([]Entry{rf.at(prev)}, entries...), rf.commitIndex}")
	edit(t, folder, "follower.go", "args.PrevLogIndex + len(args.Entries)", "args.Entries[len(args.Entries)-1].Index")
	tap(t, folder, "-hunt -seeds 0..60 -tries 0").exits(0).lacks("deviation")
}

func TestAFailureOfRaftMarksNoLineOfTheService(t *testing.T) {
	long(t)
	t.Parallel()
	for _, bug := range []string{"apply-out-of-order", "log-not-persisted"} {
		setenv(t, "KVRAFT_BUG", bug)
		tap(t, "lab/kvraft", "-hunt -jobs 1 -seeds 100 -tries 100").exits(1).
			says("Look at your Raft", `--> \S*raft/\w+\.go`, `\n1 bug `).lacks(`--> \S*(server|store|client)\.go`)
	}
}

func TestATableOfTheServiceMayHaveTheNameOfAVariableOfRaft(t *testing.T) {
	long(t)
	t.Parallel()
	folder := filepath.Join(filepath.Dir(variant(t)), "kvraft")
	store := filepath.Join(folder, "store.go")
	renamed := bytes.ReplaceAll(must(os.ReadFile(store)), []byte("Latest"), []byte("LastApplied"))
	if err := os.WriteFile(store, renamed, 0o644); err != nil {
		t.Fatal(err)
	}
	setenv(t, "KVRAFT_BUG", "duplicates-by-equality")
	tap(t, folder, "-hunt -jobs 1 -seeds 20 -faults late-request -failfast -tries 60").exits(1).says(`--> store\.go:33 in`)
}

func TestATraceKeepsItsReportWithoutItsSource(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "executes-twice")
	trace := tap(t, "lab/kvraft", "-hunt -seeds 3..4 -tries 0 -failfast -json").exits(1).finding("twice").Trace
	o := outcome{t: t, file: trace}
	whole := o.judged().says("also executed the copy").output
	check(os.Remove(trace + ".source"))
	if alone := o.judged().output; alone != whole {
		t.Errorf("without its source:\n%s\nwith it:\n%s", alone, whole)
	}
}
