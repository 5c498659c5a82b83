package tests

// The labs with shards, with a single server, and with a lock.

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const changed = wrongRead + "twice wrong-error "

// A number is that of a bug in write-ups and public solutions of the sharding lab.
var plantedElsewhere = []plant{
	{"table-stays-behind", "shardkv", "1", damage, "twice stale"},
	{"refusal-is-stored", "shardkv", "2", damage, changed + "shard-stuck never-returns"},
	{"next-config-in-move", "shardkv", "3", damage, changed + "shard-stuck never-returns"},
	{"order-of-map", "shardkv", "4", damage, "bad-config"},
	{"shares-map-with-entry", "shardkv", "5", damage, changed},
	{"acknowledges-early", "shardkv", "6", damage, "shard-stuck never-returns"},
	{"drops-after-timeout", "shardkv", "7", damage, "shard-stuck never-returns"},
	{"no-entry-in-new-term", "shardkv", "8", damage, "shard-stuck never-returns"},
	{"install-repeats", "shardkv1", "9", damage, changed},
	{"first-shards-return", "shardkv1", "11", damage, changed},
	{"maybe-forgotten", "shardkv1", "12", damage, "wrong-error"},
	{"maybe-counts-as-won", "shardkv1", "13", damage, changed + "shard-stuck never-returns bad-config"},
	{"endless-retries", "shardkv1", "14", damage, "never-returns controller-stuck"},
	{"publishes-after-failure", "shardkv1", "15", damage, "shard-stuck never-returns"},
	{"frozen-serves-gets", "shardkv1", "lab", damage, "stale"},
	{"no-balance", "shardkv", "lab", rule, "unbalanced"},

	{"old-value-not-kept", "kvsrv", "lab", damage, changed},
	{"no-maybe", "kvsrv1", "lab", damage, "wrong-error"},
	{"takes-old-version", "kvsrv1", "lab", damage, changed},
	{"ignores-name", "kvsrv1/lock", "lab", damage, "lock-stuck"},
	{"maybe-is-no", "kvsrv1/lock", "lab", damage, "lock-stuck"},
	{"maybe-is-yes", "kvsrv1/lock", "lab", damage, "two-holders"},
}

// Switches that leave a lab correct, or unfinished.
var habits = []struct{ folder, switches, unwritten string }{
	{"kvsrv", "", ""},
	{"kvsrv1", "", ""},
	{"kvsrv1/lock", "", ""},
	{"shardkv1", "", ""},
	{"shardkv1", "frozen-serves-gets,puts-need-config,superseded-hangs", ""},
	{"shardkv1", "change-gives-up,maybe-after-move", ""},
	{"shardkv1", "no-competition", "competition"},
	{"shardkv1", "no-recovery", "recovery competition"},
	{"shardkv1", "no-moves", "moves recovery competition"},
	{"shardkv", "", ""},
	{"shardkv", "queries-with-lock,pauses-in-move,keeps-old-shards", ""},
	{"shardkv", "no-moves", "moves"},
}

// Bug 10. It needs a request that is two moves late, and a Clerk that has missed the second; the hunt does not find it.
const missedSwitch = "delete-forgets-number"

func TestNoCorrectHabitIsAccusedAndWhatIsUnwrittenIsNoticed(t *testing.T) {
	long(t)
	t.Parallel()
	for _, h := range habits {
		t.Run(h.folder+":"+h.switches, func(t *testing.T) {
			t.Parallel()
			setenv(t, "KVRAFT_BUG", h.switches)
			o := tap(t, filepath.Join("lab", h.folder), "-hunt -json -seeds 40 -faults all").exits(0)
			if findings, summary := o.objects(); len(findings) > 0 || strings.Join(summary.Unwritten, " ") != h.unwritten {
				t.Error(o.output)
			}
		})
	}
}

// The course suggests that as an extension.
func TestAControllerMayKeepItsConfigurationsInAServiceWithRaft(t *testing.T) {
	long(t)
	t.Parallel()
	folder := filepath.Join(variant(t), "..", "shardkv1")
	edit(t, folder, "shardctrler/shardctrler.go", `kvsrv "lab/kvsrv1"`, `kvsrv "lab/kvraft1"`,
		"reply.Err == kvsrv.OK", `reply.Err == "OK"`, "reply.Err == kvsrv.OK", `reply.Err == "OK"`,
		"tester.ServerName(0, 0)", "[]string{tester.ServerName(0, 0), tester.ServerName(0, 1), tester.ServerName(0, 2)}",
		"next.String(), next.Num-1", "next.String(), kvsrv.Tversion(next.Num-1)", "next.String(), present.Num", "next.String(), kvsrv.Tversion(present.Num)")
	o := tap(t, folder, "-hunt -json -seeds 30 -faults all").exits(0)
	if findings, summary := o.objects(); len(findings)+len(summary.Unwritten) > 0 {
		t.Error(o.output)
	}
	// Both services have a Restore.
	setenv(t, "KVRAFT_BUG", "first-shards-return")
	tap(t, folder, "-hunt -jobs 1 -seeds 100 -failfast -tries 60").exits(1).says(`server\.go:\d+ in KVServer\.Restore`, "servers of your groups").lacks("kvraft1/")
}

func TestOnlyAClerkThatAsksAGroupAfterAMoveIsBlamedForThat(t *testing.T) {
	long(t)
	t.Parallel()
	const flags, blame = "-hunt -jobs 1 -seeds 100 -failfast -tries=0", "to a group that no longer has its shard"
	folder := filepath.Join(variant(t), "..", "shardkv1")
	edit(t, folder, "client.go", "\tfor {\n", "\tfor tries := 0; ; tries++ {\n", "100 * time.Millisecond", "time.Millisecond",
		"ck.config = ck.sck.Query()", `if next := ck.sck.Query(); next.Num > ck.config.Num && tries > 25 && bug.Is("hangs") {
			select {}
		} else if !bug.Is("never-queries") { ck.config = next }`)
	setenv(t, "KVRAFT_BUG", "never-queries")
	o := tap(t, folder, flags).exits(1).says(blame)
	trace := string(must(os.ReadFile(must(filepath.Glob(filepath.Join(o.file, "1-*.jsonl")))[0])))
	if send := regexp.MustCompile(`"e":"send".*"KVServer\.Get".*"Key":"\w-\d.*`).FindString(trace); !strings.Contains(send, `"at":"shardgrp/client.go:`) {
		t.Error("the place of a request is not in the Clerk:", send)
	}
	setenv(t, "KVRAFT_BUG", "hangs")
	tap(t, folder, flags).exits(1).says("has not returned").lacks(blame)
}

func TestAFindingFollowsItsShardToALayerAndALine(t *testing.T) {
	long(t)
	t.Parallel()
	for bug, patterns := range map[string][]string{
		"first-shards-return":     {`Configuration \d gives shard \d+ to G2`, `G1\.S\d handles the DeleteShard`, `server\.go:\d+ in KVServer\.Restore`, "servers of your groups"},
		"maybe-forgotten":         {`client\.go:\d+ in Clerk\.`, "Look at your Clerk"},
		"publishes-after-failure": {`shardctrler\.go:\d+ in ShardCtrler\.`, "Look at your controller"},
	} {
		t.Run(bug, func(t *testing.T) {
			t.Parallel()
			setenv(t, "KVRAFT_BUG", bug)
			o := tap(t, "lab/shardkv1", "-hunt -jobs 1 -seeds 100 -failfast -tries 60").exits(1).says(patterns...)
			trace := must(filepath.Glob(filepath.Join(o.file, "1-*.jsonl")))[0]
			tap(t, "lab/shardkv1", "-replay "+trace).exits(1)
			setenv(t, "KVRAFT_BUG", "")
			tap(t, "lab/shardkv1", "-replay "+trace).exits(0)
		})
	}
}

func TestACommandThatTheServiceChangesIsNoMistakeOfRaft(t *testing.T) {
	long(t)
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "shares-map-with-entry")
	tap(t, "lab/shardkv", "-hunt -seeds 12 -tries 0 -json").exits(1).lacks(`"layer":"raft"`).finding("changed-command")
}

func TestAMistakeOfRaftIsNotBlamedOnAGroup(t *testing.T) {
	long(t)
	t.Parallel()
	huntIn(t, "lab/shardkv1", "log-not-persisted", "-seeds 30 -tries=0 -json").exits(1).says(`"layer":"raft"`).lacks(`"layer":"(service|group)"`)
}

// The controller never restarts, so only the Rafts of the groups lose their logs.
func TestTheRaftOfAGroupIsNotBlamedForAConfiguration(t *testing.T) {
	long(t)
	t.Parallel()
	huntIn(t, "lab/shardkv", "no-balance,log-not-persisted", "-seeds 30 -tries=0 -json").exits(1).
		says(`"kind":"unbalanced"`).lacks(`"kind":"unbalanced".*"layer":"raft"`)
}

func TestAFindingInTheRaftOfAGroupIsReplayedWithItsService(t *testing.T) {
	long(t)
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "forgotten-vote,cleared-vote")
	found := tap(t, "lab/shardkv1", "-hunt -json -seeds 20 -tries 0").exits(1).finding("two-leaders")
	tap(t, "lab/shardkv1", "-replay "+found.Trace).exits(1)
}

func TestTheTestsOfTheseLabsPassInVirtualTimeAndEachGroupIsJudged(t *testing.T) {
	long(t)
	t.Parallel()
	tap(t, "lab/shardkv1", "-virtual").exits(0).says(`TestProgressJoin5A \(3 runs\), TestGroupAgain5A \(3 runs\)`)
	tap(t, "lab/kvsrv1", "-virtual").exits(0).trace().says(`"e":"call"`)
	tap(t, "lab/kvsrv1/lock", "-virtual").exits(0)
	tap(t, "lab/kvsrv", "-virtual").exits(0).says("Left out, because tracing takes memory: TestMemGet2", "1 of 1 test passed")
}

func TestTheHistoryOfAFailedShardTestIsJudged(t *testing.T) {
	long(t)
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "table-stays-behind")
	tap(t, "lab/shardkv", "-virtual -seeds 200 -jobs 1 -failfast").exits(1).says(`\[linearizability\]`)
}

func TestAPanicKeepsTheRunsOfTheGroups(t *testing.T) {
	long(t)
	t.Parallel()
	folder := filepath.Join(variant(t), "..", "shardkv1")
	edit(t, folder, "shardkv_test.go", "\tbegan := time.Now()\n", "\tgo panic(\"now\")\n\tbegan := time.Now()\n")
	tap(t, folder, "-virtual -run Progress").exits(1).says("panic: now", "runs: 3, failed: 1")
}

func TestAServiceMaySendItselfAMessageOnItsApplyChannel(t *testing.T) {
	long(t)
	t.Parallel()
	folder := filepath.Join(variant(t), "..", "kvraft")
	edit(t, folder, "server.go", "\t\t\tkv.apply(message)\n", "\t\t\tif message.CommandIndex >= 0 {\n\t\t\t\tkv.apply(message)\n\t\t\t}\n",
		"\tgo func() {\n\t\tfor message", "\tgo func() { applyCh <- raft.ApplyMsg{CommandValid: true, CommandIndex: -1, Command: me} }()\n\tgo func() {\n\t\tfor message")
	tap(t, folder, "-virtual -run Unreliable").exits(0)
}

func TestEachPathLeadsFromTheCurrentFolderToItsFile(t *testing.T) {
	long(t)
	t.Parallel()
	folder := filepath.Join(variant(t), "..", "shardkv1")
	edit(t, folder, "shardgrp/server.go", "s.IsHere, s.IsFrozen, s.Num = true, false, m.Num", `panic("no room")`)
	for _, hunt := range []func(*testing.T, string, string) outcome{tap, tapAlone} {
		o := hunt(t, folder, "-hunt -seeds 2 -tries 0").exits(1).says(`shardgrp.server\.go:\d+`)
		for _, path := range regexp.MustCompile(`([^\s(]+\.go):\d`).FindAllStringSubmatch(o.output, -1) {
			if _, err := os.Stat(filepath.Join(folder, path[1])); err != nil {
				t.Error(err, o.output)
			}
		}
	}
}
