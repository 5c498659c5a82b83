package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// A runner starts a process for each test, so that a panic or log.Fatal ends only that test, and goroutines that one
// test leaves behind do not appear in the trace of the next.
type runner struct {
	*options
	ctx     context.Context
	lab     *lab
	program string
	judge   judge
}

type result struct {
	test   string
	seed   int
	passed bool
	trace  []byte
	output string // its end
}

// A tail keeps the last megabytes of a test's output.
type tail struct{ bytes.Buffer }

func (t *tail) Write(p []byte) (int, error) {
	if t.Len() > 8<<20 {
		t.Next(4 << 20)
	}
	return t.Buffer.Write(p)
}

// runTest leaves the trace in the named file, too.
func (r *runner) runTest(test string, seed int, name string, show io.Writer) (result, error) {
	if err := os.WriteFile(name, nil, 0600); err != nil {
		return result{}, err
	}
	var output tail
	cmd := exec.CommandContext(r.ctx, r.program, append([]string{"-test.run=^" + test + "$", "-test.timeout=10m"}, r.testFlags...)...)
	if r.cpus != nil {
		// Each seed takes the next number, because a process traces one run.
		cmd.Args = append(cmd.Args, "-test.cpu="+r.cpus[seed%len(r.cpus)])
	}
	cmd.Dir = r.lab.folder
	cmd.Env = append(os.Environ(), "KVRAFT_TRACE="+name, fmt.Sprint("KVRAFT_SEED=", seed))
	cmd.Stdout = io.MultiWriter(&output, show)
	cmd.Stderr = cmd.Stdout
	failure := cmd.Run()
	if cmd.ProcessState == nil && r.ctx.Err() == nil {
		return result{}, failure
	}
	trace, err := os.ReadFile(name)
	done := result{test, seed, failure == nil, trace[:bytes.LastIndexByte(trace, '\n')+1], output.String()}
	if err == nil && !done.passed && r.ctx.Err() == nil {
		done.explain(failure, r.lab)
		err = os.WriteFile(name, done.trace, 0600)
	}
	return done, err
}

type object = map[string]interface{}

func (done *result) add(line object) {
	text, _ := json.Marshal(line)
	done.trace = append(append(done.trace, text...), '\n')
}

// explain completes the trace of a failed test with what only its output tells: a panic, a timeout or a data race.
func (done *result) explain(failure error, l *lab) {
	if len(done.trace) == 0 {
		done.add(object{"e": "run", "version": 1, "test": done.test})
	}
	var last struct{ E, Text string }
	lastAt := bytes.LastIndexByte(done.trace[:len(done.trace)-1], '\n') + 1
	if json.Unmarshal(done.trace[lastAt:], &last) == nil && last.E == "test" {
		if last.Text != "" {
			return
		}
		done.trace = done.trace[:lastAt]
	}
	text := failure.Error()
	if at := regexp.MustCompile(`(?m)^(panic|fatal error): .*`).FindStringIndex(done.output); at != nil {
		text, _, _ = strings.Cut(done.output[at[0]:at[1]], " [recovered")
		if !strings.HasPrefix(text, "panic: test timed out") {
			stall := object{"e": "stall", "why": "panic", "text": text}
			if place := l.firstPlace(done.output[at[1]:]); place != "" {
				stall["at"] = place
			}
			done.add(stall)
		}
	} else if _, report, found := strings.Cut(done.output, "WARNING: DATA RACE"); found {
		text = strings.TrimSuffix("data race at "+l.firstPlace(report), " at ")
	} else if logged := regexp.MustCompile(`(?m)^ +(\w+\.go:\d+: .*)`).FindStringSubmatch(done.output); logged != nil {
		text = logged[1]
	}
	done.add(object{"e": "test", "name": done.test, "ok": false, "text": text})
}

// firstPlace returns the innermost line of the lab in a stack trace.
func (l *lab) firstPlace(stack string) string {
	for _, frame := range regexp.MustCompile(`(?m)^\s+(\S.*)/([^/]+\.go:\d+)`).FindAllStringSubmatch(stack, 100) {
		for _, p := range l.packages {
			// With -trimpath, a frame has the import path instead of the folder.
			if (frame[1] == filepath.ToSlash(p.Dir) || frame[1] == p.ImportPath) && !among(" labrpc labgob ", p.Name) {
				return frame[2]
			}
		}
	}
	return ""
}

// record runs the tests as go test would, and keeps all their traces.
func (r *runner) record(tests []string) (clean bool, err error) {
	if err := r.publish(nil); err != nil {
		return false, err
	}
	out, err := os.Create(filepath.Join(r.scratch, "all.jsonl"))
	if err != nil {
		return false, err
	}
	defer out.Close()
	runs, failed := 0, 0
	for ; runs < r.count*len(tests) && r.ctx.Err() == nil && (failed == 0 || !r.failfast); runs++ {
		done, err := r.runTest(tests[runs%len(tests)], r.seed+runs/len(tests), filepath.Join(r.scratch, "raft.jsonl"), os.Stdout)
		if err == nil {
			_, err = out.Write(done.trace)
		}
		if err != nil {
			return false, err
		}
		if !done.passed {
			failed++
		}
	}
	traces, err := os.ReadFile(out.Name())
	if err == nil {
		err = r.publish(traces)
	}
	if err != nil {
		return false, err
	}
	fmt.Printf("\n%d of %s passed. %s\n", runs-failed, counted(runs, "test"), r.judge.describe())
	report, violated, err := r.judge.check(out.Name())
	fmt.Print(strings.ReplaceAll(report, out.Name(), r.out))
	r.pointToTrace()
	return failed == 0 && !violated && r.ctx.Err() == nil, err
}

// publish makes a new file. Two taps that wrote into one would mix their runs, and a mixed run shows false violations.
func (r *runner) publish(trace []byte) error {
	if old, err := os.Lstat(r.out); err == nil && old.Mode().IsRegular() {
		os.Remove(r.out)
	}
	return os.WriteFile(r.out, trace, 0644)
}

func (r *runner) pointToTrace() {
	fmt.Printf("The trace is in %s. Drop it on the page of KVRaft Lab to see the run.\n", r.out)
}

func counted(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}
