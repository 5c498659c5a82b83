package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
)

// A judge is the path of kvraft-lab, or "" for the few checks of this file.
type judge string

func findJudge() judge {
	command, err := exec.LookPath("kvraft-lab")
	if err != nil {
		return ""
	}
	return judge(command)
}

func (j judge) describe() string {
	if j != "" {
		return "Judged by kvraft-lab check."
	}
	return "kvraft-lab is not on the PATH, so only three rules are checked:\none leader in a term, one vote in a term, one command at an index."
}

// check returns a report for the student. For kvraft-lab a failed test counts as a violation.
func (j judge) check(trace string) (report string, violated bool, err error) {
	if j != "" {
		cmd := exec.Command(string(j), "check", trace)
		output, err := cmd.CombinedOutput()
		if err != nil && cmd.ProcessState.ExitCode() != 1 && (cmd.ProcessState.ExitCode() != 2 || hasMessages(trace)) {
			return "", false, fmt.Errorf("kvraft-lab check has not judged the trace (%v): %s", err, output)
		}
		return string(output), cmd.ProcessState.ExitCode() == 1, nil
	}
	lines, err := os.Open(trace)
	if err != nil {
		return "", false, err
	}
	defer lines.Close()
	report, err = firstViolation(lines)
	return report, report != "", err
}

// hasMessages is false for a test without a cluster, of which nothing can be told.
func hasMessages(trace string) bool {
	text, _ := os.ReadFile(trace)
	return bytes.Contains(text, []byte(`"e":"answer"`))
}

type fact struct {
	E, Test           string
	S, Life, M, Index int
	Term              *int
	Text              *string
	Role              interface{}
	Leader            bool
	Args              struct {
		Term *int
	}
	Reply struct {
		VoteGranted bool
	}
}

// The checks remember the first value that a run has shown for each subject.
type checks struct {
	test     string
	lives    map[int]int
	requests map[int]fact
	first    map[string]string
}

func firstViolation(trace io.Reader) (string, error) {
	var c *checks
	lines := bufio.NewScanner(trace)
	lines.Buffer(nil, 64<<20)
	for number := 1; lines.Scan(); number++ {
		var f fact
		line := lines.Bytes()
		if bytes.Contains(line, []byte(`,"m":`)) && !bytes.Contains(line, []byte("Vote")) || json.Unmarshal(line, &f) != nil {
			continue
		}
		if f.E == "run" || c == nil {
			c = &checks{f.Test, map[int]int{}, map[int]fact{}, map[string]string{}}
		}
		// A PreVote binds nobody.
		if f.E == "send" && bytes.Contains(line, []byte(`"Raft.RequestVote"`)) && !bytes.Contains(bytes.ToLower(line), []byte("pre")) {
			c.requests[f.M] = f
		}
		if violation := c.see(f); violation != "" {
			return fmt.Sprintf("%s, line %d: %s\n", c.test, number, violation), nil
		}
	}
	return "", lines.Err()
}

func (c *checks) see(f fact) string {
	switch f.E {
	case "start":
		c.lives[f.S] = f.Life
	case "crash":
		delete(c.lives, f.S)
	}
	if f.Life == 0 || c.lives[f.S] != f.Life {
		return ""
	}
	request, server := c.requests[f.M], fmt.Sprint("S", f.S)
	switch {
	case f.Term != nil && (f.E == "state" && f.Role == "leader" || f.E == "told" && f.Leader):
		return c.once(fmt.Sprintf("Term %d has two leaders", *f.Term), server)
	case f.E == "answer" && f.Reply.VoteGranted && request.Args.Term != nil:
		return c.once(fmt.Sprintf("%s voted twice in term %d", server, *request.Args.Term), fmt.Sprint("for S", request.S))
	case f.E == "apply" && f.Text != nil:
		return c.once(fmt.Sprintf("Two commands were applied at index %d", f.Index), *f.Text)
	}
	return ""
}

func (c *checks) once(subject, value string) string {
	if before, seen := c.first[subject]; seen && before != value {
		return fmt.Sprintf("%s: %s, then %s.", subject, before, value)
	}
	c.first[subject] = value
	return ""
}
