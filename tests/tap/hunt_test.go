package tests

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// A told is a line of -hunt -json.
type told struct {
	Type, Kind, At, Layer, Class, Trace, Verdict, Evidence, Text string
	Judge, Code, Again                                           string
	Seconds                                                      float64
	Number, Hits, Runs                                           int
	Seed                                                         uint64
	Damage, Kept, Repeats                                        bool
	Faults, Unwritten                                            []string
	Steps                                                        []struct{ Text string }
}

// huntIn hunts with nothing but Go, and with these bugs of the lab.
func huntIn(t *testing.T, folder, bugs, flags string) outcome {
	setenv(t, "KVRAFT_BUG", bugs)
	return tapAlone(t, folder, "-hunt "+flags)
}

func (o outcome) objects() (findings []told, summary told) {
	for text := range strings.Lines(o.output) {
		if strings.HasPrefix(text, "{") {
			findings, summary = append(findings, told{}), told{}
			check(json.Unmarshal([]byte(text), &summary))
			findings[len(findings)-1] = summary
		}
	}
	return findings[:max(0, len(findings)-1)], summary
}

func (o outcome) finding(kind string) told {
	o.t.Helper()
	findings, _ := o.objects()
	at := slices.IndexFunc(findings, func(f told) bool { return f.Kind == kind })
	if at < 0 {
		o.t.Fatalf("%s\nhas no finding %s", o.output, kind)
	}
	return findings[at]
}

func TestAFindingIsShrunkToldKeptAndGoneAfterItsFix(t *testing.T) {
	folder := variant(t)
	before := filesOf(filepath.Dir(folder))
	o := huntIn(t, folder, "log-not-persisted", "-seeds 60 -faults crash -json").exits(1)
	f := o.finding("conflict")
	if f.Class != "network" || !f.Damage || f.Kept || len(f.Steps) > 12 || !reflect.DeepEqual(f.Faults, []string{"crash"}) {
		t.Errorf("%+v", f)
	}
	if !reflect.DeepEqual(before, filesOf(filepath.Dir(folder))) {
		t.Error("the hunt has changed the lab")
	}
	run(t, ".", given("KVRAFT_LAB"), "check", f.Trace).exits(1).says("index")

	// One other run cannot find it, so the kept run has.
	again := "-o " + o.file + " -tries=0 -faults crash "
	huntIn(t, folder, "log-not-persisted", again+"-seed 1000 -seeds 1").exits(1).
		says(`Finding \d\. Visible failure: two commands at one index\. It is still there\.`, `1\. +0\.\d+ s  S\d becomes the leader`, "course's network can produce")
	huntIn(t, folder, "", again+"-seeds 2").exits(0).says(`Finding \d may be fixed`, "kept run passes now", "with seed 60", "weak evidence")
	huntIn(t, folder, "", again+"-seeds 200").exits(0).says(`in none of 171 now\. That is strong evidence`, `a server restarted: +\d+`, `arrived late: +never`,
		"has had 262 runs", `never ran.*\n  accidents.go: \d`)
}

// A finding is told only if a fresh process repeats its run, so this compares a run from a batch with one alone, too.
func TestASeedGivesTheSameTraceOnAnyNumberOfProcessors(t *testing.T) {
	t.Parallel()
	// Random numbers of every sort, select and the order of a map decide what happens.
	folder := variant(t, "go 1.15", "go 1.22", `"math/rand"
	"time"`, `"math/rand/v2"
	"time"`, "rand.Intn(200)", "rand.IntN(100)+rand.N(50)+coin()", "for peer := range rf.peers {\n\t\tif peer != rf.me {", "for peer := range many() {\n\t\tif peer != rf.me && peer < len(rf.peers) {")
	write(folder, "chance.go", `package raft

import (
	"math/rand"
	"time"
)

var dice = rand.New(rand.NewSource(time.Now().UnixNano()))

func coin() int {
	ready := make(chan bool)
	close(ready)
	select {
	case <-ready:
		return 0
	case <-ready:
		return dice.Intn(50)
	}
}

func many() map[int]bool {
	all := map[int]bool{}
	for i := 0; i < 20; i++ {
		all[i] = true
	}
	return all
}
`)
	var traces []string
	for _, jobs := range []string{"1", "3"} {
		o := huntIn(t, folder, "log-not-persisted", "-seeds 40 -faults network,-snapshot -tries=0 -json -jobs "+jobs).exits(1)
		if _, summary := o.objects(); !summary.Repeats {
			t.Fatal(o.output)
		}
		traces = append(traces, string(must(os.ReadFile(o.finding("conflict").Trace))))
	}
	if traces[0] != traces[1] {
		t.Error("the traces differ")
	}
}

func TestAnAccidentEndsOnlyItsRun(t *testing.T) {
	for _, each := range [][3]string{
		{"exits", "exit", placeOf("accidents.go", "os.Exit(")},
		{"fatal", "exit", placeOf("accidents.go", "log.Fatalf(")},
		{"endless-loop", "spin", placeOf("accidents.go", "for first :=")},
		{"endless-output", "endless-output", placeOf("accidents.go", "fmt.Printf(")},
		{"endless-recursion", "panic", ""},
		{"apply-under-lock", "deadlock", ""},
	} {
		t.Run(each[0], func(t *testing.T) {
			o := huntIn(t, "lab/raft", each[0], "-seeds 12 -tries=0 -json").exits(1)
			f := o.finding(each[1])
			if _, summary := o.objects(); summary.Runs != 12 || f.At == "" || each[2] != "" && f.At != each[2] {
				t.Error(o.output)
			}
			if each[1] == "deadlock" {
				outcome{t: t, file: f.Trace}.trace().says(`"e":"source","file":"raft.go"`, `"cycle":\[{"in":"Raft.applier".*{"in":"Raft.Snapshot"`)
			}
		})
	}
}

// The probe does not see this exit, so only the end of the process tells of it.
func TestAnExitIsNoPanicInTheTrace(t *testing.T) {
	t.Parallel()
	folder := variant(t)
	edit(t, folder, "accidents.go", `"os"`, `"syscall"`, "os.Exit(1)", "syscall.Exit(3)")
	traceOf := func(bug, kind string) outcome {
		f := huntIn(t, folder, bug, "-seeds 12 -tries=0 -json").exits(1).finding(kind)
		return outcome{t: t, file: f.Trace}.trace()
	}
	traceOf("exits", "exit").says(`"finding":"exit".*"A server ends the process with the code 3\.`, `"ok":false.*\n$`).lacks("panic").
		judged().exits(1).says("ends the process with the code 3").lacks("panic")
	traceOf("index-out-of-range", "panic").says(`"e":"stall","ran":\{"raft.go":.*"text":"runtime error: index out of range.*"why":"panic"`)
}

func TestAFrequentPanicOrALoopHidesNoOtherFinding(t *testing.T) {
	o := huntIn(t, "lab/raft", "index-out-of-range,log-not-persisted", "-seeds 60 -tries=0 -json").exits(1)
	findings, _ := o.objects()
	if panics := o.finding("panic"); findings[0].Kind != "conflict" || panics.Hits < 10 || panics.At != placeOf("raft.go", ") at(index") {
		t.Error(o.output)
	}
	o = huntIn(t, "lab/raft", "no-sleep,log-not-persisted", "-seeds 12 -faults crash -tries=0 -json").exits(1)
	if findings, _ = o.objects(); !findings[0].Damage || o.finding("spin").Damage {
		t.Error("damage ranks above a broken rule:", o.output)
	}
}

func TestAnUnfinishedLabIsHuntedWithinWhatIsWritten(t *testing.T) {
	t.Parallel()
	huntIn(t, "lab/raft", "no-snapshots,no-persistence", "-seeds 40").exits(0).says("so no server has crashed", "without snapshots", `restarted: +never`, `became leader: +\d`)
	huntIn(t, "lab/raft", "elections-only,no-persistence", "-seeds 40").exits(0).says("only elections are hunted")
	huntIn(t, "lab/raft", "elections-only,no-persistence,minority-elects", "-seeds 100 -tries=0").exits(1).says(`leader of term \d+, too`, "both said that they lead term")
}

// The survey, a run without faults, must not take a part that fails for one that is not written.
func TestAPartThatFailsAtOnceIsStillHunted(t *testing.T) {
	t.Parallel()
	huntIn(t, "lab/raft", "snapshot-drops-suffix", "-seeds 10 -tries=0").exits(1).lacks("No snapshot was saved")
}

func TestAMajorityOwesProgressWithoutTheOthers(t *testing.T) {
	t.Parallel()
	huntIn(t, "lab/raft", "waits-for-all-votes", "-seeds 30 -faults partition -tries=0").exits(1).says("while a majority was connected")
}

func TestRetriesWithoutEndAreAFindingAndNoLostRun(t *testing.T) {
	folder := variant(t)
	edit(t, folder, "replication.go", "rf.refused(peer, reply)", "go rf.replicate(peer)")
	huntIn(t, folder, "", "-seeds 6 -faults partition -tries=0").exits(1).says("No progress: requests without end").lacks("runs? could not be checked")
}

// The hunt itself calls these, and the finding keeps its number when an edit moves its line.
func TestAPanicInStartOrInAClerkHasItsOwnWordsAndLine(t *testing.T) {
	long(t)
	t.Parallel()
	raft := variant(t)
	service := filepath.Join(raft, "..", "kvraft")
	edit(t, service, "client.go", "ck.number++", `ck.number++; if ck.number > 1 { panic("the Clerk gives up") }`)
	huntIn(t, service, "", "-seeds 2 -tries=0").exits(1).says(`panics at client.go:\d+: the Clerk gives up`, "Look at your service")
	edit(t, raft, "raft.go", "entry := Entry{", `if leads { panic("full") }; entry := Entry{`)
	o := huntIn(t, raft, "", "-seeds 2 -tries=0").exits(1).says("panics at " + placeOf("raft.go", "entry := Entry{") + ": full")
	edit(t, raft, "raft.go", "type durable", "\n\ntype durable")
	huntIn(t, raft, "", "-seeds 2 -tries=0 -o "+o.file).exits(1).says(`Finding 1\. .* It is still there`).lacks("Finding 2|is gone")
}

func TestAFindingNamesTheFaultsThatTheCourseLacks(t *testing.T) {
	t.Parallel()
	huntIn(t, "lab/kvraft", "duplicates-by-equality", "-seeds 20 -faults late-request -tries=0").exits(1).
		says("has a request that arrives late", "Look at your service").lacks("sent twice|Look at your Raft")
	huntIn(t, "lab/kvraft", "duplicates-by-equality", "-seeds 20 -faults duplicate -tries=0").exits(1).says("sent twice", "has a request that arrives twice")
}

func TestATraceBeginsWithItsRunAndNumbersClerksAsTheStoryDoes(t *testing.T) {
	t.Parallel()
	f := huntIn(t, "lab/kvraft", "table-not-in-snapshot", "-jobs 1 -seeds 60 -failfast -tries=0 -json").exits(1).finding("twice")
	o := outcome{t: t, file: f.Trace}.trace().says(`^\{"t":\d+,"e":"run"`, "maxraftstate", `"reachedCodes":\["tap-reached-`)
	for _, call := range regexp.MustCompile(`"e":"call","client":(\d+),.*"op":"append".*"value":"(\w)`).FindAllStringSubmatch(o.says(`"op":"append"`).output, -1) {
		if call[1][0]-'1' != call[2][0]-'a' {
			t.Error("C1 writes a, C2 writes b, and so on:", call[0])
		}
	}
}

func TestASecretChoosesSeedsAndStaysHidden(t *testing.T) {
	t.Parallel()
	folder := variant(t, "func Make(peers", "func init() {\n\tif os.Getenv(\"KVRAFT_SECRET\")+os.Getenv(\"KVRAFT_SEED_SECRET\") != \"\" {\n\t\tpanic(\"seen\")\n\t}\n}\n\nfunc Make(peers", `"sync/atomic"`, "\"os\"\n\t\"sync/atomic\"")
	seeds := map[uint64]bool{}
	for _, secrets := range [][2]string{{"plum", ""}, {"plum", "李子"}, {"李子", "quince"}} {
		setenv(t, "KVRAFT_SEED_SECRET", secrets[0])
		setenv(t, "KVRAFT_SECRET", secrets[1])
		o := huntIn(t, folder, "log-not-persisted", "-seeds 30 -faults crash -tries=0 -json").exits(1).lacks("plum|李子|quince")
		seeds[o.finding("conflict").Seed] = true
	}
	if len(seeds) != 2 {
		t.Error(seeds)
	}
	tapAlone(t, folder, "-virtual -run InitialElection").exits(0)
	setenv(t, "KVRAFT_SEED_SECRET", "")
	tapAlone(t, folder, "-hunt -seeds 1").says("Rename it to KVRAFT_SEED_SECRET").lacks("quince")
}

func TestWrongInputOfTheHuntIsRefused(t *testing.T) {
	t.Parallel()
	for flags, words := range map[string]string{
		"-hunt -for soon":        "expected a time such as 30s",
		"-for 5s":                "add -hunt",
		"-json -wasm":            "make none",
		"-hunt -seeds 5..5":      "a range such as",
		"-hunt -require logs":    "some of: elections,",
		"-hunt -require service": "has no key/value service",
		"-replay raft.go":        "line 1 is not a line of a trace",
		"-replay x -seeds 2":     "leave out -seeds",
		"-hunt -run 3B":          "the hunt runs none",
		"-hunt -vars term=x":     "Raft has no such field",
		"-hunt -faults -all":     "leaves no fault",
		"-hunt -wasm":            "leave out -hunt",
		"-hunt -faults lossy":    `-faults: found "lossy"; expected one of: loss, delay,`,
	} {
		tapAlone(t, "lab/raft", flags).exits(2).says(words)
	}
	kept := t.TempDir()
	for text, words := range map[string]string{
		"{":                               "unexpected end",
		`{"version":2}`:                   "found version 2; expected 1",
		`{"version":1,"findings":[null]}`: "finding 1 lacks",
	} {
		write(kept, "findings.json", text)
		tapAlone(t, "lab/raft", "-hunt -o "+kept).exits(2).says("findings.json: ", words)
		if filesOf(kept)[filepath.Join(kept, "findings.json")] != text {
			t.Error("the file was changed")
		}
	}
}

func TestTheHuntForNodesHasTheSameFaults(t *testing.T) {
	t.Parallel()
	names := func(o outcome) []string {
		_, list, _ := strings.Cut(o.says("expected one of: loss").output, "expected one of: ")
		list, _, _ = strings.Cut(list, "\n")
		return slices.Sorted(slices.Values(regexp.MustCompile(`[a-z-]+`).FindAllString(list, -1)))
	}
	ofNodes := names(run(t, ".", given("KVRAFT_LAB"), "hunt", "--faults", "x", "--", "program"))
	if ofLabs := names(tapAlone(t, "lab/raft", "-hunt -faults x")); !slices.Equal(ofLabs, ofNodes) {
		t.Errorf("the tap has %v, and kvraft-lab %v", ofLabs, ofNodes)
	}
}

// The tap of 6809d73f has written the files in testdata/stored. Never change them.
func TestAStoredFindingIsStillThere(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"shrunk.json", "unshrunk.json"} {
		kept, text := t.TempDir(), string(must(os.ReadFile("testdata/stored/"+name)))
		var stored struct{ Findings []struct{ Text string } }
		check(json.Unmarshal([]byte(text), &stored))
		same := regexp.QuoteMeta(stored.Findings[0].Text)
		write(kept, "findings.json", "\ufeff"+strings.ReplaceAll(text, "\n", "\r\n")) // As an editor on Windows saves it.
		huntIn(t, "lab/raft", "", "-seeds 5 -faults crash -o "+kept).exits(0).says("Finding 1 (may be fixed|is gone): " + same)
		// Its commands now read as letters.
		same = regexp.MustCompile(`(applies|applied) \d+`).ReplaceAllStringFunc(same, func(text string) string {
			return text[:8] + string(rune('a'-1+must(strconv.Atoi(text[8:]))))
		})
		// Without crashes, the search itself cannot find it.
		huntIn(t, "lab/raft", "log-not-persisted", "-seeds 1 -faults delay -tries=0 -o "+kept).exits(1).
			says(`Finding 1\. .* It is still there`, same).lacks("is gone")
	}
}

func TestFindingsWithOneCauseAreOneReport(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "log-not-persisted")
	tap(t, "lab/raft", "-hunt -faults crash -seeds 40 -tries=0").exits(1).says(`Finding 1\..*\nprobable cause: `, `The same cause probably also shows as.*\n    finding \d: .* Trace: `,
		`runs, \d symptoms, the first`, `\n\d bugs? with \d symptoms in 40 runs`).lacks(`deviation \[|\d findings`)
}

func TestAFindingIsNotFixedWhileItsCauseShowsAsADeviation(t *testing.T) {
	t.Parallel()
	args := "-hunt -seeds 60 -tries 30 -o " + t.TempDir()
	setenv(t, "KVRAFT_BUG", "cleared-vote")
	tap(t, "lab/raft", args).exits(1)
	setenv(t, "KVRAFT_BUG", "candidate-clears-vote")
	tap(t, "lab/raft", args).says(`deviation \[vote-changed\]`, `Finding 1 was not seen: .*\n.* its cause still shows`)
}

func TestAFindingOfUnknownCauseHasNoKeyForMerging(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "stuck-backup")
	kept := t.TempDir()
	tap(t, "lab/raft", "-hunt -seeds 20 -tries 30 -o "+kept).exits(1).says("The cause is unknown")
	var file struct {
		Findings []struct{ CauseKeys []string }
	}
	check(json.Unmarshal(must(os.ReadFile(filepath.Join(kept, "findings.json"))), &file))
	if keys := file.Findings[0].CauseKeys; keys != nil {
		t.Errorf("it is merged with any finding that has one of %v", keys)
	}
}

func TestEveryByteOfALargeSnapshotIsChecked(t *testing.T) {
	t.Parallel()
	huntIn(t, "lab/raft", "snapshot-cut-short", "-seeds 60 -faults snapshot,partition -tries=0").exits(1).says("whose 256 bytes differ")
}

func TestAServiceGetsLargeSnapshotsToo(t *testing.T) {
	long(t)
	t.Parallel()
	folder := filepath.Join(variant(t, "len(rf.snapshot), 256)", "len(rf.snapshot), 1400)"), "..", "kvraft")
	huntIn(t, folder, "snapshot-cut-short", "-jobs 1 -seeds 60 -faults snapshot,partition -failfast -tries 20").exits(1).
		says("writes a value of more than", "Look at your Raft first")
}

func TestTheCountOfBugsAgreesWithTheReports(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "candidate-clears-vote,commit-falls,match-not-reset,commits-old-terms")
	o := tap(t, "lab/raft", "-hunt -seeds 0..44 -tries 0").exits(1)
	reports := len(regexp.MustCompile(`\n  Seen in `).FindAllString(o.output, -1))
	o.says(`\n` + strconv.Itoa(reports) + ` bugs .* That includes \d deviation`)
}

func TestTheHeadlineOfAViolationIsASentence(t *testing.T) {
	t.Parallel()
	setenv(t, "KVRAFT_BUG", "vote-not-restored")
	tap(t, "lab/raft", "-hunt -seeds 0..12 -faults crash -tries 0").exits(1).says(`visible effect: S\d restarted without its vote`)
}
