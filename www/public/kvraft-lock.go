// A lock that writes raft.jsonl for KVRaft Lab. Put this file beside your raft.go, and change three lines there:
//
//	mu labMutex          in type Raft, instead of sync.Mutex
//	rf.mu.start(rf, me)  in Make, after the saved state is read and before any goroutine starts
//	rf.mu.crash()        in Kill
//
// Its licence is MIT or Apache-2.0, at your choice.

package raft

import (
	"encoding/json"
	"fmt"
	"os"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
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
	began   time.Time
	running map[int]*labMutex
}

func (m *labMutex) start(raft interface{}, me int) {
	m.raft, m.me = reflect.ValueOf(raft).Elem(), me
	test := regexp.MustCompile(`(?s)^goroutine (\d+).*\.(Test\w*)\(.*testing\.tRunner`).FindStringSubmatch(string(debug.Stack()))
	labTrace.Lock()
	if labTrace.file == nil {
		var err error
		if labTrace.file, err = os.Create("raft.jsonl"); err != nil {
			panic(err)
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
		labTrace.began, labTrace.running = time.Now(), map[int]*labMutex{}
		labWrite(run)
	}
	labTrace.running[me] = m
	labWrite(labLine{"e": "start", "s": me})
	labTrace.Unlock()
	m.show()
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
	line["t"] = time.Since(labTrace.began).Microseconds()
	if err := json.NewEncoder(labTrace.file).Encode(line); err != nil {
		panic(err)
	}
}
