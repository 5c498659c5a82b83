package tests

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

type pathLine struct {
	E, In, File, Text, At string
	N, Path, M, S, To     int
	Term, Vote            *int
	Match                 []int
	Response              bool
	Ran                   map[string][]int
	Wrote                 map[string][]string
}

func (o outcome) pathLines() (lines []pathLine) {
	for text := range strings.Lines(o.trace().output) {
		var l pathLine
		check(json.Unmarshal([]byte(text), &l))
		lines = append(lines, l)
	}
	return lines
}

// One build serves all these tests. Its Start runs unusual Go, its votes leave through a wrapper, other responses arrive
// in another goroutine, its base has a name that does not tell, and it has further deadlocks. As in the course, each
// handler has a goroutine of its own.
func TestPaths(t *testing.T) {
	t.Parallel()
	folder := variant(t, "	rf.log = append(rf.log, entry)", "	rf.unusual(); rf.log = append(rf.log, entry)",
		`rf.peers[peer].Call("Raft.RequestVote", &e.args, &reply)`, "rf.sendVote(peer, &e.args, &reply)",
		"response := (*server)[names[0]].dispatch(names[1], req)",
		"done := make(chan []byte); go func() { done <- (*server)[names[0]].dispatch(names[1], req) }(); response := <-done",
		"ok := rf.peers[peer].Call(method, args, &reply)",
		"oks := make(chan bool); go func() { oks <- rf.peers[peer].Call(method, args, &reply) }(); ok := <-oks",
		"lastIncludedIndex", "offset", "	rf.role = Leader\n", "	rf.role = Leader; rf.hang()\n")
	unusual := strings.ReplaceAll(string(must(os.ReadFile("testdata/unusual.go.txt"))), "lastIncludedIndex", "offset")
	write(folder, "unusual.go", unusual)
	write(folder, "more.go", `package raft
import "lab/bug"
func (rf *Raft) sendVote(peer int, args *RequestVoteArgs, reply *RequestVoteReply) bool { return rf.peers[peer].Call("Raft.RequestVote", args, reply) }
// A channel from outside virtual time would stop the clock.
func (rf *Raft) greet(electedCh chan bool) { rf.mu.Lock(); rf.mu.Unlock()
	<-electedCh }
func (rf *Raft) hang() {
	switch {
	case bug.Is("twice"): rf.GetState()
	case bug.Is("channel"): electedCh := make(chan bool); go rf.greet(electedCh); electedCh <- true
	case bug.Is("request"): rf.sendVote(rf.me, &RequestVoteArgs{}, &RequestVoteReply{})
	case bug.Is("nobody"): <-make(chan bool)
	}
}`)
	o := tapAlone(t, folder, "-virtual -run Snapshot3D|Rejoin").exits(0)
	lines := o.pathLines()
	t.Run("lines and assignments", func(t *testing.T) { checkUnusual(t, lines, unusual) })
	t.Run("messages and persists", func(t *testing.T) { checkMessages(t, lines) })
	t.Run("source", func(t *testing.T) {
		var files []string
		o.trace().lacks("package raft")
		for _, l := range (outcome{t: t, file: o.file + ".source"}).pathLines() {
			if l.E == "source" && (slices.Contains(files, l.File) || l.Text != string(must(os.ReadFile(filepath.Join(folder, l.File))))) {
				t.Errorf("%s is there twice, or has another text", l.File)
			}
			files = append(files, l.File)
		}
		o.trace().says(`"file":"unusual.go".*\["box.set",15,15\]`, `"base":[1-9]`, `"e":"send".*"at":"`+placeOf("election.go", ".Call(")).
			lacks(`"file":"(\w+_test|persister|bug).go"`)
	})
	for bug, cycle := range map[string]string{
		"apply-under-lock": `{"in":"Raft.applier","at":"raft.go:\d+","holds":"rf.mu","waits":"applyCh"},{"in":"Raft.Snapshot","at":"snapshot.go:\d+","waits":"rf.mu"}`,
		"twice":            `{"in":"Raft.GetState","at":"raft.go:\d+","holds":"rf.mu","waits":"rf.mu"}`,
		"channel":          `{"in":"Raft.hang","at":"more.go:10","holds":"rf.mu","waits":"electedCh"},{"in":"Raft.greet","at":"more.go:5","waits":"rf.mu"}`,
		"request":          `{"in":"Raft.sendVote","at":"more.go:3","holds":"rf.mu","waits":"Raft.RequestVote"},{"in":"Raft.RequestVote","at":"election.go:\d+","waits":"rf.mu"}`,
		"nobody":           "",
	} {
		t.Run(bug, func(t *testing.T) {
			setenv(t, "KVRAFT_BUG", bug)
			if o := tapAlone(t, folder, "-virtual -run Snapshot3D -seeds 500").exits(1).trace().says(`"why":"lock".*"path":\d`); cycle == "" {
				o.lacks(`"cycle"`)
			} else {
				o.says(`"cycle":\[` + cycle + `\]`)
			}
		})
	}
}

func checkUnusual(t *testing.T, lines []pathLine, source string) {
	// The base is known only after the first snapshot, which the last test takes.
	var start pathLine
	for _, l := range lines {
		if l.E == "path" && l.In == "Raft.Start" && l.Wrote["base"] != nil {
			start = l
		}
	}
	wrote := map[string][]string{}
	for i, text := range strings.Split(source, "\n") {
		_, mark, isMarked := strings.Cut(text, " // ")
		if isMarked && slices.Contains(start.Ran["unusual.go"], i+1) == (mark == "not") {
			t.Errorf("line %d: %s", i+1, text)
		}
		if isMarked && mark != "ran" && mark != "not" {
			wrote[mark] = append(wrote[mark], fmt.Sprint("unusual.go:", i+1))
		}
	}
	wrote["log"] = append(wrote["log"], placeOf("raft.go", "rf.log = append(rf.log, entry)"))
	if fmt.Sprint(wrote) != fmt.Sprint(start.Wrote) {
		t.Errorf("wrote %v, expected %v", start.Wrote, wrote)
	}
}

func checkMessages(t *testing.T, lines []pathLine) {
	var paths, sends, persists map[int]pathLine
	counts, matches := map[string]int{}, map[int][]int{}
	for number, l := range lines {
		path, isWrong := paths[l.Path], false
		switch l.E {
		case "run":
			paths, sends, persists = map[int]pathLine{}, map[int]pathLine{}, map[int]pathLine{}
		case "path":
			paths[l.N] = l
		case "send":
			sends[l.M] = l
		case "persist":
			persists[l.S], isWrong = l, l.At == "" || l.Term == nil || l.Vote == nil
		case "answer":
			isWrong = path.Wrote["reply"] == nil
		case "state":
			counts[path.In]++
			switch path.In {
			case "Raft.RequestVote", "Raft.AppendEntries", "Raft.InstallSnapshot":
				isWrong = l.Response || l.M == 0 || sends[l.M].To != l.S
			case "Raft.askForVote":
				isWrong = !l.Response || sends[l.M].S != l.S
			case "Raft.replicate":
				// The response is that of the one peer whose matchIndex has changed.
				for peer := 0; path.Wrote["match"] != nil && peer < len(l.Match); peer++ {
					isWrong = isWrong || !l.Response || l.Match[peer] != matches[l.S][peer] && sends[l.M].To != peer
				}
			case "Raft.ticker", "Raft.Start", "Raft.applier":
				isWrong = l.M != 0
			}
			if l.Match != nil {
				matches[l.S] = l.Match
			}
			if path.In == "Raft.RequestVote" && path.Wrote["vote"] != nil {
				isWrong = isWrong || *persists[l.S].Vote != *l.Vote || *persists[l.S].Term != *l.Term
			}
		}
		if isWrong {
			t.Fatalf("line %d: %+v", number+1, l)
		}
	}
	if counts["Raft.RequestVote"]*counts["Raft.AppendEntries"]*counts["Raft.askForVote"]*counts["Raft.replicate"]*counts["Raft.ticker"] == 0 {
		t.Error("the sections:", counts)
	}
}

func TestAFlagLeavesTheSourceOut(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "index-out-of-range")
	tapAlone(t, "lab/raft", "-virtual -run Snapshot3D -seeds 500 -source=false").exits(1).trace().
		says(`"e":"path"`, `"ran":.*"why":"panic"`).lacks(`"e":"source"|package raft`)
}

// From the paths of a service, of a Clerk and of a refusal that changes nothing, to the line.
func TestTheFirstPlace(t *testing.T) {
	long(t)
	t.Parallel()
	for _, each := range [][4]string{
		{"kvraft1", "waits-by-index", "trail-displaced", filepath.Base(placeOf("../kvraft1/rsm/rsm.go", "w.id == op.Id"))},
		{"kvraft1", "no-maybe", "trail-denied", filepath.Base(placeOf("../kvraft1/client.go", "&& retried"))},
		{"raft", "stuck-backup", "trail-repeats", placeOf("replication.go", `"stuck-backup"`)},
	} {
		t.Run(each[1], func(t *testing.T) {
			setenv(t, "KVRAFT_BUG", each[1])
			o := tapAlone(t, "lab/"+each[0], "-hunt -failfast -tries=0 -jobs 1 -seeds 500").exits(1)
			trace := must(filepath.Glob(filepath.Join(o.file, "1-*")))[0]
			run(t, ".", given("KVRAFT_LAB"), "check", "--json", trace).says(each[2], `"places":\[\{"at":"`+each[3]+`"`)
		})
	}
}
