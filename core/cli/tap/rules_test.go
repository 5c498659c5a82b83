package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// broken returns which of the three rules a judge reports.
func broken(t *testing.T, j judge, trace string) map[string]bool {
	v, err := j.check(trace)
	if err != nil {
		t.Fatal(err)
	}
	ids := map[string]bool{}
	for _, f := range v.violations {
		if f.Property == oneVote || f.Property == electionSafety || f.Property == stateMachineSafety {
			ids[f.Property] = true
		}
	}
	return ids
}

func compare(t *testing.T, trace string) map[string]bool {
	if os.Getenv("KVRAFT_LAB") == "" {
		t.Skip("KVRAFT_LAB is not set; run: npm --prefix www test -- --only=tap")
	}
	own, command := broken(t, judge{}, trace), broken(t, judge{ctx: context.Background(), command: os.Getenv("KVRAFT_LAB")}, trace)
	if !reflect.DeepEqual(own, command) {
		t.Errorf("%s: the tap reports %v, and kvraft-lab %v", trace, own, command)
	}
	return own
}

func TestTheRulesAgreeOnStoredTraces(t *testing.T) {
	traces, _ := filepath.Glob("../../../tests/traces/*.jsonl")
	if len(traces) == 0 {
		t.Fatal("no stored trace was found")
	}
	for _, trace := range traces {
		compare(t, trace)
	}
}

func TestTheRulesAgreeOnTheBugsOfTheLab(t *testing.T) {
	if os.Getenv("KVRAFT_TAP") == "" {
		t.Skip("KVRAFT_TAP is not set; run: npm --prefix www test -- --only=tap")
	}
	seen := map[string]bool{}
	bugs := strings.Fields("none forgotten-vote cleared-vote minority-elects unlocked-round vote-not-persisted log-not-persisted")
	// The lab's tests choose their faults at random, so one round may miss a rule.
	for run := 0; run < len(bugs) || len(seen) < 3 && run < 8*len(bugs); run++ {
		bug := bugs[run%len(bugs)]
		trace := filepath.Join(t.TempDir(), bug+".jsonl")
		cmd := exec.Command(os.Getenv("KVRAFT_TAP"), "-virtual", "-count=4", "-run=ReElection|Persist|Figure8", "-o", trace)
		cmd.Dir, cmd.Env = "../../../tests/tap/lab/raft", append(os.Environ(), "KVRAFT_BUG="+bug)
		cmd.Run()
		for id := range compare(t, trace) {
			seen[id] = true
			if bug == "none" {
				t.Error("the correct lab is accused by", id)
			}
		}
	}
	if len(seen) != 3 {
		t.Error("the bugs must break all three rules, and break only", seen)
	}
}

func TestTheRulesAgreeOnVotes(t *testing.T) {
	ask := func(m, from, to int, more string) string {
		return fmt.Sprintf(`{"e":"send","s":%d,"life":1,"m":%d,"to":%d,"rpc":"Raft.RequestVote","args":{"Term":3%s}}`+"\n", from, m, to, more)
	}
	grant := func(m, by, life int) string {
		return fmt.Sprintf(`{"e":"answer","s":%d,"life":%d,"m":%d,"reply":{"Term":3,"VoteGranted":true}}`+"\n", by, life, m)
	}
	twice := func(more string) string {
		return ask(1, 0, 2, more) + grant(1, 2, 1) + ask(2, 1, 2, more) + grant(2, 2, 1)
	}
	const restart = `{"e":"crash","s":0,"life":1}` + "\n" + `{"e":"start","s":0,"life":2}` + "\n"
	const leads = `{"e":"state","s":1,"life":1,"term":3,"vote":1,"role":"leader"}` + "\n"
	both := ask(1, 0, 2, "") + ask(2, 1, 0, "")
	for name, each := range map[string]struct {
		lines  string
		guilty bool
	}{
		"a field with pre":            {twice(`,"PrevLogIndex":4`), true},
		"PreVote is false":            {twice(`,"PreVote":false`), true},
		"PreVote is true":             {twice(`,"PreVote":true`), false},
		"other names":                 {strings.NewReplacer("VoteGranted", "granted", "RequestVote", "WantVote").Replace(twice("")), true},
		"the only flag":               {strings.ReplaceAll(twice(""), "VoteGranted", "VotedGranted"), true},
		"a flag that refuses":         {strings.ReplaceAll(twice(""), "VoteGranted", "Rejected"), false},
		"a flag that does not refuse": {strings.ReplaceAll(twice(""), `"VoteGranted":true`, `"Rejected":false`), true},
		"a flag with a reason":        {strings.ReplaceAll(twice(""), "VoteGranted", "AlreadyVoted"), false},
		"two flags":                   {strings.ReplaceAll(twice(""), `"VoteGranted"`, `"Up":true,"Yes"`), false},
		"own vote":                    {both + grant(2, 0, 1), true},
		"own vote lost by crash":      {both + restart + grant(2, 0, 2), false},
		"for the known leader":        {both + ask(3, 1, 2, "") + grant(3, 2, 1) + leads + grant(2, 0, 1), false},
	} {
		t.Run(name, func(t *testing.T) {
			trace := filepath.Join(t.TempDir(), "raft.jsonl")
			if err := os.WriteFile(trace, []byte(`{"e":"run","version":1,"servers":3,"first":0}`+"\n"+each.lines), 0o600); err != nil {
				t.Fatal(err)
			}
			if compare(t, trace)[oneVote] != each.guilty {
				t.Error("expected a violation:", each.guilty)
			}
		})
	}
}
