package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// A judge checks traces.
type judge struct {
	command string   // the path of kvraft-lab, or "" for the rules of rules.go
	skipped []string // the ids of the judges whose violations do not count
}

// A verdict is what a judge says of a trace.
type verdict struct {
	violations, notes []finding
	untold            bool // whether a trace with messages could not be judged
}

func findJudge(o *options) (judge, error) {
	j := judge{skipped: o.skipped}
	if command, err := exec.LookPath("kvraft-lab"); err == nil {
		j.command = command
	}
	for _, id := range j.skipped {
		if j.command == "" && id != oneVote && id != electionSafety && id != stateMachineSafety {
			return j, fmt.Errorf("-skip-judge: found %q; without kvraft-lab on the PATH, expected %s, %s or %s", id, oneVote, electionSafety, stateMachineSafety)
		}
	}
	if j.command == "" || j.skipped == nil {
		return j, nil
	}
	// A wrong id is told before any test runs.
	empty := filepath.Join(o.scratch, "empty.jsonl")
	err := os.WriteFile(empty, []byte(`{"e":"run","version":1}`+"\n"), 0600)
	if err == nil {
		_, err = j.ask(empty)
	}
	return j, err
}

func (j judge) describe() string {
	text := "Judged by kvraft-lab check."
	if j.command == "" {
		text = "kvraft-lab is not on the PATH, so only three rules are checked:\none leader in a term, one vote in a term, one command at an index."
	}
	if j.skipped != nil {
		text += " Skipped: " + strings.Join(j.skipped, ", ") + "."
	}
	return text
}

// ask returns the output of kvraft-lab check, if that is a verdict.
func (j judge) ask(args ...string) ([]byte, error) {
	for _, id := range j.skipped {
		args = append(args, "--skip-judge", id)
	}
	cmd := exec.Command(j.command, append([]string{"check"}, args...)...)
	output, err := cmd.CombinedOutput()
	if code := cmd.ProcessState.ExitCode(); code < 0 || code > 2 {
		return nil, fmt.Errorf("kvraft-lab check has given no verdict (%v): %s", err, output)
	}
	return output, nil
}

func (j judge) check(trace string) (v verdict, err error) {
	if j.command == "" {
		return j.checkAlone(trace)
	}
	var told struct {
		Verdict string
		Runs    []struct{ Violations, Notes []finding }
	}
	output, err := j.ask("--json", trace)
	if err == nil {
		err = json.Unmarshal(output, &told)
	}
	for _, run := range told.Runs {
		v.violations, v.notes = append(v.violations, run.Violations...), append(v.notes, run.Notes...)
	}
	if told.Verdict != "clean" && v.violations == nil {
		text, _ := os.ReadFile(trace)
		v.untold = hasMessages(text)
	}
	return v, err
}

func (j judge) checkAlone(trace string) (v verdict, err error) {
	lines, err := os.Open(trace)
	if err != nil {
		return v, err
	}
	defer lines.Close()
	findings, err := checkRules(lines)
	for _, f := range findings {
		if f.Property == "" {
			v.notes = append(v.notes, f)
		} else if !among(" "+strings.Join(j.skipped, " ")+" ", f.Property) {
			v.violations = append(v.violations, f)
		}
	}
	return v, err
}

// report returns the verdict on a trace in words.
func (j judge) report(trace string, v verdict) (text string, err error) {
	if j.command != "" {
		output, err := j.ask(trace)
		if text = string(output); err != nil {
			return "", err
		}
	} else {
		for _, f := range v.violations {
			text += fmt.Sprintf("%s, line %d, %s: %s\n", f.test, f.Line, f.Property, printable(f.Text))
		}
		for _, f := range v.notes {
			text += fmt.Sprintf("%s, line %d, note: %s\n", f.test, f.Line, printable(f.Text))
		}
	}
	if v.violations != nil {
		text += "To go past this judge, add: -skip-judge " + v.violations[0].Property + "\n"
	}
	return text, nil
}

// hasMessages is false for a test without a cluster, of which nothing can be told.
func hasMessages(trace []byte) bool { return bytes.Contains(trace, []byte(`"e":"answer"`)) }
