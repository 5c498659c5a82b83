package tests

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Mistakes that the lab has no switch for.
func withMoreBugs(t *testing.T) string {
	folder := variant(t)
	write(folder, "config.go", "package raft\n\n// This tester forgives repeats: CommandIndex > lastApplied\n")
	edit(t, folder, "replication.go", "rf.refused(peer, reply)", `if bug.Is("storm") { go rf.replicate(peer) } else { rf.refused(peer, reply) }`)
	edit(t, folder, "raft.go", "\t\trf.lastApplied = index\n", `rf.lastApplied = index
		rf.mu.Lock()
		old := rf.snapshotMessage()
		rf.mu.Unlock()
		if bug.Is("bad-snapshot") { old.SnapshotIndex++ }
		if bug.Is("bad-snapshot") || bug.Is("rollback") { applyCh <- old }
`, "\t\tif bug.Is(\"vote-not-restored", "if bug.Is(\"not-replayed\") { rf.lastApplied = rf.last().Index }\nif bug.Is(\"vote-not-restored")
	edit(t, folder, "../shardkv1/shardctrler/shardctrler.go", "\tpresent := sck.Query()\n", `if bug.Is("hangs") && next.Num > 2 { select {} }; present := sck.Query()`+"\n")
	return folder
}

func TestEachKindHasARun(t *testing.T) {
	long(t)
	t.Parallel()
	const raft, service = "lab/raft", "lab/kvraft"
	more := withMoreBugs(t)
	runs := map[string]struct {
		folder, bug string
		seed        int
		faults      string
	}{
		"conflict":       {raft, "minority-elects", 10, "all"},
		"twice":          {service, "executes-twice", 3, "all"},
		"lost":           {service, "waits-by-index", 7, "all"},
		"stale":          {service, "get-without-log", 8, "all"},
		"foreign":        {service, "waits-by-index", 44, "all"},
		"wrong-error":    {"lab/kvraft1", "no-maybe", 1, "all"},
		"wrong-index":    {raft, "append-below-snapshot", 21, "all"},
		"bad-snapshot":   {more, "bad-snapshot", 0, "snapshot"},
		"gap":            {raft, "apply-out-of-order", 0, "all"},
		"repeat":         {raft, "snapshot-overtakes-applier", 297, "snapshot,loss,slow-reader,stall"},
		"panic":          {raft, "snapshot-drops-suffix", 1, "all"},
		"exit":           {raft, "exits", 1, "all"},
		"deadlock":       {raft, "apply-under-lock", 1, "all"},
		"endless-output": {raft, "endless-output", 1, "all"},
		"no-leader":      {raft, "waits-for-all-votes", 3, "all"},
		"no-commit":      {raft, "stuck-backup", 1, "all"},
		"left-behind":    {raft, "stuck-backup", 4, "all"},
		"no-service":     {service, "never-replies", 64, "all"},
		"never-returns":  {service, "duplicate-unanswered", 1, "all"},
		"log-size":       {service, "only-leader-snapshots", 2, "all"},
		"two-leaders":    {raft, "minority-elects", 5, "all"},
		"spin":           {raft, "no-sleep", 0, "all"},
		"rollback":       {more, "rollback", 0, "snapshot"},
		"not-replayed":   {more, "not-replayed", 1, "crash"},
		"storm":          {more, "storm", 1, "partition"},

		"changed-command":  {"lab/shardkv", "shares-map-with-entry", 0, "all"},
		"bad-config":       {"lab/shardkv", "order-of-map", 62, "all"},
		"unbalanced":       {"lab/shardkv", "no-balance", 0, "all"},
		"shard-stuck":      {"lab/shardkv1", "publishes-after-failure", 12, "all"},
		"controller-stuck": {filepath.Join(more, "..", "shardkv1"), "hangs", 0, "loss"},
		"two-holders":      {"lab/kvsrv1/lock", "maybe-is-yes", 1, "all"},
		"lock-stuck":       {"lab/kvsrv1/lock", "ignores-name", 0, "all"},
	}
	rows := regexp.MustCompile(`(?m)^\t\{"([\w-]+)", `).FindAllSubmatch(must(os.ReadFile("../../core/cli/tap/kinds.go")), -1)
	if len(rows) != len(runs) {
		t.Fatalf("kinds.go has %d kinds, and this test %d", len(rows), len(runs))
	}
	for _, row := range rows {
		kind := string(row[1])
		t.Run(kind, func(t *testing.T) {
			r := runs[kind]
			f := huntIn(t, r.folder, r.bug, fmt.Sprintf("-json -tries 0 -seeds %d..%d -faults %s", r.seed, r.seed+1, r.faults)).exits(1).finding(kind)
			if !strings.HasPrefix(f.Code, "tap-") || regexp.MustCompile(`\{[a-z]+\d?\}`).MatchString(f.Text) {
				t.Errorf("it lacks its code or a fact: %q, %s", f.Code, f.Text)
			}
			outcome{t: t, file: f.Trace}.trace().says(`"code":"` + f.Code + `"`)
		})
	}
}
