// Package probe is the part of the tap that is compiled into the lab's tests. It writes the trace of one test.
//
// It is compiled at the language version of the lab's go.mod, so it has no generics.
package probe

import (
	"fmt"
	"os"
	"runtime"
	"strconv"
	"sync"
	"time"
)

type any = interface{}

const (
	inWasm = runtime.GOARCH == "wasm"
	// The bytes of trace after which a test goes on untraced.
	traceLimit = 200 << 20
)

// mu guards the trace and all that is known of the cluster. No code of the lab runs while it is held.
var mu sync.Mutex

var trace traceState

type traceState struct {
	test    string
	began   time.Time
	written int
	opened  bool           // whether a run line has been written
	skipped bool           // whether the test has called t.Skip
	closed  bool           // whether the test line has been written
	early   []line         // the program's output before the run line
	held    []line         // the hunt's lines before it
	shown   map[*File]bool // the files whose source it has
}

// The reader of a live run has a limit of its own.
func (t *traceState) isFull() bool { return t.written > traceLimit && schedule == nil }

var out = openTrace()
var seed, _ = strconv.ParseUint(os.Getenv("KVRAFT_SEED"), 10, 64)

func openTrace() *os.File {
	if inWasm || os.Getenv("KVRAFT_ORDERS") != "" {
		stdout := os.Stdout
		os.Stdout = os.Stderr
		return stdout
	}
	name := os.Getenv("KVRAFT_TRACE")
	if name == "" {
		name = os.DevNull
	}
	file, err := os.Create(name)
	stopAt(err)
	return file
}

func stopAt(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "kvraft-tap:", err)
		os.Exit(2)
	}
}

// A line is the members of a JSON object, each with a comma before it.
type line []byte

func event(kind string) line { return make(line, 0, 160).text("e", kind) }

func (l line) key(name string) line { return append(append(append(l, ',', '"'), name...), '"', ':') }

func (l line) number(name string, n int) line { return strconv.AppendInt(l.key(name), int64(n), 10) }

func (l line) truth(name string, b bool) line { return strconv.AppendBool(l.key(name), b) }

func (l line) text(name, text string) line { return quote(l.key(name), text) }

func (l line) object(name string, members line) line {
	if len(members) > 0 {
		members = members[1:]
	}
	return append(append(append(l.key(name), '{'), members...), '}')
}

func (l line) list(name string, length int, item func(line, int) line) line {
	l = append(l.key(name), '[')
	for i := 0; i < length; i++ {
		if i > 0 {
			l = append(l, ',')
		}
		l = item(l, i)
	}
	return append(l, ']')
}

func quote(l line, text string) line {
	l = append(l, '"')
	for _, r := range text {
		switch {
		case r == '"' || r == '\\':
			l = append(l, '\\', byte(r))
		case r < ' ':
			l = append(l, fmt.Sprintf(`\u%04x`, r)...)
		default:
			l = append(l, string(r)...)
		}
	}
	return append(l, '"')
}

// now is the time of the test in microseconds. The caller holds mu.
func now() int {
	// A goroutine from before the test has the real clock, which is decades from the virtual one.
	if passed := time.Since(trace.began); passed >= 0 && passed < 24*time.Hour {
		latest = int(passed.Microseconds())
	}
	return latest
}

var latest int

// write writes a line after the source that it names. The caller holds mu.
func write(l line) {
	showSources(l)
	writeAlone(l)
}

// writeAlone has no buffer, because a panic can end the process at any moment.
func writeAlone(l line) {
	if trace.closed {
		return
	}
	_, err := out.Write(counted(l))
	stopAt(err)
	if trace.isFull() && !current.over {
		current.over = true
		note("The trace of this test has reached 200 MB. The rest of the test is not traced.")
	}
}

// counted returns the text of a line, and adds it to the size of the trace.
func counted(l line) []byte {
	whole := append(append(make(line, 0, len(l)+24).number("t", now()), l...), '}', '\n')
	whole[0] = '{'
	trace.written += len(whole)
	return whole
}

func runLine() line {
	l := event("run").number("version", 1).text("test", trace.test).text("unit", "us").number("first", 0)
	if Virtual {
		l = l.number("seed", int(seed))
	}
	return l
}

// beginRun writes a run line with these further members. The caller holds mu.
func beginRun(members line) {
	if trace.opened {
		current.endRun(event("test").text("name", trace.test).truth("ok", true)) // The last run of a test tells whether it fails.
	}
	writeAlone(append(runLine(), members...))
	showSources(members)
	trace.opened = true
	for _, l := range append(trace.early, trace.held...) {
		write(l)
	}
	trace.early, trace.held = nil, nil
}
