package main

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// The lines of a failed run's output that are shown.
const linesShown = 15

type judged struct {
	result
	report   string
	violated bool
	err      error
}

// search runs each test with each seed, until one run fails or has a violation.
func (r *runner) search(tests []string) (bool, error) {
	if err := r.publish(nil); err != nil {
		return false, err
	}
	fmt.Printf("%s with %s. %s\n", counted(len(tests), "test"), counted(r.seeds, "seed"), r.judge.describe())
	var stop context.CancelFunc
	r.ctx, stop = context.WithCancel(r.ctx)
	defer stop()
	total, clean, began, told := r.seeds*len(tests), 0, time.Now(), time.Now()
	progress := func() {
		took := time.Since(began).Seconds()
		fmt.Printf("%d of %s clean in %.1f s, %.1f a second\n", clean, counted(total, "run"), took, float64(clean)/took)
		told = time.Now()
	}
	var last judged
	found := false
	for done := range r.startWorkers(tests, total) {
		if r.ctx.Err() != nil {
			continue
		}
		if last, found = done, !done.passed || done.violated || done.err != nil; found {
			stop()
		} else if clean++; time.Since(told) > 5*time.Second {
			progress()
		}
	}
	progress()
	if err := r.publish(last.trace); err != nil {
		return false, err
	}
	if last.err != nil || last.trace == nil {
		return false, last.err
	}
	if found {
		last.tell()
		r.pointToTrace()
	} else {
		fmt.Printf("No test failed, and no violation was found. %s has the last run.\n", r.out)
	}
	return clean == total, nil
}

func (r *runner) startWorkers(tests []string, total int) <-chan judged {
	results, taken := make(chan judged), int64(-1)
	var workers sync.WaitGroup
	for job := 0; job < r.jobs && job < total; job++ {
		workers.Add(1)
		go func(name string) {
			defer workers.Done()
			for r.ctx.Err() == nil {
				n := int(atomic.AddInt64(&taken, 1))
				if n >= total {
					return
				}
				var done judged
				done.result, done.err = r.runTest(tests[n%len(tests)], r.seed+n/len(tests), name, io.Discard)
				if done.err == nil && r.ctx.Err() == nil {
					done.report, done.violated, done.err = r.judge.check(name)
					done.report = strings.ReplaceAll(done.report, name, r.out)
				}
				results <- done
			}
		}(filepath.Join(r.scratch, fmt.Sprint(job, ".jsonl")))
	}
	go func() {
		workers.Wait()
		close(results)
	}()
	return results
}

func (done judged) tell() {
	if done.passed {
		fmt.Printf("\n%s passed with seed %d, but the run has a violation.\n", done.test, done.seed)
	} else {
		lines := strings.Split(strings.TrimSpace(done.output), "\n")
		first := len(lines) - linesShown
		for i := first; i >= 0; i-- {
			if strings.HasPrefix(lines[i], "panic: ") || strings.HasPrefix(lines[i], "fatal error: ") || lines[i] == "WARNING: DATA RACE" {
				first = i
			}
		}
		if first >= 0 {
			lines = lines[first : first+linesShown]
		}
		fmt.Printf("\n%s failed with seed %d:\n%s\n\n", done.test, done.seed, strings.Join(lines, "\n"))
	}
	fmt.Print(done.report)
}
