package main

// -replay plays the run of a trace again, on the present code.

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"
)

// A label is what the tap adds to the first line of a run, as the field `tap`. Older traces have none.
type label struct {
	Lab       string   `json:"lab"` // the last name in the path of its folder
	IsService bool     `json:"service"`
	Run       *keptRun `json:"run,omitempty"` // of a hunt
}

func (r *runner) labelled(trace []byte, run *keptRun) []byte {
	first, rest, isWhole := bytes.Cut(trace, []byte("}\n"))
	if !isWhole {
		return trace
	}
	text, _ := json.Marshal(label{filepath.Base(r.lab.folder), r.lab.workload != raftAlone, run})
	return bytes.Join([][]byte{first, []byte(`,"tap":`), text, []byte("}\n"), rest}, nil)
}

func (h *hunt) traceToKeep(p played) []byte {
	run := h.keptRunOf(p.order)
	return h.labelled(p.trace, &run)
}

// A recording is one run in a trace.
type recording struct {
	label
	file, test          string
	line                int     // its first
	seed                *uint64 // nil in real time
	decisions           []huntLine
	hasEnded, hasFailed bool
}

func readRecordings(file string) (runs []*recording, err error) {
	text, err := readText(file)
	if err != nil {
		return nil, err
	}
	run := &recording{}
	for i, line := range bytes.Split(text, []byte("\n")) {
		var l struct {
			E, Test, Wasm, Layer string
			Version, Client      int
			Seed                 *uint64
			N, Group             *int
			OK                   *bool
			Nodes, Live          bool
			Tap                  label
		}
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		if json.Unmarshal(line, &l) != nil || l.E == "decision" && (l.N == nil || *l.N < 0) {
			return nil, fmt.Errorf("%s: line %d is not a line of a trace; expected JSON Lines in UTF-8, as the tap writes them", file, i+1)
		}
		switch {
		case l.Wasm != "" || l.Nodes || l.Live:
			return nil, fmt.Errorf("%s is a trace of a .wasm build, of nodes or of a live run; the tap replays only its own", file)
		case l.E == "run" && (l.Version != 1 || l.Test == ""):
			return nil, fmt.Errorf("%s: line %d does not begin a run of the tap; expected version 1 and a test", file, i+1)
		case l.E == "run" && l.Group != nil:
			run = &recording{} // It is played with the run of its service, which comes before it.
		case l.E == "run":
			run = &recording{label: l.Tap, file: file, test: l.Test, line: i + 1, seed: l.Seed}
			runs = append(runs, run)
		case l.E == "decision":
			run.decisions = append(run.decisions, huntLine{N: l.N})
		case l.E == "test":
			run.hasEnded, run.hasFailed = true, l.OK != nil && !*l.OK
		}
		run.IsService = run.IsService || l.Client > 0 || l.Layer != ""
	}
	if runs == nil {
		return nil, fmt.Errorf("%s has no run; expected a trace that the tap has written, such as raft.jsonl", file)
	}
	return runs, nil
}

// chooseRecording returns the first run that has failed, else that of the first violation, else the first.
func (o *options) chooseRecording(runs []*recording) (*recording, error) {
	for _, run := range runs {
		if run.hasFailed || len(runs) == 1 {
			return run, nil
		}
	}
	j, err := findJudge(o)
	if err != nil {
		return nil, err
	}
	chosen := runs[0]
	v, err := j.check(chosen.file)
	for _, run := range runs {
		if len(v.violations) > 0 && run.line <= v.violations[0].Line {
			chosen = run
		}
	}
	return chosen, err
}

// prepareReplay sets the options with which the run was made.
func (o *options) prepareReplay() error {
	runs, err := readRecordings(o.replayed.file)
	if err == nil {
		o.replayed, err = o.chooseRecording(runs)
	}
	if err != nil {
		return err
	}
	run := o.replayed
	o.hunt, o.virtual = run.test == "Hunt", run.seed != nil
	if o.hunt && run.Run == nil && (run.seed == nil || !run.hasEnded) {
		return fmt.Errorf("%s lacks the seed or the end of its run, so the run cannot be repeated", run.file)
	} else if o.hunt {
		return nil
	}
	if o.virtual {
		o.seed = int(*run.seed)
	}
	o.run, o.out = regexp.MustCompile("^"+regexp.QuoteMeta(run.test)+"$"), run.traceIn(o.out)
	return nil
}

// traceIn returns the file for the new trace, which is never the replayed one.
func (run *recording) traceIn(folder string) string {
	name := filepath.Join(folder, "replay.jsonl")
	old, _ := os.Stat(run.file)
	if other, err := os.Stat(name); err == nil && os.SameFile(old, other) {
		return filepath.Join(folder, "replay-2.jsonl")
	}
	return name
}

func (h *hunt) replay() (int, error) {
	run := h.replayed
	if isService := h.lab.workload != raftAlone; run.IsService && !isService {
		return noVerdict, errors.New(run.file + " is a run of the key/value service; replay it in that folder")
	} else if !run.IsService && isService {
		return noVerdict, errors.New(run.file + " is a run of Raft alone; replay it in that folder")
	}
	if err := h.takeSurvey(); err != nil {
		return noVerdict, err
	}
	var o order
	if run.Run != nil {
		o = h.orderOf(*run.Run)
	} else {
		o = h.only(*run.seed, run.decisions)
	}
	fmt.Printf("Replaying seed %d of %s.\n", o.Seed, run.file)
	w := h.newWorker(0, h.searchDeadline())
	defer w.stop()
	p := w.judged(o)
	h.count(p)
	h.searched = time.Since(h.began)
	faults := h.faultsOf(p.lines)
	h.Allowed = [2][]string{faults, faults}
	for _, g := range h.groups {
		g.best = h.shows(p, g.huntLine)
	}
	h.sortGroups()
	h.explainAll()
	kept := &keptFile{}
	kept.match(h.groups)
	if err := h.judge.writeTrace(run.traceIn(h.out), h.traceToKeep(p)); err != nil {
		return noVerdict, err
	}
	return h.report(kept, h.ctx.Err() != nil)
}
