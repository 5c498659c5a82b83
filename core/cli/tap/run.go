package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// A runner starts a process for each test, so that a panic or log.Fatal ends only that test, and goroutines that one
// test leaves behind do not appear in the trace of the next.
type runner struct {
	*options
	ctx     context.Context
	lab     *lab
	program string
	judge   judge
	summary summary
}

type result struct {
	test   string
	seed   int
	passed bool
	open   string // why it has no result, if it has none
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
	cmd := exec.CommandContext(r.ctx, r.program, append([]string{"-test.run=^" + test + "$", "-test.timeout=10m", "-test.paniconexit0"}, r.testFlags...)...)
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
	trace, groups := cutGroups(trace[:bytes.LastIndexByte(trace, '\n')+1])
	if err == nil && groups == nil {
		groups, err = spareGroups(name, test)
	}
	done := result{test: test, seed: seed, trace: trace, output: output.String()}
	// The exit code alone proves nothing: a TestMain may hide a failure, or run no test.
	switch last, _ := done.lastLine(); {
	case failure != nil && r.ctx.Err() != nil:
		done.open = "interrupted"
	case failure == nil && last.E != "test":
		done.open = "its process has ended without one"
	case failure == nil && last.OK == nil:
		done.open = "skipped"
	case failure == nil && *last.OK:
		done.passed = true
	case failure == nil:
		failure = errors.New("the test has failed")
	}
	if done.open != "" && len(done.trace) == 0 {
		done.add(object{"e": "run", "version": 1, "test": test})
	}
	if err == nil && !done.passed && done.open == "" {
		done.explain(failure, r.lab)
		err = os.WriteFile(name, append(done.trace, groups...), 0600)
	}
	done.trace = r.labelled(append(done.trace, groups...), nil)
	return done, err
}

type object = map[string]interface{}

func (done *result) add(line object) {
	text, _ := json.Marshal(line)
	done.trace = append(append(done.trace, text...), '\n')
}

type resultLine struct {
	E, Text string
	OK      *bool
}

func (done *result) lastLine() (last resultLine, at int) {
	at = bytes.LastIndexByte(bytes.TrimSuffix(done.trace, []byte("\n")), '\n') + 1
	json.Unmarshal(done.trace[at:], &last)
	return last, at
}

// explain completes the trace of a failed test with what only its output tells: a panic, a timeout or a data race.
func (done *result) explain(failure error, l *lab) {
	if len(done.trace) == 0 {
		done.add(object{"e": "run", "version": 1, "test": done.test})
	}
	if last, lastAt := done.lastLine(); last.E == "test" {
		if last.Text != "" {
			return
		}
		done.trace = done.trace[:lastAt]
	}
	text := failure.Error()
	if at := panicLine.FindStringIndex(done.output); at != nil {
		var stack string
		if text, stack = panicAt(done.output, at); !strings.HasPrefix(text, "panic: test timed out") {
			done.addPanicIn(l, text, l.firstPlace(stack), stack)
		}
	} else if _, report, found := strings.Cut(done.output, "WARNING: DATA RACE"); found {
		text = strings.TrimSuffix("data race at "+l.firstPlace(report), " at ")
	} else if logged := regexp.MustCompile(`(?m)^ +(\w+\.go:\d+: .*(\n {8}.*)*)`).FindStringSubmatch(done.output); logged != nil {
		text = strings.ReplaceAll(logged[1], "\n        ", "\n")
	}
	done.add(object{"e": "test", "name": done.test, "ok": false, "text": text})
}

var panicLine = regexp.MustCompile(`(?m)^(panic|fatal error): .*`)

// panicAt returns the text of a match of panicLine, and the stack trace after it.
func panicAt(output string, match []int) (text, stack string) {
	text, _, _ = strings.Cut(output[match[0]:match[1]], " [recovered")
	return text, output[match[1]:]
}

// firstPlace returns the innermost line of the lab in a stack trace.
func (l *lab) firstPlace(stack string) string {
	_, place := l.firstFrame(stack)
	return place
}

// firstFrame returns its package, too.
func (l *lab) firstFrame(stack string) (*pkg, string) {
	for _, frame := range regexp.MustCompile(`(?m)^\s+(\S.*)/([^/]+\.go:\d+)`).FindAllStringSubmatch(stack, 100) {
		for _, p := range l.packages {
			// With -trimpath, a frame has the import path instead of the folder.
			if (frame[1] == filepath.ToSlash(p.Dir) || frame[1] == p.ImportPath) && !among(" labrpc labgob ", p.Name) {
				return p, frame[2]
			}
		}
	}
	return nil, ""
}

type testSummary struct {
	Type    string  `json:"type"`
	Target  string  `json:"target"`
	Verdict string  `json:"verdict"`
	Runs    int     `json:"runs"`
	Seconds float64 `json:"seconds"`
	Trace   string  `json:"trace"`
}

func (r *runner) test(tests []string) (int, error) {
	began, run := time.Now(), r.record
	if r.seeds > 0 {
		run = r.search
	}
	code, err := run(tests)
	if err != nil {
		return noVerdict, err
	}
	if code == allClean && r.replayed != nil {
		fmt.Println("The run no longer shows a failure, but any edit can change a run, and so can Go's scheduler.")
	}
	verdict := []string{allClean: "clean", faultFound: "failed", noVerdict: "none"}[code]
	return code, r.printJSON(testSummary{"summary", r.folder, verdict, r.summary.runs, float64(time.Since(began).Milliseconds()) / 1000, r.out})
}

// record runs the tests as go test would, and keeps all their traces.
func (r *runner) record(tests []string) (code int, err error) {
	if err := r.publish(nil); err != nil {
		return noVerdict, err
	}
	out, err := os.Create(filepath.Join(r.scratch, "all.jsonl"))
	if err != nil {
		return noVerdict, err
	}
	defer out.Close()
	s, total, shown := &r.summary, r.count*len(tests), map[string]bool{}
	for runs := 0; runs < total; runs++ {
		if r.ctx.Err() != nil || s.failed > 0 && r.failfast {
			s.open = append(s.open, fmt.Sprintf("%s from %s on (not run)", counted(total-runs, "test"), tests[runs%len(tests)]))
			break
		}
		done, err := r.runTest(tests[runs%len(tests)], r.seed+runs/len(tests), filepath.Join(r.scratch, "raft.jsonl"), os.Stdout)
		if err == nil {
			_, err = out.Write(withoutKnownSource(done.trace, shown))
		}
		if err != nil {
			return noVerdict, err
		}
		if err := s.add(done); err != nil {
			return noVerdict, err
		}
	}
	traces, err := os.ReadFile(out.Name())
	if err == nil {
		err = r.publish(traces)
	}
	if err != nil {
		return noVerdict, err
	}
	fmt.Printf("\n%d of %s passed. %s\n", s.passed, counted(total, "test"), r.judge.describe())
	v, err := r.judge.check(out.Name())
	if err == nil {
		err = r.printReport(out.Name(), v)
	}
	code = s.end(v, r.options)
	r.pointToTrace()
	return code, err
}

func (r *runner) printReport(trace string, v verdict) error {
	report, err := r.judge.report(trace, v)
	fmt.Print(strings.ReplaceAll(report, trace, r.out))
	return err
}

// publish makes a new file. Two taps that wrote into one would mix their runs, and a mixed run shows false violations.
func (r *runner) publish(trace []byte) error {
	return r.judge.writeTrace(r.out, trace)
}

func (r *runner) pointToTrace() {
	fmt.Printf("The trace is in %s. Drop it on the page of KVRaft Lab to see the run.\n", r.out)
	if _, err := os.Stat(r.out + sourceEnding); err == nil {
		fmt.Printf("Drop %s with it to see your whole source. Do not share that file.\n", r.out+sourceEnding)
	}
}

func counted(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}
