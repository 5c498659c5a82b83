// A lock that writes raft.jsonl for KVRaft Lab. Put this file beside your raft.go, and change three lines there:
//
//	mu labMutex          in type Raft, instead of sync.Mutex
//	rf.mu.start(rf, me)  in Make, after the saved state is read and before any goroutine starts
//	rf.mu.crash()        in Kill
//
// Processes that start in one folder share the file.
//
// Its licence is MIT or Apache-2.0, at your choice.

package raft

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Your fields, by their names in the trace. Change the right side to your names; remove a field that mu does not guard.
var labFields = map[string]string{
	"term": "currentTerm", "vote": "votedFor", "role": "role", "commit": "commitIndex",
	"log": "log", "base": "lastIncludedIndex",
}

type labLine = map[string]interface{}

// A labMutex writes the server's variables at each Unlock, if they have changed.
type labMutex struct {
	sync.Mutex
	raft  reflect.Value
	me    int
	shown string
	terms []int64
}

var labTrace struct {
	sync.Mutex
	file    *os.File
	test    string // its goroutine
	running map[int]*labMutex
}

func (m *labMutex) start(raft interface{}, me int) {
	m.raft, m.me = reflect.ValueOf(raft).Elem(), me
	test := regexp.MustCompile(`(?s)^goroutine (\d+).*\.(Test\w*)\(.*testing\.tRunner`).FindStringSubmatch(string(debug.Stack()))
	labTrace.Lock()
	if labTrace.file == nil {
		var err error
		flags := os.O_WRONLY | os.O_CREATE | os.O_APPEND
		if test != nil {
			flags |= os.O_TRUNC
		} else {
			// Of processes that start together, only the first may begin a run. A killed one may leave the folder behind.
			for i := 0; i < 500 && os.Mkdir("raft.jsonl.lock", 0o755) != nil; i++ {
				time.Sleep(10 * time.Millisecond)
			}
			defer os.Remove("raft.jsonl.lock")
		}
		if labTrace.file, err = os.OpenFile("raft.jsonl", flags, 0o644); err != nil {
			panic(err)
		}
		if test == nil && labIsRunning() {
			labTrace.running = map[int]*labMutex{}
		}
		for _, name := range labFields {
			if !m.raft.FieldByName(name).IsValid() {
				fmt.Fprintf(os.Stderr, "kvraft-lock.go: there is no field %s; put your name for it into labFields\n", name)
			}
		}
	}
	if labTrace.running == nil || test != nil && test[1] != labTrace.test {
		run := labLine{"e": "run", "version": 1, "unit": "us", "names": labFields}
		if test != nil {
			labTrace.test, run["test"] = test[1], test[2]
		}
		labTrace.running = map[int]*labMutex{}
		labWrite(run)
	}
	labTrace.running[me] = m
	labWrite(labLine{"e": "start", "s": me, "pid": os.Getpid()})
	labTrace.Unlock()
	m.show()
}

// labIsRunning tells whether a process that has written to the trace is still there.
func labIsRunning() bool {
	trace, _ := os.ReadFile("raft.jsonl")
	for _, found := range regexp.MustCompile(`"pid":(\d+)`).FindAllSubmatch(trace, -1) {
		pid, _ := strconv.Atoi(string(found[1]))
		if process, err := os.FindProcess(pid); err == nil && !errors.Is(process.Signal(syscall.Signal(0)), os.ErrProcessDone) {
			return true
		}
	}
	return false
}

func (m *labMutex) crash() { m.write(labLine{"e": "crash"}) }

func (m *labMutex) Unlock() {
	if m.raft.IsValid() {
		m.show()
	}
	m.Mutex.Unlock()
}

func (m *labMutex) show() {
	line, terms, keep := labLine{"e": "state"}, []int64{}, 0
	for member, name := range labFields {
		switch field := m.raft.FieldByName(name); {
		case field.CanInt() || field.CanUint():
			line[member] = labNumber(field)
		case field.Kind() == reflect.String:
			line[member] = field.String()
		case field.Kind() == reflect.Slice:
			for i := 0; i < field.Len(); i++ {
				terms = append(terms, labNumber(reflect.Indirect(field.Index(i)).FieldByName("Term")))
			}
		}
	}
	for keep < len(terms) && keep < len(m.terms) && terms[keep] == m.terms[keep] {
		keep++
	}
	shown := fmt.Sprint(line)
	if shown == m.shown && keep == len(terms) && keep == len(m.terms) {
		return
	}
	if m.raft.FieldByName(labFields["log"]).Kind() == reflect.Slice {
		line["keep"], line["log"] = keep, terms[keep:]
	}
	caller, file, number, _ := runtime.Caller(2)
	_, function, _ := strings.Cut(path.Base(runtime.FuncForPC(caller).Name()), ".")
	line["in"] = strings.NewReplacer("(*", "", ")", "").Replace(function)
	line["at"] = fmt.Sprint(path.Base(file), ":", number)
	m.shown, m.terms = shown, terms
	m.write(line)
}

func labNumber(v reflect.Value) int64 {
	if v.CanUint() {
		return int64(v.Uint())
	}
	return v.Int()
}

// write leaves out the lines of a server that has crashed, or belongs to an earlier test.
func (m *labMutex) write(line labLine) {
	labTrace.Lock()
	defer labTrace.Unlock()
	if labTrace.running[m.me] == m {
		line["s"] = m.me
		labWrite(line)
		if line["e"] == "crash" {
			delete(labTrace.running, m.me)
		}
	}
}

func labWrite(line labLine) {
	line["t"] = time.Now().UnixMicro()
	if err := json.NewEncoder(labTrace.file).Encode(line); err != nil {
		panic(err)
	}
}
