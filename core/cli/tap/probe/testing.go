package probe

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

var inBubble func(*testing.T, func(*testing.T))

// The bytes that are kept of a complaint.
const complaintLimit = 1 << 20

// The first complaint of the tester. Guarded by mu.
var complaint Statement

// Test is called first in each test. It runs the test under observation and returns true; in that inner call it
// returns false.
func Test(t *testing.T, test func(*testing.T)) (ran bool) {
	mu.Lock()
	ran = trace.test == ""
	if ran {
		trace.test = t.Name()
	}
	mu.Unlock()
	if !ran {
		return false
	}
	setLabels(nil) // The goroutines that the package testing starts must not share a routine.
	if !Virtual {
		observe(t, test)
		return true
	}
	defer func() {
		// The labs leave goroutines behind, which synctest reports as a deadlock.
		if problem := recover(); problem != nil && !strings.HasPrefix(fmt.Sprint(problem), "deadlock") {
			panic(problem)
		}
	}()
	inBubble(t, func(t *testing.T) {
		// Many solutions seed their dice with the clock, which begins at the same moment in every bubble.
		time.Sleep(time.Duration(mix(seed) % uint64(time.Hour)))
		observe(t, test)
	})
	return true
}

func observe(t *testing.T, test func(*testing.T)) {
	mu.Lock()
	trace.began = time.Now()
	mu.Unlock()
	if TheLiveRunner != nil {
		canBeTakenOver = true
		TheLiveRunner.Expect()
	}
	go watch()
	defer func() {
		StopTester()
		if problem := recover(); problem != nil {
			panic(problem) // The trace of a panic is completed from outside, in whichever goroutine it happens.
		}
		ok, skipped := !t.Failed(), t.Skipped()
		mu.Lock()
		defer mu.Unlock()
		trace.skipped = ok && skipped
		finish(ok)
	}()
	test(t)
}

// finish writes the end of the trace. The caller holds mu.
func finish(ok bool) {
	if !trace.opened {
		beginRun(nil)
	}
	current.writeCalls()
	l := event("test").text("name", trace.test)
	if !trace.skipped {
		l = l.truth("ok", ok)
	}
	if !ok && complaint.Text != "" {
		l = l.statement(complaint)
	}
	current.endRun(l)
	trace.closed = true
}

// abort ends a test that cannot go on. The caller holds mu.
func abort(why Statement) {
	if complaint.Text == "" {
		complaint = why
	}
	finish(false)
	fmt.Fprintf(os.Stderr, "--- FAIL: %s\n    %s\n", trace.test, why.Text)
	os.Exit(1)
}

// Complain formats and remembers the arguments of t.Fatal.
func Complain(a ...any) string { return Complainf("%s", strings.TrimSuffix(fmt.Sprintln(a...), "\n")) }

// Complainf formats and remembers the arguments of t.Fatalf.
func Complainf(format string, a ...any) string {
	StopTester()
	text := fmt.Sprintf(format, a...)
	mu.Lock()
	defer mu.Unlock()
	if complaint.Text == "" {
		complaint.Text = clip(strings.TrimSpace(text), complaintLimit)
	}
	return text
}

// Exiting ends the trace before log.Fatal ends the process.
func Exiting(text string) string {
	if hunter != nil {
		if !untraced {
			mu.Lock()
			current.write(ownTrail().lines(event("say").text("text", text), current))
			mu.Unlock()
		}
		hunter.Exits(text)
	}
	mu.Lock()
	defer mu.Unlock()
	finish(false)
	return text
}

// Notify replaces signal.Notify in virtual time. In WebAssembly, Go waits for signals in a busy loop.
func Notify(chan<- os.Signal, ...os.Signal) {}
