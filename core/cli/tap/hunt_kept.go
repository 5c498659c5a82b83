package main

// "Is it fixed?" The findings of a hunt are kept in its folder. The next hunt plays them first.

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"time"
)

const keptName = "findings.json"

type keptFile struct {
	Version  int            `json:"version"`
	Findings []*keptFinding `json:"findings"`
	series
}

type keptFinding struct {
	Number int      `json:"number"`
	Kind   string   `json:"kind"`
	At     string   `json:"at,omitempty"`
	Judge  string   `json:"judge,omitempty"`
	Text   string   `json:"text"`
	Faults []string `json:"faults"` // of the shrunk run
	// The shrunk run, then some that were not shrunk.
	Runs []keptRun `json:"runs"`
	// How often it showed in the last search that found it, and what that search was allowed to do. Only the runs of one
	// mix count: those with the course's faults, if it showed in any of them.
	Mix      int    `json:"mix"`
	Hits     int    `json:"hits"`
	Searched int    `json:"searched"`
	Setting  string `json:"setting"`
	Code     string `json:"code,omitempty"` // of the series in which it was counted
	// The runs of that mix without it, on the present code of the series.
	Unseen    int       `json:"unseen,omitempty"`
	CauseKeys causeKeys `json:"causeKeys,omitempty"`
	// Up to 0.1.5, a key could be a guessed line, and no finding had this field.
	CauseKnown bool `json:"causeKnown,omitempty"`

	isPlayed         bool       // whether its first run, the kept run, had a result in this hunt
	replayed, others []huntLine // what that run shows now, and what the other runs show
	isFound, isNew   bool       // in this hunt
	report           int        // the number of the first finding with its cause
}

type keptRun struct {
	Seed   uint64 `json:"seed"`
	Number int    `json:"number"`
	Faults string `json:"faults,omitempty"`
	Off    string `json:"off,omitempty"`
	// The kinds of decisions beyond firstKinds that existed when it was found. The run is played without newer ones.
	LaterKinds int `json:"laterKinds,omitempty"`
}

// As in probe/hunt/faults.go.
const firstKinds = 16

func (h *hunt) keptRunOf(o order) keptRun {
	if o.Kinds == 0 {
		o.Kinds = len(h.Kinds)
	}
	return keptRun{o.Seed, o.Number, o.Faults, o.Off, o.Kinds - firstKinds}
}

func readKept(folder string) (*keptFile, error) {
	name, kept := filepath.Join(folder, keptName), &keptFile{Version: 1, Findings: []*keptFinding{}}
	if info, err := os.Stat(folder); err == nil && !info.IsDir() {
		return nil, fmt.Errorf("%s is a file; the hunt needs a folder for its findings, which %s names", folder, flagName("o"))
	}
	text, err := readText(name)
	if os.IsNotExist(err) {
		return kept, nil
	}
	if err == nil {
		kept.Version = 0
		if err = json.Unmarshal(text, kept); err != nil {
			err = fmt.Errorf("%v; expected JSON in UTF-8", err)
		}
	}
	if err == nil && kept.Version != 1 {
		err = fmt.Errorf("found version %d; expected 1", kept.Version)
	}
	for i := 0; err == nil && i < len(kept.Findings); i++ {
		if f := kept.Findings[i]; f == nil || f.Kind == "" || f.Runs == nil || f.Number < 1 || f.Mix != gentle && f.Mix != harsh {
			err = fmt.Errorf("finding %d lacks its number, kind, mix or runs", i+1)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %v. Delete the file to forget its findings, or give %s another folder", name, err, flagName("o"))
	}
	return kept, nil
}

func (h *hunt) orderOf(run keptRun) order {
	return order{Seed: run.Seed, Number: run.Number, Faults: run.Faults, Off: run.Off, Kinds: firstKinds + run.LaterKinds, Written: &h.Written, Detail: findingsOnly}
}

// playKept plays the first run of each finding, then the second, and so on, because the time may not suffice for all.
// It begins no run after half of the time that is left, so that the search has the other half.
func (h *hunt) playKept(kept *keptFile) {
	w := h.newWorker(0, h.searchDeadline())
	defer w.stop()
	longest, until := 0, time.Now().Add((h.duration-time.Since(h.began))/2)
	for _, f := range kept.Findings {
		if len(f.Runs) > longest {
			longest = len(f.Runs)
		}
	}
	for i := 0; i < longest; i++ {
		for _, f := range kept.Findings {
			if i < len(f.Runs) && h.ctx.Err() == nil && time.Now().Before(until) {
				w.playKeptRun(f, i)
			}
		}
	}
}

func (w *worker) playKeptRun(f *keptFinding, run int) {
	o, play := w.orderOf(f.Runs[run]), w.play
	if f.Judge != "" {
		play = w.judged
	}
	p := play(o)
	if p.isDropped {
		return
	}
	var found []huntLine
	// Another finding in the same run is news, too. After an edit, the same one may be at another line.
	for _, l := range p.lines {
		if l.Finding != "" && (l.Judge == "" || l.Finding == f.Kind) {
			w.addTo(l, o)
			found = append(found, l)
		}
	}
	if run == 0 {
		f.replayed, f.isPlayed = found, found != nil || p.result.GivenUp == ""
	} else {
		f.others = append(f.others, found...)
	}
}

func hasFindingAt(lines []huntLine, kind, at string) bool {
	for _, l := range lines {
		if l.Finding == kind && l.At == at {
			return true
		}
	}
	return false
}

var anyDigit = regexp.MustCompile(`\d`)

func (f *keptFinding) cause() causeKeys {
	if !f.CauseKnown {
		return nil
	}
	return f.CauseKeys
}

// showsAt returns whether any of its runs has its kind at a place. A shrunk run is the first that half a fix cures.
func (f *keptFinding) showsAt(at string) bool {
	return hasFindingAt(f.replayed, f.Kind, at) || hasFindingAt(f.others, f.Kind, at)
}

// isContinuedBy returns whether one of its runs shows that finding, or both have one known cause. The place alone counts only
// if the kept run has no result. A panic at another line needs the same message.
func (f *keptFinding) isContinuedBy(g *group) bool {
	if f.Kind != g.Finding || f.Kind == "panic" && f.At != g.At && anyDigit.ReplaceAllString(f.Text, "") != anyDigit.ReplaceAllString(g.Text, "") {
		return false
	}
	return f.showsAt(g.At) || f.cause().meet(g.explained.CauseKeys) || !f.isPlayed && f.At == g.At
}

// keptRun says what the kept run does now, for an entry that no group continues.
func (f *keptFinding) keptRun() (name, text string) {
	switch {
	case !f.isPlayed:
		return "unknown", "Its kept run has not come to an end, so it is unknown whether it is fixed."
	case f.replayed == nil:
		return "passes", "Its kept run passes now."
	case hasFindingAt(f.replayed, f.Kind, f.At):
		return "fails", "Its kept run still fails in the same way."
	}
	return "fails-otherwise", "Its kept run now fails in another way, which may hide it."
}

// setting tells apart the searches whose counts cannot be compared.
func (h *hunt) setting(judge string) string {
	text := fmt.Sprintf("faults %q, commands %v", h.faults, h.Written.Commands)
	if judge != "" {
		text += fmt.Sprintf(", kvraft-lab %v, skipped %v", h.judge.command != "", h.skipped)
	}
	return text
}

// keep gives each finding its number, and writes the traces and the list.
func (h *hunt) keep(kept *keptFile) error {
	traces, code := map[string][]byte{}, h.extend(kept)
	kept.match(h.groups)
	for _, g := range h.groups {
		if g.best == nil {
			continue
		}
		f, l := g.kept, g.best.finding
		f.Kind, f.At, f.Judge, f.Text, f.Runs = l.Finding, l.At, l.Judge, l.Text, nil
		f.Faults, f.CauseKeys, f.Unseen = h.faultsOf(g.best.decisions), g.explained.CauseKeys, 0
		f.CauseKnown = len(f.CauseKeys) > 0
		for _, o := range append([]order{g.best.order}, g.examples...) {
			if f.Runs == nil || o.Number >= 0 {
				f.Runs = append(f.Runs, h.keptRunOf(o))
			}
		}
		if code != "" && f.Code == code {
			f.Hits, f.Searched = f.Hits+g.hits[f.Mix], f.Searched+h.counted.seenBy(l.Judge)[f.Mix]
		} else if total(g.hits) > 0 {
			f.Code = code
			if f.Mix = gentle; g.hits[gentle] == 0 {
				f.Mix = harsh
			}
			f.Hits, f.Searched, f.Setting = g.hits[f.Mix], h.counted.seenBy(l.Judge)[f.Mix], h.setting(l.Judge)
		}
		traces[h.traceOf(f)] = g.trace
	}
	list, _ := json.MarshalIndent(kept, "", "  ")
	if len(traces) == 0 {
		if code != "" {
			replaceFile(filepath.Join(h.out, keptName), append(list, '\n'), 0644) // A clean hunt has its verdict in a read-only folder, too.
		}
		return nil
	}
	var err error
	for name, trace := range traces {
		if err == nil {
			err = h.judge.writeTrace(name, trace)
		}
	}
	if err == nil {
		err = replaceFile(filepath.Join(h.out, keptName), append(list, '\n'), 0644)
	}
	return err
}

// match gives each group an entry of its own: one that it continues at the same place, else one whose line has moved, else a new one.
func (kept *keptFile) match(groups []*group) {
	highest := 0
	for _, moved := range []bool{false, true} {
		for _, f := range kept.Findings {
			for _, g := range groups {
				if g.best != nil && g.kept == nil && !f.isFound && (moved || f.At == g.At) && f.isContinuedBy(g) {
					g.kept, f.isFound = f, true
				}
			}
			if f.Number > highest {
				highest = f.Number
			}
		}
	}
	for _, g := range groups {
		if g.best != nil && g.kept == nil {
			highest++
			g.kept = &keptFinding{Number: highest, isFound: true, isNew: true}
			kept.Findings = append(kept.Findings, g.kept)
		}
	}
}

func (h *hunt) traceOf(f *keptFinding) string {
	if h.replayed != nil {
		return h.replayed.traceIn(h.out)
	}
	return filepath.Join(h.out, fmt.Sprintf("%d-%s.jsonl", f.Number, filepath.Base(f.Kind)))
}

// replaceFile leaves the old file or the new one, whenever it is stopped.
func replaceFile(name string, text []byte, mode os.FileMode) error {
	if err := os.MkdirAll(filepath.Dir(name), 0755); err != nil {
		return err
	}
	draft := fmt.Sprint(name, ".", os.Getpid())
	if err := os.WriteFile(draft, text, mode); err != nil {
		return err
	}
	return os.Rename(draft, name)
}

// An evidence is how much it means that a kept finding has not shown.
type evidence struct {
	Type     string  `json:"type"`
	Number   int     `json:"number"`
	Kind     string  `json:"kind"`
	Strength string  `json:"evidence"` // none, weak, fair or strong
	Chance   float64 `json:"chance"`   // of this result if the finding were as frequent as before
	Text     string  `json:"text"`
	Report   int     `json:"report"`      // the number of the first finding with its cause
	OfBug    string  `json:"bugEvidence"` // the strength for all findings with that cause
	KeptRun  string  `json:"keptRun"`
	IsThere  bool    `json:"stillThere"` // whether any of its runs fails as before

	hasCauseLeft bool // whether a deviation of this hunt has its cause
}

// print reports the bug whose first symptom is f.
func (e evidence) print(f *keptFinding, l *lab) {
	result := "was not seen"
	switch isFair := e.Strength == "fair" || e.Strength == "strong"; {
	case e.IsThere:
		result = "is still there"
	case e.hasCauseLeft:
	case e.KeptRun == "passes" && isFair:
		result = "is gone"
	case e.KeptRun == "passes" || isFair:
		result = "may be fixed"
	}
	if e.Number != f.Number {
		e.Text = fmt.Sprintf("By its symptom %s: %s", nameOfSymptom(e.Kind, e.Number), e.Text)
	}
	fmt.Printf("\nFinding %d %s: %s\n  %s\n", f.Number, result, l.withPaths(f.Text), printable(e.Text))
}

// unseen returns the evidence for each kept finding that has not shown, and a report for each bug of which no symptom has.
// The symptom with the strongest evidence decides for its bug.
func (h *hunt) unseen(kept *keptFile) (all []evidence, bugs reports) {
	deciding := map[int]evidence{}
	for _, f := range kept.Findings {
		if f.isFound {
			continue
		}
		f, e := f, h.evidenceFor(f)
		s := symptom{number: f.Number, name: nameOfSymptom(f.Kind, f.Number), keys: f.cause(), print: func() { deciding[f.Number].print(f, h.lab) }}
		if e.IsThere {
			s.keys = nil
		}
		if g := h.groupLike(f, false); e.IsThere && g != nil && g.kept != nil {
			e.Report = g.kept.report
		} else {
			e.Report = bugs.add(s)
		}
		if best, exists := deciding[e.Report]; !exists || e.Chance < best.Chance {
			deciding[e.Report] = e
		}
		if g := h.groupWithCause(f.cause()); g != nil {
			e.Report = g.kept.report
		}
		all = append(all, e)
	}
	for i := range all {
		if best, exists := deciding[all[i].Report]; exists {
			all[i].OfBug = best.Strength
		}
	}
	return all, bugs
}

// groupLike returns a group with the kind and the place of f, or nil. If the line may have moved, a new group needs only the kind.
func (h *hunt) groupLike(f *keptFinding, mayHaveMoved bool) *group {
	for _, g := range h.groups {
		if g.Finding == f.Kind && (g.At == f.At || mayHaveMoved && (g.kept == nil || g.kept.isNew)) {
			return g
		}
	}
	return nil
}

// stillThere returns the sentence for a report with a finding of an earlier hunt, or "".
func (kept *keptFile) stillThere(report int) (text string) {
	for _, f := range kept.Findings {
		if f.Number == report && !f.isNew {
			return " It is still there."
		} else if f.report == report && !f.isNew && text == "" {
			text = fmt.Sprintf(" Finding %d is still there, probably with this cause.", f.Number)
		}
	}
	return text
}

func (h *hunt) evidenceFor(f *keptFinding) evidence {
	e, now := evidence{Type: "gone", Number: f.Number, Kind: f.Kind, Strength: "none", OfBug: "none", Chance: 1}, h.counted.seenBy(f.Judge)[f.Mix]
	if h.continues() && f.Unseen > now {
		now = f.Unseen
	}
	e.KeptRun, e.Text = f.keptRun()
	if e.IsThere = f.showsAt(f.At); e.IsThere && e.KeptRun != "fails" {
		e.Text = "One of the runs that were kept with it still fails in the same way."
	}
	if e.IsThere || e.KeptRun == "unknown" {
		return e
	}
	if e.hasCauseLeft = h.hasDeviationWith(f.cause()); e.hasCauseLeft {
		e.Text += " But its cause still shows: this hunt reports it as a deviation."
		return e
	}
	if h.groupLike(f, true) != nil {
		e.Text += " Another finding has the same symptom: that is another bug, or your edit has only changed this run."
		return e
	}
	if f.Hits < 1 || f.Searched < f.Hits || f.Setting != h.setting(f.Judge) {
		e.Text += " Any edit can change a run. For evidence, hunt with the same faults and checkers as before."
		return e
	}
	lacksFault := now == 0
	for _, fault := range f.Faults {
		lacksFault = lacksFault || contains(h.unwritten(), partOfFault[fault])
	}
	if lacksFault {
		e.Text += " That is no evidence, because no run of this search had the faults that it needs."
		return e
	}
	// If nothing had changed, each hit would be as likely in any run of the two searches.
	e.Chance = math.Pow(float64(f.Searched)/float64(f.Searched+now), float64(f.Hits))
	e.Text += fmt.Sprintf(" Of the runs %s, it showed in %d of %d before, and in none of %d now. ",
		[]string{"with the course's faults", "with all faults"}[f.Mix], f.Hits, f.Searched, now)
	odds := fmt.Sprintf("1 of %.0f hunts", 1/e.Chance)
	if e.Chance < 1e-6 {
		odds = "fewer than 1 of a million hunts"
	}
	switch {
	case e.Chance < .001:
		e.Strength, e.Text = "strong", e.Text+"That is strong evidence of a fix: luck would do it in "+odds+"."
	case e.Chance < .05:
		e.Strength, e.Text = "fair", e.Text+"That is fair evidence of a fix: luck would do it in "+odds+"."
	default:
		needed := math.Floor(float64(f.Searched)*(math.Pow(.05, -1/float64(f.Hits))-1)) + 1
		e.Strength, e.Text = "weak", e.Text+fmt.Sprintf("That is weak evidence: it may be luck. Fair evidence needs %.0f such runs.", needed)
	}
	return e
}
