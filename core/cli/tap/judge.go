package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// A judge checks traces.
type judge struct {
	ctx     context.Context // ends a check
	command string          // the path of kvraft-lab, or "" for the rules of rules.go
	skipped []string        // the ids of the judges whose violations do not count
	env     []string        // what kvraft-lab cannot know: the colours, the folder of the source, and how the tap is started
}

// A verdict is what a judge says of a trace.
type verdict struct {
	violations, notes []finding // The notes include the wrong steps.
	explained         []explanation
	notUnderstood     []statement // requests, and fields of messages
	untold            bool        // whether a trace with messages could not be judged
}

// An explanation is the part of one in kvraft-lab check --json that the tap uses.
type explanation struct {
	Class, Kind, Headline, Cause, Rule, Layer string
	Line                                      int
	Places                                    []toldPlace
	CauseKeys                                 causeKeys
	LineUnknown                               bool
}

type toldPlace struct {
	At       string `json:"at"`
	Function string `json:"function,omitempty"`
	Why      string `json:"why"`
}

const wrongStep = "wrong-step"

func findJudge(o *options) (judge, error) {
	j := judge{ctx: context.Background(), skipped: o.skipped, env: []string{"KVRAFT_TAP_FOLDER=" + o.folder, "KVRAFT_TAP_COMMAND=" + invocation() + shellWords(o.lastingArguments(false))}}
	if o.hunt {
		j.env = append(j.env, "KVRAFT_TAP_BRIEF=1")
	}
	if o.hasColours() {
		j.env = append(j.env, "NO_COLOR=", "CLICOLOR_FORCE=1")
	} else {
		j.env = append(j.env, "NO_COLOR=1")
	}
	if parent != "" {
		j.command, j.env = parent, append(j.env, "KVRAFT_TAP_ARGUMENTS="+strings.TrimSpace(shellWords(o.lastingArguments(true))))
	} else if command, err := exec.LookPath("kvraft-lab"); err == nil {
		j.command = command
	}
	for _, id := range j.skipped {
		if j.command == "" && id != oneVote && id != electionSafety && id != stateMachineSafety {
			return j, fmt.Errorf("-skip-checker: found %q; without kvraft-lab on the PATH, expected %s, %s or %s", id, oneVote, electionSafety, stateMachineSafety)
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

const withCommand = "With kvraft-lab on the PATH you also get all other checkers, the deviations from the Raft paper, the line in your source, and why a test has failed."

func (j judge) describe() string {
	text := "Checked by kvraft-lab check."
	if j.command == "" {
		text = "kvraft-lab is not on the PATH, so only three properties are checked:\none leader in a term, one vote in a term, one command at an index.\n" + withCommand
	}
	if j.skipped != nil {
		text += " Skipped: " + strings.Join(j.skipped, ", ") + "."
	}
	return text
}

// ask returns the output of kvraft-lab check, if that is a verdict.
func (j judge) ask(args ...string) ([]byte, error) {
	for _, id := range j.skipped {
		// Every release of kvraft-lab knows this spelling.
		args = append(args, "--skip-checker", id)
	}
	cmd := exec.CommandContext(j.ctx, j.command, append([]string{"check"}, args...)...)
	cmd.Env = append(os.Environ(), j.env...)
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
		Verdict       string
		NotUnderstood []statement
		Runs          []struct {
			Violations, Notes []finding
			Explanations      []explanation
		}
	}
	output, err := j.ask("--json", trace)
	if err == nil {
		err = json.Unmarshal(output, &told)
	}
	v.notUnderstood = told.NotUnderstood
	for _, run := range told.Runs {
		v.violations, v.explained = append(v.violations, run.Violations...), append(v.explained, run.Explanations...)
		if run.Explanations == nil {
			v.notes = append(v.notes, run.Notes...) // An older kvraft-lab explains nothing.
		}
	}
	for _, e := range v.explained {
		if note := (finding{Code: e.Kind, Text: e.Headline, Line: e.Line, class: e.Class, keys: e.CauseKeys}); e.Class == wrongStep || e.Class == "note" {
			if len(e.Places) > 0 {
				note.At = e.Places[0].At
			}
			v.notes = append(v.notes, note)
		}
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
		} else if !contains(j.skipped, f.Property) {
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
		for _, f := range append(append([]finding{}, v.violations...), v.notes...) {
			text += "\n" + f.inWords()
		}
	}
	if v.violations != nil {
		text += "To disable this check, add: " + flagName("skip-checker") + " " + v.violations[0].Property + "\n"
	}
	return text, nil
}

// block returns the findings of one kind in a trace as kvraft-lab tells them, or "" if it cannot.
func (j judge) block(trace, kind string) string {
	if j.command == "" {
		return ""
	}
	output, _ := j.ask(trace, "--only="+kind)
	return string(output)
}

// inWords is the little that the tap can say alone, in the manner of kvraft-lab.
func (f finding) inWords() string {
	heading, seen := "note ["+f.Code+"]", fmt.Sprintf("at line %d of the trace", f.Line)
	if f.Property != "" {
		heading = "violated property [" + f.Property + "]"
	}
	if f.times > 1 {
		seen = fmt.Sprintf("%d times, first %s", f.times, seen)
	}
	if f.tests != nil {
		seen += ", in " + strings.Join(f.tests, ", ")
	}
	return printable(fmt.Sprintf("%s: %s\n  %s\n", heading, f.Text, seen))
}

// hasMessages is false for a test without a cluster, of which nothing can be told.
func hasMessages(trace []byte) bool { return bytes.Contains(trace, []byte(`"e":"answer"`)) }
