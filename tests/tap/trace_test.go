package tests

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheCommandOfTheGuideAddsOnlyTheTrace(t *testing.T) {
	folder := variant(t)
	check(os.WriteFile(filepath.Join(folder, "kvraft-tap.go"), must(os.ReadFile(given("KVRAFT_TAP_SOURCE"))), 0o644))
	before := filesOf(filepath.Dir(folder))
	o := run(t, folder, "go", "run", "kvraft-tap.go", "-run", "Snapshot3D", "-v").says("--- PASS: TestSnapshot3D", "1 of 1 test passed")
	o.file = filepath.Join(folder, "raft.jsonl")
	before[o.file] = o.trace().output
	before[o.file+".source"] = string(must(os.ReadFile(o.file + ".source")))
	if !maps.Equal(before, filesOf(filepath.Dir(folder))) {
		t.Error("the tap has changed the lab")
	}
	for _, kind := range strings.Fields("run start state send receive answer back persist told propose apply crash cut mend say test") {
		o.trace().says(`"e":"` + kind + `"`)
	}
	o.trace().says(`"vote":"votedFor"`, `"RequestVote":"`+placeOf("election.go", ") RequestVote("), `"messages":"all"`, `"life":2`)
	run(t, folder, "go", "build", ".").exits(0)
}

// Each applied command must be where the state lines have put it, and each message must take its steps in order.
func TestTheLinesAgreeWithEachOther(t *testing.T) {
	t.Parallel()
	var logs map[int][]any
	var held map[[2]int]any
	var steps map[int]string
	var lives map[int]int
	applied, latest := 0, 0
	// The isolated leader of TestRejoin3B gets more entries than the line of a message shows.
	folder := variant(t, "c.propose(old)", "c.propose(old); c.propose(old); c.propose(old)")
	for number, l := range tap(t, folder, "-virtual -count 3").trace().says(`"snapshot":true`, `"count":\d+`).lines() {
		wrong := l.T < latest
		switch l.E {
		case "run":
			logs, held, steps, lives, wrong = map[int][]any{}, map[[2]int]any{}, map[int]string{}, map[int]int{}, false
		case "start":
			logs[l.S], lives[l.S] = nil, l.Life
		case "state":
			if l.Log != nil && l.Life == lives[l.S] {
				logs[l.S] = append(logs[l.S][:l.Keep], l.Log...)
				for i, entry := range logs[l.S][1:] {
					held[[2]int{l.S, l.From + 1 + i}] = entry
				}
			}
		case "apply":
			if entry, _ := held[[2]int{l.S, l.Index}].(string); !l.Snapshot && l.Life == lives[l.S] {
				applied++
				wrong = wrong || !strings.HasSuffix(entry, ":"+l.Text)
			}
		case "send", "receive", "answer", "back":
			steps[l.M] += l.E + " "
			wrong = wrong || !strings.HasPrefix("send receive answer back ", steps[l.M])
		}
		if latest = l.T; wrong || l.Life > lives[l.S] {
			t.Fatalf("line %d: %+v", number+1, l)
		}
	}
	if applied < 100 {
		t.Errorf("only %d commands were applied", applied)
	}
}

func TestAnotherWriterCannotMixIntoTheTrace(t *testing.T) {
	t.Parallel()
	other := must(os.Create(filepath.Join(t.TempDir(), "raft.jsonl")))
	defer other.Close()
	o := tapAlone(t, "lab/raft", "-virtual -run Rejoin -o "+other.Name()).exits(0)
	must(other.WriteString("another run"))
	o.file = other.Name()
	o.trace().says(`"e":"test"`).lacks("another run")
}

func TestOtherWaysToWriteTheSame(t *testing.T) {
	t.Parallel()
	folder := variant(t, "\n", "\r\n", "mu        sync.Mutex", "sync.RWMutex", "&rf.mu", "rf", "rf.mu.", "rf.", "votedFor", "voted_for",
		"rf.log", "rf.store.entries", "log                   []Entry", "store *struct{ entries []Entry }",
		"log: []Entry{{}}", "store: &struct{ entries []Entry }{[]Entry{{}}}", "lastApplied", "delivered")
	o := tapAlone(t, folder, "-virtual -run Snapshot3D").exits(0).says("not traced: applied")
	o.trace().says(`"vote":"voted_for"`, `"log":"store.entries"`, `"log":\["\d+:10\d"`).lacks(`"applied":`)
}

func TestServerProcessesBecomeGoroutines(t *testing.T) {
	long(t)
	t.Parallel()
	folder := variant(t)
	check(os.CopyFS(filepath.Dir(folder), os.DirFS("testdata/processes")))
	o := tapAlone(t, folder, "-virtual -run Process").says(`heard: 1 7 \d.1>0 io: read/write on closed pipe`, "1 of 1 test passed")
	o.trace().says(`(?s)"e":"crash".*is the leader of term`)
}

// The lab's applier changes lastApplied without the lock, and the tap reads it.
func TestTheRaceDetectorSeesOnlyTheStudentsRaces(t *testing.T) {
	long(t)
	tap(t, "lab/raft", "-race -virtual -run Snapshot").lacks("DATA RACE").says("2 of 2 tests passed")
	tap(t, "lab/raft", "-race -run Snapshot3D").lacks("DATA RACE").says("1 of 1 test passed")
	setenv(t, "KVRAFT_BUG", "unlocked-getstate")
	tap(t, "lab/raft", "-race -virtual -run Figure8 -seeds 500").exits(1).trace().says(`"ok":false,"text":"data race at \w+\.go:\d+"`)
}

func TestWhatTheTapCannotDoIsNamed(t *testing.T) {
	t.Parallel()
	for _, each := range [][3]string{
		{variant(t, "DeleteServer", "Drop", "dispatch", "serve"), "", "Network.DeleteServer, Service.dispatch. Nothing was run"},
		{variant(t, "labrpc\n", "network\n"), "", "kvraft-lock.go"},
		{variant(t, "Make(", "New("), "", "func Make"},
		{variant(t, "go rf.ticker()", "go rf.tick()"), "", `\b` + placeOf("raft.go", "go rf.ticker()") + `:8: .*tick undefined.*\n.*your code does not compile`},
		{variant(t, "go rf.ticker()", "go )"), "", placeOf("raft.go", "go rf.ticker()")},
		{"lab/bug", "", "has no tests"},
		{"lab/raft", "-run 2B", "no test matches.*TestRejoin3B"},
		{"lab/raft", "-run (", "-run: error parsing"},
		{"lab/raft", "-seeds many", "expected a number"},
		{"lab/raft", "-seeds", "needs a value"},
		{"lab/raft", "-cover", "use go test itself"},
		{"lab/raft", "-virtaul", "virtaul"},
	} {
		if _, err := os.Stat(tap(t, each[0], each[1]).exits(2).says(each[2]).file); err == nil {
			t.Errorf("%v: there is a trace", each)
		}
	}
}
