package main

// What the hunt prints: for people, or with -json an object for each finding and a summary.

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"sort"
	"strings"
	"time"
)

var hunted = map[workload]string{
	raftAlone:    "your Raft",
	replicated:   "your key/value service and the Raft beneath it",
	sharded:      "your groups, their controller and the Rafts beneath them",
	singleServer: "your key/value server",
	locking:      "your lock and the server beneath it",
}

func (h *hunt) announce() {
	what, long := hunted[h.lab.workload], "for "+h.duration.String()
	if h.seeds > 0 {
		long = "in " + counted(h.seeds, "run")
	}
	fmt.Printf("Hunting %s %s, on %s.\n", what, long, counted(h.jobs, "CPU"))
	if h.next > h.first {
		fmt.Printf("It goes on after the last hunt, with seed %d.\n", h.next)
	}
	if !h.Written.Commands {
		fmt.Println(unwrittenTexts["commands"])
	}
	if !h.lab.isSteady {
		fmt.Printf("A run may not repeat, because the tap cannot make the scheduler of this %s deterministic. In a .wasm build, every run repeats.\n", h.lab.settings.GOVERSION)
	}
}

// showProgress prints a line until its result is called: in place on a terminal, and otherwise every five seconds.
func (h *hunt) showProgress() (stop func()) {
	interval, end := 5*time.Second, "\n"
	if isOnTerminal() {
		interval, end = 200*time.Millisecond, "   \r"
	}
	show := func(end string) {
		h.mu.Lock()
		defer h.mu.Unlock()
		found := "nothing found"
		if h.groups != nil {
			// The causes, and so the bugs, are known only after shrinking.
			found = counted(len(h.groups), "symptom") + ", the first after " + fmt.Sprintf("%.1f s", h.groups[0].firstTime.Seconds())
		}
		fmt.Printf("%4.0f s: %s, %s%s", time.Since(h.began).Seconds(), counted(h.runs, "run"), found, end)
	}
	ticker, done := time.NewTicker(interval), make(chan bool)
	go func() {
		for {
			select {
			case <-ticker.C:
				show(end)
			case <-done:
				return
			}
		}
	}()
	return func() {
		ticker.Stop()
		done <- true
		show("   \n")
	}
}

type toldFinding struct {
	Type   string   `json:"type"`
	Number int      `json:"number"`
	Kind   string   `json:"kind"`
	Damage bool     `json:"damage"`
	At     string   `json:"at,omitempty"`
	Layer  string   `json:"layer,omitempty"`
	Judge  string   `json:"judge,omitempty"`
	Class  string   `json:"class"`
	Faults []string `json:"faults"`
	statement
	Steps   []storyStep `json:"steps"`
	IsKept  bool        `json:"kept"`
	Hits    int         `json:"hits"`
	Runs    int         `json:"runs"`
	Seconds float64     `json:"seconds"`
	Seed    uint64      `json:"seed"`
	Trace   string      `json:"trace"`
	Again   string      `json:"again"` // the command that replays it
	// From kvraft-lab, if it is on the PATH.
	Cause  string      `json:"cause,omitempty"`
	Rule   string      `json:"rule,omitempty"`
	Places []toldPlace `json:"places,omitempty"`
	Report int         `json:"report"` // the number of the first finding with its cause
}

// kindInCheck returns the name that kvraft-lab check has for a finding.
func kindInCheck(kind, judge string) string {
	if judge != "" {
		return judge
	}
	return kind
}

func (h *hunt) faultsOf(decisions []huntLine) []string {
	faults := []string{}
	for _, kind := range h.Kinds {
		for _, d := range decisions {
			if d.What == kind.Name && kind.Class != "" {
				faults = append(faults, kind.Name)
				break
			}
		}
	}
	return faults
}

func (h *hunt) describeGroup(g *group) toldFinding {
	l, faults := g.best.finding, h.faultsOf(g.best.decisions)
	f := toldFinding{
		"finding", g.kept.Number, l.Finding, l.Damage, l.At, l.Layer, l.Judge, classes[g.best.class], faults, l.statement, g.best.story,
		!g.kept.isNew, total(g.hits), total(h.counted.seenBy(l.Judge)), float64(g.firstTime.Milliseconds()) / 1000, g.best.Seed, h.traceOf(g.kept),
		h.command("replay", h.traceOf(g.kept)), g.explained.Cause, g.explained.Rule, g.explained.Places, 0,
	}
	if f.Layer == "service" && g.explained.Layer != "" || g.explained.Layer == "raft" {
		f.Layer = g.explained.Layer
	}
	for _, broken := range g.verdict.violations {
		// The runs of groups follow that of the service, and end with it.
		isEarlier := broken.Line <= l.number || h.lab.workload == sharded
		if h.lab.hasLayers() && f.Damage && !g.best.hasFinding("changed-command") && countsInHunt(broken) && among(ofEntries, broken.Property) && isEarlier {
			f.Layer = "raft"
		}
	}
	return f
}

// No service can make up for a Raft that breaks one of these.
const ofEntries = " committed-immutable leader-completeness log-matching state-machine-safety "

var classTexts = map[string]string{
	"network":   "The course's network can produce this run.",
	"schedule":  "The course's network can produce this run, with an order of goroutines that Go allows but the tests seldom meet.",
	"late":      "This run has a request that arrives late. The paper allows that; the course's network never does it.",
	"duplicate": "This run has a request that arrives twice. The paper allows that; the course's network never does it.",
}

var layerTexts = map[string]string{
	"raft":       "Look at your Raft first: it has gone wrong beneath the service. Hunt in its folder.",
	"service":    "Look at your service: up to here, Raft has given it the same commands on every server, in order.",
	"controller": "Look at your controller first.",
	"":           "The run does not show whether the service or the Raft beneath it is at fault. Hunt in the folder of Raft, too.",
}

func (h *hunt) printFinding(f toldFinding, v verdict, again string) {
	kind, _ := kindOf(f.Kind)
	rank, headline := "Violation without a visible effect", kind.title
	if f.Damage {
		rank = "Visible failure"
	} else if f.Kind == "storm" {
		rank = "No progress" // The hunt has ended the run, so it is unknown whether the cluster would recover.
	}
	if headline != "" {
		headline = strings.ToLower(headline[:1]) + headline[1:]
	} else {
		headline = strings.TrimSuffix(f.Text, ".")
	}
	if f.At != "" {
		headline += ", at " + f.At
	}
	fmt.Printf("\nFinding %d. %s: %s.%s\n", f.Number, rank, h.lab.withPaths(headline), again)
	// A replay keeps no finding that explain could show.
	j, isNumbered := h.judge, h.replayed == nil && h.judge.command != ""
	if isNumbered {
		j.env = append(append([]string{}, j.env...), "KVRAFT_TAP_BRIEF=numbered")
	}
	block := j.block(f.Trace, kindInCheck(f.Kind, f.Judge))
	if fmt.Print(block); block == "" {
		h.printStory(f)
	}
	// The trace names the layer only of the hunt's own findings.
	isLayerTold := block != "" && f.Layer != "" && f.Judge == ""
	if h.lab.hasLayers() && f.Kind != "spin" && f.Kind != "endless-output" && !isLayerTold {
		fmt.Println(" ", layerTexts[f.Layer])
	}
	if f.Hits > 0 {
		fmt.Printf("  Seen in %d of %s.", f.Hits, counted(f.Runs, map[bool]string{false: "run", true: "checked run"}[f.Judge != ""]))
	} else {
		fmt.Print("  Seen in a kept run.")
	}
	fmt.Printf(" Trace: %s\n  Replay: %s\n", f.Trace, f.Again)
	if isNumbered {
		fmt.Printf("  For all its steps: %s\n", h.explainCommand(f.Number))
	}
	if f.Damage && f.Cause == "" {
		h.printBrokenRule(v)
	}
}

func (h *hunt) explainCommand(number int) string {
	words := []string{"explain", fmt.Sprint(number)}
	if filepath.Clean(h.out) != "kvraft-hunt" {
		words = append(words, "--out", h.out)
	}
	return "kvraft-lab" + shellWords(words)
}

// printStory tells a finding without kvraft-lab.
func (h *hunt) printStory(f toldFinding) {
	for i, step := range f.Steps {
		fmt.Printf("%4d. %8s  %s\n", i+1, seconds(step.Ms*1000), h.lab.withPaths(step.Text))
	}
	if len(f.Faults) == 0 {
		fmt.Println("  This run has no faults.")
	} else {
		fmt.Println(" ", classTexts[f.Class])
	}
}

// printBrokenRule adds the first rule that the judges see broken on the way to damage, which is nearer to the cause.
func (h *hunt) printBrokenRule(v verdict) {
	for _, f := range v.violations {
		if countsInHunt(f) {
			fmt.Printf("  On the way, a property is violated: %s\n", h.lab.withPaths(strings.TrimSuffix(f.Text+" ("+f.At+")", " ()")))
			return
		}
	}
}

type toldSummary struct {
	Type     string  `json:"type"`
	Verdict  string  `json:"verdict"` // damage, rule, incomplete, clean or none
	Target   string  `json:"target"`
	Findings int     `json:"findings"`
	Bugs     int     `json:"bugs"` // the causes of the findings
	Runs     int     `json:"runs"`
	Judged   int     `json:"judged"`
	Requests int     `json:"requests"`
	Seconds  float64 `json:"seconds"`
	Repeats  bool    `json:"repeats"`
	coverage
	Reached    map[string]int   `json:"reached"`
	GivenUp    map[string]int   `json:"givenUp"`
	Unrepeated []string         `json:"unrepeated"`
	WrongSteps []toldStep       `json:"wrongSteps"`
	TotalRuns  int              `json:"totalRuns"` // with those of earlier hunts of the same code
	Unreached  map[string][]int `json:"unreached,omitempty"`
	// The requests and the fields of messages that kvraft-lab has not understood.
	NotUnderstood []statement `json:"notUnderstood"`
	Deviations    int         `json:"deviations"` // the reports without a finding
}

// A toldStep is a kind of wrong step in the judged runs. It changes no verdict.
type toldStep struct {
	Code   string `json:"code"`
	Text   string `json:"text"`
	At     string `json:"at,omitempty"`
	Hits   int    `json:"hits"`
	Trace  string `json:"trace"`
	Report int    `json:"report,omitempty"` // the number of the first finding with its cause
}

// tellWrongSteps keeps a trace for each kind of wrong step, and adds it to the reports.
func (h *hunt) tellWrongSteps(all *reports) (told []toldStep, err error) {
	told = []toldStep{}
	for _, kind := range h.noted {
		if kind.first.class != wrongStep {
			continue
		}
		trace := filepath.Join(h.out, "wrong-step-"+filepath.Base(kind.first.Code)+".jsonl")
		if h.replayed != nil {
			trace = h.replayed.traceIn(h.out)
		}
		if err := h.judge.writeTrace(trace, kind.run.trace); err != nil {
			return told, err
		}
		kind, seen := kind, fmt.Sprintf("%d of %s. Trace: %s", kind.runs, counted(total(h.counted.judged), "checked run"), trace)
		report := all.add(symptom{name: kind.first.Code + " (deviation)", keys: kind.first.keys, print: func() { h.judge.tellNote(kind, trace, seen) }})
		told = append(told, toldStep{kind.first.Code, kind.first.Text, kind.first.At, kind.runs, trace, report})
	}
	return told, nil
}

func (h *hunt) report(kept *keptFile, isInterrupted bool) (code int, err error) {
	s := toldSummary{"summary", "clean", h.folder, 0, 0, h.runs, total(h.counted.judged), h.requests, float64(h.searched.Milliseconds()) / 1000,
		h.lab.isSteady, h.coverage(), map[string]int{}, h.givenUp, []string{}, nil, total(h.counted.all), h.unreached, []statement{}, 0}
	if h.continues() {
		s.TotalRuns = kept.TotalRuns
	}
	for _, situation := range h.Situations {
		s.Reached[situation] = h.reached[situation]
	}
	tell := func(object interface{}, inWords func()) {
		if h.json == nil {
			inWords()
		} else if err == nil {
			err = json.NewEncoder(h.json).Encode(object)
		}
	}
	var all reports
	for _, g := range h.groups {
		if g.best == nil {
			s.Unrepeated = append(s.Unrepeated, g.Text)
			continue
		}
		f, v := h.describeGroup(g), g.verdict
		h.noteNotUnderstood(v)
		f.Report = all.add(symptom{
			number: f.Number, name: nameOfSymptom(f.Kind, f.Number), keys: g.explained.CauseKeys,
			print: func() { h.printFinding(f, v, kept.stillThere(f.Number)) },
			line:  fmt.Sprintf("finding %d: %s Trace: %s", f.Number, h.lab.withPaths(f.Text), f.Trace),
		})
		g.kept.report = f.Report
		tell(f, func() {})
		if s.Findings++; f.Damage {
			s.Verdict = "damage"
		} else if s.Verdict == "clean" {
			s.Verdict = "rule"
		}
	}
	s.Bugs = len(all)
	for _, each := range h.notUnderstood {
		s.NotUnderstood = append(s.NotUnderstood, each)
	}
	sort.Slice(s.NotUnderstood, func(i, j int) bool { return s.NotUnderstood[i].Text < s.NotUnderstood[j].Text })
	if err == nil {
		s.WrongSteps, err = h.tellWrongSteps(&all)
	}
	s.Deviations = len(all) - s.Bugs
	unseen, unseenBugs := h.unseen(kept)
	if isInterrupted {
		unseen, unseenBugs = nil, nil
	}
	for _, e := range unseen {
		tell(e, func() {})
	}
	if h.json == nil {
		all.print("shows")
		unseenBugs.print("showed")
		if unseenBugs != nil && s.Bugs > 0 {
			var names []string
			for _, each := range all[:s.Bugs] {
				names = append(names, fmt.Sprint("finding ", each.number))
			}
			fmt.Printf("\nWhat still fails: %s.\n", strings.Join(names, ", "))
		}
	}
	switch counts := total(h.counted.all); {
	case s.Findings > 0:
		code = faultFound
	case len(s.Missing) > 0 && !isInterrupted:
		code, s.Verdict = faultFound, "incomplete"
	case isInterrupted || h.undriven != "" || h.hasUntriedPart() || len(s.Unrepeated) > 0 || counts == 0 || counts < h.runs*9/10:
		code, s.Verdict = noVerdict, "none"
	}
	tell(s, func() { h.printSummary(s, isInterrupted) })
	return code, err
}

func (h *hunt) printSummary(s toldSummary, isInterrupted bool) {
	fmt.Println()
	if s.Bugs+s.Deviations > 0 && h.judge.command != "" {
		fmt.Println("`kvraft-lab explain CODE` explains a code in brackets.")
	}
	h.summary.printRemarks(h.options)
	for _, each := range s.NotUnderstood {
		fmt.Println(printable(each.Text))
	}
	var reasons []string
	for why, count := range s.GivenUp {
		reasons = append(reasons, fmt.Sprintf("%s could not be checked: %s.", counted(count, "run"), printable(why)))
	}
	sort.Strings(reasons)
	for _, text := range s.Unrepeated {
		reasons = append(reasons, "Seen, but not repeated in a process of its own, and so no finding: "+h.lab.withPaths(text))
	}
	if s.Verdict == "none" && h.hasUntriedPart() {
		reasons = append(reasons, "Snapshots are required, but no run has asked for one.")
	}
	if s.Runs == 0 && !isInterrupted && !h.Written.isSkeleton() {
		reasons = append(reasons, "No run of the search has ended in its time. Give it more, such as: "+h.command("hunt")+" "+flagName("for")+" 5m")
	}
	if isInterrupted {
		reasons = append(reasons, "The hunt was interrupted.")
	}
	for _, text := range reasons {
		fmt.Println(text)
	}
	for i, part := range s.Unwritten {
		if i == 0 || !h.Written.isSkeleton() {
			fmt.Println(unwrittenTexts[part])
		}
	}
	defer s.coverage.print()
	// A deviation changes no verdict, but it is a bug.
	withoutFailure := fmt.Sprintf("%s in %s; %s caused no failure", counted(s.Deviations, "bug"), counted(s.Runs, "run"),
		map[bool]string{true: "it", false: "they"}[s.Deviations == 1])
	switch {
	case s.Verdict == "incomplete" && s.Deviations > 0:
		fmt.Printf("%s. Required parts are missing: %s.\n", withoutFailure, strings.Join(s.Missing, ", "))
	case s.Verdict == "incomplete":
		fmt.Printf("No finding in %s, but required parts are missing: %s.\n", counted(s.Runs, "run"), strings.Join(s.Missing, ", "))
	case s.Verdict == "none" && s.Deviations > 0:
		fmt.Printf("%s. The hunt has no verdict.\n", withoutFailure)
	case s.Verdict == "none":
		fmt.Printf("No verdict after %s.\n", counted(s.Runs, "run"))
	case s.Verdict == "clean" && h.replayed != nil && s.Deviations > 0:
		fmt.Printf("%s\n%s. Its trace is in %s.\n", h.judge.describe(), withoutFailure, h.replayed.traceIn(h.out))
	case s.Verdict == "clean" && h.replayed != nil:
		fmt.Printf("%s\nThe run no longer shows a finding, but any edit can change a run. Its trace is in %s.\nFor evidence of a fix, hunt: %s\n",
			h.judge.describe(), h.replayed.traceIn(h.out), h.command("hunt"))
	case s.Verdict == "clean":
		if s.Deviations > 0 {
			fmt.Printf("%s in them. Each deviation above breaks a rule of the Raft paper. The runs in which\n", withoutFailure)
		} else {
			fmt.Printf("No finding in %s with %s. That is no proof. The runs in which\n", counted(s.Runs, "run"), counted(s.Requests, "request"))
		}
		for _, situation := range h.Situations {
			count := fmt.Sprint(s.Reached[situation])
			if count == "0" {
				count = map[bool]string{false: "never", true: "unknown"}[h.unobserved[situation]]
			}
			fmt.Printf("  %-42s %7s\n", situation+":", count)
		}
		if s.TotalRuns > s.Runs {
			fmt.Printf("With the earlier hunts, this code has had %d runs.\n", s.TotalRuns)
		}
		h.printUnreached()
		if h.counted.all[harsh] == 0 && len(h.Allowed[harsh]) > len(h.Allowed[gentle]) {
			fmt.Printf("The first %d runs have only the faults of the course's network, and this hunt had no others.\n", h.NetworkFirst)
		}
		if s.Judged > 0 {
			fmt.Printf("%d of the runs were traced. %s\n", s.Judged, h.judge.describe())
		}
	default:
		found, apart := counted(s.Bugs+s.Deviations, "bug"), ""
		if s.Deviations > 0 {
			apart = " That includes " + counted(s.Deviations, "deviation") + " without a failure."
		}
		if s.Findings > 1 && h.judge.command == "" {
			found = counted(s.Findings, "symptom") + " of one or more bugs"
		} else if s.Findings > s.Bugs {
			found += " with " + counted(s.Findings+s.Deviations, "symptom")
		}
		fmt.Printf("%s in %s.%s Drop a trace on the page of KVRaft Lab to see its run.\n", found, counted(s.Runs, "run"), apart)
		if h.replayed == nil {
			fmt.Println("After a fix, hunt again: the findings are played first.")
		}
		if h.judge.command == "" {
			fmt.Println(withCommand)
		}
	}
}
