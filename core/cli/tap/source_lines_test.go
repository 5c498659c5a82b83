package main

import (
	"strings"
	"testing"
)

func TestEachFileIsKeptOnce(t *testing.T) {
	const a, b = `{"t":1,"e":"source","file":"a.go","text":"x"}` + "\n", `{"e":"source","file":"b.go","text":"y"}` + "\n"
	const run, say = `{"e":"run"}` + "\n", `{"t":2,"e":"send","args":{"e":"source"}}` + "\n"
	shown := map[string]bool{}
	for _, each := range [][2]string{{run + a + say, run + a + say}, {run + a + say + b, run + say + b}, {b + a, ""}} {
		if kept := string(withoutKnownSource([]byte(each[0]), shown)); kept != each[1] {
			t.Errorf("%skept:\n%s", each[0], kept)
		}
	}
}

func TestAPanicNamesItsCallers(t *testing.T) {
	l := &lab{own: []*file{{path: "/src/raft/log.go", name: "log.go", sourceLine: `{"e":"source","file":"log.go"}`}}}
	stack := strings.Join([]string{"", "", "goroutine 7 [running]:", "raft.at()", "\t/src/raft/log.go:3 +0x1", "raft.last()", "\t/src/raft/log.go:9 +0x1",
		"raft.one()", "\t/src/raft/config.go:5 +0x1", "created by raft.Make", "\t/src/raft/log.go:20 +0x1", "", "goroutine 8 [sleep]:", "\t/src/raft/log.go:30"}, "\n")
	var done result
	done.addPanicIn(l, "boom", "log.go:3", stack)
	expected := l.own[0].sourceLine + "\n" + `{"at":"log.go:3","e":"stall","ran":{"log.go":[9,3]},"text":"boom","why":"panic"}` + "\n"
	if string(done.trace) != expected {
		t.Errorf("%s", done.trace)
	}
}
