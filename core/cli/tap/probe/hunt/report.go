//go:build go1.25

package hunt

// The lines that the hunt adds to a trace: its steps, its findings, and what a run has reached.

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"kvraft-tap/probe"
)

type report struct {
	seen       traits
	reached    []situation
	broken     map[string]bool
	damage     *finding
	givenUp    string
	undriven   string // what the hunt cannot call or understand in this lab
	activity   activity
	knowsTerms bool     // whether a request of Raft has had the field Term
	suspicion  *finding // the first wrong thing that a Raft has done beneath its service
}

// A step is a decision, or another thing that the story of a run tells.
type step struct {
	E          string `json:"e"`
	N          *int   `json:"n,omitempty"`
	What       string `json:"what,omitempty"`
	Step       string `json:"step,omitempty"`
	Ends       *int   `json:"ends,omitempty"`
	S          *int   `json:"s,omitempty"`
	To         *int   `json:"to,omitempty"`
	Side       []int  `json:"side,omitempty"`
	RPC        string `json:"rpc,omitempty"`
	Reply      bool   `json:"reply,omitempty"`
	Term       int    `json:"term,omitempty"`
	Client     int    `json:"client,omitempty"`
	Controller int    `json:"controller,omitempty"`
	Group      *int   `json:"group,omitempty"`
	Does       string `json:"does,omitempty"`    // of a controller: start, join, leave or repeat
	Command    any    `json:"command,omitempty"` // the number of a command, or a call
	Name       string `json:"name,omitempty"`    // of a command, as the other lines have it
	Count      int    `json:"count,omitempty"`
	Bytes      int    `json:"bytes,omitempty"`
	Index      int    `json:"index,omitempty"`
	Ms         int    `json:"ms,omitempty"`
	At         string `json:"at,omitempty"`
	probe.Statement
}

// A finding is damage that a service or a client sees, which ends the run, or a broken rule, which does not.
type finding struct {
	E      string `json:"e"`
	Kind   string `json:"finding"`
	Damage bool   `json:"damage"`
	At     string `json:"at,omitempty"`
	Layer  string `json:"layer,omitempty"` // under Clerks: "service", "controller", "raft", or "" if the run does not tell
	Shard  *int   `json:"shard,omitempty"` // that it is about, unless a call tells that
	Path   int    `json:"path,omitempty"`  // the lines that have led to it in a client
	probe.Statement
}

func found(kind string, says sentence, facts ...any) *finding {
	return &finding{E: "say", Kind: kind, Statement: probe.Sentence(says).With(facts...)}
}

func write(object any) {
	text, _ := json.Marshal(object)
	probe.WriteObject(text)
}

func (w *world) isTraced() bool { return w.Detail == probe.Everything }

// tell writes a step. The decision is nil for one that cannot be switched off.
func (w *world) tell(d *decision, s step, format string, a ...any) {
	if w.Detail < probe.Steps || w.isOver {
		return
	}
	if s.E, s.Text = "say", fmt.Sprintf(format, a...); d != nil {
		s.E, s.N, s.What = "decision", &d.number, described[d.kind].Name
	}
	write(s)
}

// tellEnd writes that the effect of a decision is over.
func (w *world) tellEnd(d *decision) {
	if w.live != nil {
		return
	}
	w.tell(nil, step{Ends: &d.number}, "The effect of decision %d is over.", d.number)
}

// breaks writes a broken rule at once, because a panic may follow.
func (w *world) breaks(f *finding) {
	if w.isOver || w.broken[f.Kind+f.At] {
		return
	}
	if w.broken == nil {
		w.broken = map[string]bool{}
	}
	if w.broken[f.Kind+f.At] = true; lab.hasLayers() && f.Kind == "two-leaders" {
		f.Layer = "raft"
		defer w.suspect(f)
	}
	write(f)
}

// harm ends the run with damage. Without a finding it ends without a result.
func (w *world) harm(f *finding) {
	if f == nil {
		w.giveUp("a goroutine has waited for a lock for long, but not for ever")
	}
	if w.isOver {
		return
	}
	f.Damage, w.damage = true, f
	write(f)
	w.end()
}

// giveUp ends a run of which nothing can be told.
func (w *world) giveUp(why string) {
	if !w.isOver {
		w.givenUp = why
		w.end()
	}
}

// A situation is something that a run can reach. A hunt without a finding is worth as much as it has reached.
// Its JSON is its text, and kinds.go has them all.
type situation struct{ code, text string }

func (s situation) MarshalText() ([]byte, error) { return []byte(s.text), nil }

func codesOf(situations []situation) (codes []string) {
	for _, s := range situations {
		codes = append(codes, s.code)
	}
	return codes
}

func (w *world) reach(s situation) {
	if !w.has(s) {
		w.reached = append(w.reached, s)
	}
}

func (w *world) has(s situation) bool { return slices.Contains(w.reached, s) }

// A survey tells the tap what the lab has, and the lists that only this package knows.
type survey struct {
	Written      traits
	NetworkFirst int
	FiveServers  int // the number of that decision
	Kinds        []description
	Situations   []situation
	Allowed      [2][]string // the faults of the first runs, and all that were asked for
	CanSnapshot  bool        // whether this edition has a way to ask for snapshots
}

type result struct {
	E            string      `json:"e"`
	Text         string      `json:"text"`
	Requests     int         `json:"requests"`
	Reached      []situation `json:"reached"`
	Missed       []situation `json:"missed,omitempty"`
	Unobserved   []situation `json:"unobserved,omitempty"`
	ReachedCodes []string    `json:"reachedCodes,omitempty"`
	MissedCodes  []string    `json:"missedCodes,omitempty"`
	GivenUp      string      `json:"givenUp,omitempty"`
	Undriven     string      `json:"undriven,omitempty"`
	Parts        *activity   `json:"parts,omitempty"`
	Survey       *survey     `json:"survey,omitempty"`
	hostedParts
}

// The number of points that had run at the last report of this process.
var reported = -1

// writeUnreached writes a line for the tap, which takes it out of the trace.
func writeUnreached() {
	if now := probe.PointsReached(); now != reported {
		reported = now
		write(map[string]any{"unreached": probe.Unreached()})
	}
}

func (w *world) survey() *survey {
	asked, _ := parseFaults(w.Faults)
	asked &^= lab.lacks
	return &survey{w.seen, networkFirst, numberOf(fiveServers, 0), described[:], lab.situations, [2][]string{asked.inRun(0).names(), asked.names()},
		lab.HasSnapshots || lab.hasClerks}
}

func (w *world) writeResult() {
	w.concludeParts()
	if w.damage == nil {
		w.givenUp = cmp.Or(w.givenUp, w.undriven)
	}
	r := result{E: "say", Text: "The run ends.", Requests: w.requests, Reached: append([]situation{}, w.reached...), GivenUp: w.givenUp, Undriven: w.undriven}
	if !w.isHosted && w.live == nil {
		r.Parts = &w.activity
		writeUnreached()
	} else if w.live == nil && !w.isSurvey() {
		r.hostedParts = w.partsForHost()
	}
	// Only the field Term of a request shows in which term it was sent.
	if w.activity.Elections && !w.knowsTerms {
		r.Unobserved = []situation{responseOfOldTerm}
	}
	if w.isTraced() {
		r.Missed = slices.DeleteFunc(slices.Clone(lab.situations), func(s situation) bool { return w.has(s) || slices.Contains(r.Unobserved, s) })
		r.ReachedCodes, r.MissedCodes = codesOf(r.Reached), codesOf(r.Missed)
	}
	if w.givenUp != "" {
		r.Text = "The run is given up: " + w.givenUp + "."
	}
	if w.isSurvey() {
		r.Survey = w.survey()
	}
	switch write(r); {
	case w.damage != nil:
		probe.EndHunt(w.damage.Statement)
	case w.givenUp != "":
		probe.EndQuietly()
	default:
		probe.EndHunt(probe.Statement{})
	}
}
